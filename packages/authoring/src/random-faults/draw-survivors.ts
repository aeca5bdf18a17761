/** Picks which unsynced writes survive each of a run's random power losses. */
import {
  findFaultDefinition,
  type Fault,
  type FaultKind,
  type NodeId,
  type RandomStream,
  type Rounds,
  type Survivors,
  type Target,
  type Trigger,
  type TriggeredFault,
} from '@barksim/sim-core';

/** Repeated entries are more likely. `nothing` is the most common, because it exposes every missing sync. */
const IN_ORDER: readonly Survivors[] = ['nothing', 'nothing', 'nothing', 'everything', 'prefix'];
const IN_ANY_ORDER: readonly Survivors[] = [...IN_ORDER, 'metadata', 'subset', 'subset'];

/** Faults that decide for themselves which unsynced writes survive. */
const OWN_SURVIVORS: readonly FaultKind[] = ['partial-sync', 'torn-write', 'reordered-writes'];

interface RunFaults {
  readonly faults: readonly Fault[];
  readonly triggers: readonly Trigger[];
  readonly rounds?: Rounds;
}

export interface SurvivorOptions {
  readonly hasOrderedWrites: boolean;
  /** The nodes that may write to their disks. */
  readonly writers: readonly NodeId[];
  /** Off-the-shelf servers. Their recovery isn't under test, so they always lose all unsynced writes. */
  readonly spared: readonly NodeId[];
  /** The nodes that a role such as `leader` can stand for. */
  readonly servers: readonly NodeId[];
  /** The scenario's own faults for this run. */
  readonly fixed: readonly Fault[];
}

export function withSurvivors(random: RandomStream, run: RunFaults, options: SurvivorOptions): RunFaults {
  const { hasOrderedWrites, writers, spared, servers, fixed } = options;
  if ([...fixed, ...run.faults].some(({ kind }) => OWN_SURVIVORS.includes(kind))) return run;
  const choices = hasOrderedWrites ? IN_ORDER : IN_ANY_ORDER;
  const drawFor = (victims: readonly Target[]): { survives?: Survivors } => {
    const nodes = victims.flatMap((victim) => (typeof victim === 'number' ? victim : servers));
    if (!nodes.some((node) => writers.includes(node)) || nodes.some((node) => spared.includes(node))) return {};
    const survives = random.pick(choices);
    return survives === 'nothing' ? {} : { survives };
  };
  return {
    faults: run.faults.map((fault) => ({ ...fault, ...drawFor(losingPower(fault)) })),
    triggers: run.triggers.map((trigger) => {
      const victims = losingPower(trigger.fault).length > 0 ? trigger.nodes : [];
      return { ...trigger, fault: { ...trigger.fault, ...drawFor(victims) } };
    }),
    ...(run.rounds && { rounds: { ...run.rounds, ...drawFor(run.rounds.nodes) } }),
  };
}

/** Returns the nodes whose power the fault cuts. */
function losingPower(fault: Fault | TriggeredFault): readonly Target[] {
  if (fault.kind === 'call-fault') {
    if (fault.action === 'crash-callee') return fault.callees!;
    return fault.action === 'crash' ? fault.nodes : [];
  }
  const canLosePower = findFaultDefinition(fault.kind)?.fields.some(({ name }) => name === 'survives') === true;
  const { nodes, loss = 'power' } = fault as { nodes: readonly Target[]; loss?: string };
  return canLosePower && loss === 'power' ? nodes : [];
}
