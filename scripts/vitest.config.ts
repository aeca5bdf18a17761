export { inSharedProcesses as default } from '../testing/vitest.shared.ts';
