/** The obligations of `serialRuns`: each trial runs or is deferred, and each route that writes is compared. */
import type { Counts, Obligation, Obligations, Tested } from '@barksim/sim-core';
import type { SerialRunCounts } from '../serial-runs/script.ts';

export function withTrials(others: Obligations): Obligations {
  return {
    ...others,
    ofCampaign: (tested) => [...others.ofCampaign(tested), ...listObligations(tested)],
  };
}

function listObligations({ serialRuns = {}, deferredSeeds = 0 }: Tested): Obligation[] {
  const { withoutTrials, problems = {} } = serialRuns;
  const advice = 'If your service keeps no data, remove the option.';
  return [
    {
      rule: 'data/compared',
      missing: withoutTrials && `\`serialRuns\` has compared no data: ${reasonsOf(withoutTrials)}. ${advice}`,
    },
    ...Object.keys(problems)
      .sort()
      .map((route): Obligation => {
        const missing = `\`serialRuns\` has not tested ${route}: ${reasonsOf(problems[route]!)}.`;
        return { rule: 'data/compared', subject: route, missing };
      }),
    ...(withoutTrials === undefined ? [allTrialsRun(serialRuns, deferredSeeds)] : []),
  ];
}

function allTrialsRun({ planned, tried = 0 }: SerialRunCounts, deferred: number): Obligation {
  const rule = 'trials/run';
  if (planned === undefined)
    return { rule, missing: 'No trial of `serialRuns` has run. A campaign with `--until` or `--bug` has none.' };
  const all = Object.values(planned).reduce((sum, byNumber) => sum + Number(Object.keys(byNumber)[0]), 0);
  if (tried + deferred >= all) return { rule, missing: undefined };
  return {
    rule,
    missing: `\`serialRuns\` has run ${tried} of its ${all} trials. Give the campaign more time, workers or shards.`,
    pending: `${all - tried} of ${all} trials`,
  };
}

function reasonsOf(reasons: Counts): string {
  return Object.keys(reasons).sort().join('; ');
}
