/** Handles `LineDebugger` requests. Each handler is a generator that yields wherever it needs the run paused. */
import type { Focus } from '@barksim/sim-core';
import { maskAt } from '../rendering/paths.ts';
import type { Arrival, Position } from './line-protocol.ts';
import { INTERPOLATION, LineBreakpoints } from './line-breakpoints.ts';
import {
  LineError,
  type BreakpointRequest,
  type Direction,
  type Evaluation,
  type FrameId,
  type LineBreakpoint,
  type LineFrame,
  type LineScope,
  type LineValue,
  type LineVariable,
  type LogMessage,
  type StepKind,
} from './line-types.ts';
import { EvaluationError, type Pause } from './pause.ts';
import type { StopLog } from './stop-log.ts';
import { detailsOf, hasParts, partsOf, textOf, typeOf, type MaskText } from './values.ts';
import { lastNameIn, learnSecretsOfFrame, maskFor } from './variable-masks.ts';
import type { LoggedRun } from './replayer.ts';

/** A request in progress. It yields the index of an executed statement, and resumes once the run is paused there. */
export type Answer<Result> = Generator<number, Result, any>;

/** Locates a value in a way that stays valid across replays. */
interface Reference {
  readonly frame: FrameId;
  readonly root: { readonly scope: LineScope['name'] } | { readonly expression: string };
  /** The path from the root to the value, as indexes into `partsOf` at each level. */
  readonly path: readonly number[];
}

interface ForwardStep {
  readonly kind: StepKind;
  readonly from: number;
  readonly to: number;
}

/** The breakpoints that were hit, and the logpoint messages produced, at one executed statement. */
interface Outcome {
  readonly stop: number;
  readonly breakpoints: number[];
  readonly logs: LogMessage[];
  note?: string;
}

const NOTHING = { breakpoints: [], logs: [] } as const;
/**
 * Running backward requires replaying the run, so breakpoint conditions are evaluated in batches, one per replay. This
 * is the size of the first batch. Each later one is four times as large as the one before.
 */
const FIRST_BATCH = 16;

/** Explains why a step has nowhere to go. */
function explainNoLine(kind: StepKind, direction: Direction): string {
  if (direction === 'forward') {
    if (kind === 'message') return "This line doesn't send a message, or the message never reaches your code.";
    return 'There is no later line to step to. Go to another event to continue.';
  }
  if (kind === 'message') return "This line wasn't triggered by a message from your code.";
  return kind === 'out' ? "This function wasn't called from your code." : 'No line runs before this one.';
}

/* oxlint-disable require-yield -- every handler is a generator, even if it never pauses */
export class LineAnswers {
  readonly #run: LoggedRun;
  readonly #stopLog: StopLog;
  readonly #breakpoints: LineBreakpoints;
  readonly #references: Reference[] = [];
  /** The forward steps that led to the current position, so that stepping back can undo them. */
  #trail: ForwardStep[] = [];

  constructor(run: LoggedRun) {
    this.#run = run;
    this.#stopLog = run.stopLog;
    this.#breakpoints = new LineBreakpoints(run);
  }

  /** Returns the absolute paths of the files that can be stepped through. */
  *files(): Answer<string[]> {
    return [...this.#run.tracker.statements.keys()];
  }

  /** Whether a breakpoint on this line would ever stop the run. */
  *reaches(file: string, line: number): Answer<boolean> {
    return this.#breakpoints.check(file, { line: this.#breakpoints.bind(file, line) }).hits > 0;
  }

  *setBreakpoints(file: string, requests: readonly BreakpointRequest[]): Answer<LineBreakpoint[]> {
    return this.#breakpoints.set(file, requests);
  }

  *step({ event, stop }: Position, kind: StepKind, direction: Direction): Answer<Arrival> {
    const stopLog = this.#stopLog;
    const trail = this.#trail.at(-1)?.to === stop ? this.#trail : [];
    const last = trail.at(-1);
    const isUndo = direction === 'back' && last !== undefined && (kind === 'over' || kind === last.kind);
    let to: number;
    if (isUndo) to = last.from;
    else if (stop !== undefined) to = stopLog.step(stop, kind, direction);
    else if (direction === 'forward') to = stopLog.startOf(event);
    else if (kind !== 'message') to = stopLog.startOf(event + 1) - 1;
    else if (stopLog.startOf(event) === stopLog.startOf(event + 1)) to = -1;
    else to = stopLog.step(stopLog.startOf(event), kind, direction);
    if (to < 0 || to >= stopLog.length) return { ...NOTHING, reason: 'none', note: explainNoLine(kind, direction) };
    const arrival = yield* this.goToStop(to);
    if (isUndo) trail.pop();
    else if (direction === 'forward' && stop !== undefined) trail.push({ kind, from: stop, to });
    this.#trail = isUndo || direction === 'forward' ? trail : [];
    const isOnward = direction === 'forward' && (kind === 'over' || kind === 'out');
    if (!isOnward || stop === undefined || !stopLog.leavesCallers(stop, kind)) return arrival;
    return { ...arrival, note: 'That function and its callers have finished. This is the next line of the run.' };
  }

  *resume({ event, stop }: Position, direction: Direction, limitEvent: number): Answer<Arrival> {
    const stopLog = this.#stopLog;
    const logs: LogMessage[] = [];
    const isForward = direction === 'forward';
    // Boot code runs before position 0, but its breakpoints should still be hit.
    const here = isForward && event === 0 ? 0 : stopLog.startOf(event + 1);
    let next = stop === undefined ? here - Number(!isForward) : stop + (isForward ? 1 : -1);
    const end = stopLog.startOf(isForward || limitEvent > 0 ? limitEvent + 1 : 0);
    const isInRange = (): boolean => (isForward ? next < end : next >= end);
    for (let size = isForward ? 1 : FIRST_BATCH; isInRange(); size *= isForward ? 1 : 4) {
      const batch: number[] = [];
      for (let isCertain = false; !isCertain && batch.length < size && isInRange(); next += isForward ? 1 : -1) {
        const breakpoints = this.#breakpoints.at(next);
        if (breakpoints === undefined || breakpoints.length === 0) continue;
        batch.push(next);
        isCertain = breakpoints.some(({ condition, logMessage }) => !condition && !logMessage);
      }
      const outcomes: Outcome[] = [];
      for (const each of isForward ? batch : batch.toReversed()) outcomes.push(yield* this.#test(each));
      for (const { stop: found, logs: own, ...outcome } of isForward ? outcomes : outcomes.toReversed()) {
        logs.push(...own);
        if (outcome.breakpoints.length > 0)
          return { ...(yield* this.goToStop(found)), ...outcome, reason: 'breakpoint', logs };
      }
    }
    return { ...NOTHING, reason: 'limit', logs };
  }

  *#test(stop: number): Answer<Outcome> {
    const outcome: Outcome = { stop, breakpoints: [], logs: [] };
    const frame = { stop, depth: 0 };
    for (const { id, condition, logMessage } of this.#breakpoints.at(stop)!) {
      const pause: Pause = condition || logMessage ? yield stop : undefined;
      try {
        if (condition && !this.#evaluate(pause, frame, condition)) continue;
      } catch (error) {
        if (!(error instanceof LineError)) throw error;
        outcome.note = `The condition on breakpoint ${id} threw an error: ${error.message}.`;
        outcome.breakpoints.push(id);
        continue;
      }
      if (!logMessage) {
        outcome.breakpoints.push(id);
        continue;
      }
      const text = logMessage.replace(INTERPOLATION, (_all, expression: string) => {
        try {
          const value = this.#evaluate(pause, frame, expression);
          if (typeof value !== 'string') return textOf(value, maskFor(pause.world.results.secrets, expression));
          return maskAt(pause.world.results.secrets.mask, [lastNameIn(expression)], value) as string;
        } catch (error) {
          if (!(error instanceof LineError)) throw error;
          return `<${error.message}>`;
        }
      });
      outcome.logs.push({ stop: this.#stopLog.describe(stop), text });
    }
    return outcome;
  }

  *goToEvent(event: number, end: 'first' | 'last'): Answer<Arrival> {
    const first = this.#stopLog.startOf(event);
    const next = this.#stopLog.startOf(event + 1);
    if (first === next) return { ...NOTHING, reason: 'limit' };
    return yield* this.goToStop(end === 'first' ? first : next - 1);
  }

  /** `place.file` must be an absolute path. */
  *goToFocus({ eventIndex, node, place }: Focus): Answer<Arrival> {
    const bound = place && { node, file: place.file, line: this.#breakpoints.bind(place.file, place.line) };
    const stop = bound ? this.#stopLog.findLine(eventIndex, bound) : this.#stopLog.findFirstOf(eventIndex, node);
    return stop < 0 ? { ...NOTHING, reason: 'limit' } : yield* this.goToStop(stop);
  }

  *goToStop(stop: number): Answer<Arrival> {
    if (!(stop >= 0 && stop < this.#stopLog.length)) throw new LineError(`the run has no stop ${stop}`);
    yield stop;
    return { ...NOTHING, reason: 'step', stop: this.#stopLog.describe(stop) };
  }

  *stack(stop: number): Answer<LineFrame[]> {
    return this.#stopLog.stack(stop);
  }

  /** Returns a frame's scopes, innermost first. */
  *scopes(frame: FrameId): Answer<LineScope[]> {
    const pause: Pause = yield frame.stop;
    return [...pause.scopes(frame.depth).keys()].map((name) => ({
      name,
      reference: this.#references.push({ frame, root: { scope: name }, path: [] }),
    }));
  }

  /** Returns a scope's variables or a value's children, without invoking getters. */
  *variables(id: number): Answer<LineVariable[]> {
    const reference = this.#references[id - 1];
    if (reference === undefined) throw new LineError(`unknown reference ${id}`);
    const { frame, root, path } = reference;
    const pause: Pause = yield frame.stop;
    let parts =
      'scope' in root
        ? [...(pause.scopes(frame.depth).get(root.scope) ?? [])]
        : partsOf(this.#evaluate(pause, frame, root.expression), pause.inspector);
    for (const at of path) parts = partsOf(parts[at]?.[1], pause.inspector);
    learnSecretsOfFrame(pause, frame.depth);
    return parts.map(([name, value], at) => ({
      name: pause.world.results.secrets.mask(name),
      ...this.#describe(value, { frame, root, path: [...path, at] }, maskFor(pause.world.results.secrets, name)),
    }));
  }

  /** Evaluates an expression. Fails with LineError if it throws or might have side effects that can't be undone. */
  *evaluate(expression: string, frame: FrameId): Answer<Evaluation> {
    const pause: Pause = yield frame.stop;
    const value = this.#evaluate(pause, frame, expression);
    learnSecretsOfFrame(pause, frame.depth);
    const mask = maskFor(pause.world.results.secrets, expression);
    return {
      ...this.#describe(value, { frame, root: { expression }, path: [] }, mask),
      details: detailsOf(value, mask),
      ...(pause.isSpoiled && {
        note: 'Any side effects of this expression are undone, so they do not change the run.',
      }),
    };
  }

  /**
   * Evaluates an expression, first with side effects forbidden. In that mode, V8 also rejects some harmless
   * expressions, such as `response.status`. So if replays are isolated from each other, we retry with side effects
   * allowed. The next debugger request then starts a fresh replay, in case the expression changed something.
   */
  #evaluate(pause: Pause, { stop, depth }: FrameId, expression: string): unknown {
    const { file } = depth === 0 ? this.#stopLog.functionOf(stop) : this.#stopLog.stack(stop)[depth]!;
    const names = this.#run.tracker.compiledNames.get(file) ?? {};
    try {
      return pause.evaluate(depth, expression, names, true);
    } catch (error) {
      // State machines' replays aren't isolated, because they share modules and checkpoints.
      const isIsolated = pause.world.nodes.every(({ nodeKind }) => !nodeKind.canCheckpoint);
      if (!(error instanceof EvaluationError && error.hasSideEffects && isIsolated)) throw error;
      return pause.evaluate(depth, expression, names, false);
    }
  }

  #describe(value: unknown, reference: Reference, mask: MaskText): LineValue {
    return {
      text: textOf(value, mask),
      type: typeOf(value),
      reference: hasParts(value) ? this.#references.push(reference) : 0,
    };
  }
}
