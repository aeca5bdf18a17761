/** Lists what a campaign must have exercised, such as a successful write, before a service scenario can pass. */
import type { Obligations } from '@barksim/sim-core';
import { finalCheckReads } from './final-check.ts';
import {
  findBrokenRoutes,
  findExitCodes,
  findFailedRequests,
  findIdleGroups,
  findMissingPorts,
  findStoppedServers,
  findUnfinished,
  findUnstarted,
  findUnusedServer,
} from './processes.ts';
import { listRecordedRoutes, listSteps, listWrites } from './steps.ts';

export const SERVICE_OBLIGATIONS: Obligations = {
  ofFirstRun: [
    findExitCodes,
    findMissingPorts,
    findUnfinished,
    findUnstarted,
    // Recorded routes come first, because they explain failed requests in more detail.
    (report) => [...listRecordedRoutes(report), ...findFailedRequests(report)],
    findStoppedServers,
    listSteps,
    listWrites,
    findBrokenRoutes,
    findUnusedServer,
  ],
  ofRunWithFaults: findFailedRequests,
  ofCampaign: (tested) => [...findIdleGroups(tested), ...finalCheckReads(tested)],
};
