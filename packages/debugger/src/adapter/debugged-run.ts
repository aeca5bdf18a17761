/** Answers the requests of an editor about a run. */
import { findCause, nodeStatuses, shownState, type TraceLine } from '@barksim/sim-core/internal';
import type { DebugProtocol } from '@vscode/debugprotocol';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import type { EventCriterion } from '../cursor/event-criterion.ts';
import { findMainCall, searchCalls } from '../model/find-calls.ts';
import { summaryOf } from '../model/run-event.ts';
import { describeBeforeAndAfter, describeChange, type ChangeLine } from '../rendering/changes.ts';
import { PLAIN } from '../rendering/palette.ts';
import { formatPath, listPaths } from '../rendering/paths.ts';
import { parseCriterion } from '../session/commands/navigation.ts';
import type { DebugSession } from '../session/debug-session.ts';
import { openSession } from '../session/open-session.ts';
import type { DebugTarget } from '../target.ts';
import { Breakpoints, type Stop } from './breakpoints.ts';
import {
  addCall,
  addCalls,
  addConsole,
  findEventsOfLine,
  listCallFrames,
  sourceOf,
  type CallFrame,
} from './call-frames.ts';
import type { ProtocolStream } from './protocol-stream.ts';
import { RunDocument } from './run-document.ts';
import { Variables, type StatePlace } from './variables.ts';

/** Maximum number of characters in the answer to a command. */
const WIDTH = 120;
/** An event and the events that led to it. */
const MAX_FRAMES = 20;
/** Reference of the source `RunDocument`. */
const DOCUMENT = 1;

/** Gets the arguments of a request, and returns the body of the response. */
type Handler = (request: any) => object | void;

export class DebuggedRun {
  readonly #cursor: DebugCursor;
  readonly #session: DebugSession;
  readonly #stream: ProtocolStream;
  readonly #document: RunDocument;
  readonly #variables = new Variables();
  readonly #breakpoints = new Breakpoints();
  /** What to report after the response. */
  #stopped: { readonly reason: string; readonly description?: string } | undefined;

  constructor(target: DebugTarget, stream: ProtocolStream) {
    const { cursor, session } = openSession(target, false, () => WIDTH);
    this.#cursor = cursor;
    this.#session = session;
    this.#stream = stream;
    this.#document = new RunDocument(cursor.model);
    const { violation } = cursor.timeline;
    if (violation === undefined) return;
    const filter = { filter: 'violation', label: `Violation of ${violation.property}`, default: true };
    stream.sendEvent('capabilities', { capabilities: { exceptionBreakpointFilters: [filter] } });
  }

  handle(request: DebugProtocol.Request): void {
    const handler = this.#handlers[request.command];
    if (handler === undefined) {
      this.#stream.refuse(request, `barksim does not support ${request.command}`);
      return;
    }
    try {
      this.#stream.respond(request, handler(request.arguments ?? {}) ?? {});
    } catch (error) {
      this.#stream.refuse(request, error instanceof Error ? error.message : String(error));
    }
    const stopped = this.#stopped;
    this.#stopped = undefined;
    if (stopped !== undefined)
      this.#stream.sendEvent('stopped', { ...stopped, threadId: this.#currentThread, allThreadsStopped: true });
  }

  readonly #handlers: Readonly<Record<string, Handler>> = {
    configurationDone: () => {
      const { violation } = this.#cursor.timeline;
      if (violation === undefined) this.#goTo(0, 'entry');
      else this.#goTo(violation.eventIndex, 'exception');
    },
    threads: () => ({ threads: this.#listThreads() }),
    stackTrace: (request: DebugProtocol.StackTraceArguments) => this.#describeStack(request),
    scopes: ({ frameId }: DebugProtocol.ScopesArguments) => ({ scopes: this.#describeScopes(frameId) }),
    variables: ({ variablesReference }: DebugProtocol.VariablesArguments) => ({
      variables: this.#variables.childrenOf(variablesReference),
    }),
    source: () => ({ content: this.#document.text }),

    next: () => this.#goTo(this.#findStep('next'), 'step'),
    stepBack: () => this.#goTo(this.#findStep('previous'), 'step'),
    stepIn: () => this.#goTo(this.#cursor.model.findEffect(this.#cursor.position) ?? this.#cursor.position + 1, 'step'),
    stepOut: () => this.#goTo(this.#findNextOfNode() ?? this.#cursor.end, 'step'),
    continue: () => {
      this.#stopAt(this.#breakpoints.findNext(this.#cursor), this.#cursor.end);
      return { allThreadsContinued: true };
    },
    reverseContinue: () => this.#stopAt(this.#breakpoints.findPrevious(this.#cursor), 0),
    restartFrame: ({ frameId }: DebugProtocol.RestartFrameArguments) => {
      const { event, frame } = this.#findFrame(frameId);
      this.#goTo(frame?.call.start.eventIndex ?? event, 'goto');
    },
    gotoTargets: ({ source, line }: DebugProtocol.GotoTargetsArguments) => ({
      targets: this.#eventsAt(source, line).map((event) => ({ id: event, label: `event ${event}`, line })),
    }),
    goto: ({ targetId }: DebugProtocol.GotoArguments) => this.#goTo(targetId, 'goto'),

    setBreakpoints: ({ source, breakpoints = [] }: DebugProtocol.SetBreakpointsArguments) => {
      const events = breakpoints.map(({ line }) => this.#eventsAt(source, line));
      this.#breakpoints.eventsByFile.set(fileOf(source), events.flat());
      return { breakpoints: breakpoints.map(({ line }, at) => ({ verified: events[at]!.length > 0, line })) };
    },
    setFunctionBreakpoints: ({ breakpoints }: DebugProtocol.SetFunctionBreakpointsArguments) => {
      const parsed = breakpoints.map(({ name }) => this.#parseCriterion(name));
      this.#breakpoints.criteria = parsed.flatMap((each) => ('criterion' in each ? [each.criterion] : []));
      return { breakpoints: parsed.map((each) => ({ verified: 'criterion' in each, ...('message' in each && each) })) };
    },
    setExceptionBreakpoints: ({ filters }: DebugProtocol.SetExceptionBreakpointsArguments) => {
      this.#breakpoints.stopsAtViolation = filters.includes('violation');
    },
    dataBreakpointInfo: ({ variablesReference = 0, name }: DebugProtocol.DataBreakpointInfoArguments) => {
      const place = this.#variables.placeOf(variablesReference, name);
      if (place === undefined)
        return { dataId: null, description: 'only values in the state of a node can be watched' };
      const description = `${place.node} ${formatPath(place.path)}`;
      return { dataId: JSON.stringify(place), description, accessTypes: ['write'], canPersist: true };
    },
    setDataBreakpoints: ({ breakpoints }: DebugProtocol.SetDataBreakpointsArguments) => {
      this.#breakpoints.places = breakpoints.map(({ dataId }) => JSON.parse(dataId) as StatePlace);
      return { breakpoints: breakpoints.map(() => ({ verified: true })) };
    },
    exceptionInfo: () => {
      const { violation } = this.#cursor.timeline;
      if (violation === undefined) return { exceptionId: 'none', breakMode: 'always' };
      const { property, expected, seen } = violation;
      return { exceptionId: property, description: `expected: ${expected}\nseen: ${seen}`, breakMode: 'always' };
    },

    evaluate: ({ expression }: DebugProtocol.EvaluateArguments) => {
      const { position } = this.#cursor;
      const { lines, isInvalid, isEnd } = this.#session.execute(expression);
      if (isInvalid) throw new Error(lines.join('\n').replace(/^error: /, ''));
      if (isEnd) this.#stream.sendEvent('terminated');
      if (this.#cursor.position !== position) this.#goTo(this.#cursor.position, 'goto');
      return { result: lines.join('\n'), variablesReference: 0 };
    },
    completions: ({ text, column }: DebugProtocol.CompletionsArguments) => {
      const [candidates, started] = this.#session.complete(text.slice(0, column - 1));
      return {
        targets: candidates.map((label) => ({ label, start: column - 1 - started.length, length: started.length })),
      };
    },
    setVariable: () => {
      throw new Error(
        'a state follows from the seed, and cannot be changed. To see what would happen without a message, type `branch drop` in the debug console',
      );
    },
  };

  #goTo(event: number, reason: string): void {
    this.#cursor.moveTo(event);
    this.#variables.clear();
    const { position, end, timeline } = this.#cursor;
    const { violation } = timeline;
    if (violation?.eventIndex === position) this.#stopped = { reason: 'exception', description: violation.seen };
    else if (position === 0) this.#stopped = { reason, description: 'start of the run' };
    else if (position === end) this.#stopped = { reason, description: 'end of the run' };
    else this.#stopped = { reason };
  }

  /** Returns the neighboring event, or in a run with requests the start of the neighboring one. No step skips the violation. */
  #findStep(direction: 'next' | 'previous'): number {
    const { position, end, model } = this.#cursor;
    if (searchCalls(model.activity, []).length === 0) return position + (direction === 'next' ? 1 : -1);
    const event = this.#cursor.findCall(direction) ?? (direction === 'next' ? end : 0);
    const violation = model.violation?.eventIndex ?? position;
    return (violation - position) * (event - violation) > 0 ? violation : event;
  }

  /** Returns the events at a line of the document or of a user's file. */
  #eventsAt(source: DebugProtocol.Source | undefined, line: number): number[] {
    const file = fileOf(source);
    if (file !== undefined) return [...new Set(findEventsOfLine(this.#cursor.model.activity, file, line))];
    const event = this.#document.eventAt(line);
    return event === undefined ? [] : [event];
  }

  #stopAt(stop: Stop | undefined, otherwise: number): void {
    this.#goTo(stop?.event ?? otherwise, stop?.reason ?? 'pause');
  }

  #findNextOfNode(): number | undefined {
    const { node } = this.#cursor.event.header;
    return node === undefined ? undefined : this.#cursor.findNext({ node });
  }

  #parseCriterion(text: string): { readonly criterion: EventCriterion } | { readonly message: string } {
    try {
      return { criterion: parseCriterion({ cursor: this.#cursor }, text.trim().split(/\s+/), 'n2 crash') };
    } catch (error) {
      return { message: (error as Error).message };
    }
  }

  /** Nodes count from 1. The last thread has the events without a node. */
  #threadOf({ node }: TraceLine): number {
    const { nodes } = this.#cursor.vocabulary;
    return node === undefined ? nodes.length + 1 : nodes.indexOf(node) + 1;
  }

  get #currentThread(): number {
    return this.#threadOf(this.#cursor.event.header);
  }

  #listThreads(): DebugProtocol.Thread[] {
    const nodes = nodeStatuses(this.#cursor.world).map(({ node, status }, id) => ({
      id: id + 1,
      name: status === 'up' ? node : `${node} (${status})`,
    }));
    return [...nodes, { id: nodes.length + 1, name: 'simulator' }];
  }

  /** The id of a frame is the index of its event plus 1. Each frame of its calls adds the number of events. */
  #findFrame(id: number): { readonly event: number; readonly frame: CallFrame | undefined } {
    const count = this.#cursor.end + 1;
    const event = (id - 1) % count;
    return { event, frame: listCallFrames(this.#cursor.model.activity, event)[Math.floor((id - 1) / count) - 1] };
  }

  #describeCallFrames(event: number): DebugProtocol.StackFrame[] {
    return listCallFrames(this.#cursor.model.activity, event).map(({ name, place }, at) => ({
      id: event + 1 + (at + 1) * (this.#cursor.end + 1),
      name,
      source: sourceOf(place),
      line: place.line,
      column: 1,
      canRestart: true,
    }));
  }

  #describeStack({ threadId, startFrame = 0, levels = 0 }: DebugProtocol.StackTraceArguments): object {
    let event = this.#lastEventOf(threadId);
    const frames = event === undefined ? [] : this.#describeCallFrames(event);
    const maxFrames = frames.length + MAX_FRAMES;
    const end = levels === 0 ? maxFrames : startFrame + levels;
    while (event !== undefined && event > 0 && frames.length < Math.min(end, maxFrames)) {
      frames.push(this.#describeFrame(event));
      event = this.#findCaller(event);
    }
    const hasMore = event !== undefined && event > 0 && frames.length < maxFrames;
    return { stackFrames: frames.slice(startFrame, end), totalFrames: frames.length + Number(hasMore) };
  }

  /** Returns the event that has led to this one. Skips TCP handshakes and other routine. */
  #findCaller(event: number): number | undefined {
    const { timeline, model } = this.#cursor;
    let cause = findCause(timeline, event)?.index;
    while (cause !== undefined && model.nodes.isRoutineEvent(timeline.eventAt(cause).header))
      cause = findCause(timeline, cause)?.index;
    return cause;
  }

  #lastEventOf(threadId: number): number | undefined {
    if (threadId === this.#currentThread) return this.#cursor.position;
    const node = this.#cursor.vocabulary.nodes[threadId - 1];
    return node === undefined ? undefined : this.#cursor.findPrevious({ node });
  }

  #describeFrame(event: number): DebugProtocol.StackFrame {
    const name = `#${event} ${summaryOf(this.#cursor.model.eventAt(event))}`;
    const line = this.#document.lineOf(event);
    const frame = { id: event + 1, name, line: line ?? 0, column: 1, canRestart: true };
    if (line === undefined) return frame;
    return { ...frame, source: { name: `${this.#cursor.timeline.scenario.name}.barksim`, sourceReference: DOCUMENT } };
  }

  #describeScopes(frameId: number): DebugProtocol.Scope[] {
    const { event, frame } = this.#findFrame(frameId);
    const { activity } = this.#cursor.model;
    const call = frame?.call ?? findMainCall(activity, event);
    const { header, change } = this.#cursor.timeline.eventAt(event);
    const scope = (name: string, variablesReference: number, expensive = false): DebugProtocol.Scope[] =>
      variablesReference === 0 ? [] : [{ name, variablesReference, expensive }];
    const { data } = header;
    return [
      ...scope('Call', call === undefined ? 0 : addCall(this.#variables, call)),
      ...scope('Console', addConsole(this.#variables, activity, event, frame?.call.node ?? header.node)),
      ...scope('Calls', addCalls(this.#variables, activity, event)),
      ...scope('Changed', change === undefined ? 0 : this.#variables.add(() => describeChange(change).map(toVariable))),
      ...scope('State', this.#addState(event, header.node)),
      ...scope('Message', typeof data === 'object' && data !== null ? this.#variables.addValue(data) : 0),
      ...scope('Why', event === 0 ? 0 : this.#variables.add(() => this.#explain(event)), true),
    ];
  }

  /** Adds the state of the node after an event. */
  #addState(event: number, name: string | undefined): number {
    if (name === undefined) return 0;
    const world = this.#cursor.timeline.worldAt(event);
    const state = shownState(world.nodes.find((node) => node.name === name)!);
    world.dispose();
    return typeof state === 'object' && state !== null ? this.#variables.addValue(state, { node: name, path: [] }) : 0;
  }

  #explain(event: number): DebugProtocol.Variable[] {
    const { cause, writes, origins } = this.#cursor.model.findReasons(event);
    const describe = (index: number, name: string): DebugProtocol.Variable => ({
      name,
      value: index === 0 ? 'start of the run' : this.#describeFrame(index).name,
      variablesReference: 0,
    });
    return [
      ...(cause === undefined ? [] : [describe(cause.index, cause.how)]),
      ...writes.map(({ index, paths }) => describe(index, listPaths(paths))),
      ...origins.map((index) => describe(index, 'led to it')),
    ];
  }
}

/** Returns undefined for the document. */
function fileOf(source: DebugProtocol.Source | undefined): string | undefined {
  return source?.sourceReference === DOCUMENT ? undefined : source?.path;
}

function toVariable(line: ChangeLine): DebugProtocol.Variable {
  return { name: line.path, value: describeBeforeAndAfter(line, PLAIN), variablesReference: 0 };
}
