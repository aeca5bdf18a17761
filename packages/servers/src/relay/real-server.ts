/** A real server as a group of a scenario. */
import { FAULT_DEFINITIONS, type NodeKind } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import { emitInProcess, findDevice, type ProcessState } from '@barksim/processes';
import { deviceProcess, type NodeProcess, type ProcessOptions, type ServiceStatus } from '@barksim/services/internal';
import type { ListenOptions } from '../process/listen.ts';
import { SETTINGS_VARIABLE } from '../process/settings.ts';
import type { PreparedServer, ServerSetup } from '../supervised/launch.ts';
import { TERMINATE_SESSIONS } from '../supervised/relay-contract.ts';
import type { CreateProtocol } from './protocol.ts';
import { Relay } from './relay.ts';
import { watchMoments } from './server-moments.ts';

export interface Recipe extends Pick<ProcessOptions, 'onError'>, Pick<NodeKind, 'isBlackBox'> {
  /** Its port is the main port. */
  readonly listening: ListenOptions;
  /** Runs before the first run, and so not for commands that only list scenarios. */
  readonly describe: () => ServerSetup;
  readonly createProtocol?: CreateProtocol;
  /** The data on which the protocol depends. */
  readonly protocolOptions?: unknown;
  /** Whether a text looks like a query for this kind of server. Set it if the protocol has `query`. */
  readonly isQuery?: (text: string) => boolean;
  /** Whether the server gets the faults of databases. */
  readonly isDatabase?: boolean;
}

const SUPPORTED_DISK_FAULTS = ['partial-sync', 'torn-write', 'reordered-writes', 'sync-lies', 'slow-disk'];
const DISK_FAULTS = FAULT_DEFINITIONS.filter(({ family }) => family === 'disks').map(({ kind }) => kind);
/** A server has real files, and finds other nodes in `/etc/hosts`. */
const UNSUPPORTED_FAULTS = [
  ...DISK_FAULTS.filter((kind) => !SUPPORTED_DISK_FAULTS.includes(kind)),
  'crash-and-wipe',
  'dns-failure',
];

type Traits = Pick<Recipe, 'isQuery' | 'isDatabase' | 'isBlackBox'>;

/** Servers with the same traits share their kind. */
const kinds: { readonly traits: Traits; readonly kind: NodeKind<ProcessState> }[] = [];

export function realServer(recipe: Recipe): NodeProcess {
  const { listening, describe, createProtocol = () => ({}), protocolOptions, onError } = recipe;
  let setup: ServerSetup | undefined;
  const findSetup = (): ServerSetup => (setup ??= preparedOnce(withoutGuards(describe)));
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
  return Object.assign(server, {
    prepare: (): void => void findSetup().prepare(),
    isReadyMade: true,
    nodeKind: findKind(server.nodeKind, recipe),
  });
}

/** Even with a cached image, `prepare` starts a program and unpacks some megabytes. */
export function preparedOnce(setup: ServerSetup): ServerSetup {
  let prepared: PreparedServer | undefined;
  return { ...setup, prepare: () => (prepared ??= setup.prepare()) };
}

/** Returns the relay of the last life of a node, or undefined if the node is not a real server. */
export function findRelay(state: ProcessState): Relay | undefined {
  const device = findDevice(state);
  return device instanceof Relay ? device : undefined;
}

function findKind(
  base: NodeKind<ProcessState>,
  { isQuery, isDatabase = false, isBlackBox = false }: Traits,
): NodeKind<ProcessState> {
  const known = kinds.find(
    ({ traits }) => traits.isQuery === isQuery && traits.isDatabase === isDatabase && traits.isBlackBox === isBlackBox,
  );
  if (known !== undefined) return known.kind;
  const traits = { isDatabase, isBlackBox, ...(isQuery && { isQuery }) };
  const kind = createKind(base, traits);
  kinds.push({ traits, kind });
  return kind;
}

function createKind(base: NodeKind<ProcessState>, { isQuery, isDatabase, isBlackBox }: Traits): NodeKind<ProcessState> {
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
    unsupportedFaults: UNSUPPORTED_FAULTS,
    inspector: { ...base.inspector, statusOf, ...(isQuery && { isQuery, query }) },
    isUnconfined: true,
    onFault(state, { kind: fault }) {
      if (fault === 'terminated-sessions') emitInProcess(state, TERMINATE_SESSIONS);
    },
  };
}
