/**
 * Triggers start faults when something happens to a node, such as winning an election. Randomly timed faults rarely hit
 * such a moment (see Triggers in docs/reference/faults.md).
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
   * The condition that starts the fault: `sends:TYPE`, `changes:FIELD`, `grows:FIELD`, `shrinks:FIELD`, or a
   * protocol-specific event such as `raft/elected` from `raftKit`. `FIELD` may be a path into the state, such as
   * `raft.log`. A `linuxServer` also supports `prints:TEXT` and network events such as `server/answers`.
   */
  readonly when: string;
  /** The nodes to watch. */
  readonly nodes: readonly NodeId[];
  /**
   * The fault to start. It can target three extra roles. `it` is the node that fired the trigger. Each `peer` is a
   * different member of `nodes`, starting with the sender of the message that `it` just handled. `others` means all
   * remaining members.
   */
  readonly fault: F;
  /** How long the fault lasts. Default: until all faults end. */
  readonly lastsMicros?: Micros;
  /** Probability that each occurrence of `when` starts the fault, in parts per million. Default: always. */
  readonly ppm?: number;
  /** Delay before the fault starts. By default, it starts before any message sent in the same event arrives. */
  readonly delayMicros?: Micros;
  /**
   * Limits the trigger to rare events: it ignores `when` if the same node already met that condition within this time.
   * For `changes`, only changes to the same value count as repeats.
   */
  readonly rareMicros?: Micros;
  /** A cooldown: this trigger doesn't fire for this long after any trigger starts a fault. */
  readonly calmMicros?: Micros;
  /** The trigger doesn't fire before this virtual time. Default: 0. */
  readonly fromMicros?: Micros;
  /** Whether to end all previously triggered faults before starting this one. Default: false. */
  readonly endsOthers?: boolean;
  /**
   * Whether to fire even if an earlier trigger in the list has fired in the same event. It then ignores `calmMicros`,
   * and its fault starts right after the other one. It can still fire by itself. Default: false.
   */
  readonly isStacked?: boolean;
  /**
   * Whether a campaign may pass even if the trigger never fires. Optional triggers start at most 2,000 faults in a run.
   * Default: false.
   */
  readonly isOptional?: boolean;
}

/** A trigger with a fault of any kind. */
export type AnyTrigger = TriggerOf<Pick<AnyFault, 'kind'>>;

/** Placeholders that a trigger's fault can use instead of node ids. See `TriggerOf.fault` for their meanings. */
export const TRIGGER_ROLES = ['it', 'peer', 'others'] as const;

/**
 * The prefix of the `tested.checks` keys that count how often each non-optional trigger fired. The counts reveal
 * triggers that never fire.
 */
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
    isStacked: s.trueOrFalse,
    isOptional: s.trueOrFalse,
  },
);

/** Returns an error message if the trigger is invalid. `where` is the trigger's path in the plan. */
export function triggerProblem(value: unknown, where: string, kinds: FaultEffects): string | undefined {
  return s.findProblem(value, TRIGGER, { root: where }) ?? problemOfFault(value as AnyTrigger, `${where}.fault`, kinds);
}

function problemOfFault({ fault }: AnyTrigger, where: string, kinds: FaultEffects): string | undefined {
  if ('at' in fault || 'until' in fault)
    return `${where} must not set \`at\` or \`until\`; set \`delayMicros\` and \`lastsMicros\` on the trigger instead`;
  if (kinds.get(fault.kind)?.needsItsEnd === true || 'healSpreadMicros' in fault)
    return `${where} needs a fixed end time, so it can't be triggered; use another kind or remove healSpreadMicros`;
  return s.findProblem({ ...fault, at: 0 }, faultSchema(kinds), { root: where });
}
