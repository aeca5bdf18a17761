/**
 * With the `serialRuns` option, a campaign only passes once it has tested every route that writes data and run every
 * test case (trial). Trials that only run when the campaign has a time budget aren't required.
 */
import type { Counts, Obligation, Tested } from '@barksim/sim-core';
import type { SerialRunCounts } from '../serial-runs/script.ts';

export function listTrials({ serialRuns = {}, deferredSeeds = 0 }: Tested): Obligation[] {
  const { withoutTrials, problems = {} } = serialRuns;
  const advice = 'If your service does not store data, remove the option.';
  return [
    {
      rule: 'data/compared',
      missing: withoutTrials && `\`serialRuns\` did not compare any data: ${reasonsOf(withoutTrials)}. ${advice}`,
    },
    ...Object.keys(problems)
      .sort()
      .map((route): Obligation => {
        const missing = `\`serialRuns\` did not test ${route}: ${reasonsOf(problems[route]!)}.`;
        return { rule: 'data/compared', subject: route, missing };
      }),
    ...(withoutTrials === undefined ? [allTrialsRun(serialRuns, deferredSeeds)] : []),
  ];
}

function allTrialsRun({ planned, tried = 0 }: SerialRunCounts, deferred: number): Obligation {
  const rule = 'trials/run';
  if (planned === undefined)
    return { rule, missing: 'No `serialRuns` trials ran. Campaigns with `--until` or `--bug` skip them.' };
  const all = Object.values(planned).reduce((sum, byNumber) => sum + Number(Object.keys(byNumber)[0]), 0);
  if (tried + deferred >= all) return { rule, missing: undefined };
  return {
    rule,
    missing: `\`serialRuns\` ran ${tried} of its ${all} trials. Give the campaign more time, workers or shards.`,
    pending: `${all - tried} of ${all} trials`,
  };
}

function reasonsOf(reasons: Counts): string {
  return Object.keys(reasons).sort().join('; ');
}
