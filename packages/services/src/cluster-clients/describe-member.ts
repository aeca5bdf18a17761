import { findMachine, NODE_PROCESS, type Guest, type ProcessState } from '@barksim/processes';
import { describePorts } from '../watch/service-status.ts';
import { watchedOf } from '../watch/watched-process.ts';

/** Helps to find out why a cluster serves no request. The guest is the test process. */
export function describeMember({ probe, options, mask }: Guest, member: string): string {
  const id = options.hostNames.indexOf(member);
  const state = probe.lastStateOf(id) as ProcessState;
  const processes = probe.stateOf(id) === undefined ? {} : { [member]: NODE_PROCESS.inspector.statusOf!(state) };
  const output = watchedOf(findMachine(state)!.main.guest).lastOutput.describe();
  return mask(`${describePorts({ processes }, member)} (${output})`);
}
