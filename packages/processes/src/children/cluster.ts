/**
 * `node:cluster`. The primary is a copy of Node's own. Workers are emulated, because they listen on shared ports
 * instead of asking the primary for connections. Assumes that the primary understands what `notify` sends.
 */
import { EventEmitter } from 'node:events';
import { copyInternalModule } from '../bindings/internal-modules.ts';
import type { Guest } from '../guest/guest.ts';
import { ClusterMember, type SharedAddress } from '../guest/ipc/cluster-member.ts';
import { MEMBER } from './child-process.ts';
import type { IpcTarget } from './ipc-channel.ts';

const COMMAND = 'NODE_CLUSTER';

export function createCluster(guest: Guest): object {
  const member = guest.options.child?.member;
  return member === undefined ? createPrimary(guest) : createWorker(guest, member);
}

function createPrimary(guest: Guest): object {
  const { fork } = guest.getBuiltin('child_process');
  const ports: number[] = [];
  const forkWorker = (file: string, args: readonly string[], options: { env: NodeJS.ProcessEnv }): unknown => {
    const { NODE_UNIQUE_ID: id, ...env } = options.env;
    return fork(file, args, { ...options, env, [MEMBER]: new ClusterMember(Number(id), ports) });
  };
  const modules = {
    child_process: { fork: forkWorker },
    'internal/cluster/utils': copyInternalModule('internal/cluster/utils'),
    'internal/cluster/worker': copyInternalModule('internal/cluster/worker'),
    // These modules would open real sockets and read the real environment.
    'internal/cluster/round_robin_handle': {},
    'internal/cluster/shared_handle': {},
    'internal/util/inspector': { isUsingInspector: () => false },
  };
  return copyInternalModule('internal/cluster/primary', { modules, process: guest.process });
}

function createWorker(guest: Guest, member: ClusterMember): object {
  const own = guest.process as Guest['process'] & IpcTarget;
  const Worker = copyInternalModule('internal/cluster/worker');
  const worker = new Worker({ id: member.id, state: 'online', process: own });
  let isLeaving = false;

  function notify(act: 'online' | 'listening' | 'exitedAfterDisconnect', address?: SharedAddress): void {
    if (own.connected) own.send({ cmd: COMMAND, act, ...address });
  }

  /** Closes the servers whose ports this worker shares, and then its IPC channel to the primary. */
  function leave(): void {
    worker.exitedAfterDisconnect = true;
    if (isLeaving) return;
    isLeaving = true;
    const closed = [...member.servers].map((server) => new Promise<void>((resolve) => void server.close(resolve)));
    void Promise.all(closed).then(() => guest.timers.setImmediate(disconnect, []));
  }

  function disconnect(): void {
    notify('exitedAfterDisconnect');
    if (own.connected) own.disconnect();
  }

  Object.assign(Worker.prototype, {
    disconnect(): object {
      if (worker.state !== 'destroying') worker.state = 'disconnecting';
      leave();
      return worker;
    },
    destroy(): void {
      worker.exitedAfterDisconnect = true;
      worker.state = 'destroying';
      if (!own.connected) own.exit(0);
      own.once('disconnect', () => own.exit(0));
      guest.timers.setImmediate(disconnect, []);
    },
  });
  own.once('disconnect', () => {
    worker.emit('disconnect');
    // An unexpected disconnect means that the primary has exited.
    if (worker.exitedAfterDisconnect !== true) own.exit(0);
  });
  own.on('internalMessage', ({ cmd, act }) => cmd === COMMAND && act === 'disconnect' && leave());
  member.onListening = (address) => {
    worker.state = 'listening';
    notify('listening', address);
  };
  notify('online');
  return Object.assign(new EventEmitter(), { isPrimary: false, isMaster: false, isWorker: true, worker, Worker });
}
