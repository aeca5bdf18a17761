/** Picks which unsynced writes survive each of a run's random power losses. */
import {
  type Fault,
  type NodeId,
  type Plan,
  type RandomStreams,
  type Survivors,
  type Target,
  type TriggeredFault,
} from '@barksim/sim-core';

/** `nothing` is the most common, because it exposes every missing sync. */
const IN_ORDER: readonly Survivors[] = ['nothing', 'nothing', 'nothing', 'everything', 'prefix'];
const IN_ANY_ORDER: readonly Survivors[] = [...IN_ORDER, 'metadata', 'subset', 'subset'];
const WITHOUT_JOURNAL: readonly Survivors[] = [...IN_ANY_ORDER, 'unordered', 'unordered', 'unordered', 'unordered'];

/** Options for `withSurvivors`. */
export interface SurvivorOptions {
  /** The nodes that a role such as `leader` can stand for. */
  readonly servers: readonly NodeId[];
  /** The nodes that may write to their disks. Default: `servers`. */
  readonly writers?: readonly NodeId[];
  /** The nodes whose file system keeps writes in order, which rules out `metadata` and `subset`. Default: none. */
  readonly ordered?: readonly NodeId[];
  /** The nodes that must also survive `unordered`, which goes beyond the disk contract. Default: none. */
  readonly unordered?: readonly NodeId[];
}

/**
 * Returns the plan with a random `survives` in each fault that cuts a node's power, unless the fault already has one.
 * barksim does this for the faults that it picks. Call it in a custom `faults.draw`, or else every power loss discards
 * all unsynced writes.
 *
 * @example
 * import { SECOND, type Fault } from 'barksim';
 * import { withSurvivors, type RandomStreams } from 'barksim/protocols';
 *
 * const faults: Fault[] = [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }];
 * const draw = (streams: RandomStreams) => withSurvivors(streams, { faults }, { servers: [0, 1, 2] });
 */
export function withSurvivors<Run extends Pick<Plan, 'faults' | 'triggers' | 'rounds'>>(
  streams: RandomStreams,
  run: Run,
  options: SurvivorOptions,
): Run {
  const random = streams.stream('faults/survivors');
  const drawFor = (victims: readonly Target[]): { survives?: Survivors } => {
    const choices = listSurvivors(victims, options);
    const survives = choices.length === 1 ? 'nothing' : random.pick(choices);
    return survives === 'nothing' ? {} : { survives };
  };
  const faults = run.faults.map((fault) => ({ ...fault, ...drawFor(undecidedVictims(fault)) }));
  const triggers = run.triggers?.map((trigger) => {
    const victims = undecidedVictims(trigger.fault).length > 0 ? trigger.nodes : [];
    return { ...trigger, fault: { ...trigger.fault, ...drawFor(victims) } };
  });
  const rounds = run.rounds && { ...run.rounds, ...drawFor(run.rounds.nodes) };
  return { ...run, faults, ...(triggers && { triggers }), ...(rounds && { rounds }) };
}

/** Lists what a power loss on these nodes may leave of their unsynced writes. Repeated entries are more likely. */
export function listSurvivors(
  victims: readonly Target[],
  { servers, writers = servers, ordered = [], unordered = [] }: SurvivorOptions,
): readonly Survivors[] {
  const nodes = victims.flatMap((victim) => (typeof victim === 'number' ? victim : servers));
  if (!nodes.some((node) => writers.includes(node))) return ['nothing'];
  if (nodes.every((node) => unordered.includes(node))) return WITHOUT_JOURNAL;
  return nodes.some((node) => ordered.includes(node)) ? IN_ORDER : IN_ANY_ORDER;
}

/** Returns the nodes whose power the fault cuts, unless it already says what survives. */
function undecidedVictims(fault: Fault | TriggeredFault): readonly Target[] {
  if ('survives' in fault) return [];
  if (fault.kind === 'call-fault') {
    if (fault.action === 'crash-callee') return fault.callees!;
    return fault.action === 'crash' ? fault.nodes : [];
  }
  return fault.kind === 'crash' ? fault.nodes : [];
}
