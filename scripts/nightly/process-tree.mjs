// @ts-check
/** Runs a command line on Linux, and leaves none of its processes behind. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** The time between SIGTERM and SIGKILL. `barksim fuzz` takes up to 5 s to report what it has. */
export const GRACE_MILLIS = 6_000;
const POLL_MILLIS = 20;

/**
 * Returns the exit status, or undefined if `signal` has stopped the command.
 *
 * @param {string} line
 * @param {{ cwd: string, env: NodeJS.ProcessEnv, logFile: string, signal: AbortSignal }} options
 * @returns {Promise<number | undefined>}
 */
export async function runTree(line, { cwd, env, logFile, signal }) {
  const mark = `NIGHTLY_${randomUUID().replaceAll('-', '')}`;
  const log = fs.openSync(logFile, 'a');
  const child = spawn('sh', ['-c', line], {
    cwd,
    env: { ...env, [mark]: '1' },
    stdio: ['ignore', log, log],
    detached: true,
  });
  fs.closeSync(log);
  const status = await once(child, 'exit', { signal }).then(
    ([code]) => code ?? 1,
    (error) => (signal.aborted ? undefined : Promise.reject(error)),
  );
  await endTree(Number(child.pid), mark);
  return status;
}

/**
 * Kills the tree. A process can shed its session, its parent or its environment marker, so any one of them counts.
 *
 * @param {number} leader
 * @param {string} mark
 */
async function endTree(leader, mark) {
  const killMillis = performance.now() + GRACE_MILLIS;
  const tree = new Set([leader]);
  const terminated = new Set();
  for (;;) {
    const all = listProcesses();
    for (let size = 0; size < tree.size;) {
      size = tree.size;
      for (const { pid, parent, session, environment } of all)
        if (tree.has(parent) || tree.has(session) || environment.includes(mark)) tree.add(pid);
    }
    const isLate = performance.now() > killMillis;
    const alive = all.filter(({ pid }) => tree.has(pid));
    for (const { pid } of alive) if (isLate || !terminated.has(pid)) send(pid, isLate ? 'SIGKILL' : 'SIGTERM');
    for (const { pid } of alive) terminated.add(pid);
    // We may not be allowed to kill another user's process, such as one started by `sudo`.
    if (alive.length === 0 || performance.now() > killMillis + GRACE_MILLIS / 2) return;
    await sleep(POLL_MILLIS);
  }
}

function listProcesses() {
  const pids = fs.readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return pids.flatMap((pid) => {
    const stat = readProc(pid, 'stat');
    const [state, parent, , session] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    if (stat === '' || state === 'Z') return [];
    return {
      pid: Number(pid),
      parent: Number(parent),
      session: Number(session),
      environment: readProc(pid, 'environ'),
    };
  });
}

/** @type {(pid: string, name: string) => string} */
function readProc(pid, name) {
  try {
    return fs.readFileSync(`/proc/${pid}/${name}`, 'latin1');
  } catch {
    // The process has ended, or belongs to another user.
    return '';
  }
}

/** @type {(pid: number, signal: NodeJS.Signals) => void} */
function send(pid, signal) {
  try {
    process.kill(pid, signal);
  } catch {
    // As in `readProc`.
  }
}
