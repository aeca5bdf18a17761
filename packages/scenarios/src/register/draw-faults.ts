/**
 * Faults of `register/swarm`. The disk of the first replica may lose or corrupt any data, which the quorums tolerate.
 * The other disks are only slow, or lose unsynced writes. Left out are faults of capacity and versions, which the nodes
 * do not have.
 */
import type { Fault, FaultKind } from '@barksim/authoring';
import {
  drawnKinds,
  drawSwarmFaults,
  FAULT_KINDS,
  noneOf,
  type DrawDefault,
  type FaultBudget,
  type FaultDrawing,
  type RandomStreams,
  type SwarmException,
  type SwarmExceptions,
} from '@barksim/authoring/faults';
import { QUIET_FROM_MICROS, type RegisterSettings } from './settings.ts';

/** Faults that only the first replica gets. A misdirected read may cause a wrong write. */
const FORGETFUL: readonly FaultKind[] = [
  'crash-and-wipe',
  'wipe-disk',
  'rollback-disk',
  'sync-lies',
  'sync-fails',
  'bit-rot',
  'latent-sector',
  'misdirected-write',
  'misdirected-read',
  'torn-write',
];

/** Faults that cause most damage, or that make damage matter. */
const OFTEN: readonly FaultKind[] = [
  ...FORGETFUL,
  'crash',
  'kill',
  'partition',
  'loss',
  'slow-link',
  'reordered-writes',
];

const FORGETFUL_REPLICA = 0;

const EXCEPTIONS: SwarmExceptions = {
  ...Object.fromEntries(
    FAULT_KINDS.map((kind): [FaultKind, SwarmException] => [
      kind,
      {
        frequency: OFTEN.includes(kind) ? 'often' : 'rarely',
        ...(FORGETFUL.includes(kind) ? { draw: drawOnForgetfulDisk } : {}),
      },
    ]),
  ),
  'call-fault': false,
  'slow-service': false,
  'lost-workers': false,
  'restart-as': false,
};

export const SWARM_FAULT_KINDS = drawnKinds(EXCEPTIONS);

export function drawFaults(streams: RandomStreams, settings: RegisterSettings): Fault[] {
  return drawSwarmFaults(streams, {
    nodeCount: settings.client.replicaCount + settings.clientCount,
    servers: replicasOf(settings),
    roles: [],
    endMicros: QUIET_FROM_MICROS,
    decisiveMicros: [settings.client.retryMicros, settings.client.retryMicros * settings.client.giveUpAfterTries],
    trustsMonotonicClocks: false,
    exceptions: EXCEPTIONS,
  });
}

function drawOnForgetfulDisk(drawing: FaultDrawing, drawDefault: DrawDefault): readonly Fault[] {
  const cluster = { ...drawing.cluster, nodeCount: 1, servers: [FORGETFUL_REPLICA], roles: [] };
  return drawDefault({ ...drawing, cluster });
}

export function registerBudget(settings: RegisterSettings): FaultBudget {
  return { limits: [noneOf(replicasOf(settings).filter((node) => node !== FORGETFUL_REPLICA))] };
}

function replicasOf({ client }: RegisterSettings): number[] {
  return Array.from({ length: client.replicaCount }, (_, node) => node);
}
