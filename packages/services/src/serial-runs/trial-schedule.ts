/** Lists the races and faults that `serialRuns` will try, and caches the list for other threads and later commands. */
import type { Cluster } from '@barksim/authoring/internal';
import { isRuleOn, type NodeId, type Survivors } from '@barksim/sim-core';
import { profileOf } from '../profile/learn-profile.ts';
import { findCached } from '../profile/profile-cache.ts';
import { recordedStepsIn } from '../recorded-requests/recorded-requests.ts';
import type { ServiceScenario } from '../workload/test-options.ts';
import { chooseFaults, choosePairs, choosePowerLosses, groupFaults, groupPairs, type Trial } from './choose-trials.ts';
import { NoResult, planOf, type TrialFault, type Stage } from './run-script.ts';
import type { Example } from './script.ts';
import { Survey } from './survey.ts';
import type { Subject } from './trial-search.ts';

export interface PlannedTrial {
  readonly subject: Subject;
  /** Equivalent requests with a longer setup, to try if running `subject` yields no data to compare. */
  readonly spare: Subject;
  /** The routes to report as untested if neither `subject` nor `spare` gives a result. */
  readonly writingRoutes: readonly string[];
  readonly fault?: TrialFault;
}

export interface TrialGroup {
  readonly trials: readonly PlannedTrial[];
  /** All requests in the group's pairs, so that one run can race every pair: A, B and C for (A, B) and (A, C). */
  readonly shared?: Subject;
}

/**
 * The trials to run. Unless `report` is set, this is plain JSON with no request or row values, so it's safe to cache.
 */
export interface TrialSchedule extends Pick<Survey, 'variations' | 'references'> {
  /** The trials in the order that they run: all races first, then the fault trials. */
  readonly groups: readonly TrialGroup[];
  readonly leftOut: ReturnType<Survey['findLeftOut']>;
  /** The report from running the steps one at a time. Only set if that produced no trials. */
  readonly report?: Survey['report'];
}

/** Which trials the scenario's options allow. */
interface Scope {
  readonly hasPairs: boolean;
  readonly faultKinds: readonly TrialFault['kind'][];
  readonly targets: readonly NodeId[];
  /** The harshest way in which a power loss may keep some of the unsynced writes. */
  readonly partialLoss: Survivors;
}

/**
 * Returns the races and faults to try. Unless they're cached, it runs the workload to choose them. Throws NoResult if
 * there are none.
 */
export function findSchedule(extended: ServiceScenario, stage: Stage): TrialSchedule {
  const { test, faults, clusterFor } = extended;
  const { scenario, base } = stage;
  const cluster = clusterFor(base);
  const hasFaults = isRuleOn(scenario.disabledRules, 'data/atomic');
  const scope: Scope = {
    hasPairs: test!.maxClients > 1 && isRuleOn(scenario.disabledRules, 'data/serializable'),
    faultKinds: (['call-fault', 'crash'] as const).filter((kind) => hasFaults && faults.draws(kind)),
    targets: cluster.serversByGroup(faults.on).flat(),
    partialLoss: faults.hasOrderedWrites ? 'prefix' : 'subset',
  };
  const stubs = stubsOf(cluster).map((node) => cluster.groupOf(node));
  const plan = planOf(stage, { variant: 1, shiftsIds: false, prefix: base.workload!.steps });
  const setup = { scenario, cluster, plan, scope, profilingRun: profileOf(extended).profilingRun.fingerprint };
  const learn = (): TrialSchedule =>
    scheduleOf(new Survey(stage, recordedStepsIn(test!.functions.workload), stubs), scope);
  return findCached('survey', setup, learn, ({ groups }) => groups.length > 0);
}

/** Returns the stubs: the nodes that aren't servers under test. */
export function stubsOf({ faultableGroups, serverGroups = [], roster }: Cluster): NodeId[] {
  return faultableGroups.filter((group) => !serverGroups.includes(group)).flatMap((group) => roster.groups[group]!);
}

function scheduleOf(survey: Survey, { hasPairs, faultKinds, targets, partialLoss }: Scope): TrialSchedule {
  const { variations, references, report } = survey;
  const facts = { variations, references, leftOut: survey.findLeftOut() };
  if (!survey.candidates.some(({ writes }) => writes)) {
    if (facts.leftOut.length > 0) return { ...facts, groups: [], report };
    throw new NoResult('no step sends an HTTP/1 request that writes', report);
  }
  const faults = [...chooseFaults(survey), ...choosePowerLosses(survey, partialLoss)].filter(
    ({ fault }) => faultKinds.includes(fault!.kind) && targets.includes(fault!.nodes[0] as NodeId),
  );
  const groups = [...(hasPairs ? groupPairs(survey, choosePairs(survey)) : []), ...groupFaults(faults)];
  if (groups.length === 0)
    throw new NoResult('the `test.clients`, `faults` and `rules` options exclude every trial', report);
  return { ...facts, groups: groups.map((group) => planGroup(survey, group)) };
}

function planGroup(survey: Survey, group: readonly Trial[]): TrialGroup {
  const subjectOf = (examples: readonly Example[], until = examples[0]!): Subject => {
    const prefix = survey.prefixOf(examples, until);
    return {
      prefix,
      shiftsIds: survey.shiftsIds,
      examples,
      ...(survey.usesReads && { reads: survey.readsAfter(prefix) }),
    };
  };
  const trials = group.map(({ examples, spare, fault }) => ({
    subject: subjectOf(examples),
    spare: subjectOf(spare, spare.at(-1)),
    writingRoutes: survey.candidates.flatMap(({ example, writes }) =>
      writes && spare.includes(example) ? example.route : [],
    ),
    ...(fault && { fault }),
  }));
  const all = [...new Set(group.flatMap(({ examples }) => examples))].sort(
    (left, right) => left.step.number - right.step.number,
  );
  return { trials, ...(all.length > 2 && { shared: subjectOf(all) }) };
}
