/** The arguments and results of the line debugger. They are plain data, because they pass between threads. */
import type { LineStop } from '../cursor/debug-cursor.ts';
import type { ReadSite } from './stop-tracker.ts';

export type Direction = 'forward' | 'back';

/**
 * | step | forward | back |
 * |---|---|---|
 * | `over` | the next line of this call, also after `await` | the previous line of this call, or else its caller |
 * | `into` | into the function that the line calls, or the handler of its message | to the end of the previous line's call |
 * | `out` | the next line of the caller | the line that has called this function, or has sent its message |
 * | `message` | the handler of the message that this line sends | the line that has sent the message being handled |
 *
 * A step back right after a step forward of the same kind undoes it. `over` undoes a step of any kind.
 */
export type StepKind = 'over' | 'into' | 'out' | 'message';

/** The end of a move. The cursor has the new position. */
export interface MoveResult {
  /**
   * - `step`: the move has reached its line.
   * - `breakpoint`: `resume` has reached a breakpoint.
   * - `limit`: `resume` has found no breakpoint. The cursor is at the event of its limit, and at no line.
   * - `none`: there is no such line, and the cursor has not moved. `note` says why.
   */
  readonly reason: 'step' | 'breakpoint' | 'limit' | 'none';
  /** The ids of the breakpoints that stop here. */
  readonly breakpoints: readonly number[];
  /** The messages of the log points that `resume` has passed, in that order. */
  readonly logs: readonly LogMessage[];
  /** A sentence for the user, for example that a condition has thrown. */
  readonly note?: string;
}

export interface LogMessage {
  readonly stop: LineStop;
  readonly text: string;
}

export interface BreakpointRequest {
  readonly line: number;
  /** An expression without side effects. The run also stops if it throws. */
  readonly condition?: string | undefined;
  /** Makes the breakpoint a log point, which does not stop. `{expression}` stands for its value. */
  readonly logMessage?: string | undefined;
  /** Default: all nodes. */
  readonly nodes?: readonly string[] | undefined;
}

export interface LineBreakpoint extends BreakpointRequest {
  readonly id: number;
  /** An absolute path, if the run has loaded the file. */
  readonly file: string;
  /** The line that was asked for, or that of the statement to which it belongs, or of the next one. */
  readonly line: number;
  /** How often its nodes reach the line in the whole run, whatever the condition says. */
  readonly hits: number;
  /** Why the run can never stop here, such as `this run never reaches line 12`. Undefined if it is bound. */
  readonly problem?: string;
}

/** Names a frame. It stays valid after moves, because the run can go there again. */
export interface FrameId {
  /** The index of a stop at which the frame is on the real stack. */
  readonly stop: number;
  /** The number of frames of the user above it at that stop. */
  readonly depth: number;
}

/** A line in the chain that has led to a stop. */
export interface LineFrame extends LineStop {
  readonly id: FrameId;
  /**
   * How this line has led to the frame above it. The top frame has none.
   * - `call`: it has called the function.
   * - `await`: it has called the function, which has since waited.
   * - `callback`: it has set the timer, or passed the callback.
   * - `message`: it has sent the message or the request.
   *
   * Below the first link that is no `call`, variables have the values that they had then. Reading them replays the run.
   */
  readonly link?: 'call' | 'await' | 'callback' | 'message';
}

export interface LineScope {
  /** `Local` has `this`, the parameters, and the variables of all blocks of the function. */
  readonly name: 'Local' | 'Closure' | 'Module';
  /** For `variables`. */
  readonly reference: number;
}

export interface LineValue {
  /** One line, as `util.inspect` writes it. */
  readonly text: string;
  /** Such as `number` or `Map`. */
  readonly type: string;
  /** For `variables`. Positive, or 0 if the value has no parts. Stays valid after moves. */
  readonly reference: number;
}

export interface LineVariable extends LineValue {
  readonly name: string;
}

export interface Evaluation extends LineValue {
  /** The value in full, on several lines if it is long. */
  readonly details: string;
  /** Says that the side effects of the expression were undone. */
  readonly note?: string;
}

/** The code that has run in an event. */
export interface HandlerTrace {
  readonly eventIndex: number;
  /** In the order of their first call. A function includes those that it defines. */
  readonly functions: readonly TracedFunction[];
  /** Whether the event ran so long that only its start was recorded. */
  readonly isCut: boolean;
}

export interface TracedFunction {
  /** Relative to the working directory. */
  readonly file: string;
  readonly name: string;
  readonly firstLine: number;
  readonly lastLine: number;
  /** The lines that have run. */
  readonly lines: readonly number[];
  readonly reads: readonly TracedRead[];
}

export interface TracedRead extends ReadSite {
  /** How often the event has evaluated the expression. */
  readonly count: number;
  /** The first values, and the last one. Credentials are masked. */
  readonly values: readonly string[];
}

/** The state of a request that takes long. */
export interface LineProgress {
  /** `loading` has no events. `indexing` is the first execution, which finds the stops. */
  readonly phase: 'loading' | 'indexing' | 'replaying';
  readonly event: number;
  readonly lastEvent: number;
}

/** A request cannot be answered. The message is for the user, and the debugger can go on. */
export class LineError extends Error {}

/** `cancel` or `close` has ended a request. The position is as before. */
export class CanceledError extends LineError {}
