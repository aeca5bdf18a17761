/** Runs each node of a cluster in a process of its own, and starts it again when it ends. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SetupError } from 'barksim/host';
import { readCluster, type BarkfsNode } from './cluster-folder.ts';

/** Exit status for problems that a restart does not solve. */
export const USAGE_STATUS = 2;

export interface Supervision {
  readonly folder: string;
  readonly restartMillis: number;
  /** Ends the process. */
  readonly signal: AbortSignal;
  readonly say: (text: string) => void;
}

/** Returns after the signal, or once the node is removed. Throws SetupError if the node cannot start. */
export async function superviseNode({ name, role }: BarkfsNode, supervision: Supervision): Promise<void> {
  const { folder, restartMillis, signal, say } = supervision;
  const [logFile, pidFile] = [path.join(folder, name, 'log.jsonl'), path.join(folder, name, 'pid')];
  while (!signal.aborted) {
    const log = fs.openSync(logFile, 'a', 0o600);
    const command = [role === 'gateway' ? 'serve' : role, name, '--dir', folder];
    // The node ends when this channel closes, so it does not outlive a killed supervisor.
    const child = fork(process.argv[1]!, command, { stdio: ['ignore', 'ignore', log, 'ipc'] });
    fs.closeSync(log);
    child.once('message', () => {
      fs.writeFileSync(pidFile, `${child.pid}\n`);
      child.once('exit', () => fs.rmSync(pidFile, { force: true }));
    });
    const kill = (): void => void child.kill('SIGKILL');
    signal.addEventListener('abort', kill);
    const [status, killedBy] = await once(child, 'exit');
    signal.removeEventListener('abort', kill);
    if (signal.aborted) return;
    if (isRemoved(folder, name)) return say(`${name} was removed.`);
    if (status === USAGE_STATUS) {
      const reason = fs.readFileSync(logFile, 'utf8').trimEnd().split('\n').at(-1)!;
      throw new SetupError(`${name} cannot start: ${reason.replace(/^barkfs: /, '')}`);
    }
    const ended = status === 0 ? 'has stopped' : `has failed (see ${logFile})`;
    const how = killedBy === null ? ended : `was killed by ${killedBy}`;
    say(`${name} ${how}. It starts again in ${restartMillis / 1_000} s.`);
    await sleep(restartMillis, undefined, { signal }).catch(() => undefined);
  }
}

function isRemoved(folder: string, name: string): boolean {
  return readCluster(folder).nodes.some((node) => node.name === name && node.isRemoved === true);
}
