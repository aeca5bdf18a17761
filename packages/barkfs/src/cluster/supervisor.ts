/**
 * Runs each node in its own process and restarts it when it exits. A node's disk might be full or broken, so errors
 * writing its files never stop the supervisor.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { readCluster, type BarkfsNode } from './cluster-folder.ts';

/** The exit code for problems that the user has to fix. */
export const USAGE_STATUS = 2;

/** The restart delay doubles with each consecutive failure, up to this multiple of `restartMillis`. */
const MAX_BACKOFF_FACTOR = 4;
const MIN_BACKOFF_MILLIS = 250;
/** How long a node must stay up to count as recovered. Starting isn't enough: a full disk only fails on a write. */
const RECOVERY_MILLIS = 5_000;
const PID_RETRY_MILLIS = 1_000;

export interface Supervision {
  readonly folder: string;
  readonly restartMillis: number;
  /** Aborting this signal kills the node's process. */
  readonly signal: AbortSignal;
  readonly say: (text: string) => void;
  /** Called whenever the node fails. The node is then restarted unless `signal` is aborted. */
  readonly onFailure: (failure: NodeFailure) => void;
}

export interface NodeFailure {
  /** A message that says which node failed and why. */
  readonly text: string;
  readonly needsUser: boolean;
}

interface ProcessEnd {
  readonly status: number | null;
  readonly killedBy: string | null;
  /** The last error that the process reported. */
  readonly reason: string | undefined;
  readonly hasStarted: boolean;
}

/** Keeps a node running until the signal is aborted or the node is removed from the cluster. */
export async function superviseNode(node: BarkfsNode, supervision: Supervision): Promise<void> {
  const { name } = node;
  const { folder, restartMillis, signal, say, onFailure } = supervision;
  /** The number of failures since the node last recovered. */
  let failures = 0;
  let reported = '';
  const onRecovered = (): void => {
    if (failures > 0) say(`${name} is running again.`);
    failures = 0;
  };
  const files = new NodeFiles(folder, name, say);
  while (!signal.aborted) {
    const { status, killedBy, reason, hasStarted } = await runProcess(node, supervision, files, onRecovered);
    if (signal.aborted) return;
    if (isRemoved(folder, name)) return say(`${name} was removed.`);
    let pauseMillis = restartMillis;
    if (status === 0 || killedBy !== null) {
      const how = killedBy === null ? 'stopped' : `was killed by ${killedBy}`;
      say(`${name} ${how}. Restarting in ${restartMillis / 1_000} s.`);
    } else {
      const text = `${name} ${hasStarted ? 'failed' : 'cannot start'}: ${reason ?? `see ${files.logFile}`}`;
      const needsUser = status === USAGE_STATUS;
      onFailure({ text, needsUser });
      const leastMillis = Math.max(restartMillis, MIN_BACKOFF_MILLIS);
      pauseMillis = leastMillis * Math.min(2 ** failures, MAX_BACKOFF_FACTOR);
      const pauses = `${leastMillis / 1_000} to ${(leastMillis * MAX_BACKOFF_FACTOR) / 1_000} s`;
      // A full disk gives a different error each time, so only report later failures if the user has to act on them.
      const isWorthReporting = failures === 0 || (needsUser && text !== reported);
      if (!signal.aborted && isWorthReporting) {
        say(`${text}\nbarkfs will try to start ${name} every ${pauses}.`);
        reported = text;
      }
      failures += 1;
    }
    await sleep(pauseMillis, undefined, { signal }).catch(() => undefined);
  }
}

async function runProcess(
  { name, role }: BarkfsNode,
  { folder, signal }: Supervision,
  files: NodeFiles,
  onRecovered: () => void,
): Promise<ProcessEnd> {
  let reason: string | undefined;
  let hasStarted = false;
  let recovery: NodeJS.Timeout | undefined;
  const command = [role === 'gateway' ? 'serve' : role, name, '--dir', folder];
  // The node exits when the IPC channel closes, so it can't outlive a killed supervisor. Its log goes through a pipe,
  // so that we know why it failed even if the log file can't be written.
  const child = fork(process.argv[1]!, command, { stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
  const kill = (): void => void child.kill('SIGKILL');
  signal.addEventListener('abort', kill);
  try {
    await once(child, 'spawn');
    createInterface(child.stderr!).on('line', (line) => {
      reason = errorIn(line) ?? reason;
      files.appendToLog(line);
    });
    child.once('message', () => {
      hasStarted = true;
      files.writePid(child.pid!);
      recovery = setTimeout(onRecovered, RECOVERY_MILLIS);
    });
    const [status, killedBy] = await once(child, 'close');
    return { status, killedBy, reason, hasStarted };
  } catch (error) {
    // Spawning failed, typically because the system is out of memory or file descriptors.
    return { status: null, killedBy: null, reason: (error as Error).message, hasStarted };
  } finally {
    signal.removeEventListener('abort', kill);
    clearTimeout(recovery);
    if (hasStarted) files.removePid();
  }
}

/** Extracts a node's fatal error from a log line, if the line contains one. */
function errorIn(line: string): string | undefined {
  if (line.startsWith('barkfs: ')) return line.slice('barkfs: '.length);
  try {
    const { event, error } = JSON.parse(line);
    return event === 'failed' ? error.split('\n')[0] : undefined;
  } catch {
    return undefined;
  }
}

/** A node's log file and PID file. The node keeps running if they can't be written. */
class NodeFiles {
  readonly logFile: string;
  readonly #pidFile: string;
  readonly #name: string;
  readonly #say: Supervision['say'];
  /** The files for which an error has already been reported. */
  readonly #reported = new Set<string>();
  #pidRetry: NodeJS.Timeout | undefined;

  constructor(folder: string, name: string, say: Supervision['say']) {
    this.logFile = path.join(folder, name, 'log.jsonl');
    this.#pidFile = path.join(folder, name, 'pid');
    this.#name = name;
    this.#say = say;
  }

  appendToLog(line: string): void {
    this.#change(this.logFile, () => fs.appendFileSync(this.logFile, `${line}\n`, { mode: 0o600 }));
  }

  /** Writes the PID file, retrying until it succeeds or `removePid` is called. */
  writePid(pid: number): void {
    if (!this.#change(this.#pidFile, () => fs.writeFileSync(this.#pidFile, `${pid}\n`)))
      this.#pidRetry = setTimeout(() => this.writePid(pid), PID_RETRY_MILLIS);
  }

  removePid(): void {
    clearTimeout(this.#pidRetry);
    this.#change(this.#pidFile, () => fs.rmSync(this.#pidFile, { force: true }));
  }

  /** Runs `change` and returns whether it succeeded. Only the first error for each file is reported. */
  #change(file: string, change: () => void): boolean {
    try {
      change();
      return true;
    } catch (error) {
      const { message } = error as Error;
      if (!this.#reported.has(file))
        this.#say(`Cannot write ${file}: ${message}. ${this.#name} does not need this file.`);
      this.#reported.add(file);
      return false;
    }
  }
}

/** Whether the node was removed. Ignores an unreadable cluster file, since `up` already reports that. */
function isRemoved(folder: string, name: string): boolean {
  try {
    return readCluster(folder).nodes.some((node) => node.name === name && node.isRemoved === true);
  } catch {
    return false;
  }
}
