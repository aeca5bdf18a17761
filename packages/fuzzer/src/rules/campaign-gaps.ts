/** Finds what none of the seeds of a campaign has tested. */
import type { Scenario, Tested } from '@barksim/sim-core';
import { verdictOf, type CampaignResult } from '../campaign/campaign-result.ts';
import {
  activityOfGroups,
  findFailedOperations,
  findSkippedChecks,
  isIdleProcess,
  withoutDisabled,
  type Gap,
} from './gap.ts';

/** Adds the gaps of a whole campaign. One shard may well miss a check that another one reaches. */
export function withCampaignGaps(scenario: Scenario, result: CampaignResult): CampaignResult {
  const hasRunAll = ['pass', 'inconclusive'].includes(verdictOf(result));
  return hasRunAll ? { ...result, gaps: findCampaignGaps(scenario, result.tested) } : result;
}

function findCampaignGaps(scenario: Scenario, tested: Tested): Gap[] {
  const groups = activityOfGroups(tested);
  const hasOperations = groups.some(([, { operations }]) => Object.keys(operations).length > 0);
  const gaps = [...findSkippedChecks(tested), ...findFailedOperations(tested)];
  if (scenario.hasClients === true && !hasOperations)
    gaps.push({ rule: 'operations/succeed', text: 'The clients have not started any operation.' });
  const hint = hasOperations ? '' : ' If it reads the history: no node has recorded an operation.';
  for (const [name, count] of Object.entries(tested.checks)) {
    if (count > 0 || Object.hasOwn(tested.skipped, name)) continue;
    const text = `The check '${name}' never ran. No seed has reached it, or there was nothing to check.${hint}`;
    gaps.push({ rule: 'checks/run', subject: name, text });
  }
  for (const [group] of groups.filter(([, activity]) => isIdleProcess(activity))) {
    const text = `In no seed has ${group} exchanged data, changed a file or run a check. Does any node call it, and does its main function run?`;
    gaps.push({ rule: 'process/takes-part', subject: group, text });
  }
  return withoutDisabled(scenario, gaps);
}
