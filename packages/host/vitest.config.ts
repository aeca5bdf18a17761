export { withCompiledSources as default } from '../../vitest.shared.ts';
