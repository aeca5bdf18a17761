/** Lets a running node follow the changes of `cluster.json`. */
import type { TopologyChange } from 'barkfs/nodes';
import type { RealNode } from 'barksim/host';
import { watchCluster, type BarkfsCluster } from './cluster-folder.ts';
import { masterOptionsOf, nodeOptionsOf } from './node-options.ts';

/** Stops the node once it is removed. Other options than `racks` only change at a restart. */
export function followCluster(folder: string, node: RealNode): void {
  const stop = watchCluster(folder, node.cluster as BarkfsCluster, {
    onChange(cluster) {
      const { name, role } = (node.cluster as BarkfsCluster).nodes[node.id]!;
      node.update(nodeOptionsOf(folder, cluster, name));
      node.log('info', 'cluster-changed', {});
      if (cluster.nodes[node.id]!.isRemoved === true) return void node.stop();
      const { masters, chunkServers, racks } = masterOptionsOf(cluster).barkfs;
      // Masters learn of each other through Raft, and of chunk servers when these register.
      if (role !== 'master')
        node.input<TopologyChange>({ type: 'topology-changed', topology: { masters, chunkServers, racks } });
    },
    onError: (reason) => node.log('warn', 'cluster-file-ignored', { reason }),
  });
  void node.ended.then(stop);
}
