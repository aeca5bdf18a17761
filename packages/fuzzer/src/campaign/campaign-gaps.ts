/** Finds what none of the seeds of a campaign has tested. */
import {
  activityOfGroups,
  EXPOSED,
  findFaultDefinition,
  TRIGGER_CHECK,
  UNEXPOSED,
  type Gap,
  type Scenario,
} from '@barksim/sim-core';
import { findFailedOperations, findSkippedChecks, withoutDisabled } from '../rules/gap.ts';
import { verdictOf, type CampaignResult } from './campaign-result.ts';

/** Adds the gaps of a whole campaign. One shard may well miss a check that another one reaches. */
export function withCampaignGaps(scenario: Scenario, result: CampaignResult): CampaignResult {
  const hasRunAll = ['pass', 'inconclusive'].includes(verdictOf(result));
  return hasRunAll ? { ...result, gaps: findCampaignGaps(scenario, result) } : result;
}

function findCampaignGaps(scenario: Scenario, result: CampaignResult): Gap[] {
  const { tested } = result;
  const groups = activityOfGroups(tested);
  const hasOperations = groups.some(([, { operations }]) => Object.keys(operations).length > 0);
  const gaps = [...findSkippedChecks(tested), ...findFailedOperations(tested)];
  if (scenario.hasClients === true && !hasOperations)
    gaps.push({ rule: 'operations/succeed', text: 'The clients have not started any operation.' });
  const hint = hasOperations ? '' : ' If it reads the history: no node has recorded an operation.';
  for (const [name, count] of Object.entries(tested.checks)) {
    if (count > 0 || Object.hasOwn(tested.skipped, name)) continue;
    const text = name.startsWith(TRIGGER_CHECK)
      ? `The ${name} never fired. Check its moment and its nodes, or give it \`isOptional: true\`.`
      : `The check '${name}' never ran. No seed has reached it, or there was nothing to check.${hint}`;
    gaps.push({ rule: 'checks/run', subject: name, text });
  }
  gaps.push(...(scenario.extension?.findCampaignGaps(tested) ?? []));
  return withoutDisabled(scenario, [...gaps, ...findUnexposed(result), ...findIdleFaults(result)]);
}

/** In the run without faults, such a read is a usage error. Only faults have led a check to these. */
function findUnexposed({ coverage }: CampaignResult): Gap[] {
  return Object.keys(coverage)
    .flatMap((name) => (name.startsWith(UNEXPOSED) ? name.slice(UNEXPOSED.length) : []))
    .filter((name) => coverage[EXPOSED + name] === undefined)
    .map((name) => ({
      rule: 'checks/read-exposed',
      subject: name,
      text: `A check reads exposed.${name}, but the processes never expose it.`,
    }));
}

/** In fewer seeds, faults may have no effect by chance. */
const FEW_SEEDS = 5;
/** Faults of networks and processes have an effect only if they meet a message. They get this many runs. */
const RUNS_TO_MEET_A_MESSAGE = 50;

function findIdleFaults({ faults, seedsRun }: CampaignResult): Gap[] {
  const kinds = Object.keys(faults);
  const tallies = Object.values(faults);
  if (seedsRun < FEW_SEEDS || kinds.length === 0 || tallies.some(({ mattered }) => mattered > 0)) return [];
  const mayStillMeet = Object.entries(faults).some(
    ([kind, { fired }]) => fired > 0 && fired < RUNS_TO_MEET_A_MESSAGE && findFaultDefinition(kind)?.family !== 'disks',
  );
  if (mayStillMeet) return [];
  const text = tallies.some(({ fired }) => fired > 0)
    ? `No fault had any effect (${kinds.join(', ')}). Choose faults that affect what the nodes do.`
    : `No fault has started (${kinds.join(', ')}). Check its time or its moment, its role, and the limits in \`atMost\`.`;
  return [{ rule: 'faults/take-effect', text }];
}
