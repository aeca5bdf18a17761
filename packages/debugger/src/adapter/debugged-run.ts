/**
 * Handles an editor's requests for one run. Reading an event can re-execute the run, which can't be done from a
 * microtask, so code that reads events after an `await` must use `callFromEventLoop`.
 */
import { callFromEventLoop, type ReportedViolation } from '@barksim/sim-core';
import type { DebugProtocol } from '@vscode/debugprotocol';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import type { LineDebugger } from '../lines/line-debugger.ts';
import { CanceledError, type Direction, type MoveResult, type StepKind } from '../lines/line-types.ts';
import { formatPath } from '../rendering/paths.ts';
import { parseCriterion } from '../session/commands/navigation.ts';
import { DebugSession } from '../session/debug-session.ts';
import type { DebugTarget } from '../target.ts';
import { Breakpoints, type Stop } from './breakpoints.ts';
import { findStepTarget } from './event-steps.ts';
import { DOCUMENT, EventView } from './event-view.ts';
import { describeMoment, LineView, sourceAt } from './line-view.ts';
import { messageOf, type ProtocolStream } from './protocol-stream.ts';
import { RunDocument } from './run-document.ts';
import { variable, Variables, type StatePlace } from './variables.ts';

/** Maximum line width of command output. */
const WIDTH = 120;
const THREAD = 1;

/** Takes a request's arguments and returns the response body. */
type Handler = (request: any) => object | void | Promise<object | void>;

/** Why the run stopped. */
interface Arrival {
  readonly reason: string;
  readonly hitBreakpointIds?: readonly number[];
  /** Explains why the debugger opened at this position. */
  readonly text?: string;
  /** Whether the run stopped at the report's `look at` location rather than at the violation. */
  readonly isFocus?: boolean;
}

/** Handles a request that changes the debugger's position, such as a step or `continue`. */
type Move = (request: any) => Promise<Arrival>;

/** Arguments of the custom `barksimStep` request, which adds step kinds that the protocol doesn't define. */
interface StepArguments {
  readonly kind: StepKind | 'event' | 'request';
  readonly direction: Direction;
}

const STEP_KINDS: readonly string[] = ['over', 'into', 'out', 'message', 'event', 'request'];

export class DebuggedRun {
  readonly #cursor: DebugCursor;
  readonly #session: DebugSession;
  readonly #lines: LineDebugger;
  readonly #lineView: LineView;
  readonly #eventView: EventView;
  readonly #stream: ProtocolStream;
  readonly #document: RunDocument;
  readonly #variables = new Variables();
  readonly #breakpoints = new Breakpoints();
  /** Whether the run has user code to step through. Undefined until the line debugger has checked. */
  #isByLine: boolean | undefined;
  #isAtViolation = false;
  /** Explains why the debugger stopped here. The editor shows it along with the violation. */
  #explanation: string | undefined;
  #requestsInProgress = 0;
  /** Resolves when all queued navigation requests have finished. */
  #moved: Promise<void> = Promise.resolve();

  constructor(target: DebugTarget, stream: ProtocolStream) {
    const session = new DebugSession(target, false, () => WIDTH);
    const { cursor, lines } = session;
    this.#cursor = cursor;
    this.#session = session;
    this.#lines = lines;
    this.#lineView = new LineView(lines, this.#variables);
    this.#stream = stream;
    this.#document = new RunDocument(cursor.model);
    this.#eventView = new EventView(cursor, this.#document, this.#variables);
    lines.onProgress = ({ phase, event, lastEvent }) =>
      stream.showProgress(phase === 'loading' ? phase : `${phase}, event ${event} of ${lastEvent}`, true);
    const changes = session.describeChanges();
    if (changes.length > 0) this.#notify(changes.join(' '));
    const { violation } = cursor.timeline;
    if (violation === undefined) return;
    const filter = { filter: 'violation', label: `Violation of ${violation.property}`, default: true };
    stream.sendEvent('capabilities', { capabilities: { exceptionBreakpointFilters: [filter] } });
  }

  async handle(request: DebugProtocol.Request): Promise<void> {
    const move = this.#moves[request.command];
    const handler = this.#handlers[request.command];
    this.#requestsInProgress += 1;
    try {
      if (move !== undefined) {
        // Respond first, because the editor enables Pause only between the response and the `stopped` event.
        this.#stream.respond(request, request.command === 'continue' ? { allThreadsContinued: true } : {});
        this.#moved = this.#moved.then(() => this.#move(move, request.arguments ?? {}));
        await this.#moved;
      } else if (handler === undefined) this.#stream.refuse(request, `barksim does not support ${request.command}`);
      else this.#stream.respond(request, (await handler(request.arguments ?? {})) ?? {});
    } catch (error) {
      // The editor already shows an evaluation error in place of the value.
      const showUser = request.command !== 'evaluate' && !(error instanceof CanceledError);
      this.#stream.refuse(request, messageOf(error), showUser);
    }
    this.#requestsInProgress -= 1;
    if (this.#requestsInProgress === 0) this.#stream.endProgress();
  }

  close(): Promise<void> {
    return this.#lines.close();
  }

  readonly #moves: Readonly<Record<string, Move>> = {
    configurationDone: () => this.#open(),
    next: () => this.#step({ kind: 'over', direction: 'forward' }),
    stepBack: () => this.#step({ kind: 'over', direction: 'back' }),
    stepIn: () => this.#step({ kind: 'into', direction: 'forward' }),
    stepOut: () => this.#step({ kind: 'out', direction: 'forward' }),
    barksimStep: (step: StepArguments) => this.#step(step),
    continue: () => this.#resume('forward'),
    reverseContinue: () => this.#resume('back'),
    restartFrame: async ({ frameId }: DebugProtocol.RestartFrameArguments) => {
      const line = this.#lineView.findFrame(frameId);
      if (line !== undefined) return this.#arrive(await this.#lines.goToStop(line.index));
      return this.#goTo(frameId - 1, 'goto');
    },
    goto: ({ targetId }: DebugProtocol.GotoArguments) => this.#goTo(targetId, 'goto'),
  };

  readonly #handlers: Readonly<Record<string, Handler>> = {
    pause: () => this.#lines.cancel(),
    // Editors also cancel individual requests, such as hovers. That must not interrupt a step or `continue`.
    cancel: ({ progressId }: DebugProtocol.CancelArguments) => {
      if (progressId !== undefined) this.#lines.cancel();
    },
    threads: () => ({ threads: [{ id: THREAD, name: this.#cursor.timeline.scenario.name }] }),
    stackTrace: (request: DebugProtocol.StackTraceArguments) => this.#describeStack(request),
    scopes: async ({ frameId }: DebugProtocol.ScopesArguments) => {
      const frame = this.#lineView.findFrame(frameId);
      const index = frame?.event ?? frameId - 1;
      const nodes = { name: 'Nodes', variablesReference: this.#eventView.addNodes(index), expensive: true };
      if (frame === undefined) return { scopes: [...this.#eventView.describeScopes(index), nodes] };
      const parts = this.#variables.add(() =>
        this.#eventView.describeScopes(index).map((scope) => variable(scope.name, '', scope.variablesReference)),
      );
      const event = { name: `Event ${frame.event}`, variablesReference: parts, expensive: true };
      return { scopes: [...(await this.#lineView.describeScopes(frame)), event, nodes] };
    },
    variables: async ({ variablesReference }: DebugProtocol.VariablesArguments) => ({
      variables: await callFromEventLoop(() => this.#variables.childrenOf(variablesReference)),
    }),
    source: () => ({ content: this.#document.text }),
    gotoTargets: ({ source, line }: DebugProtocol.GotoTargetsArguments) => ({
      targets: this.#eventsAt(source, line).map((event) => ({ id: event, label: `event ${event}`, line })),
    }),

    setBreakpoints: async ({ source, breakpoints = [] }: DebugProtocol.SetBreakpointsArguments) => {
      const file = fileOf(source);
      if (file !== undefined && (await this.#hasLines()))
        return { breakpoints: await this.#lineView.setBreakpoints(file, breakpoints) };
      const events = await callFromEventLoop(() => breakpoints.map(({ line }) => this.#eventsAt(source, line)));
      if (file === undefined) this.#breakpoints.events = events.flat();
      const message = file === undefined ? 'the run has no such event' : 'this run cannot be stepped line by line';
      return {
        breakpoints: breakpoints.map(({ line }, at) =>
          events[at]!.length > 0 ? { verified: true, line } : { verified: false, line, message },
        ),
      };
    },
    setFunctionBreakpoints: ({ breakpoints }: DebugProtocol.SetFunctionBreakpointsArguments) => {
      this.#breakpoints.criteria = [];
      return { breakpoints: breakpoints.map(({ name }) => this.#addCriterion(name)) };
    },
    setExceptionBreakpoints: ({ filters }: DebugProtocol.SetExceptionBreakpointsArguments) => {
      this.#breakpoints.stopsAtViolation = filters.includes('violation');
    },
    dataBreakpointInfo: ({ variablesReference = 0, name }: DebugProtocol.DataBreakpointInfoArguments) => {
      const place = this.#variables.placeOf(variablesReference, name);
      if (place === undefined) return { dataId: null, description: "only values in a node's state can be watched" };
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
      const description = describeViolation(violation, this.#explanation);
      return { exceptionId: violation.property, description, breakMode: 'always' };
    },

    evaluate: (request: DebugProtocol.EvaluateArguments) => this.#evaluate(request),
    completions: ({ text, column }: DebugProtocol.CompletionsArguments) => {
      const [candidates, started] = this.#session.complete(text.slice(0, column - 1));
      return {
        targets: candidates.map((label) => ({ label, start: column - 1 - started.length, length: started.length })),
      };
    },
    setVariable: () => {
      throw new Error(
        'state is determined by the seed and cannot be changed. ' +
          'To see what would happen without a message, type `branch drop` in the debug console',
      );
    },
  };

  async #hasLines(): Promise<boolean> {
    try {
      return (this.#isByLine ??= this.#lines.isAvailable && (await this.#lines.request('files')).length > 0);
    } catch (error) {
      if (error instanceof CanceledError) throw error;
      if (this.#isByLine === undefined) this.#notify(`Stepping by event instead of by line: ${messageOf(error)}`);
      return (this.#isByLine = false);
    }
  }

  /** Sends output to the editor, which shows the `important` category as a notification. */
  #notify(text: string, category = 'important'): void {
    this.#stream.sendEvent('output', { category, output: `${text}\n` });
  }

  async #move(move: Move, request: object): Promise<void> {
    const arrival = await callFromEventLoop(() => move(request)).catch((error: unknown): Arrival => {
      this.#notify(error instanceof CanceledError ? 'Canceled. The position has not changed.' : messageOf(error));
      return { reason: 'pause' };
    });
    await callFromEventLoop(() => this.#reportStop(arrival));
  }

  #reportStop({ isFocus = false, ...arrival }: Arrival): void {
    this.#variables.clear();
    this.#lineView.clear();
    const { position, end, stop, event, timeline } = this.#cursor;
    const isAfterLines = stop === undefined || (arrival.reason === 'exception' && !isFocus);
    const isAtViolation = timeline.violation?.eventIndex === position && isAfterLines;
    this.#isAtViolation = isAtViolation;
    this.#explanation = arrival.text;
    let edge: string | undefined;
    if (position === 0) edge = 'start of the run';
    else if (position === end && !isAtViolation) edge = 'end of the run';
    const moment = describeMoment(stop ?? { node: event.header.node, event: position, atMicros: event.atMicros });
    this.#stream.sendEvent('stopped', {
      ...arrival,
      ...(isAtViolation && { reason: 'exception' }),
      description: (stop === undefined ? edge : undefined) ?? moment,
      threadId: THREAD,
      allThreadsStopped: true,
    });
  }

  #arrive({ reason, breakpoints, logs, note }: MoveResult): Arrival {
    for (const { stop, text } of logs) {
      const output = `${describeMoment(stop)}: ${text}\n`;
      this.#stream.sendEvent('output', { category: 'stdout', output, source: sourceAt(stop.file), line: stop.line });
    }
    if (note !== undefined) this.#notify(note, reason === 'step' ? 'console' : 'important');
    return reason === 'breakpoint' ? { reason, hitBreakpointIds: breakpoints } : { reason: 'step' };
  }

  /**
   * Moves to where the debug session starts. If the run failed, we report the stop as an `exception`, which makes the
   * editor show the violation below the source line.
   */
  async #open(): Promise<Arrival> {
    const cursor = this.#cursor;
    const { violation } = cursor.timeline;
    if (violation === undefined) return { reason: 'entry' };
    // Move to the event first, in case the user cancels the search for the line.
    const text = this.#session.moveToFocus('click Continue').join('\n');
    const isFocus = cursor.focus !== undefined;
    // Also print the violation, because VS Code doesn't always show its exception popup in the event list, and closes
    // the popup after one step.
    this.#notify(`Violation of ${violation.property}\n${describeViolation(violation, text)}`, 'console');
    if (await this.#hasLines()) await this.#lines.goToFocus();
    if (cursor.stop === undefined) await this.#goTo(cursor.position, 'exception');
    return { reason: 'exception', isFocus, ...(text !== '' && { text }) };
  }

  /** Moves to the event's first or last line, or to the event itself if it runs no user code. */
  async #goTo(event: number, reason: string, line: 'first' | 'last' = 'last'): Promise<Arrival> {
    if (event > 0 && event <= this.#cursor.end && (await this.#hasLines())) await this.#lines.goToEvent(event, line);
    else this.#cursor.moveTo(event);
    return { reason };
  }

  async #step({ kind, direction }: StepArguments): Promise<Arrival> {
    if (!STEP_KINDS.includes(kind)) throw new Error(`unknown step '${kind}': expected ${STEP_KINDS.join(', ')}`);
    const { position } = this.#cursor;
    const isForward = direction === 'forward';
    if (kind === 'event') return this.#goTo(position + (isForward ? 1 : -1), 'step', 'first');
    if (kind !== 'request' && (await this.#hasLines())) return this.#arrive(await this.#lines.step(kind, direction));
    return this.#goTo(await callFromEventLoop(() => findStepTarget(this.#cursor, kind, isForward)), 'step');
  }

  /** Moves to the nearest line or event breakpoint. */
  async #resume(direction: Direction): Promise<Arrival> {
    const cursor = this.#cursor;
    const isForward = direction === 'forward';
    const isBeforeViolation = cursor.timeline.violation?.eventIndex === cursor.position && !this.#isAtViolation;
    const stopsHere = isForward && isBeforeViolation && this.#breakpoints.stopsAtViolation;
    const stop: Stop | undefined = stopsHere
      ? { event: cursor.position, reason: 'exception' }
      : this.#breakpoints.find(cursor, isForward);
    const limit = stop?.event ?? (isForward ? cursor.end : 0);
    if (await this.#hasLines()) {
      const arrival = this.#arrive(await this.#lines.resume(direction, limit));
      if (stop === undefined && arrival.reason !== 'breakpoint') return { reason: 'pause' };
      if (arrival.reason === 'breakpoint') return arrival;
    }
    return this.#goTo(limit, stop?.reason ?? 'pause');
  }

  /**
   * Evaluates the input as JavaScript. Falls back to running it as a debugger command if that fails, or if the selected
   * stack frame represents a simulation event rather than a source line.
   */
  async #evaluate({ expression, frameId, context }: DebugProtocol.EvaluateArguments): Promise<object> {
    const frame = this.#lineView.findFrame(frameId);
    const [word = ''] = expression.trim().split(/\s/);
    if (frame !== undefined) {
      try {
        const { body, note } = await this.#lineView.evaluate(expression, frame);
        if (note !== undefined && context === 'repl') this.#notify(note, 'console');
        return body;
      } catch (error) {
        const isCommand = context === 'repl' && this.#session.complete(word)[0].includes(word);
        if (!isCommand || error instanceof CanceledError) throw error;
      }
    }
    // Hovering over or watching a variable called `s` or `next` must not run the command of that name.
    if (context === 'hover' || (context === 'watch' && word !== 'state'))
      throw new Error('cannot evaluate expressions here, because this frame is an event, not a line of code');
    const { position, stop } = this.#cursor;
    const answer = await callFromEventLoop(() => this.#session.execute(expression));
    const { lines, isInvalid, isEnd } = (await answer.later) ?? answer;
    if (isInvalid) throw new Error(lines.join('\n').replace(/^error: /, ''));
    if (isEnd) this.#stream.sendEvent('terminated');
    if (this.#cursor.position !== position || this.#cursor.stop !== stop)
      await callFromEventLoop(() => this.#reportStop({ reason: 'goto' }));
    return { result: lines.join('\n'), variablesReference: 0 };
  }

  /** Returns the event on a line of the `RunDocument`, if there is one. */
  #eventsAt(source: DebugProtocol.Source | undefined, line: number): number[] {
    const event = fileOf(source) === undefined ? this.#document.eventAt(line) : undefined;
    return event === undefined ? [] : [event];
  }

  #addCriterion(text: string): DebugProtocol.Breakpoint {
    try {
      this.#breakpoints.criteria.push(parseCriterion(this.#cursor, text.trim().split(/\s+/)));
      return { verified: true };
    } catch (error) {
      return { verified: false, message: messageOf(error) };
    }
  }

  async #describeStack(request: DebugProtocol.StackTraceArguments): Promise<object> {
    const frames = this.#isByLine === true ? await this.#lineView.describeStack() : [];
    return callFromEventLoop(() => this.#eventView.describeStack(frames, request));
  }
}

function describeViolation({ expected, seen }: ReportedViolation, explanation = ''): string {
  return `expected: ${expected}\nseen: ${seen}\n${explanation}`.trimEnd();
}

/** Returns the source's file path, or undefined for the `RunDocument`. */
function fileOf(source: DebugProtocol.Source | undefined): string | undefined {
  return source?.sourceReference === DOCUMENT ? undefined : source?.path;
}
