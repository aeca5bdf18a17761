/** Creates the checks that remember earlier events. Checkpoints save each check's `memory` field. */
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import { CampaignChecks } from './elections/campaign-checks.ts';
import { LeaderDutyChecks } from './log/leader-duty-checks.ts';
import { LivenessChecks } from './liveness-checks.ts';
import { MembershipChecks } from './membership/membership-checks.ts';
import { OperationChecks } from './clients/operation-checks.ts';
import { QuorumContactChecks } from './elections/quorum-contact-checks.ts';
import type { ExtensionOptions } from './extension-observer.ts';
import { ReadChecks } from './clients/read-checks.ts';
import { ReadDutyChecks } from './clients/read-duty-checks.ts';
import { StaleLeaderChecks } from './elections/term-checks.ts';

export type StatefulChecks = ReturnType<typeof newStatefulChecks>;

export function newStatefulChecks(view: WorldView, report: Reporter, options: ExtensionOptions) {
  const { clusterSize, spareCount, catchUpMicros } = options;
  const campaigns = new CampaignChecks(view, report, clusterSize);
  const operations = new OperationChecks(view, report, clusterSize);
  const reads = new ReadChecks(view, report, clusterSize, operations);
  return {
    campaigns,
    operations,
    reads,
    readDuties: new ReadDutyChecks(view, report, clusterSize, reads),
    membership: new MembershipChecks(view, report, clusterSize, spareCount),
    quorumContact: new QuorumContactChecks(view, report, clusterSize, campaigns),
    leaderDuties: new LeaderDutyChecks(view, report, clusterSize, campaigns),
    staleLeaders: new StaleLeaderChecks(view, report, clusterSize, catchUpMicros / 4),
    liveness: new LivenessChecks(view, report, options),
  };
}

export function memoryOf(checks: StatefulChecks): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Object.entries(checks).map(([name, { memory }]) => [name, memory]));
}

export function restoreMemory(checks: StatefulChecks, memory: Readonly<Record<string, unknown>>): void {
  for (const [name, each] of Object.entries<{ memory: unknown }>(checks)) each.memory = memory[name];
}
