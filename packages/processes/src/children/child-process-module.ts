/**
 * `node:child_process`: a copy of Node's own functions, which start a simulated `ChildProcess`. Assumes that they only
 * reach the operating system through the modules and bindings replaced here.
 */
import real from 'node:child_process';
import { posix as path } from 'node:path';
import { copyInternalModule, internalModule } from '../bindings/internal-modules.ts';
import { linuxModule } from '../bindings/linux-modules.ts';
import { imitate } from '../confinement/imitate.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import { networkError } from '../errors/system-error.ts';
import type { Guest } from '../guest/guest.ts';
import { checkSignal } from '../guest/ipc/signals.ts';
import { ChildProcess, type SpawnOptions } from './child-process.ts';
import { findNodeCommand } from './command-line.ts';

export function createChildProcess(guest: Guest): object {
  // Each process gets its own subclass, because programs patch it.
  class OwnChildProcess extends ChildProcess {
    constructor() {
      super(guest);
    }
  }
  const getEnvPairs = (): string[] => Object.entries(guest.process.env).map(([name, value]) => `${name}=${value}`);
  return copyInternalModule('child_process', {
    process: guest.process,
    modules: {
      timers: guest.getBuiltin('timers'),
      'internal/child_process': {
        ChildProcess: imitate(OwnChildProcess, real.ChildProcess),
        stdioStringToArray: internalModule('internal/child_process').stdioStringToArray,
        getValidStdio: () => ({ stdio: [] }),
        spawnSync: (options: SyncOptions) => spawnSync(guest, options),
      },
      // Use Linux's paths and signal numbers on every platform.
      'internal/fs/utils': linuxModule('internal/fs/utils'),
      'internal/util': { __proto__: internalModule('internal/util'), convertToValidSignal: checkSignal },
    },
    bindings: { pipe_wrap: {}, process_wrap: { getEnvPairs } },
  });
}

type SyncOptions = SpawnOptions & { readonly shell?: unknown };

/**
 * Never runs anything, since a simulated process can't block. Throws if the command is `node` or needs a shell, and
 * reports ENOENT for any other command.
 */
function spawnSync(guest: Guest, options: SyncOptions): object {
  const { file, shell } = options;
  const args = options.args!.slice(1).map(String);
  const cwd = path.resolve(guest.workingDirectory, options.cwd ?? '.');
  if (shell || findNodeCommand({ file, args, env: {}, cwd }) !== undefined)
    notSimulated('child_process.spawnSync', 'use the asynchronous function')();
  const error = Object.assign(networkError('ENOENT', `spawnSync ${file}`), { path: file, spawnargs: args });
  return { error, status: null, signal: null, output: null, pid: 0, stdout: undefined, stderr: undefined };
}
