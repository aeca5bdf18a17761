/** Refuses an option `ready` that its node never meets. Faults start only after it, so no run could test anything. */
import type { Cluster, ProfilingRun } from '@barksim/authoring/internal';
import { ContractError } from '@barksim/sim-core';
import { describePorts } from '../watch/service-status.ts';
import { progressOf } from '../workload/test-contract.ts';
import { readyOf } from '../workload/test-options.ts';

/** Call this when the test has not started in time. Throws ContractError if it waits for the `ready` of a node. */
export function refuseUnmetReady(run: ProfilingRun, cluster: Cluster): void {
  // A run gives the verdict on a process that has failed, and on the port of a real server.
  if (run.hasFailed) return;
  const { processes } = run;
  const { names } = cluster.roster;
  const progress = progressOf(run.view);
  if (progress?.isWaitingForReady === true)
    throw new ContractError(`without any fault, ${progress.problem}: expected an address with a status below 400`);
  const [name = '', port] = processes[names.at(-1)!]?.waitsFor?.split(':') ?? [];
  const group = names.includes(name) ? cluster.groupOf(names.indexOf(name)) : undefined;
  if (group === undefined || cluster.readyMadeGroups.includes(group) || readyOf(cluster, group) === undefined) return;
  const awaited = processes[name]?.waitsFor;
  const reason = awaited === undefined ? describePorts(run, name) : `${name} waits for ${awaited} (\`waitFor\`).`;
  throw new ContractError(
    `\`ready\` of ${group} has port ${port}, which never accepts connections, even without faults. ${reason} Set \`ready\` to the port for clients`,
  );
}
