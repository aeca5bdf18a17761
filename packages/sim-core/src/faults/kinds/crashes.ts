/** Process faults in which a process dies: alone, or together with the power of its machine. */
import { armCrash, CRASH_POINTS, disarmCrash, type CrashPoint } from '../../engine/node/crash-points.ts';
import {
  beginOutage,
  beginOutageFor,
  endOutage,
  endOutageFor,
  killProcess,
  losePower,
  type CrashLoss,
} from '../../engine/node/node-life.ts';
import type { SimNode } from '../../engine/node/sim-node.ts';
import type { World } from '../../engine/world.ts';
import { NODES_FIELD, type AnyFault, type FaultField, type Target } from '../../values/fault-data.ts';
import { WIDEST_SPREAD, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { choice, flag, optional, type NodesFault } from '../fault-fields.ts';

export interface WithLoss {
  /** `process`: loses volatile state and timers. `power`: also loses unsynced writes. Default: power. */
  readonly loss?: CrashLoss;
}

const LOSS_FIELD: FaultField = choice(
  'loss',
  ['process', 'power'],
  'power',
  'whether only the process dies, or a power loss also discards unsynced writes',
);

function endOutages(_fault: AnyFault, nodes: readonly SimNode[], world: World): void {
  for (const node of nodes) endOutage(node, world);
}

/** Ends only the outages that the fault has begun with `beginOutageFor`. */
function endOwnOutages(fault: AnyFault, nodes: readonly SimNode[], world: World): void {
  for (const node of nodes) endOutageFor(world.faults.labelOf(fault), node, world);
}

export interface CrashFault extends NodesFault {
  readonly kind: 'crash';
}

const crash: FaultDefinition<CrashFault> = {
  kind: 'crash',
  family: 'processes',
  summary: 'the nodes lose power: volatile state, timers and unsynced writes are lost; they boot at the end',
  source: 'Pillai et al., All File Systems Are Not Created Equal, OSDI 2014',
  fields: [NODES_FIELD],
  takesEffectImmediately: true,
  impairs: ({ nodes }) => nodes,
  begin(_fault, nodes, world) {
    for (const node of nodes) losePower(node, world);
  },
  end: endOutages,
};

/** Unlike `crash`, the machines stay up: unsynced writes remain in the page cache. */
export interface KillFault extends NodesFault {
  readonly kind: 'kill';
  readonly writesBack?: boolean;
}

const kill: FaultDefinition<KillFault> = {
  kind: 'kill',
  family: 'processes',
  summary: 'the processes die, but unsynced writes remain in the page cache; the nodes boot at the end',
  source: 'Jepsen: kill nemesis (kill -9); the out-of-memory killer',
  fields: [NODES_FIELD, flag('writesBack', 'the operating system starts to write back the page cache at once')],
  takesEffectImmediately: true,
  impairs: ({ nodes }) => nodes,
  begin({ writesBack = false }, nodes, world) {
    for (const node of nodes) {
      killProcess(node, world);
      if (writesBack) node.disk.sync();
    }
  },
  end: endOutages,
};

export interface RestartFault extends WithLoss {
  readonly kind: 'restart';
  readonly at: Micros;
  readonly nodes: readonly Target[];
}

const restart: FaultDefinition<RestartFault> = {
  kind: 'restart',
  family: 'processes',
  summary: 'the nodes crash and boot immediately, before other nodes can notice',
  source: 'restarts within an election timeout (Ongaro, Consensus: Bridging Theory and Practice, 3.8: persisted state)',
  fields: [NODES_FIELD, LOSS_FIELD],
  takesEffectImmediately: true,
  isMomentary: true,
  impairs: ({ nodes }) => nodes,
  begin(fault, nodes, world) {
    for (const node of nodes) beginOutage(node, fault.loss ?? 'power', world);
    for (const node of nodes) endOutage(node, world);
  },
};

export interface CrashAndWipeFault extends NodesFault {
  readonly kind: 'crash-and-wipe';
}

const crashAndWipe: FaultDefinition<CrashAndWipeFault> = {
  kind: 'crash-and-wipe',
  family: 'processes',
  summary: 'the nodes crash and lose their disks, and boot at the end with the same names and empty disks',
  source:
    'a machine replaced under its old name (TigerBeetle VOPR: reformat); Jepsen: MongoDB and Elasticsearch on lost volumes',
  fields: [NODES_FIELD],
  takesEffectImmediately: true,
  damagesDurable: () => true,
  impairs: ({ nodes }) => nodes,
  begin(_fault, nodes, world) {
    for (const node of nodes) {
      losePower(node, world);
      node.disk.wipe();
    }
  },
  end: endOutages,
};

/**
 * Each node crashes once, when it reaches the given point. Effects of the handler before that point remain. Nodes that
 * never reach the point do not crash.
 */
export interface CrashAtFault extends NodesFault, WithLoss {
  readonly kind: 'crash-at';
  readonly point: CrashPoint;
  /** Default: every handler. */
  readonly handling?: string;
  /** Default: 1. */
  readonly occurrence?: number;
}

const crashAt: FaultDefinition<CrashAtFault> = {
  kind: 'crash-at',
  family: 'processes',
  summary: 'the nodes crash in the middle of a handler, before or after a send, write or sync',
  source: 'crash-consistency tests (ALICE, OSDI 2014); crash points of FATE and DESTINI, NSDI 2011',
  fields: [
    NODES_FIELD,
    { name: 'point', type: 'choice', choices: CRASH_POINTS, description: 'where in the handler to crash' },
    optional('handling', 'text', 'only in handlers of this message or timer type', 'in every handler'),
    {
      name: 'occurrence',
      type: 'count',
      min: 1,
      default: 1,
      description: 'crash the Nth time the node reaches this point',
    },
    LOSS_FIELD,
  ],
  impairs: ({ nodes }) => nodes,
  problem({ handling }, { codes }) {
    const known = [...codes.messageNames, ...codes.timerNames];
    if (handling === undefined || known.includes(handling)) return undefined;
    return `handling names '${handling}'; expected a message or timer type of this scenario: ${known.join(', ')}`;
  },
  begin(fault, nodes, world) {
    for (const node of nodes) armCrash(fault, world.faults.labelOf(fault), node, world);
  },
  end(fault, nodes, world) {
    const label = world.faults.labelOf(fault);
    for (const node of nodes) {
      disarmCrash(label, node, world);
      endOutageFor(label, node, world);
    }
  },
};

/** Models a rack that loses power, or a request that crashes every replica that handles it. */
export interface CorrelatedCrashFault extends NodesFault, WithLoss {
  readonly kind: 'correlated-crash';
  readonly spreadMicros: Micros;
}

const correlatedCrash: FaultDefinition<CorrelatedCrashFault> = {
  kind: 'correlated-crash',
  family: 'processes',
  summary: 'the nodes crash shortly after each other, and boot together at the end',
  source: 'Ford et al., Availability in Globally Distributed Storage Systems, OSDI 2010: bursts of correlated failures',
  fields: [
    NODES_FIELD,
    {
      name: 'spreadMicros',
      type: 'micros',
      max: WIDEST_SPREAD,
      description: 'maximum time from the start of the fault to the crash of a node',
    },
    LOSS_FIELD,
  ],
  takesEffectImmediately: true,
  impairs: ({ nodes }) => nodes,
  begin(fault, nodes, world) {
    for (const [place, { name }] of nodes.entries()) {
      const stream = world.streams.stream(`fault/correlated-crash/${name}/${fault.at}`);
      world.faults.scheduleStep(fault, fault.at + stream.int(0, fault.spreadMicros), place);
    }
  },
  step(fault, place, nodes, world) {
    beginOutageFor(world.faults.labelOf(fault), nodes[place]!, fault.loss ?? 'power', world);
  },
  end: endOwnOutages,
};

/** The nodes stay up after the last crash. At `until` the loop ends, and nodes that are down boot. */
export interface BootLoopFault extends NodesFault, WithLoss {
  readonly kind: 'boot-loop';
  readonly crashes: number;
  readonly upMicros: Micros;
  readonly downMicros: Micros;
}

const bootLoop: FaultDefinition<BootLoopFault> = {
  kind: 'boot-loop',
  family: 'processes',
  summary: 'the nodes crash repeatedly, each time shortly after they boot',
  source: 'crash loops under a supervisor (Kubernetes: CrashLoopBackOff)',
  fields: [
    NODES_FIELD,
    { name: 'crashes', type: 'count', min: 1, max: 1_000, description: 'number of crashes' },
    { name: 'upMicros', type: 'micros', min: 1, description: 'time from a boot to the next crash' },
    { name: 'downMicros', type: 'micros', min: 1, description: 'time from a crash to the next boot' },
    LOSS_FIELD,
  ],
  takesEffectImmediately: true,
  impairs: ({ nodes }) => nodes,
  begin(fault, nodes, world) {
    for (const node of nodes) beginOutageFor(world.faults.labelOf(fault), node, fault.loss ?? 'power', world);
    world.faults.scheduleStep(fault, world.nowMicros + fault.downMicros, 1);
  },
  /** Odd steps are boots, even steps are crashes. */
  step(fault, step, nodes, world) {
    const isBoot = step % 2 === 1;
    const label = world.faults.labelOf(fault);
    for (const node of nodes) {
      if (isBoot) endOutageFor(label, node, world);
      else beginOutageFor(label, node, fault.loss ?? 'power', world);
    }
    if (step < 2 * fault.crashes - 1) {
      world.faults.scheduleStep(fault, world.nowMicros + (isBoot ? fault.upMicros : fault.downMicros), step + 1);
    }
  },
  end: endOwnOutages,
};

/** Models rolling upgrades and rollbacks. Old and new versions exchange messages and read each other's disks. */
export interface RestartAsFault extends NodesFault, WithLoss {
  readonly kind: 'restart-as';
  readonly version: string;
}

const restartAs: FaultDefinition<RestartAsFault> = {
  kind: 'restart-as',
  family: 'processes',
  summary: 'the nodes restart with another version of their program, and with the previous one at the end',
  source: 'Zhang et al., Understanding and Detecting Software Upgrade Failures in Distributed Systems, SOSP 2021',
  fields: [NODES_FIELD, { name: 'version', type: 'text', description: "one of the nodes' versions" }, LOSS_FIELD],
  takesEffectImmediately: true,
  impairs: ({ nodes }) => nodes,
  problem: ({ nodes, version }, world) => findUnknownVersion(nodes, version, world),
  applyToNode(fault, node) {
    // If faults overlap, the last one to start determines the version.
    node.wantedVersion = fault.version;
  },
  begin({ loss = 'power' }, nodes, world) {
    for (const node of nodes) restartAsWanted(node, loss, world);
  },
  end({ loss = 'power' }, nodes, world) {
    for (const node of nodes) if (node.version !== node.wantedVersion) restartAsWanted(node, loss, world);
  },
  heal(_fault, nodes, world) {
    for (const node of nodes) if (node.version !== node.wantedVersion) restartAsWanted(node, 'process', world);
  },
};

/** Describes the problem if one of the nodes has no such version. */
export function findUnknownVersion(targets: readonly Target[], version: string, world: World): string | undefined {
  for (const target of targets) {
    const node = world.nodes.find(({ id, name }) => id === target || name === target);
    // Any node may get a role.
    const known = node?.versionNames ?? [...new Set(world.nodes.flatMap(({ versionNames }) => versionNames))];
    if (!known.includes(version))
      return `version is '${version}'; expected a version of ${node?.name ?? target}: ${known.join(', ') || 'it has none'}`;
  }
  return undefined;
}

function restartAsWanted(node: SimNode, loss: CrashLoss, world: World): void {
  // A role may have been resolved to a node without this version.
  if (!node.setVersion(node.wantedVersion)) {
    world.sometimes('fault/restart-as-found-no-version');
    return;
  }
  beginOutage(node, loss, world);
  endOutage(node, world);
}

export const CRASH_KINDS = [crash, kill, restart, crashAndWipe, crashAt, correlatedCrash, bootLoop, restartAs];
