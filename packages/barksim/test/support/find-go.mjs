// @ts-check
import { spawnSync } from 'node:child_process';
import os from 'node:os';
import path from 'node:path';

/** `npm run install-test-tools` installs it there, because Debian's is too old. */
export const GO_PREFIX = path.join(os.homedir(), '.barksim', 'go');

const MIN_MINOR_VERSION = 24;

/** Returns the command of a Go that builds programs for Linux. */
export function findGo() {
  return ['go', path.join(GO_PREFIX, 'bin/go')].find((command) => {
    const version = spawnSync(command, ['version'], { encoding: 'utf8' }).stdout ?? '';
    return Number(/go1\.(\d+).* linux/.exec(version)?.[1]) >= MIN_MINOR_VERSION;
  });
}
