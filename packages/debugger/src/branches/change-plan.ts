/** Applies a change to a run's plan and describes the change. */
import {
  formatMicros,
  SECOND,
  type Fault,
  type Intervention,
  type Micros,
  type Plan,
  type Timeline,
} from '@barksim/sim-core';
import { findCause } from '@barksim/sim-core/internal';
import { RunModel } from '../model/run-model.ts';
import { ChangeError, faultKindOf, type BranchChange } from './change.ts';

export interface ChangedPlan {
  readonly plan: Plan;
  /** The change in words, such as `without n1's election timer`. */
  readonly description: string;
}

const CRASH_MICROS = SECOND;

/**
 * Returns the changed plan. The change's event, node and fault must exist. Throws ChangeError if the change doesn't
 * apply to its event, or comes too late.
 */
export function changePlan(timeline: Timeline, change: BranchChange): ChangedPlan {
  const { plan } = timeline;
  if (change.action === 'without')
    return typeof change.fault === 'number' ? removeFault(plan, change.fault) : removeInterventions(plan, change.fault);
  if (change.action === 'crash') return crashNode(timeline, change);
  if (change.action !== 'reseed') return intervene(timeline, change);
  const reseed = { atMicros: timeline.eventAt(change.event).atMicros, seed: change.seed };
  return { plan: { ...plan, reseed }, description: `with different random numbers after event ${change.event}` };
}

function removeFault(plan: Plan, position: number): ChangedPlan {
  const fault = plan.faults[position]!;
  const faults = plan.faults.toSpliced(position, 1);
  return { plan: { ...plan, faults }, description: `without the ${fault.kind} fault at ${formatMicros(fault.at)}` };
}

function removeInterventions(plan: Plan, kind: string): ChangedPlan {
  const interventions = (plan.interventions ?? []).filter((each) => faultKindOf(each) !== kind);
  return { plan: { ...plan, interventions }, description: `without the ${kind} fault` };
}

function crashNode(timeline: Timeline, { event, node }: BranchChange & { readonly action: 'crash' }): ChangedPlan {
  const { plan } = timeline;
  const { name } = timeline.scenario.build(plan, timeline.bug).nodes[node]!;
  const at = timeline.eventAt(event).atMicros + 1;
  const until = Math.min(at + CRASH_MICROS, quietFrom(timeline));
  if (until <= at) throw new ChangeError(TOO_LATE);
  const fault: Fault = { kind: 'crash', nodes: [node], at, until };
  return {
    plan: { ...plan, faults: [...plan.faults, fault] },
    description: `with a crash of ${name} until ${formatMicros(until)}`,
  };
}

const TOO_LATE = 'it is too late in the run to add a fault: by then, the checks assume that all faults have stopped';

/** Returns the time after which a fault or a lost message could make the run miss a liveness deadline. */
function quietFrom({ scenario, plan, bug }: Timeline): Micros {
  return Math.min(scenario.build(plan, bug).quietFromMicros ?? Infinity, plan.liveness?.atMicros ?? Infinity);
}

type EventChange = Exclude<BranchChange, { readonly action: 'without' | 'crash' | 'reseed' }>;

/** Maps each action of the debugger's `branch` command to its name in a plan, for a message and for a timer. */
const ACTIONS: Readonly<Record<EventChange['action'], Readonly<Record<string, Intervention['action']>>>> = {
  drop: { message: 'drop', timer: 'never' },
  delay: { message: 'delay', timer: 'delay' },
  duplicate: { message: 'duplicate' },
  fire: { timer: 'now' },
};

/** Changes the plan to drop, delay or otherwise alter the message or timer that an event handled. */
function intervene(timeline: Timeline, change: EventChange): ChangedPlan {
  const { header } = timeline.eventAt(change.event);
  const actions = ACTIONS[change.action];
  const action = actions[header.kind];
  if (action === undefined)
    throw new ChangeError(`event ${change.event} does not handle a ${Object.keys(actions).join(' or a ')}`);
  const cause = findCause(timeline, change.event);
  if (cause?.on === undefined)
    throw new ChangeError(`event ${change.event} handles a ${header.kind} that a branch cannot change`);
  if (cause.atMicros >= quietFrom(timeline)) throw new ChangeError(TOO_LATE);
  const { on } = cause;
  const intervention = { on, action, ...(change.action === 'delay' && { delayMicros: change.delayMicros }) };
  const { kind, node, from, type } = header;
  const handled =
    kind === 'timer'
      ? `${node}'s ${type} timer`
      : `${from}'s ${new RunModel(timeline).nodes.nameMessage(header)} to ${node}`;
  const others = timeline.plan.interventions?.filter((other) => other.on !== on) ?? [];
  return {
    plan: { ...timeline.plan, interventions: [...others, intervention as Intervention] },
    description: describe(change, handled),
  };
}

/** `handled` names the message or timer, and the nodes involved. */
function describe(change: EventChange, handled: string): string {
  switch (change.action) {
    case 'drop':
      return `without ${handled}`;
    case 'delay':
      return `with ${handled} ${formatMicros(change.delayMicros)} later`;
    case 'duplicate':
      return `with a second copy of ${handled}`;
    case 'fire':
      return `with ${handled} fired immediately`;
  }
}
