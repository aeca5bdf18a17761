/** `node:cluster`, for both the primary and its workers. They communicate over the IPC channel that `fork` sets up. */
import { EventEmitter } from 'node:events';
import process from 'node:process';
import { callableClass } from '../bindings/callable-class.ts';
import type { Guest } from '../guest/guest.ts';
import { ClusterMember, SharedPorts, type SharedAddress } from '../guest/ipc/cluster-member.ts';
import { MEMBER, type ChildProcess } from './child-process.ts';
import type { IpcTarget } from './ipc-channel.ts';

/** A control message. `leave` asks a worker to disconnect, and `leaving` tells the primary that it is doing so. */
type Notice = { readonly act: 'online' | 'leaving' | 'leave' } | { readonly act: 'listening'; address: SharedAddress };

const COMMAND = 'NODE_CLUSTER';
const SCHED_NONE = 1;
const SCHED_RR = 2;

type WorkerProcess = IpcTarget & Pick<ChildProcess, 'exitCode' | 'signalCode' | 'kill'>;

function notify(target: IpcTarget, notice: Notice): void {
  if (target.connected) target.send({ cmd: COMMAND, ...notice });
}

function onNotice(target: IpcTarget, listener: (notice: Notice) => void): void {
  target.on('internalMessage', (message) => message.cmd === COMMAND && listener(message));
}

/** The `Worker` members that exist in both the primary and the worker process. */
abstract class BaseWorker extends EventEmitter {
  readonly id: number;
  declare readonly process: WorkerProcess;
  state: string;
  exitedAfterDisconnect: boolean | undefined = undefined;

  constructor(options?: { readonly id?: number; readonly state?: string; readonly process?: unknown }) {
    super();
    this.id = options?.id ?? 0;
    this.state = options?.state ?? 'none';
    if (options?.process === undefined) return;
    this.process = options.process as WorkerProcess;
    for (const event of ['error', 'message']) this.process.on(event, (...args) => this.emit(event, ...args));
  }

  abstract destroy(signal?: string): void;

  kill(signal?: string): void {
    this.destroy(signal);
  }

  send(message: unknown, ...rest: unknown[]): boolean {
    return this.process.send(message, ...rest);
  }

  isConnected(): boolean {
    return this.process.connected;
  }

  isDead(): boolean {
    return (this.process.exitCode ?? this.process.signalCode ?? null) !== null;
  }
}

type Fork = (file: string, args: readonly string[], options: object) => ChildProcess;

export function createCluster(guest: Guest, fork: Fork): object {
  const member = guest.options.child?.member;
  return member === undefined ? createPrimary(guest, fork) : createWorker(guest, member);
}

function createPrimary({ process: own }: Guest, fork: Fork): object {
  const ports = new SharedPorts();
  /** Pending `disconnect` callbacks. */
  const waiting: (() => void)[] = [];
  let lastId = 0;

  class Worker extends BaseWorker {
    disconnect(): this {
      this.exitedAfterDisconnect = true;
      notify(this.process, { act: 'leave' });
      forget(this);
      return this;
    }

    destroy(signal?: string): void {
      this.process.kill(signal || 'SIGTERM');
    }
  }

  function forget({ id }: Worker): void {
    Reflect.deleteProperty(cluster.workers, id);
    callBackIfEmpty();
  }

  function callBackIfEmpty(): void {
    if (Object.keys(cluster.workers).length === 0) for (const callback of waiting.splice(0)) callback();
  }

  /** Updates the worker's state, and emits the event on both the worker and the cluster. */
  function announce(worker: Worker, state: string, event: string, ...args: unknown[]): void {
    worker.state = state;
    worker.emit(event, ...args);
    cluster.emit(event, worker, ...args);
  }

  function watch(worker: Worker): void {
    const onGone = (state: string, event: string, ...args: unknown[]): void => {
      if (worker.isDead() && !worker.isConnected()) forget(worker);
      worker.exitedAfterDisconnect ??= false;
      announce(worker, state, event, ...args);
    };
    worker.on('message', (...args) => cluster.emit('message', worker, ...args));
    worker.process.once('disconnect', () => onGone('disconnected', 'disconnect'));
    worker.process.once('exit', (code, signal) => onGone('dead', 'exit', code, signal));
    onNotice(worker.process, (notice) => {
      if (notice.act === 'online') announce(worker, 'online', 'online');
      else if (notice.act === 'listening')
        announce(worker, 'listening', 'listening', { ...notice.address, fd: undefined });
      else worker.exitedAfterDisconnect = true;
    });
  }

  function setupPrimary(options?: object): void {
    const defaults = { args: own.argv.slice(2), exec: own.argv[1], execArgv: own.execArgv, silent: false };
    const settings = { ...defaults, ...cluster.settings, ...options };
    cluster.settings = settings;
    process.nextTick(() => cluster.emit('setup', settings));
  }

  const cluster = Object.assign(new EventEmitter(), {
    isPrimary: true,
    isMaster: true,
    isWorker: false,
    Worker: callableClass(Worker),
    workers: {} as Record<number, Worker>,
    settings: {} as Record<string, any>,
    SCHED_NONE,
    SCHED_RR,
    // Both policies use round-robin here, which a real operating system is also free to do.
    schedulingPolicy: own.env['NODE_CLUSTER_SCHED_POLICY'] === 'none' ? SCHED_NONE : SCHED_RR,
    setupPrimary,
    setupMaster: setupPrimary,
    fork(env?: object): Worker {
      setupPrimary();
      lastId += 1;
      const { exec, args, ...settings } = cluster.settings;
      const options = { ...settings, env: { ...own.env, ...env }, [MEMBER]: new ClusterMember(lastId, ports) };
      const worker = new Worker({ id: lastId, process: fork(exec, args, options) });
      cluster.workers[lastId] = worker;
      watch(worker);
      process.nextTick(() => cluster.emit('fork', worker));
      return worker;
    },
    disconnect(callback?: () => void): void {
      for (const worker of Object.values(cluster.workers)) if (worker.isConnected()) worker.disconnect();
      if (typeof callback === 'function') waiting.push(callback);
      process.nextTick(callBackIfEmpty);
    },
  });
  return cluster;
}

function createWorker(guest: Guest, member: ClusterMember): object {
  const own = guest.process as Guest['process'] & IpcTarget;
  let isLeaving = false;

  /** Closes the servers whose ports this worker shares, and then its IPC channel to the primary. */
  function leave(): void {
    worker.exitedAfterDisconnect = true;
    if (isLeaving) return;
    isLeaving = true;
    const closed = [...member.servers].map((server) => new Promise<void>((resolve) => void server.close(resolve)));
    void Promise.all(closed).then(() => guest.timers.setImmediate(() => disconnect(), []));
  }

  function disconnect(): void {
    notify(own, { act: 'leaving' });
    if (own.connected) own.disconnect();
  }

  class Worker extends BaseWorker {
    disconnect(): this {
      if (this.state !== 'destroying') this.state = 'disconnecting';
      leave();
      return this;
    }

    destroy(): void {
      this.exitedAfterDisconnect = true;
      this.state = 'destroying';
      if (!own.connected) own.exit(0);
      own.once('disconnect', () => own.exit(0));
      guest.timers.setImmediate(disconnect, []);
    }
  }

  const worker = new Worker({ id: member.id, state: 'online', process: own });
  own.once('disconnect', () => {
    worker.emit('disconnect');
    // An unexpected disconnect means that the primary has exited.
    if (worker.exitedAfterDisconnect !== true) own.exit(0);
  });
  onNotice(own, leave);
  member.onListening = (address) => {
    worker.state = 'listening';
    notify(own, { act: 'listening', address });
  };
  notify(own, { act: 'online' });
  const members = { isPrimary: false, isMaster: false, isWorker: true, worker, Worker: callableClass(Worker) };
  return Object.assign(new EventEmitter(), members);
}
