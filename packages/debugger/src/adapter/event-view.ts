/** Presents events to an editor as stack frames, with their calls, state and causes as scopes. */
import { nodeStatuses, shownState } from '@barksim/sim-core/internal';
import type { DebugProtocol } from '@vscode/debugprotocol';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import { findMainCall } from '../model/find-calls.ts';
import { summaryOf } from '../model/run-event.ts';
import { describeBeforeAndAfter, describeChange, type ChangeLine } from '../rendering/changes.ts';
import { PLAIN } from '../rendering/palette.ts';
import { addCall, addCalls, addConsole } from './call-variables.ts';
import type { RunDocument } from './run-document.ts';
import { variable, type Variables } from './variables.ts';
import { listReasons } from '../cursor/event-details.ts';

/** Maximum number of event frames in the call stack. */
const MAX_FRAMES = 20;
/** The id that the editor uses to request the generated event listing (see `RunDocument`). */
export const DOCUMENT = 1;

export class EventView {
  readonly #cursor: DebugCursor;
  readonly #document: RunDocument;
  readonly #variables: Variables;

  constructor(cursor: DebugCursor, document: RunDocument, variables: Variables) {
    this.#cursor = cursor;
    this.#document = document;
    this.#variables = variables;
  }

  /** Appends a frame to `frames` for the current event, and for each event that led to it. */
  describeStack(
    frames: DebugProtocol.StackFrame[],
    { startFrame = 0, levels = 0 }: DebugProtocol.StackTraceArguments,
  ): object {
    let event: number | undefined = this.#cursor.position;
    const maxFrames = frames.length + MAX_FRAMES;
    const end = levels === 0 ? maxFrames : startFrame + levels;
    while (event !== undefined && event > 0 && frames.length < Math.min(end, maxFrames)) {
      frames.push(this.#describeFrame(event));
      event = this.#cursor.model.findCaller(event);
    }
    const hasMore = event !== undefined && event > 0 && frames.length < maxFrames;
    return { stackFrames: frames.slice(startFrame, end), totalFrames: frames.length + Number(hasMore) };
  }

  /** Builds an event's stack frame. The frame id is the event index plus 1. */
  #describeFrame(event: number): DebugProtocol.StackFrame {
    const name = `#${event} ${summaryOf(this.#cursor.model.eventAt(event))}`;
    const line = this.#document.lineOf(event);
    const frame = { id: event + 1, name, line: line ?? 0, column: 1, canRestart: true };
    if (line === undefined) return frame;
    return { ...frame, source: { name: `${this.#cursor.timeline.scenario.name}.barksim`, sourceReference: DOCUMENT } };
  }

  describeScopes(event: number): DebugProtocol.Scope[] {
    const { activity } = this.#cursor.model;
    const call = findMainCall(activity, event);
    const { header, change } = this.#cursor.timeline.eventAt(event);
    const scope = (name: string, variablesReference: number, expensive = false): DebugProtocol.Scope[] =>
      variablesReference === 0 ? [] : [{ name, variablesReference, expensive }];
    const listChanges =
      change && (() => describeChange(change, this.#cursor.world.results.secrets.mask).map(toVariable));
    return [
      ...scope('Call', call === undefined ? 0 : addCall(this.#variables, call)),
      ...scope('Console', addConsole(this.#variables, activity, event, header.node)),
      ...scope('Calls', addCalls(this.#variables, activity, event)),
      ...scope('Changed', listChanges === undefined ? 0 : this.#variables.add(listChanges)),
      ...scope('State', header.node === undefined ? 0 : this.#describeNodes(event, header.node)[0]!.variablesReference),
      ...scope('Message', this.#variables.addValue(header.data)),
      ...scope('Why', event === 0 ? 0 : this.#variables.add(() => this.#explain(event)), true),
    ];
  }

  /** Adds each node's status and state after `event` to the variable tree, and returns their reference. */
  addNodes(event: number): number {
    return this.#variables.add(() => this.#describeNodes(event));
  }

  /** Returns a variable for each node, or only for the one called `name`. Its children are the node's state. */
  #describeNodes(event: number, name?: string): DebugProtocol.Variable[] {
    const world = this.#cursor.timeline.worldAt(event);
    const nodes = nodeStatuses(world).flatMap(({ node, status }, id) => {
      if (name !== undefined && node !== name) return [];
      const state = world.results.secrets.mask(shownState(world.nodes[id]!));
      return variable(node, status, this.#variables.addValue(state, { node, path: [] }));
    });
    world.dispose();
    return nodes;
  }

  #explain(event: number): DebugProtocol.Variable[] {
    return listReasons(this.#cursor.model.findReasons(event)).map(({ index, relation }) =>
      variable(relation || 'led to it', index === 0 ? 'start of the run' : this.#describeFrame(index).name),
    );
  }
}

function toVariable(line: ChangeLine): DebugProtocol.Variable {
  return variable(line.path, describeBeforeAndAfter(line, PLAIN));
}
