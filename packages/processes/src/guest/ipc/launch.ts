/** Starts child processes and worker threads. Each runs as a separate `Guest` on its parent's machine. */
import path from 'node:path/posix';
import { notSimulated } from '../../errors/not-simulated.ts';
import type { Guest } from '../guest.ts';
import { parseNodeOptions, splitNodeOptions } from '../node-options.ts';
import { ProcessEnded } from '../process-ended.ts';
import type { Stdio } from '../process/standard-streams.ts';
import type { ClusterMember } from './cluster-member.ts';
import { Pipe } from './pipe.ts';
import { wakeMicrosAfter } from './tasks.ts';

/** A child's program: either a file or inline source code. */
export interface Entry {
  /** An absolute path inside the simulation. The extension is optional. */
  readonly path: string;
  readonly source?: string;
}

/** Describes a program given as a string, as with `node --eval`. Its imports are resolved relative to `directory`. */
export function entryOfCode(directory: string, name: string, source: string, format?: string): Entry {
  const extension = { module: '.mjs', commonjs: '.cjs' }[format ?? ''] ?? '';
  return { path: path.join(directory, name + extension), source };
}

export interface ChildOptions {
  readonly parent: Guest;
  readonly entry: Entry;
  readonly stdio: Stdio;
  /** Whether the child starts its own process group. */
  readonly isDetached?: boolean;
  /** Only set for cluster workers. */
  readonly member?: ClusterMember | undefined;
  /** Only set for worker threads. */
  readonly threadId?: number;
}

export interface Launch extends ChildOptions {
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  readonly nodeOptions: readonly string[];
  /** Runs inside the child, before its program starts. */
  prepare(child: Guest): void;
  /** Runs as an event in the parent after the child exits. Must call `enter` to run the parent's code. */
  onEnd(): void;
}

/** The minimum and maximum time that Node.js takes to start up. */
const PROCESS_START_MICROS = [20_000, 60_000] as const;
const THREAD_START_MICROS = [10_000, 30_000] as const;

/** The most processes and threads on one machine. This stops a fork bomb before it exhausts real memory. */
const MAX_GUESTS = 256;

export function launch({ env, args, nodeOptions, prepare, onEnd, ...child }: Launch): Guest {
  const { parent, stdio } = child;
  const isThread = child.threadId !== undefined;
  const { machine } = parent;
  if (parent.isDead) throw new ProcessEnded();
  if (machine.guests.length >= MAX_GUESTS)
    notSimulated(`more than ${MAX_GUESTS} processes and threads on one host`, 'start fewer in the simulation')();
  checkNodeOptions([...splitNodeOptions(env['NODE_OPTIONS']), ...nodeOptions]);
  const options = { ...parent.options, env, args, nodeOptions, child };
  const guest = machine.add(options, isThread ? parent.mainThread : undefined);
  for (const output of stdio.slice(1)) if (output instanceof Pipe) output.addWriter(guest);
  guest.onEnd.push(() => machine.tasks.wake(parent, onEnd, wakeMicrosAfter(guest)));
  const start = (): void => guest.enter(() => machine.runProgram(guest, () => prepare(guest)));
  machine.tasks.wake(guest, start, isThread ? THREAD_START_MICROS : PROCESS_START_MICROS);
  return guest;
}

function checkNodeOptions(words: readonly string[]): void {
  try {
    parseNodeOptions(words);
  } catch {
    const what = `the Node.js options ${words.join(' ')}`;
    notSimulated(what, 'pass only --import, --require and --env-file')();
  }
}
