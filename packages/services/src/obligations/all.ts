/** All obligations that services add to a scenario. */
import type { Obligations, RunObligations } from '@barksim/sim-core';
import { finalCheckReads } from './final-check.ts';
import { findMissingWrites } from './missing-writes.ts';
import {
  findExitCodes,
  findFailedRequests,
  findIdleGroups,
  findMissingPorts,
  findStoppedServers,
  findUnfinished,
  findUnstarted,
  findUnusedServer,
} from './processes.ts';
import { findBrokenRoutes, findFailedSteps } from './steps.ts';

export const SERVICE_OBLIGATIONS: Obligations = {
  ofFirstRun: [
    findExitCodes,
    findMissingPorts,
    findUnfinished,
    findUnstarted,
    afterMissingWrites(findFailedRequests),
    findStoppedServers,
    afterMissingWrites(findFailedSteps),
    findMissingWrites,
    findBrokenRoutes,
    findUnusedServer,
  ],
  ofCampaign: (tested) => [...findIdleGroups(tested), ...finalCheckReads(tested)],
};

/** Missing writes come first in the summary, but must not hide their cause. */
function afterMissingWrites(find: RunObligations): RunObligations {
  return (report, ...rest) => {
    const gaps = find(report, ...rest);
    return gaps.length === 0 ? [] : [...findMissingWrites(report), ...gaps];
  };
}
