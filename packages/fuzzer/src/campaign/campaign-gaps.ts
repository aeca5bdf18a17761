/** Finds a campaign's gaps: things that the scenario declares but no seed tested. */
import type { Obligation, Scenario } from '@barksim/sim-core';
import { checkObligations, completeRuns, exposedValues, someCheck } from '../obligations/checks.ts';
import { missingFields } from '../obligations/extra-runs.ts';
import { faultObligations } from '../obligations/faults.ts';
import { findUnmet, gapOf } from '../obligations/gaps.ts';
import { operationObligations, readBackObligations } from '../obligations/operations.ts';
import { verdictOf, type CampaignResult } from './campaign-result.ts';

/** Adds the list of untested checks and faults to a result. Merge shards first, since each covers only some. */
export function withCampaignGaps(scenario: Scenario, result: CampaignResult): CampaignResult {
  const hasRunAll = ['pass', 'inconclusive'].includes(verdictOf(result));
  if (!hasRunAll) return result;
  const gaps = findUnmet(scenario, listObligations(scenario, result)).map(gapOf);
  const untried = scenario.describeUntried?.(result.coverage);
  return { ...result, gaps, ...(untried !== undefined && { untried }) };
}

function listObligations(scenario: Scenario, result: CampaignResult): Obligation[] {
  const { declaredFaults } = scenario;
  const { tested, coverage, faults } = result;
  return [
    ...completeRuns(tested),
    ...operationObligations(tested, scenario.hasClients === true),
    ...readBackObligations(tested),
    someCheck(scenario, tested),
    ...checkObligations(tested),
    ...(scenario.extension?.obligations?.ofCampaign(tested) ?? []),
    ...missingFields(coverage),
    ...exposedValues(coverage),
    ...(declaredFaults === undefined
      ? []
      : faultObligations(declaredFaults, coverage, Object.keys(faults), scenario.configuredBy)),
  ];
}
