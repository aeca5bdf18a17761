export { inSharedProcesses as default } from '../../vitest.shared.ts';
