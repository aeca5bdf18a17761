export { withCompiledSources as default } from '../../testing/vitest.shared.ts';
