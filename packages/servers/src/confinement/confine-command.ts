/** Sets up the library of `native/confine`, which keeps a command away from the user's files and databases. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { ScenarioError } from '@barksim/sim-core';
import { copyLibrary, LIBRARY } from '../supervised/native.ts';
import { inTemporaryFolder } from '../supervised/server-directory.ts';

/** Browsers and database servers need it. */
const SHARED_MEMORY = '/dev/shm';

export interface Confinement {
  /** A temporary folder. It gets the library, and the temporary files of the command. */
  readonly directory: string;
  /** The real folder of the project. */
  readonly project: string;
  /** The only other folders that the command can change: at most two real paths. */
  readonly writable: readonly string[];
  /** False for the clients of a database that barksim itself runs. They also run on a kernel without Landlock. */
  readonly isOfUser: boolean;
}

/**
 * Returns `env` with the variables that confine a command. The caller adds those of its mode. The first program must be
 * linked dynamically, as the shell is. Throws ScenarioError if this machine cannot confine the command.
 */
export function confineCommand(env: NodeJS.ProcessEnv, confinement: Confinement): NodeJS.ProcessEnv {
  const { project, writable, isOfUser } = confinement;
  const directory = fs.realpathSync(confinement.directory);
  const temporary = path.join(directory, 'tmp');
  inTemporaryFolder(() => {
    copyLibrary(directory);
    fs.mkdirSync(temporary, { recursive: true });
  });
  const isInMemory = `${fs.realpathSync(project)}/`.startsWith(`${SHARED_MEMORY}/`);
  const preload = preloading(directory, env);
  if (isOfUser) checkMachine(preload);
  return {
    ...env,
    ...preload,
    BARKSIM_CONFINE_WRITABLE: [...writable, temporary, !isInMemory && SHARED_MEMORY].filter(Boolean).join('\n'),
    TMPDIR: temporary,
    // npm cannot write to its cache.
    npm_config_logs_max: '0',
    npm_config_update_notifier: 'false',
    // `npx` would try for a minute to download a missing tool.
    npm_config_fetch_retries: '0',
  };
}

/**
 * Returns the words that run a command from the shell, which loads the library also for a static program. Throws
 * ScenarioError if the shell can't find the program.
 */
export function throughShell(command: readonly string[], env: NodeJS.ProcessEnv): string[] {
  const { status } = spawnSync('/bin/sh', ['-c', 'command -v -- "$0"', command[0]!], { cwd: env['PWD'], env });
  if (status === 0) return ['/bin/sh', '-c', 'exec "$@"', 'barksim', ...command];
  const expected = 'expected a program on the PATH or a path, with each argument as a word of its own';
  throw new ScenarioError(`unknown command '${command[0]}': ${expected}`, undefined);
}

/** A path in LD_PRELOAD cannot contain spaces. */
function preloading(directory: string, env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  if (!directory.includes(' ')) return { LD_PRELOAD: path.join(directory, LIBRARY) };
  return { LD_PRELOAD: LIBRARY, LD_LIBRARY_PATH: [directory, env['LD_LIBRARY_PATH']].filter(Boolean).join(':') };
}

function checkMachine(env: NodeJS.ProcessEnv): void {
  const probe = { ...env, BARKSIM_CONFINE_MODE: 'landlock' };
  const { stdout } = spawnSync('/bin/sh', ['-c', ':'], { env: probe, encoding: 'utf8' });
  if (stdout === '0\n') return;
  // Linux only warns if it cannot preload a library.
  const reason = stdout
    ? `${explainLandlock(Number(stdout))}. \`barksim record\` and the option \`migrate\` need Landlock, but the option \`sql\` does not`
    : `its library does not load from ${os.tmpdir()}. Set TMPDIR to a folder that allows programs`;
  throw new ScenarioError(`barksim cannot keep a command away from your files, because ${reason}`, undefined);
}

function explainLandlock(errno: number): string {
  const { ENOSYS, EOPNOTSUPP } = os.constants.errno;
  if (errno === EOPNOTSUPP) return 'this kernel has Landlock turned off: add `landlock` to its boot parameter `lsm`';
  if (errno === ENOSYS)
    return 'this kernel has no Landlock: use Linux 5.13 or later. For a container, update the program that runs it, such as Docker Desktop, or use a full virtual machine';
  return 'this process may not use Landlock: allow the calls `landlock_*` in the seccomp profile of its container, or update the program that runs it';
}

/** Returns the PATH with the folders that `npm run` adds. A workspace installs its tools above the package. */
export function searchPathOf(directory: string): string {
  const parent = path.dirname(directory);
  const others = parent === directory ? process.env['PATH'] : searchPathOf(parent);
  return [path.join(directory, 'node_modules', '.bin'), others].join(path.delimiter);
}

/** Kills a process and its descendants. A process group of its own would not get the Ctrl-C of the terminal. */
export function killTree(pid: number): void {
  try {
    const list = `/proc/${pid}/task/${pid}/children`;
    const children = fs.existsSync(list) ? fs.readFileSync(list, 'utf8') : '';
    process.kill(pid, 'SIGKILL');
    for (const child of children.match(/\d+/g) ?? []) killTree(Number(child));
  } catch {
    // The process has ended.
  }
}
