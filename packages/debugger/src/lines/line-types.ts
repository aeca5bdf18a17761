/** The line debugger's argument and result types. They are plain data, because they are passed between threads. */
import type { LineStop } from '../cursor/debug-cursor.ts';
import type { ReadSite } from './stop-tracker.ts';

export type Direction = 'forward' | 'back';

/**
 * The kinds of steps, and where each one goes:
 *
 * | step | forward | back |
 * |---|---|---|
 * | `over` | this function's next line, even across `await` | its previous line, or else the caller |
 * | `into` | the called function, or the sent message's handler | the end of the call on the previous line |
 * | `out` | the caller's next line | the line that called this function or sent its message |
 * | `message` | the handler of the message that this line sends | the line that sent the message being handled |
 *
 * Stepping back right after a forward step of the same kind undoes that step. `over` undoes a step of any kind.
 */
export type StepKind = 'over' | 'into' | 'out' | 'message';

/** The result of a step or jump. The new position is stored in the `DebugCursor`. */
export interface MoveResult {
  /**
   * - `step`: the move reached its target line.
   * - `breakpoint`: `resume` hit a breakpoint.
   * - `limit`: `resume` didn't hit a breakpoint. The cursor is at the limit event, with no line selected.
   * - `none`: there is no such line, so the cursor didn't move. `note` says why.
   */
  readonly reason: 'step' | 'breakpoint' | 'limit' | 'none';
  /** The ids of the breakpoints that were hit. */
  readonly breakpoints: readonly number[];
  /** The messages from the logpoints that `resume` passed, in the order it passed them. */
  readonly logs: readonly LogMessage[];
  /** A message for the user, for example that a condition threw an error. */
  readonly note?: string;
}

export interface LogMessage {
  readonly stop: LineStop;
  readonly text: string;
}

export interface BreakpointRequest {
  readonly line: number;
  /** A side-effect-free expression. The run stops if it is truthy or throws. */
  readonly condition?: string | undefined;
  /** Turns the breakpoint into a logpoint, which logs instead of stopping. `{expression}` is replaced by its value. */
  readonly logMessage?: string | undefined;
  /** The nodes to stop on. Defaults to all nodes. */
  readonly nodes?: readonly string[] | undefined;
}

export interface LineBreakpoint extends BreakpointRequest {
  readonly id: number;
  /** An absolute path, if the run has loaded the file. */
  readonly file: string;
  /** The actual line: the start of the statement that contains the requested line, or else of the next statement. */
  readonly line: number;
  /** How many times the selected nodes reach the line during the run, ignoring the condition. */
  readonly hits: number;
  /** Why the breakpoint can never be hit, such as `no node reaches line 12 in this run`. Undefined if it can be. */
  readonly problem?: string;
}

/** Identifies a stack frame. It stays valid after stepping, because the run can be replayed to the same point. */
export interface FrameId {
  /** The index of a statement that executed while this frame was on the JavaScript call stack. */
  readonly stop: number;
  /** The number of user code frames above this one while the statement at index `stop` executed. */
  readonly depth: number;
}

/** A frame in a backtrace, which can span `await`s, callbacks and messages between nodes. */
export interface LineFrame extends LineStop {
  readonly id: FrameId;
  /**
   * How this line led to the frame above it. Undefined for the top frame.
   * - `call`: it called the function.
   * - `await`: it called the function, which has since resumed from an `await`.
   * - `callback`: it set the timer or passed the callback.
   * - `message`: it sent the message or request.
   *
   * A frame whose link isn't `call` ran earlier, as did all the frames below it. Their variables show the values that
   * they had back then, so reading them replays the run.
   */
  readonly link?: 'call' | 'await' | 'callback' | 'message';
}

export interface LineScope {
  /** `Local` contains `this`, the parameters, and the function's local and block variables. */
  readonly name: 'Local' | 'Closure' | 'Module';
  /** Pass this to `LineAnswers.variables` to list the scope's variables. */
  readonly reference: number;
}

export interface LineValue {
  /** The value on one line, formatted by `util.inspect`. */
  readonly text: string;
  /** The type name, such as `number` or `Map`. */
  readonly type: string;
  /** Pass this to `LineAnswers.variables` at any later time to list the children. 0 if there are none. */
  readonly reference: number;
}

export interface LineVariable extends LineValue {
  readonly name: string;
}

export interface Evaluation extends LineValue {
  /** The value in full, on several lines if it is long. */
  readonly details: string;
  /** Tells the user that the expression's side effects were undone. */
  readonly note?: string;
}

/** The code that ran during an event. */
export interface HandlerTrace {
  readonly eventIndex: number;
  /** The functions that ran, in order of first call. Nested functions are merged into the enclosing function. */
  readonly functions: readonly TracedFunction[];
  /** Whether the event ran so long that only its start was recorded. */
  readonly isCut: boolean;
}

export interface TracedFunction {
  /** The path, relative to the working directory. */
  readonly file: string;
  readonly name: string;
  readonly firstLine: number;
  readonly lastLine: number;
  /** The lines that were executed. */
  readonly lines: readonly number[];
  readonly reads: readonly TracedRead[];
}

export interface TracedRead extends ReadSite {
  /** How many times the expression was evaluated during the event. */
  readonly count: number;
  /** The expression's first few values and its last value, with credentials masked. */
  readonly values: readonly string[];
}

/** The progress of a slow request. */
export interface LineProgress {
  /** `indexing` is the first replay, which records every statement. During `loading`, both event counts are 0. */
  readonly phase: 'loading' | 'indexing' | 'replaying';
  readonly event: number;
  readonly lastEvent: number;
}

/** Thrown when a request fails. The message is meant for the user, and the debugger remains usable. */
export class LineError extends Error {}

/** Thrown when `cancel` or `close` aborts a request. The position is unchanged. */
export class CanceledError extends LineError {}
