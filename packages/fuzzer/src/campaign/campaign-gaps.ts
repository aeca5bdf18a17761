/** Finds what none of the seeds of a campaign has tested. */
import { activityOfGroups, findFaultDefinition, type Obligation, type Scenario } from '@barksim/sim-core';
import { checkObligations, completeRuns, exposedValues, someCheck } from '../obligations/checks.ts';
import { findUnmet, gapOf } from '../obligations/gaps.ts';
import { findFailedOperations } from '../obligations/operations.ts';
import { verdictOf, type CampaignResult } from './campaign-result.ts';

/** Adds the gaps of a whole campaign. One shard may well miss a check that another one reaches. */
export function withCampaignGaps(scenario: Scenario, result: CampaignResult): CampaignResult {
  const hasRunAll = ['pass', 'inconclusive'].includes(verdictOf(result));
  return hasRunAll ? { ...result, gaps: findUnmet(scenario, listObligations(scenario, result)).map(gapOf) } : result;
}

function listObligations(scenario: Scenario, result: CampaignResult): Obligation[] {
  const { tested, coverage } = result;
  const hasOperations = activityOfGroups(tested).some(([, { operations }]) => Object.keys(operations).length > 0);
  const isIdle = scenario.hasClients === true && !hasOperations;
  return [
    ...completeRuns(tested),
    ...findFailedOperations(tested),
    { rule: 'operations/succeed', missing: isIdle ? 'The clients have not started any operation.' : undefined },
    someCheck(scenario, tested),
    ...checkObligations(tested),
    ...(scenario.extension?.obligations?.ofCampaign(tested) ?? []),
    ...exposedValues(coverage),
    ...findIdleFaults(result),
  ];
}

/** In fewer seeds, faults may have no effect by chance. */
const FEW_SEEDS = 5;
/** Faults of networks and processes have an effect only if they meet a message. They get this many runs. */
const RUNS_TO_MEET_A_MESSAGE = 50;

function findIdleFaults({ faults, seedsRun }: CampaignResult): Obligation[] {
  const kinds = Object.keys(faults);
  const tallies = Object.values(faults);
  if (seedsRun < FEW_SEEDS || kinds.length === 0 || tallies.some(({ mattered }) => mattered > 0)) return [];
  const mayStillMeet = Object.entries(faults).some(
    ([kind, { fired }]) => fired > 0 && fired < RUNS_TO_MEET_A_MESSAGE && findFaultDefinition(kind)?.family !== 'disks',
  );
  if (mayStillMeet) return [];
  const missing = tallies.some(({ fired }) => fired > 0)
    ? `No fault had any effect (${kinds.join(', ')}). Choose faults that affect what the nodes do.`
    : `No fault has started (${kinds.join(', ')}). Check its time or its moment, its role, and the limits in \`atMost\`.`;
  return [{ rule: 'faults/take-effect', missing }];
}
