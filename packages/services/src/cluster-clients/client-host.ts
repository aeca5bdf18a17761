/** Connects a built-in client, such as `httpKeyValue`, to the test process's clock and network. */
import { findMachine, NODE_PROCESS, type Guest, type ProcessState } from '@barksim/processes';
import { ContractError } from '@barksim/sim-core';
import { describePorts } from '../watch/service-status.ts';
import { watchedOf } from '../watch/watched-process.ts';
import { sleep } from '../watch/waiting.ts';
import type { ClientHost } from './cluster-client.ts';
import { HttpPool, type HttpResult } from './http-pool.ts';

type ClusterAccess = Pick<ClientHost, 'nowMicros' | 'countFaultChanges' | 'send' | 'sleep' | 'membersOf' | 'describe'>;

/** Returns a client's clock and network functions. `track` wraps each request to detect a missing `await`. */
export function clusterAccessOf(
  guest: Guest,
  track: (result: Promise<HttpResult>) => Promise<HttpResult>,
): ClusterAccess {
  const { groups = {}, hostNames } = guest.options;
  const pool = new HttpPool(guest);
  return {
    nowMicros: () => guest.clock.eventMicros,
    countFaultChanges: () => guest.probe.countFaultChanges(),
    send: (request, timeoutMicros) => track(pool.send(request, timeoutMicros)),
    sleep: (micros) => sleep(guest, micros),
    membersOf: (group) => groups[group]!.map((node) => hostNames[node]!).filter((member) => !isLost(guest, member)),
    describe: (member) => describeMember(guest, member),
  };
}

/** Whether the node with this name has failed permanently. */
export function isLost({ probe, options }: Guest, name: string): boolean {
  const node = options.hostNames.indexOf(name);
  if (node < 0) throw new ContractError(`isLost('${name}'): expected one of ${options.hostNames.join(', ')}`);
  return probe.isLost(node);
}

/** Describes a member's ports and last output, to help diagnose a cluster that doesn't serve requests. */
function describeMember({ probe, options, mask }: Guest, member: string): string {
  const id = options.hostNames.indexOf(member);
  const state = probe.lastStateOf(id) as ProcessState | undefined;
  if (state === undefined) return `${member} has exited each time that it started.`;
  const processes = probe.stateOf(id) === undefined ? {} : { [member]: NODE_PROCESS.inspector.statusOf!(state) };
  const output = watchedOf(findMachine(state)!.main).lastOutput.describe();
  return mask(`${describePorts({ processes }, member)} (${output})`);
}
