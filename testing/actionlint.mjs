// @ts-check
import { spawnSync } from 'node:child_process';
import os from 'node:os';
import path from 'node:path';

/** Where `npm run install-test-tools` installs actionlint. */
export const ACTIONLINT_PREFIX = path.join(os.homedir(), '.cache', 'barksim-tests', 'actionlint');

export function findActionlint() {
  const commands = [path.join(ACTIONLINT_PREFIX, 'bin/actionlint'), 'actionlint'];
  return commands.find((command) => spawnSync(command, ['--version']).status === 0);
}

/**
 * Lints a GitHub Actions workflow. Other linters are turned off, so that every machine gets the same result.
 *
 * @param {string} actionlint
 * @param {string} workflow the workflow's text
 */
export function lintWorkflow(actionlint, workflow) {
  const args = ['-shellcheck=', '-pyflakes=', '-'];
  const { status, stdout, stderr } = spawnSync(actionlint, args, { input: workflow, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}
