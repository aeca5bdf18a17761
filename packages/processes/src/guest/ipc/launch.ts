/** Starts child processes and worker threads. Both are guests that another guest has started. */
import path from 'node:path/posix';
import { notSimulated } from '../../errors/not-simulated.ts';
import type { GetBuiltin } from '../guest-machine.ts';
import type { Guest } from '../guest.ts';
import type { Life } from '../life.ts';
import { parseNodeOptions, splitNodeOptions } from '../node-options.ts';
import { ProcessEnded } from '../process-ended.ts';
import type { Stdio } from '../process/standard-streams.ts';
import type { ClusterMember } from './cluster-member.ts';
import { Pipe } from './pipe.ts';
import { wakeMicrosAfter } from './tasks.ts';

/** The program of a child: a file, or code that has no file. */
export interface Entry {
  /** An absolute path inside the simulation. It may lack the extension. */
  readonly path: string;
  readonly source?: string;
}

/** Returns the entry for code that has no file. Its imports are relative to `directory`. */
export function entryOfCode(directory: string, name: string, source: string, format?: string): Entry {
  const extension = { module: '.mjs', commonjs: '.cjs' }[format ?? ''] ?? '';
  return { path: path.join(directory, name + extension), source };
}

/** The options that only a child process or a worker thread has. */
export interface ChildOptions {
  readonly parent: Guest;
  readonly entry: Entry;
  readonly stdio: Stdio;
  /** Whether it leads a process group. */
  readonly isDetached?: boolean;
  /** Only of a worker of a cluster. */
  readonly member?: ClusterMember | undefined;
  /** Only of a worker thread. */
  readonly threadId?: number;
}

export interface Launch extends ChildOptions {
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  readonly nodeOptions: readonly string[];
  /** Runs as code of the child, before its program. */
  prepare(life: Life, getBuiltin: GetBuiltin): void;
  /** Runs in an event of the parent, after the end of the child. It calls `enter` to run code of the parent. */
  onEnd(): void;
}

/** The time that Node.js takes until it runs a program. */
const PROCESS_START_MICROS = [20_000, 60_000] as const;
const THREAD_START_MICROS = [10_000, 30_000] as const;

/** Stops a program that starts itself again and again, before the real memory is full. */
const MAX_GUESTS = 256;

export function launch({ env, args, nodeOptions, prepare, onEnd, ...child }: Launch): Life {
  const { parent, stdio } = child;
  const isThread = child.threadId !== undefined;
  const { machine } = parent;
  if (parent.isDead) throw new ProcessEnded();
  if (machine.lives.length >= MAX_GUESTS)
    notSimulated(`more than ${MAX_GUESTS} processes and threads on one host`, 'start fewer in the simulation')();
  checkNodeOptions([...splitNodeOptions(env['NODE_OPTIONS']), ...nodeOptions]);
  const life = machine.add(
    { ...parent.options, env, args, nodeOptions, child },
    isThread ? parent.mainThread : undefined,
  );
  const { guest } = life;
  for (const output of stdio.slice(1)) if (output instanceof Pipe) output.addWriter(guest);
  guest.onEnd.push(() => machine.tasks.wake(parent, onEnd, wakeMicrosAfter(guest)));
  machine.tasks.wake(
    guest,
    () => guest.enter(() => machine.runProgram(life, (getBuiltin) => prepare(life, getBuiltin))),
    isThread ? THREAD_START_MICROS : PROCESS_START_MICROS,
  );
  return life;
}

function checkNodeOptions(words: readonly string[]): void {
  try {
    parseNodeOptions(words);
  } catch {
    const what = `starting Node.js with the options ${words.join(' ')}`;
    notSimulated(what, 'pass only --import, --require and --env-file')();
  }
}
