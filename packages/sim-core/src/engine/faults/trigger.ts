/**
 * Triggers start faults when something happens to a node, such as its election. Faults that are drawn by time seldom
 * hit such a moment (docs/reference/faults.md, Triggers).
 */
import * as s from '../../validation/schema.ts';
import type { AnyFault } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultEffects } from './fault-effect.ts';
import { faultSchema } from './fault-shape.ts';

/** A trigger whose fault has the type `F`. */
export interface TriggerOf<F> {
  /**
   * The moment: one that a kit names, such as `raft/elected`, or `sends:TYPE`, `changes:FIELD`, `grows:FIELD` or
   * `shrinks:FIELD`. A field of the state may have a path, such as `raft.log`. A `linuxServer` has `prints:TEXT`
   * and moments of its traffic, such as `server/answers`.
   */
  readonly when: string;
  /** The nodes to watch. */
  readonly nodes: readonly NodeId[];
  /**
   * Its targets may have three more roles. `it` is the node of the moment. Each `peer` is another one of `nodes`: first
   * the one whose message `it` has just handled, and then any. `others` stands for all remaining ones.
   */
  readonly fault: F;
  /** Default: until all faults end. */
  readonly lastsMicros?: Micros;
  /** Probability that a moment starts the fault, in parts per million. Default: always. */
  readonly ppm?: number;
  /** Time from the moment to the fault. Default: the fault starts before any message of that event arrives. */
  readonly delayMicros?: Micros;
  /** Ignores a moment that the node has also had within this time. For `changes`, it must have had the same value. */
  readonly rareMicros?: Micros;
  /** Ignores all moments until this time after the last fault that any trigger has started. */
  readonly calmMicros?: Micros;
  /** Ignores all moments before this virtual time. Default: 0. */
  readonly fromMicros?: Micros;
  /** Whether the faults that triggers have started before end first. Default: false. */
  readonly endsOthers?: boolean;
  /** Whether a campaign may pass although the trigger never fires. Default: false. */
  readonly isOptional?: boolean;
}

/** A trigger as the engine sees it, which knows no kinds of faults. */
export type AnyTrigger = TriggerOf<Pick<AnyFault, 'kind'>>;

/** The roles that only the fault of a trigger has. */
export const TRIGGER_ROLES = ['it', 'peer', 'others'] as const;

/** Starts the name under which reports count the faults of a trigger that is not optional. */
export const TRIGGER_CHECK = 'trigger on ';

const TRIGGER = s.fields(
  {
    when: s.text,
    nodes: s.listOf(s.integer(0, Infinity, 'the position of a node in the scenario')),
    fault: s.fields({ kind: s.text }, {}, s.anything),
  },
  {
    lastsMicros: s.micros,
    ppm: s.ppm,
    delayMicros: s.micros,
    rareMicros: s.micros,
    calmMicros: s.micros,
    fromMicros: s.micros,
    endsOthers: s.trueOrFalse,
    isOptional: s.trueOrFalse,
  },
);

/** Returns a description of the first problem of a trigger, or undefined. `where` is its path in the plan. */
export function triggerProblem(value: unknown, where: string, kinds: FaultEffects): string | undefined {
  return s.findProblem(value, TRIGGER, { root: where }) ?? problemOfFault(value as AnyTrigger, `${where}.fault`, kinds);
}

function problemOfFault({ fault }: AnyTrigger, where: string, kinds: FaultEffects): string | undefined {
  if ('at' in fault || 'until' in fault) return `${where} has a time; expected delayMicros and lastsMicros beside it`;
  if (kinds.get(fault.kind)?.needsItsEnd === true || 'healSpreadMicros' in fault)
    return `${where} must know its end in advance; expected another kind, such as crash, and no healSpreadMicros`;
  return s.findProblem({ ...fault, at: 0 }, faultSchema(kinds), { root: where });
}
