/**
 * Binds breakpoints to lines in a `StopLog`. This module can't read files, because `node:fs` uses the simulated disk
 * while the run is paused.
 */
import vm from 'node:vm';
import { didYouMean } from '@barksim/sim-core';
import type { BreakpointRequest, LineBreakpoint } from './line-types.ts';
import type { LoggedRun } from './replayer.ts';

/** Matches an `{expression}` placeholder in a logpoint message. */
export const INTERPOLATION = /\{((?:[^{}]|\{[^{}]*\})+)\}/g;

export class LineBreakpoints {
  readonly #run: LoggedRun;
  readonly #byFile = new Map<string, readonly LineBreakpoint[]>();
  /** The breakpoints that can be hit, keyed by line number. */
  #byLine = new Map<number, LineBreakpoint[]>();
  #count = 0;

  constructor(run: LoggedRun) {
    this.#run = run;
  }

  /** Replaces a file's breakpoints. Unchanged breakpoints keep their ids. */
  set(file: string, requests: readonly BreakpointRequest[]): LineBreakpoint[] {
    const old = [...(this.#byFile.get(file) ?? [])];
    const breakpoints = requests.map((request): LineBreakpoint => {
      const { condition, logMessage, nodes } = request;
      const bound = { line: this.bind(file, request.line), condition, logMessage, nodes };
      const at = old.findIndex((each) => keyOf(each) === keyOf(bound));
      const id = at < 0 ? (this.#count += 1) : old.splice(at, 1)[0]!.id;
      return { ...bound, id, file, ...this.check(file, bound) };
    });
    this.#byFile.set(file, breakpoints);
    const usable = [...this.#byFile.values()].flat().filter(({ problem }) => problem === undefined);
    this.#byLine = Map.groupBy(usable, ({ line }) => line);
    return breakpoints;
  }

  /** Returns the breakpoints that apply to an executed statement, without evaluating their conditions. */
  at(stop: number): LineBreakpoint[] | undefined {
    const candidates = this.#byLine.get(this.#run.stopLog.lines.at(stop));
    if (candidates === undefined) return undefined;
    const { file, node } = this.#run.stopLog.functionOf(stop);
    return candidates.filter((each) => each.file === file && isOnNode(each, node));
  }

  /** Returns the line where a breakpoint set on `line` actually stops. */
  bind(file: string, line: number): number {
    return this.#findLine(file, line) ?? line;
  }

  /** Returns the first line of the statement that contains `line`, or else of the next statement. */
  #findLine(file: string, line: number): number | undefined {
    const statements = [...(this.#run.tracker.statements.get(file) ?? [])].sort(([one], [other]) => one - other);
    const [next] = statements.find(([first]) => first >= line) ?? [];
    const around = statements.findLast(([first, last]) => first < line && line <= last);
    return around !== undefined && (next ?? Infinity) > around[1] ? around[0] : next;
  }

  /** Counts a breakpoint's hits, or explains why it can't be hit. `request.line` must come from `bind`. */
  check(file: string, request: BreakpointRequest): Pick<LineBreakpoint, 'hits' | 'problem'> {
    const { line, nodes = [] } = request;
    const problem = this.#checkFile(file, line) ?? this.#checkNodes(nodes) ?? checkExpressions(request);
    if (problem !== undefined) return { hits: 0, problem };
    const { stopLog } = this.#run;
    const reached = new Set<string | undefined>();
    let hits = 0;
    for (let stop = 0; stop < stopLog.length; stop += 1) {
      if (stopLog.lines.at(stop) !== line || stopLog.functionOf(stop).file !== file) continue;
      const { node } = stopLog.functionOf(stop);
      reached.add(node);
      if (isOnNode(request, node)) hits += 1;
    }
    if (hits > 0) return { hits };
    if (reached.size > 0) return { hits, problem: `this run reaches line ${line} only on ${[...reached].join(', ')}` };
    return { hits, problem: `no node reaches line ${line} in this run` };
  }

  #checkFile(file: string, line: number): string | undefined {
    if (this.#run.tracker.statements.has(file))
      return this.#findLine(file, line) === undefined ? `there is no statement at or after line ${line}` : undefined;
    if (/[\\/]node_modules[\\/]/.test(file)) return 'the debugger does not stop in installed packages';
    return 'no node runs this file. For compiled code, enable source maps and set the breakpoint in the source';
  }

  #checkNodes(names: readonly string[]): string | undefined {
    const { names: nodes } = this.#run.nodes;
    const unknown = names.find((node) => !nodes.includes(node));
    if (unknown === undefined) return undefined;
    return `unknown node '${unknown}'${didYouMean(unknown, nodes) || `: expected ${nodes.join(', ')}`}`;
  }
}

function isOnNode({ nodes = [] }: BreakpointRequest, node: string | undefined): boolean {
  return nodes.length === 0 || nodes.includes(node ?? '');
}

function keyOf({ line, condition, logMessage, nodes }: BreakpointRequest): string {
  return JSON.stringify([line, condition, logMessage, nodes]);
}

function checkExpressions({ condition, logMessage = '' }: BreakpointRequest): string | undefined {
  const expressions = [...logMessage.matchAll(INTERPOLATION)].map(([, expression]) => expression!);
  for (const expression of condition ? [condition, ...expressions] : expressions) {
    try {
      // Private names are only valid in their class.
      vm.compileFunction(`(${expression.replaceAll('.#', '.')}\n)`);
    } catch (error) {
      return `invalid expression '${expression}': ${(error as Error).message}`;
    }
  }
  return undefined;
}
