/** Lists what a campaign must have exercised, such as a successful write, before a service scenario can pass. */
import type { Obligations } from '@barksim/sim-core';
import { finalCheckReads } from './final-check.ts';
import { findAlone } from './members.ts';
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
import { findMissingRecordings, listRecordedRoutes, listSteps, listWrites } from './steps.ts';
import { listTrials } from './trials.ts';

/** `clusterGroups` maps each group that should form a cluster to its possible peer groups. */
export function obligationsOf(clusterGroups: ReadonlyMap<string, string[]>, hasTrials: boolean): Obligations {
  return {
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
    slow: [findUnfinished],
    ofRunWithFaults: (report) => [...findFailedRequests(report), ...findMissingRecordings(report)],
    ofCampaign: (tested) => [
      ...findIdleGroups(tested),
      ...finalCheckReads(tested),
      ...[...clusterGroups].flatMap(([group, peers]) => findAlone(tested, group, peers)),
      ...(hasTrials ? listTrials(tested) : []),
    ],
  };
}
