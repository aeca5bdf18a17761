/** Converts the line debugger's frames, values and breakpoints to the Debug Adapter Protocol. */
import path from 'node:path';
import { formatMicros } from '@barksim/sim-core';
import type { DebugProtocol } from '@vscode/debugprotocol';
import type { LineStop } from '../cursor/debug-cursor.ts';
import type { LineDebugger } from '../lines/line-debugger.ts';
import type { LineFrame } from '../lines/line-types.ts';
import { variable, type Variables } from './variables.ts';

/** Stack frames for source lines get ids above this number, and frames for events get lower ones. */
const FIRST_ID = 1_000_000_000;

/** Matches the optional prefix that limits a breakpoint condition to some nodes: `@n1 @n2 term > 3`. */
const NODES = /^\s*(?:@\S+\s*)*/;

export class LineView {
  readonly #lines: LineDebugger;
  readonly #variables: Variables;
  readonly #frames = new Map<number, LineFrame>();
  #lastId = FIRST_ID;

  constructor(lines: LineDebugger, variables: Variables) {
    this.#lines = lines;
    this.#variables = variables;
  }

  /** Looks up a source line frame. Returns undefined if the id belongs to an event frame. */
  findFrame(id: number | undefined): LineFrame | undefined {
    return id === undefined ? undefined : this.#frames.get(id);
  }

  /** Invalidates all stack frame ids. Call this whenever the debugger's position changes. */
  clear(): void {
    this.#frames.clear();
  }

  /** Returns the call stack, with a label frame wherever it crosses into another event. */
  async describeStack(): Promise<DebugProtocol.StackFrame[]> {
    const frames = await this.#lines.stack();
    return frames.flatMap((frame, at): DebugProtocol.StackFrame[] => {
      const add = (): number => {
        this.#frames.set((this.#lastId += 1), frame);
        return this.#lastId;
      };
      const { functionName, file, line, link } = frame;
      const name = at === 0 ? `${functionName} (${describeMoment(frame)})` : functionName;
      const shown = { id: add(), name, source: sourceAt(file), line, column: 1, canRestart: true };
      if (link === undefined || link === 'call') return [shown];
      if (link !== 'message' && frame.event === frames[at - 1]!.event) return [shown];
      const label = `${link} from ${describeMoment(frame)}`;
      return [{ id: add(), name: label, line: 0, column: 0, presentationHint: 'label' }, shown];
    });
  }

  async describeScopes({ id }: LineFrame): Promise<DebugProtocol.Scope[]> {
    const scopes = await this.#lines.request('scopes', id);
    return scopes.map(({ name, reference }) => ({ name, variablesReference: this.#add(reference), expensive: false }));
  }

  /** Converts a reference from the line debugger to one in the editor's variable tree. */
  #add(parent: number): number {
    if (parent === 0) return 0;
    return this.#variables.add(async () => {
      const children = await this.#lines.request('variables', parent);
      return children.map(({ name, text, type, reference }) => ({
        ...variable(name, text, this.#add(reference)),
        type,
      }));
    });
  }

  async evaluate(expression: string, { id }: LineFrame) {
    const { text, type, reference, note } = await this.#lines.request('evaluate', expression, id);
    return { body: { result: text, type, variablesReference: this.#add(reference) }, note };
  }

  async setBreakpoints(
    file: string,
    wanted: readonly DebugProtocol.SourceBreakpoint[],
  ): Promise<DebugProtocol.Breakpoint[]> {
    const requests = wanted.map(({ line, condition = '', logMessage }) => {
      const [prefix] = NODES.exec(condition)!;
      const nodes = prefix.match(/[^@,\s]+/g) ?? undefined;
      return { line, logMessage, nodes, condition: condition.slice(prefix.length) || undefined };
    });
    return (await this.#lines.setBreakpoints(file, requests)).map(({ id, line, problem }) =>
      problem === undefined
        ? { id, line, verified: true }
        : { id, line, verified: false, reason: 'failed', message: problem },
    );
  }
}

/** Describes a node, event and time, as in `n2, event 618, 1.500000s`. */
export function describeMoment({ node, event, atMicros }: Pick<LineStop, 'node' | 'event' | 'atMicros'>): string {
  return [node ?? [], `event ${event}`, formatMicros(atMicros)].flat().join(', ');
}

export function sourceAt(file: string): DebugProtocol.Source {
  return { name: path.basename(file), path: path.resolve(file) };
}
