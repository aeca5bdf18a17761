/** Faults that kill a process, with or without a power loss on its machine. */
import { endOutage, killProcess, losePower, type WithSurvivors } from '../../engine/node/node-life.ts';
import type { SimNode } from '../../engine/node/sim-node.ts';
import type { World } from '../../engine/world.ts';
import { ORIGINAL_VERSION } from '../../engine/world-spec.ts';
import { NODES_FIELD, type AnyFault, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { flag, optional, SURVIVES_FIELD, type NodesFault } from '../fault-fields.ts';

export function endOutages(_fault: AnyFault, nodes: readonly SimNode[], world: World): void {
  for (const node of nodes) endOutage(node, world);
}

export interface CrashFault extends NodesFault, WithSurvivors {
  readonly kind: 'crash';
}

const crash: FaultDefinition<CrashFault> = {
  kind: 'crash',
  family: 'processes',
  summary: 'the nodes lose power, and with it their memory and maybe unsynced writes; they reboot when the fault ends',
  source: 'Pillai et al., All File Systems Are Not Created Equal, OSDI 2014',
  fields: [NODES_FIELD, SURVIVES_FIELD],
  takesEffectImmediately: true,
  impairs: ({ nodes }) => nodes,
  begin(fault, nodes, world) {
    for (const node of nodes) losePower(node, fault, world);
  },
  end: endOutages,
};

/** Kills processes but, unlike `crash`, leaves their machines up, so unsynced writes stay in the page cache. */
export interface KillFault extends NodesFault {
  readonly kind: 'kill';
  readonly writesBack?: boolean;
  /** The version that the nodes run from their restart on: one of the group's `versions`, or `original`. */
  readonly version?: string;
}

const kill: FaultDefinition<KillFault> = {
  kind: 'kill',
  family: 'processes',
  summary: 'processes are killed and restart when the fault ends, with their unsynced writes still in the page cache',
  source:
    'Jepsen: kill nemesis (kill -9); Zhang et al., Understanding and Detecting Software Upgrade Failures, SOSP 2021',
  fields: [
    NODES_FIELD,
    flag('writesBack', 'the operating system immediately starts flushing the page cache'),
    optional('version', 'text', 'the version to restart with', 'the current version'),
  ],
  problem: findUnknownVersion,
  takesEffectImmediately: true,
  impairs: ({ nodes }) => nodes,
  begin({ writesBack = false }, nodes, world) {
    for (const node of nodes) {
      killProcess(node, world);
      if (writesBack) node.disk.syncEverything();
    }
  },
  end({ version }, nodes, world) {
    for (const node of nodes) {
      // A role may have been resolved to a node without this version.
      if (version !== undefined && !node.setVersion(version))
        world.results.tally.sometimes('fault/kill-found-no-version');
      endOutage(node, world);
    }
  },
};

/** Returns an error message if any target node doesn't have the fault's version. */
export function findUnknownVersion(
  { nodes, version }: { readonly nodes: readonly Target[]; readonly version?: string },
  world: World,
): string | undefined {
  if (version === undefined || version === ORIGINAL_VERSION) return undefined;
  for (const target of nodes) {
    const node = world.nodes.find(({ id, name }) => id === target || name === target);
    // A role could resolve to any node, so accept every node's versions.
    const known = node?.versionNames ?? [...new Set(world.nodes.flatMap(({ versionNames }) => versionNames))];
    if (known.includes(version)) continue;
    const hint = known.length === 0 ? 'has no versions' : `only has these versions: ${known.join(', ')}`;
    return `version is '${version}', but ${node?.name ?? target} ${hint}`;
  }
  return undefined;
}

export const CRASH_KINDS = [crash, kill];
