/** Starts child processes and worker threads. Both are guests that another guest has started. */
import type { ClusterMember } from '../children/cluster-member.ts';
import type { Guest } from '../guest/guest.ts';
import type { Life } from '../guest/life.ts';
import { notSimulated } from '../guest/not-simulated.ts';
import { ProcessEnded } from '../guest/process-ended.ts';
import type { Stdio } from '../guest/standard-streams.ts';
import { parseNodeOptions, splitNodeOptions } from '../loader/node-options.ts';
import type { BuiltinModules } from '../modules/builtin-modules.ts';
import type { ThreadOptions } from '../threads/worker.ts';
import { Pipe } from './pipe.ts';
import { wakeMicrosAfter } from './tasks.ts';

/** The program of a child: a file, or code that has no file. */
export interface Entry {
  /** An absolute path inside the simulation. It may lack the extension. */
  readonly path: string;
  readonly source?: string;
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
  readonly thread?: ThreadOptions;
}

export interface Launch extends ChildOptions {
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  readonly nodeOptions: readonly string[];
  /** Runs as code of the child, before its program. */
  prepare(life: Life, builtins: BuiltinModules): void;
  /** Runs in an event of the parent, after the end of the child. It calls `enter` to run code of the parent. */
  onEnd(): void;
}

/** The time that Node.js takes until it runs a program. */
const PROCESS_START_MICROS = [20_000, 60_000] as const;
const THREAD_START_MICROS = [10_000, 30_000] as const;

/** Stops a program that starts itself again and again, before the real memory is full. */
const MAX_GUESTS = 256;

export function launch({ env, args, nodeOptions, prepare, onEnd, ...child }: Launch): Life {
  const { parent, thread, stdio } = child;
  const { machine } = parent;
  if (parent.isDead) throw new ProcessEnded();
  if (machine.lives.length >= MAX_GUESTS)
    notSimulated(`more than ${MAX_GUESTS} processes and threads on one host`, 'start fewer in the simulation')();
  checkNodeOptions([...splitNodeOptions(env['NODE_OPTIONS']), ...nodeOptions]);
  const life = machine.add({ ...parent.options, env, args, nodeOptions, child }, thread && parent.mainThread);
  const { guest } = life;
  for (const output of stdio.slice(1)) if (output instanceof Pipe) output.addWriter(guest);
  guest.onEnd.push(() => machine.tasks.wake(parent, onEnd, wakeMicrosAfter(guest)));
  machine.tasks.wake(
    guest,
    () => guest.enter(() => machine.runProgram(life, (builtins) => prepare(life, builtins))),
    thread === undefined ? PROCESS_START_MICROS : THREAD_START_MICROS,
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
