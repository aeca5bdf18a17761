import type { NodeProcess } from '@barksim/services';
import { checkArguments, checkName, ContractError, rememberCaller } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { serverProcess } from '../process/server-process.ts';
import type { LoadBalancerSettings } from './server.ts';

export interface LoadBalancerOptions {
  /** The port on which the load balancer listens. Default: 80. */
  readonly port?: number;
}

/**
 * A load balancer for HTTP/1.1 and WebSockets, like nginx in front of a Kubernetes service. `target` is a group name
 * and a port. Requests are distributed round-robin, skipping instances that are being redeployed or refuse connections.
 * It listens on port 80 by default.
 *
 * @example
 * import { nodeProcess } from 'barksim';
 * import { loadBalancer } from 'barksim/servers';
 *
 * const nodes = { front: loadBalancer('shop:3000'), shop: [2, nodeProcess('src/shop.ts')] };
 */
export function loadBalancer(target: string, options: LoadBalancerOptions = {}): NodeProcess {
  const [, group, groupPort] = /^([^:/]+):(\d+)$/.exec(target) ?? [];
  const locate = rememberCaller(loadBalancer);
  checkArguments(locate, () => {
    s.checkOptions(options, s.object<LoadBalancerOptions>({ port: s.port }), 'loadBalancer()');
    if (group === undefined)
      throw new ContractError(
        `invalid target ${JSON.stringify(target)}: expected a group and a port, such as 'shop:3000'`,
      );
  });
  const program = new URL('../../dist/load-balancer/main.js', import.meta.url);
  const settings: LoadBalancerSettings = { group: group!, groupPort: Number(groupPort), port: options.port ?? 80 };
  return serverProcess(program, ({ hosts }) => {
    const known = [...new Set(Object.entries(hosts).flat(2))];
    checkArguments(locate, () => checkName(settings.group, known, `group '${group}' in loadBalancer()`));
    return settings;
  });
}
