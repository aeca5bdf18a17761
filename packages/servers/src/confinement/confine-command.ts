/** Sandboxes a command with the `native/confine` library, so that it can't modify the user's files or databases. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { ScenarioError } from '@barksim/sim-core';
import { copyLibrary, LIBRARY } from '../supervised/native.ts';
import { inTemporaryFolder } from '../supervised/server-directory.ts';

/** Browsers and database servers need write access to shared memory. */
const SHARED_MEMORY = '/dev/shm';

export interface Confinement {
  /** A temporary folder for the sandbox library and the command's temporary files. */
  readonly directory: string;
  /** The real path of the project folder. */
  readonly project: string;
  /** The real paths of up to two more folders that the command may write to. */
  readonly writable: readonly string[];
  /** Whether the user supplied the command. If so, the sandbox requires Linux's Landlock security module. */
  readonly isUserCommand: boolean;
}

/**
 * Returns `env` plus the variables that sandbox a command. The caller must add `BARKSIM_CONFINE_MODE`. The command must
 * start with a dynamically linked program, such as a shell. Throws ScenarioError if sandboxing is unavailable.
 */
export function confineCommand(env: NodeJS.ProcessEnv, confinement: Confinement): NodeJS.ProcessEnv {
  const { project, writable, isUserCommand } = confinement;
  const directory = fs.realpathSync(confinement.directory);
  const temporary = path.join(directory, 'tmp');
  inTemporaryFolder(() => {
    copyLibrary(directory);
    fs.mkdirSync(temporary, { recursive: true });
  });
  const isInMemory = `${fs.realpathSync(project)}/`.startsWith(`${SHARED_MEMORY}/`);
  const preload = preloading(directory, env);
  if (isUserCommand) checkMachine(preload);
  return {
    ...env,
    ...preload,
    BARKSIM_CONFINE_WRITABLE: [...writable, temporary, !isInMemory && SHARED_MEMORY].filter(Boolean).join('\n'),
    TMPDIR: temporary,
    // Disable npm's log files, because it can't write to its cache.
    npm_config_logs_max: '0',
    npm_config_update_notifier: 'false',
    // Disable retries, or `npx` would spend a minute trying to download a missing tool.
    npm_config_fetch_retries: '0',
  };
}

/**
 * Wraps a command in a shell. A statically linked program can't preload the sandbox library, so the shell loads it
 * before starting the program. Throws ScenarioError if the shell can't find the program.
 */
export function throughShell(command: readonly string[], env: NodeJS.ProcessEnv): string[] {
  const { status } = spawnSync('/bin/sh', ['-c', 'command -v -- "$0"', command[0]!], { cwd: env['PWD'], env });
  if (status === 0) return ['/bin/sh', '-c', 'exec "$@"', 'barksim', ...command];
  const expected = 'expected a program on the PATH or a path, with its arguments listed separately';
  throw new ScenarioError(`unknown command '${command[0]}': ${expected}`);
}

/**
 * Returns the variables that preload the sandbox library. A directory with a space in its path goes in LD_LIBRARY_PATH,
 * because LD_PRELOAD treats spaces as separators.
 */
function preloading(directory: string, env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  if (!directory.includes(' ')) return { LD_PRELOAD: path.join(directory, LIBRARY) };
  return { LD_PRELOAD: LIBRARY, LD_LIBRARY_PATH: [directory, env['LD_LIBRARY_PATH']].filter(Boolean).join(':') };
}

function checkMachine(env: NodeJS.ProcessEnv): void {
  const probe = { ...env, BARKSIM_CONFINE_MODE: 'landlock' };
  const { stdout } = spawnSync('/bin/sh', ['-c', ':'], { env: probe, encoding: 'utf8' });
  if (stdout === '0\n') return;
  // The dynamic linker only prints a warning if it can't preload a library.
  const reason = stdout
    ? `${explainLandlock(Number(stdout))}. \`barksim record\` and the \`migrate\` option ` +
      'need Landlock, but the `sql` option does not'
    : `its sandbox library cannot be loaded from ${os.tmpdir()}. Set TMPDIR to a folder that allows executables`;
  throw new ScenarioError(`barksim cannot sandbox the command because ${reason}`);
}

function explainLandlock(errno: number): string {
  const { ENOSYS, EOPNOTSUPP } = os.constants.errno;
  if (errno === EOPNOTSUPP) return 'this kernel has Landlock turned off: add `landlock` to its `lsm` boot parameter';
  if (errno === ENOSYS)
    return (
      'this kernel does not support Landlock: use Linux 5.13 or later. In a container, ' +
      'update the container runtime, such as Docker Desktop, or use a full virtual machine'
    );
  return (
    'this process is not allowed to use Landlock: allow the `landlock_*` system calls ' +
    'in the seccomp profile, or update the container runtime'
  );
}

/** Returns PATH with every enclosing `node_modules/.bin` added, as `npm run` does. */
export function searchPathOf(directory: string): string {
  const parent = path.dirname(directory);
  const others = parent === directory ? process.env['PATH'] : searchPathOf(parent);
  return [path.join(directory, 'node_modules', '.bin'), others].join(path.delimiter);
}
