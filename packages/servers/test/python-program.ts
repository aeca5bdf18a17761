/** Python programs that tests run under the supervisor. */
import fs from 'node:fs';
import type { TestContext } from 'vitest';
import { skipForMissing } from '../../../testing/test-kit.ts';

const PYTHON = '/usr/bin/python3';

export function needPython(context: TestContext): void {
  if (process.platform !== 'linux' || !fs.existsSync(PYTHON))
    skipForMissing(context, 'Python', 'run `npm run install-test-tools` on Linux');
}

/** Runs a copy of the source, because the server's user may not be able to read the repository. */
export function pythonProgram(
  source: URL,
  ...args: string[]
): { command: string; args: string[]; files: Record<string, string> } {
  return { command: PYTHON, args: ['-S', 'main.py', ...args], files: { 'main.py': fs.readFileSync(source, 'utf8') } };
}
