/**
 * Runs each node of a cluster in a process of its own, and starts it again when it ends. The files of a node may be on
 * a full or broken disk, so none of their errors ends the supervisor.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { readCluster, type BarkfsNode } from './cluster-folder.ts';

/** Exit status for problems that need the user. */
export const USAGE_STATUS = 2;

/** The pause after a failure doubles with each further one, up to this multiple of `restartMillis`. */
const MAX_BACKOFF_FACTOR = 4;
const MIN_BACKOFF_MILLIS = 250;
/** A node has recovered once it has run for this long. On a full disk, it may start and fail at its first write. */
const RECOVERY_MILLIS = 5_000;
const PID_RETRY_MILLIS = 1_000;

export interface Supervision {
  readonly folder: string;
  readonly restartMillis: number;
  /** Ends the process. */
  readonly signal: AbortSignal;
  readonly say: (text: string) => void;
  /** Called each time that the node fails. It starts again unless the signal is aborted. */
  readonly onFailure: (failure: NodeFailure) => void;
}

export interface NodeFailure {
  /** Names the node and the reason. */
  readonly text: string;
  readonly needsUser: boolean;
}

interface ProcessEnd {
  readonly status: number | null;
  readonly killedBy: string | null;
  /** The last error that the process has reported. */
  readonly reason: string | undefined;
  readonly hasStarted: boolean;
}

/** Returns after the signal, or once the node is removed. */
export async function superviseNode(node: BarkfsNode, supervision: Supervision): Promise<void> {
  const { name } = node;
  const { folder, restartMillis, signal, say, onFailure } = supervision;
  /** The failures since the node has last recovered, and the last one that was reported. */
  let failures = 0;
  let reported = '';
  const onRecovered = (): void => {
    if (failures > 0) say(`${name} runs again.`);
    failures = 0;
  };
  const files = new NodeFiles(folder, name, say);
  while (!signal.aborted) {
    const { status, killedBy, reason, hasStarted } = await runProcess(node, supervision, files, onRecovered);
    if (signal.aborted) return;
    if (isRemoved(folder, name)) return say(`${name} was removed.`);
    let pauseMillis = restartMillis;
    if (status === 0 || killedBy !== null) {
      const how = killedBy === null ? 'has stopped' : `was killed by ${killedBy}`;
      say(`${name} ${how}. It starts again in ${restartMillis / 1_000} s.`);
    } else {
      const text = `${name} ${hasStarted ? 'has failed' : 'cannot start'}: ${reason ?? `see ${files.logFile}`}`;
      const needsUser = status === USAGE_STATUS;
      onFailure({ text, needsUser });
      const leastMillis = Math.max(restartMillis, MIN_BACKOFF_MILLIS);
      pauseMillis = leastMillis * Math.min(2 ** failures, MAX_BACKOFF_FACTOR);
      const pauses = `${leastMillis / 1_000} to ${(leastMillis * MAX_BACKOFF_FACTOR) / 1_000} s`;
      // A full disk fails another write each time, which is no news. Another problem for the user is.
      if (!signal.aborted && (failures === 0 || (needsUser && text !== reported))) {
        say(`${text}\nbarkfs tries to start ${name} every ${pauses}.`);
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
  let [reason, hasStarted]: [string | undefined, boolean] = [undefined, false];
  let recovery: NodeJS.Timeout | undefined;
  const command = [role === 'gateway' ? 'serve' : role, name, '--dir', folder];
  // The node ends when this channel closes, so it does not outlive a killed supervisor. Its log goes through a pipe, so
  // that the reason of a failure is known even if the log file cannot be written.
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
    // The system has no memory or file descriptors for another process.
    return { status: null, killedBy: null, reason: (error as Error).message, hasStarted };
  } finally {
    signal.removeEventListener('abort', kill);
    clearTimeout(recovery);
    if (hasStarted) files.removePid();
  }
}

/** Returns the error with which a node ends, if this line of its log has one. */
function errorIn(line: string): string | undefined {
  if (line.startsWith('barkfs: ')) return line.slice('barkfs: '.length);
  try {
    const { event, error } = JSON.parse(line);
    return event === 'failed' ? error.split('\n')[0] : undefined;
  } catch {
    return undefined;
  }
}

/** The log file and the pid file of a node. The node runs without them if they cannot be written. */
class NodeFiles {
  readonly logFile: string;
  readonly #pidFile: string;
  readonly #name: string;
  readonly #say: Supervision['say'];
  /** The files whose error was reported. */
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

  /** Tries again until it succeeds, or until `removePid`. */
  writePid(pid: number): void {
    if (!this.#change(this.#pidFile, () => fs.writeFileSync(this.#pidFile, `${pid}\n`)))
      this.#pidRetry = setTimeout(() => this.writePid(pid), PID_RETRY_MILLIS);
  }

  removePid(): void {
    clearTimeout(this.#pidRetry);
    this.#change(this.#pidFile, () => fs.rmSync(this.#pidFile, { force: true }));
  }

  /** Returns false after an error. Reports the first one of each file. */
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

/** `up` reports an unreadable cluster file. */
function isRemoved(folder: string, name: string): boolean {
  try {
    return readCluster(folder).nodes.some((node) => node.name === name && node.isRemoved === true);
  } catch {
    return false;
  }
}
