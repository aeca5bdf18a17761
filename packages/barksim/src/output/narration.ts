/** The output of `--notes`: the notes of nodes, the output of processes, and the start and end of faults. */
import { describeTraceLine, printable, wrapped } from '@barksim/debugger';
import { formatMicros, type RunOptions, type TraceLine } from '@barksim/sim-core';
import { nodeNamesOf, WorldSource } from '@barksim/sim-core/internal';
import type { RunToLimit } from '@barksim/fuzzer';
import { print, type Terminal } from './terminal.ts';
import type { TraceFile } from './trace-file.ts';

const NARRATED_KINDS: ReadonlySet<string> = new Set(['note', 'fault', 'heal']);
const TIME_WIDTH = 12;
const NODE_WIDTH = 8;

export class Narration {
  readonly #lines: TraceLine[] = [];
  #mask = (data: unknown): unknown => data;

  /** The option `peek` of a run. */
  readonly add: NonNullable<RunOptions['peek']> = (line, mask) => {
    this.#mask = mask;
    if (NARRATED_KINDS.has(line.kind)) this.#lines.push(line);
  };

  clear(): void {
    this.#lines.length = 0;
  }

  /** Call this after the run, because a reader such as `less` could block it until its time limit. */
  print(terminal: Terminal, { scenario, seed, options }: RunToLimit): void {
    if (this.#lines.length === 0) return;
    const nodeNames = nodeNamesOf(scenario, new WorldSource(scenario, seed, options).plan, options.bug);
    for (const line of this.#lines)
      print(terminal, describeLine(terminal, { ...line, data: this.#mask(line.data) }, nodeNames));
  }
}

/** The receivers of a run's trace, for `--trace` and `--notes`. */
export interface RunOutputs {
  readonly trace?: TraceFile | undefined;
  readonly narration?: Narration | undefined;
}

/**
 * Call this at each start of the run: it clears the receivers. Returns no options without a receiver, because runs without
 * a trace are faster.
 */
export function tracingFor({ trace, narration }: RunOutputs): Pick<RunOptions, 'trace' | 'peek'> {
  trace?.clear();
  narration?.clear();
  return { ...(trace && { trace: trace.add }), ...(narration && { peek: narration.add }) };
}

function describeLine({ style, width }: Terminal, line: TraceLine, nodeNames: readonly string[]): string {
  const time = style.faint(formatMicros(line.atMicros).padStart(TIME_WIDTH));
  const margin = ' '.repeat(TIME_WIDTH + NODE_WIDTH + 4);
  if (line.kind === 'note') {
    const text = wrapped(printable(String(line.data)), width, margin).trimStart();
    return `${time}  ${style.strong((line.node ?? '').padEnd(NODE_WIDTH))}  ${text}`;
  }
  return `${time}  ${style.bad(describeTraceLine(line, nodeNames))}`;
}
