/** Wraps a real server for use in a scenario's `nodes`. */
import { FAULT_DEFINITIONS, type NodeKind } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import { emitInProcess, findDevice, type ProcessState } from '@barksim/processes';
import {
  deviceProcess,
  listPlaces,
  type ConfiguredProgram,
  type ListeningProgram,
  type NodeProcess,
  type ProcessOptions,
  type ServiceStatus,
} from '@barksim/services/internal';
import type { ListenOptions } from '../process/listen.ts';
import { SETTINGS_VARIABLE } from '../process/settings.ts';
import { NO_PORT, type PreparedServer, type ServerSetup } from '../supervised/launch.ts';
import { TERMINATE_SESSIONS } from '../supervised/relay-contract.ts';
import type { CreateProtocol } from './protocol.ts';
import { Relay } from './relay.ts';
import { watchMoments } from './server-moments.ts';

export interface Recipe extends Pick<ProcessOptions, 'onError'>, Pick<NodeKind, 'isBlackBox'> {
  /** Options for the port that clients connect to. */
  readonly listening: ListenOptions;
  /** Describes how to launch the server. It is called lazily, so commands that only list scenarios skip it. */
  readonly describe: () => ServerSetup;
  readonly createProtocol: CreateProtocol;
  /** The options that `createProtocol` depends on. Changing them invalidates cached results. */
  readonly protocolOptions?: unknown;
  /** Whether a string typed in the debugger looks like a query for this server. Required for `Protocol.query`. */
  readonly isQuery?: (text: string) => boolean;
  /** Whether database faults apply to the server. */
  readonly isDatabase?: boolean;
}

const IP_ADDRESS = /\d+\.\d+\.\d+\.\d+/g;

const SUPPORTED_DISK_FAULTS = ['sync-lies', 'slow-disk'];
const DISK_FAULTS = FAULT_DEFINITIONS.filter(({ family }) => family === 'disks').map(({ kind }) => kind);
/** Faults that can't be applied, because a real server uses real files and resolves names through `/etc/hosts`. */
const UNSUPPORTED_FAULTS = [...DISK_FAULTS.filter((kind) => !SUPPORTED_DISK_FAULTS.includes(kind)), 'dns-failure'];

/** Faults that only the user's own programs support, because only they have storage code to test. */
const STORAGE_FAULTS = ['bit-rot', 'disk-full', 'disk-errors'];

/** Servers whose recipes agree on these fields share one `NodeKind`. */
const TRAITS = ['isQuery', 'isDatabase', 'isBlackBox'] as const;
const kinds = new Map<Recipe, NodeKind<ProcessState>>();

export function realServer(recipe: Recipe): NodeProcess {
  const { listening, describe, createProtocol, protocolOptions, onError } = recipe;
  const findSetup = lazySetup(describe);
  const server = deviceProcess(
    new URL('../../dist/supervised/main.js', import.meta.url),
    { env: { [SETTINGS_VARIABLE]: JSON.stringify(listening) }, ...(onError && { onError }) },
    (host) => new Relay(host, findSetup(), listening.port, createProtocol),
    (places) => {
      const { launch, imageDigest } = withoutGuards(() => findSetup().prepare());
      const nodes = places.map((place) => findSetup().forNode?.(place));
      return [findSetup().digest, launch, imageDigest, nodes, protocolOptions];
    },
  );
  const listFixedHosts: ConfiguredProgram['listFixedHosts'] = (group, roster) =>
    listPlaces(group, roster).flatMap((place) => {
      const written: string[] = JSON.stringify(findSetup().forNode?.(place) ?? {}).match(IP_ADDRESS) ?? [];
      return roster.names.filter((name) => written.includes(place.addresses[name]!));
    });
  const expectedPorts: ListeningProgram['expectedPorts'] = listening.port === NO_PORT ? [] : [listening.port];
  return Object.assign(server, {
    listFixedHosts,
    prepare: (): void => void findSetup().prepare(),
    isReadyMade: true,
    expectedPorts,
    nodeKind: findKind(server.nodeKind, recipe),
  });
}

/** Memoizes `describe` and `prepare`, which starts a program and unpacks megabytes even if the image is cached. */
export function lazySetup(describe: () => ServerSetup): () => ServerSetup {
  let setup: ServerSetup | undefined;
  let prepared: PreparedServer | undefined;
  return () => ({ ...(setup ??= withoutGuards(describe)), prepare: () => (prepared ??= setup!.prepare()) });
}

/** Returns the `Relay` that connects a node to its real server, or undefined if the node doesn't run one. */
export function findRelay(state: ProcessState): Relay | undefined {
  const device = findDevice(state);
  return device instanceof Relay ? device : undefined;
}

function findKind(base: NodeKind<ProcessState>, recipe: Recipe): NodeKind<ProcessState> {
  const known = [...kinds.keys()].find((other) => TRAITS.every((trait) => other[trait] === recipe[trait]));
  if (known === undefined) kinds.set(recipe, createKind(base, recipe));
  return kinds.get(known ?? recipe)!;
}

function createKind(base: NodeKind<ProcessState>, { isQuery, isDatabase, isBlackBox }: Recipe): NodeKind<ProcessState> {
  const query = (state: ProcessState, text: string): string[] => findRelay(state)!.query(text);
  const statusOf = (state: ProcessState): ServiceStatus => ({
    ...(base.inspector.statusOf!(state) as ServiceStatus),
    isSupervised: true,
    missingPort: findRelay(state)?.missingPort,
  });
  return {
    ...base,
    features: isDatabase === true ? [...base.features, 'database'] : base.features,
    ...(isBlackBox && { isBlackBox, features: [...base.features, 'threads'] }),
    moments: watchMoments((state) => findRelay(state)?.moments),
    unsupportedFaults: UNSUPPORTED_FAULTS.filter((kind) => isBlackBox !== true || !STORAGE_FAULTS.includes(kind)),
    inspector: { ...base.inspector, statusOf, ...(isQuery && { isQuery, query }) },
    isUnconfined: true,
    onFault(state, { kind: fault }) {
      if (fault === 'terminated-sessions') emitInProcess(state, TERMINATE_SESSIONS);
    },
  };
}
