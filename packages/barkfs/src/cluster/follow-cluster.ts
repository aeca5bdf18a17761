/** Applies changes in `cluster.json` to a running node. */
import type { TopologyChange } from 'barkfs/nodes';
import type { RealNode } from 'barksim/host';
import { watchCluster, type BarkfsCluster } from './cluster-folder.ts';
import { masterOptionsOf, nodeOptionsOf } from './node-options.ts';

/**
 * Watches the cluster file, and stops the node once the file marks it as removed. Changing any option except `racks`
 * requires a restart.
 */
export function followCluster(folder: string, node: RealNode): void {
  const stop = watchCluster(folder, node.cluster as BarkfsCluster, {
    onChange(cluster) {
      const { name, role } = (node.cluster as BarkfsCluster).nodes[node.id]!;
      node.update(nodeOptionsOf(folder, cluster, name));
      node.log('info', 'cluster-changed', {});
      if (cluster.nodes[node.id]!.isRemoved === true) return void node.stop();
      const { masters, chunkServers, racks } = masterOptionsOf(cluster).barkfs;
      // Masters don't need this: they discover each other through Raft, and chunk servers register with them.
      if (role !== 'master')
        node.input<TopologyChange>({ type: 'topology-changed', topology: { masters, chunkServers, racks } });
    },
    onError: (reason) => node.log('warn', 'cluster-file-ignored', { reason }),
  });
  void node.ended.then(stop);
}
