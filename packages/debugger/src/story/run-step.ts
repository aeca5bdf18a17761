/** An event with its messages and the sentences about it, for diagrams, exports and views. */
import type { Micros, TraceLine } from '@barksim/sim-core';

export interface RunStep {
  readonly index: number;
  readonly atMicros: Micros;
  /** The event itself, such as a message or a timer. */
  readonly header: TraceLine;
  readonly lines: readonly TraceLine[];
  readonly sentences: readonly StepSentence[];
  /** Whether the event changed nothing that is worth telling. */
  readonly isMinor: boolean;
  /** Set if the event is the arrival of a message. */
  readonly arrival?: StepMessage & {
    /** Index of the event that sent it. Undefined if it was corrupted, or sent before the first step. */
    readonly sentAt: number | undefined;
  };
  /** The messages that were sent in this event and lost, except for routine ones. */
  readonly losses: readonly StepMessage[];
}

export interface StepSentence {
  /** Undefined for a fault, and for a sentence about the whole run. */
  readonly node: string | undefined;
  /** Starts with the name of the node, if there is one. */
  readonly text: string;
}

export interface StepMessage {
  readonly from: string;
  readonly to: string;
  /** Such as `vote request of term 2`. */
  readonly name: string;
}
