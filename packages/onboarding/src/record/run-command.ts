/** Runs the recorded command and kills any processes that it leaves behind. */
import { spawn, type StdioOptions } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ConfinedCommand } from '../temporary-servers/temporary-network.ts';
import { EVENTS_VARIABLE } from './events.ts';

/** How long the command has to exit on its own after Ctrl-C, which it also receives from the terminal. */
const SELF_EXIT_MILLIS = 1_000;
const GRACE_MILLIS = 5_000;
const POLL_MILLIS = 50;
/**
 * A script that waits for stdin to close, which happens even if barksim is killed. It then kills every process that has
 * the marker `$0` in its environment.
 */
const WATCHDOG = 'read line; kill -9 $(grep -lzxF -e "$0" /proc/[0-9]*/environ | cut -d/ -f3)';

/** Returns the command's exit status or signal, or undefined if the user interrupted it. */
export async function runCommand(
  { words: [program, ...args], cwd, env }: ConfinedCommand,
  stdio: StdioOptions,
  interruption: AbortSignal,
): Promise<number | string | undefined> {
  const variable = `${EVENTS_VARIABLE}=${env[EVENTS_VARIABLE]}`;
  const watchdog = spawn('/bin/sh', ['-c', WATCHDOG, variable], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  watchdog.unref();
  const child = spawn(program!, args, { cwd, env, stdio });
  const mark = `${variable}\0`;
  await Promise.race([once(child, 'exit'), once(interruption, 'abort')]);
  if (interruption.aborted) await endProcesses(mark, 0, SELF_EXIT_MILLIS);
  await endProcesses(mark, 'SIGTERM', GRACE_MILLIS);
  await endProcesses(mark, 'SIGKILL', GRACE_MILLIS);
  child.kill('SIGKILL');
  watchdog.kill();
  return interruption.aborted ? undefined : (child.exitCode ?? child.signalCode!);
}

/** Signals the processes with `mark` in their environment and waits for them to exit. Pass signal 0 to just wait. */
async function endProcesses(mark: string, signal: NodeJS.Signals | 0, maxMillis: number): Promise<void> {
  for (let millis = 0; millis < maxMillis; millis += POLL_MILLIS) {
    if (signalProcesses(mark, millis === 0 ? signal : 0) === 0) return;
    await sleep(POLL_MILLIS);
  }
}

/**
 * Signals the processes with `mark` in their environment and returns how many there were. We avoid a process group,
 * which would lose access to the terminal and miss detached children.
 */
function signalProcesses(mark: string, signal: NodeJS.Signals | 0): number {
  const pids = fs.readdirSync('/proc').map(Number).filter(Number.isInteger);
  return pids.filter((pid) => {
    try {
      return fs.readFileSync(`/proc/${pid}/environ`).includes(mark) && process.kill(pid, signal);
    } catch {
      // The process has exited or belongs to another user.
      return false;
    }
  }).length;
}
