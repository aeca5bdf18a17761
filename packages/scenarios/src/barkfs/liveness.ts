/**
 * The liveness phase for BarkFS scenarios. It heals all masters, all clients, and at least as many chunk servers as a
 * chunk has replicas. The other chunk servers stay faulty. Every master is healed because a faulty one could remain
 * leader while the chunk servers can't reach it.
 *
 * Full replication is not required, because replicas on faulty servers may count as current.
 */
import type { BarkfsOptions } from '@barksim/barkfs-nodes/barkfs';
import { formatMicros, SECOND, type Micros, type NodeId, type RandomStream } from '@barksim/authoring';
import type { LivenessCore, LivenessOptions, WorldView } from '@barksim/authoring/protocols';
import { findUnregistered } from './deadlines.ts';
import { CORE_CONVERGES } from './properties/property-names.ts';
import { clusterOptions, type BarkfsSettings } from './settings.ts';
import type { WorkloadState } from './workload/client-program.ts';

/** The recovery deadline. It allows two attempts at removing a dead server and re-replicating a chunk. */
const BOUND_MICROS = 12 * SECOND;

/** Returns the options for checking that BarkFS recovers while some servers stay faulty. This is off by default. */
export function barkfsLiveness(settings: BarkfsSettings): LivenessOptions {
  const options = clusterOptions(settings);
  return {
    within: BOUND_MICROS,
    ppm: 0,
    startsDuringFault: false,
    property: CORE_CONVERGES,
    expected:
      `within ${formatMicros(BOUND_MICROS)}, every server whose faults have ended registers all its replicas, ` +
      'and no operation is overdue',
    chooseCore: (view, random) => chooseCore(view, random, options),
    check: (view, { members, clients }) => {
      const servers = members.filter((node) => options.chunkServers.includes(node));
      return (
        findUnregistered(view, options, servers) ?? findOverdue(view, clients, options.operationTimeoutMicros) ?? true
      );
    },
  };
}

function chooseCore(view: WorldView, random: RandomStream, options: BarkfsOptions): LivenessCore {
  const servers = [...options.chunkServers];
  const count = random.int(Math.min(options.replicationGoal, servers.length), servers.length);
  while (servers.length > count) servers.splice(random.int(0, servers.length - 1), 1);
  const clients: NodeId[] = [];
  for (let node = options.masters.length + options.chunkServers.length; node < view.nodeCount; node += 1)
    clients.push(node);
  return { members: [...options.masters, ...servers, ...clients], clients };
}

/** Describes the first operation that is more than `slackMicros` past its deadline, if there is one. */
function findOverdue(view: WorldView, clients: readonly NodeId[], slackMicros: Micros): string | undefined {
  for (const client of clients) {
    const { files }: WorkloadState = view.stateOf(client);
    for (const { operation, deadline } of files.operations.values()) {
      const lateMicros = view.monotonicClockOf(client) - deadline;
      if (lateMicros > slackMicros)
        return `${view.nameOf(client)}'s ${operation.f} operation is overdue by ${formatMicros(lateMicros)}`;
    }
  }
  return undefined;
}
