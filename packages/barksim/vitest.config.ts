import { mergeConfig } from 'vitest/config';
import { inSharedProcesses } from '../../testing/vitest.shared.ts';

// `npm test` has just made the bundle.
const globalSetup = process.env['BARKSIM_IS_BUILT'] === '1' ? [] : ['test/support/bundle.ts'];

export default mergeConfig(inSharedProcesses, { test: { globalSetup } });
