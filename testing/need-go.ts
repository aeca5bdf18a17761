import path from 'node:path';
import { vi, type TestContext } from 'vitest';
import { findGo } from './find-go.mjs';
import { skipForMissing } from './test-kit.ts';

/** Puts a recent Go on the test's PATH, or skips the test. */
export function needGo(context: TestContext): void {
  const go = findGo() ?? skipForMissing(context, 'Go', 'run `npm run install-test-tools` on Linux');
  if (path.isAbsolute(go)) vi.stubEnv('PATH', path.dirname(go) + path.delimiter + process.env['PATH']);
}
