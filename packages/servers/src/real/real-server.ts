/** A real server as a group of a scenario. */
import { withoutGuards, type NodeKind } from '@barksim/sim-core/internal';
import { emitInProcess, findDevice, type ProcessState } from '@barksim/processes';
import { deviceProcess, type NodeProcess } from '@barksim/services/internal';
import type { ListenOptions } from '../listen.ts';
import { SETTINGS_VARIABLE } from '../settings.ts';
import { TERMINATE_SESSIONS } from './relay-contract.ts';
import { Relay, type CreateProtocol, type Protocol } from './relay.ts';
import type { ServerSetup } from './server-tape.ts';

/** Whether a text looks like a query for this kind of server. */
type IsQuery = (text: string) => boolean;

const databaseKinds = new Map<IsQuery, NodeKind<ProcessState>>();

/**
 * `describe` runs before the first run, and so not for commands that only list scenarios. `protocol.options` has the data
 * on which the protocol depends.
 */
export function realServer(
  isQuery: IsQuery,
  options: ListenOptions,
  describe: () => ServerSetup,
  protocol: { readonly create: CreateProtocol<Protocol>; readonly options?: unknown },
): NodeProcess {
  const program = new URL('../../dist/real/main.js', import.meta.url);
  const env = { [SETTINGS_VARIABLE]: JSON.stringify(options) };
  let setup: ServerSetup | undefined;
  const findSetup = (): ServerSetup => (setup ??= preparedOnce(describe()));
  const server = deviceProcess(
    program,
    env,
    (host) => new Relay(host, findSetup(), protocol.create),
    () => {
      const { launch, imageDigest } = withoutGuards(() => findSetup().prepare());
      return [findSetup().digest, launch, imageDigest, protocol.options];
    },
  );
  if (!databaseKinds.has(isQuery)) databaseKinds.set(isQuery, asDatabase(server.nodeKind, isQuery));
  return Object.assign(server, {
    prepare: (): void => void findSetup().prepare(),
    isReadyMade: true,
    nodeKind: databaseKinds.get(isQuery)!,
  });
}

/** Even with a cached image, `prepare` starts a program and unpacks some megabytes. */
function preparedOnce(setup: ServerSetup): ServerSetup {
  let prepared: ReturnType<ServerSetup['prepare']> | undefined;
  return { ...setup, prepare: () => (prepared ??= setup.prepare()) };
}

/** Returns the relay of the last life of a node, or undefined if the node is not a real server. */
export function findRelay(state: ProcessState): Relay | undefined {
  const device = findDevice(state);
  return device instanceof Relay ? device : undefined;
}

function asDatabase(kind: NodeKind<ProcessState>, isQuery: IsQuery): NodeKind<ProcessState> {
  return {
    ...kind,
    features: [...kind.features, 'database'],
    inspector: { ...kind.inspector, isQuery, query: (state, text) => findRelay(state)!.query(text) },
    isUnconfined: true,
    onFault(state, { kind: fault }) {
      if (fault === 'terminated-sessions') emitInProcess(state, TERMINATE_SESSIONS);
    },
  };
}
