/** Runs seeds in a child process with freshly loaded modules, optionally in a different time zone and locale. */
import { spawn, spawnSync } from 'node:child_process';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { deserialize } from 'node:v8';
import type { EventTrail, EventWindow } from '@barksim/sim-core';
import type { SeedOptions } from '../seed-options.ts';
import { restoreVariables } from '../seeds/inherited-variables.ts';

export type ProcessWork =
  | { readonly kind: 'fingerprints'; readonly seeds: readonly string[] }
  | {
      readonly kind: 'trail';
      /** Seeds to run first. */
      readonly history: readonly string[];
      readonly seed: string;
      readonly handlers: 'direct' | 'immer';
      readonly window: EventWindow | undefined;
    };

export interface ProcessRequest {
  readonly catalogUrl: string;
  readonly scenario: string;
  readonly options: SeedOptions;
  readonly work: ProcessWork;
}

/** Whether a child process uses this process's time zone and locale (`same`) or different ones (`foreign`). */
export type Environment = 'same' | 'foreign';

/** A time zone and locale that expose bugs: DST shifts by 30 minutes, and `i` doesn't uppercase to `I`. */
const FOREIGN: Readonly<Record<string, string>> = {
  TZ: 'Australia/Lord_Howe',
  LANG: 'tr_TR.UTF-8',
  LC_ALL: 'tr_TR.UTF-8',
};

const TRAIL_TIMEOUT_MILLIS = 120_000;
/** The file descriptor that the child replies on. */
const REPLY = 3;

/** The child's entry point. It is always the compiled file, even when this package runs from source. */
const MAIN = fileURLToPath(new URL('../../dist/verify/child-process-main.js', import.meta.url));

function variablesOf(environment: Environment): NodeJS.ProcessEnv {
  return { ...restoreVariables({ ...process.env }), ...(environment === 'foreign' && FOREIGN) };
}

/** Records a run's events in a child process. Blocks until it exits, and throws if it fails or times out. */
export function recordInChildProcess(request: ProcessRequest, environment: Environment): EventTrail {
  const { output, error, status, stderr } = spawnSync(process.execPath, [MAIN], {
    input: JSON.stringify(request),
    env: variablesOf(environment),
    stdio: ['pipe', 'ignore', 'pipe', 'pipe'],
    timeout: TRAIL_TIMEOUT_MILLIS,
    maxBuffer: 1 << 30,
  });
  if (error !== undefined) throw new Error(`a run in a child process failed: ${error.message}`, { cause: error });
  if (status !== 0)
    throw new Error(`a run in a child process exited with status ${status}: ${String(stderr).trim().split('\n')[0]}`);
  return deserialize(output[REPLY] as unknown as Buffer) as EventTrail;
}

/** Runs seeds in a different time zone and locale, and returns their fingerprints (only some, if interrupted). */
export async function runInChildProcess(request: ProcessRequest, signal?: AbortSignal): Promise<Map<string, string>> {
  const child = spawn(process.execPath, [MAIN], {
    env: variablesOf('foreign'),
    stdio: ['pipe', 'ignore', 'pipe', 'pipe'],
    signal,
    killSignal: 'SIGKILL',
  });
  let errors = '';
  child.stderr!.on('data', (chunk: Buffer) => (errors = (errors + String(chunk)).slice(-4_000)));
  child.on('error', (error) => (errors = error.message));
  // The child may exit before reading the request, which its exit status will reveal.
  child.stdin!.on('error', () => {}).end(JSON.stringify(request));
  const closed = new Promise<number | null>((resolve) => child.on('close', resolve));
  const [status, replies] = await Promise.all([closed, text(child.stdio[REPLY] as Readable)]);
  if (status !== 0 && signal?.aborted !== true)
    throw new Error(`a child process running seeds exited with status ${status}: ${errors.trim().split('\n')[0]}`);
  const lines = replies.split('\n').slice(0, -1);
  return new Map(lines.map((line) => JSON.parse(line)));
}
