/** Produces the `--notes` output: faults, process output, and the nodes' notes and key decisions. */
import { describeTraceLine, predicateOf, printable, RunModel, findTurningPoints, wrapped } from '@barksim/debugger';
import { formatMicros, nodeKindsOf, nodeNamesOf, Timeline, type RunOptions, type TraceLine } from '@barksim/sim-core';
import { WorldSource } from '@barksim/sim-core/internal';
import type { RunToLimit } from '@barksim/fuzzer';
import { withoutPadding } from '@barksim/wire';
import { print, type Terminal } from './terminal.ts';
import type { TraceFile } from './trace-file.ts';

const NARRATED_KINDS: ReadonlySet<string> = new Set(['note', 'fault', 'heal']);
const TIME_WIDTH = 12;
const NODE_WIDTH = 8;

export class Narration {
  readonly #lines: TraceLine[] = [];
  #mask = (data: unknown): unknown => data;

  /** Collects trace lines. Pass it as the run's `peek` option. */
  readonly add: NonNullable<RunOptions['peek']> = (line, mask) => {
    this.#mask = mask;
    if (NARRATED_KINDS.has(line.kind)) this.#lines.push(line);
  };

  clear(): void {
    this.#lines.length = 0;
  }

  /**
   * Adds the state machines' key decisions, such as becoming leader. This executes the run again, so only call it for a
   * run that finished. Scenarios with processes are skipped, since those print their own output.
   */
  addTurningPoints({ scenario, seed, options }: RunToLimit): void {
    if (!nodeKindsOf(scenario).every(({ canCheckpoint }) => canCheckpoint)) return;
    const { plan } = new WorldSource(scenario, seed, options);
    try {
      const timeline = new Timeline(scenario, seed, { ...options, plan });
      for (const { eventIndex: i, atMicros, node, text } of findTurningPoints(new RunModel(timeline)))
        this.#lines.push({ i, atMicros, kind: 'note', node, data: predicateOf({ node, text }).replace(/^:? /, '') });
    } catch (error) {
      // Don't let this error hide the run's verdict.
      this.#lines.push({ i: 0, atMicros: 0, kind: 'note', data: `cannot show the key decisions: ${String(error)}` });
    }
    this.#lines.sort((one, other) => one.i - other.i);
  }

  /** Prints the lines. Call it after the run, or a pager such as `less` could block the run until it times out. */
  print(terminal: Terminal, { scenario, seed, options }: RunToLimit): void {
    if (this.#lines.length === 0) return;
    const nodeNames = nodeNamesOf(scenario, new WorldSource(scenario, seed, options).plan, options.bug);
    for (const line of this.#lines)
      print(terminal, describeLine(terminal, { ...line, data: this.#mask(line.data) }, nodeNames));
  }
}

/** The destinations for a run's trace, from `--trace` and `--notes`. */
export interface RunOutputs {
  readonly trace?: TraceFile | undefined;
  readonly narration?: Narration | undefined;
}

/**
 * Clears the outputs and returns the run options that feed them. Call it each time the run starts. If there are no
 * outputs, tracing stays off, which is faster.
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
    const text = wrapped(printable(withoutPadding(String(line.data))), width, margin).trimStart();
    return `${time}  ${style.strong((line.node ?? '').padEnd(NODE_WIDTH))}  ${text}`;
  }
  return `${time}  ${style.bad(describeTraceLine(line, { nodeNames }))}`;
}
