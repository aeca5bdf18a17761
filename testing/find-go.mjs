// @ts-check
import { spawnSync } from 'node:child_process';
import os from 'node:os';
import path from 'node:path';

/** Where `npm run install-test-tools` installs Go. Debian's version is too old. */
export const GO_PREFIX = path.join(os.homedir(), '.barksim', 'go');

const MIN_MINOR_VERSION = 27;

/** Finds a recent enough `go` command that targets Linux. */
export function findGo() {
  return ['go', path.join(GO_PREFIX, 'bin/go')].find((command) => {
    const version = spawnSync(command, ['version'], { encoding: 'utf8' }).stdout ?? '';
    return Number(/go1\.(\d+).* linux/.exec(version)?.[1]) >= MIN_MINOR_VERSION;
  });
}
