/** Checks that the hosts in the `recordedRequests` options are nodes in the scenario. */
import net from 'node:net';
import type { Cluster } from '@barksim/authoring/internal';
import { checkName } from '@barksim/sim-core';
import type { TestFunctions } from '../workload/test-options.ts';
import { recordedStepsIn } from './recorded-requests.ts';

/** Throws ContractError if the host in `baseUrl` or `mails` wouldn't resolve. */
export function bindHosts(workload: TestFunctions['workload'], { roster }: Cluster): void {
  const known = [...new Set([...Object.keys(roster.groups), ...roster.names].map((name) => name.toLowerCase()))];
  for (const { recording } of recordedStepsIn(workload).values()) {
    for (const option of ['baseUrl', 'mails'] as const) {
      const host = new URL(recording.options[option] ?? recording.origin).hostname;
      if (host !== 'localhost' && !net.isIPv4(host)) checkName(host, known, `host '${host}' in \`${option}\``);
    }
  }
}
