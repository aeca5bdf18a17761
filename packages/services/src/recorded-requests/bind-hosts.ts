/** Binds the hosts in the options of `recordedRequests` to the nodes of a scenario. */
import net from 'node:net';
import type { Cluster } from '@barksim/authoring/internal';
import { checkName } from '@barksim/sim-core';
import type { TestFunctions } from '../workload/test-options.ts';
import { recordedStepsIn } from './recorded-requests.ts';

/** Throws ContractError if `baseUrl` or `mails` has a host that no lookup would find. */
export function bindHosts(workload: TestFunctions['workload'], { roster }: Cluster): void {
  const known = [...new Set([...Object.keys(roster.groups), ...roster.names].map((name) => name.toLowerCase()))];
  for (const { recording } of recordedStepsIn(workload).values()) {
    for (const option of ['baseUrl', 'mails'] as const) {
      const host = new URL(recording.options[option] ?? recording.origin).hostname;
      if (host !== 'localhost' && !net.isIPv4(host)) checkName(host, known, `host '${host}' in \`${option}\``);
    }
  }
}
