/** Rejects a `ready` condition that is never met. Faults wait for it, so no run would test anything. */
import type { Cluster, ProfilingRun } from '@barksim/authoring/internal';
import { findMachine } from '@barksim/processes';
import { ContractError, type NodeId, type RunReport, type WorldView } from '@barksim/sim-core';
import { describeOutput } from '../watch/last-output.ts';
import { describePorts } from '../watch/service-status.ts';
import { watchedOf } from '../watch/watched-process.ts';
import { progressOf, WORKLOAD_ENDS } from '../workload/test-contract.ts';
import { readyOf } from '../workload/test-options.ts';

/** Call this if the workload didn't start in time. Throws ContractError if an unmet `ready` option is the reason. */
export function refuseUnmetReady(run: ProfilingRun, cluster: Cluster, { violations }: RunReport): void {
  // The run's own verdict covers failed processes, and real servers that never open their port.
  if (run.hasFailed && violations[0]!.property !== WORKLOAD_ENDS) return;
  const { processes } = run;
  const { names } = cluster.roster;
  const progress = progressOf(run.view);
  if (progress?.isWaitingForReady === true)
    throw new ContractError(`without any fault, ${progress.problem}: the \`ready\` URL must return a status below 400`);
  const [name = '', port] = processes[names.at(-1)!]?.waitsFor?.split(':') ?? [];
  const group = names.includes(name) ? cluster.groupOf(names.indexOf(name)) : undefined;
  if (group === undefined || cluster.readyMadeGroups.includes(group) || readyOf(cluster, group) === undefined) return;
  const awaited = processes[name]?.waitsFor;
  const reason = awaited === undefined ? describePorts(run, name) : `${name} waits for ${awaited} (\`waitFor\`).`;
  // The port can only be at fault if the program listens on another one.
  const listens = (processes[name]?.ports.length ?? 0) > 0;
  const problem = listens
    ? `\`ready\` for ${group} is set to port ${port}, which never accepts connections, even without faults. ` +
      `${reason} Set \`ready\` to the port that clients connect to`
    : `${name} never opens its \`ready\` port ${port}, even without faults. ${reason}`;
  throw new ContractError([problem, ...describeStart(run.view, names.indexOf(name))].join('\n  | '));
}

/** Returns a program's last output, followed by anything that may have kept it from starting. */
function describeStart(view: WorldView, node: NodeId): string[] {
  const guest = findMachine(view.stateOf(node))?.main;
  if (guest === undefined) return [];
  const watched = watchedOf(guest);
  return [...watched.lastOutput.list().map(describeOutput), ...watched.listObstacles()].map((line) => guest.mask(line));
}
