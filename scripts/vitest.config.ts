export { default } from '../testing/vitest.shared.ts';
