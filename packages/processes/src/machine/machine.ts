/**
 * A node's machine, which exists from the time its program starts until the program exits or the node crashes. Its
 * processes and threads share ports, the disk and all faults. Each is a `Guest` with its own event loop and modules.
 *
 * Like a container, the machine stops when its main process exits.
 */
import type { Host, Micros, NodeId } from '@barksim/sim-core';
import { ExposedQueue } from '../guest/guest-syncs.ts';
import type { GuestMachine } from '../guest/guest-machine.ts';
import type { GuestOptions } from '../guest/guest-options.ts';
import { Guest } from '../guest/guest.ts';
import { findSignal, sendSignal } from '../guest/ipc/signals.ts';
import { Tasks, type TaskTimer } from '../guest/ipc/tasks.ts';
import { fireTimer, type ProcessTimer } from '../guest/process-timer.ts';
import { ProcessEnded } from '../guest/process-ended.ts';
import { ModuleLoader } from '../loader/module-loader.ts';
import { BuiltinModules } from '../modules/builtin-modules.ts';
import { createGlobals } from '../modules/own-globals.ts';
import { orphanConnections, passToOrphan } from '../tcp/orphans.ts';
import type { Port, Segment } from '../tcp/segment.ts';
import type { Datagram } from '../udp/udp-stack.ts';

/** The PID of the main process on node 0. Other nodes add their node id to it. */
const FIRST_PID = 100;
const CHILD_PID_OFFSET = 1_000;

/** The exit code after SIGKILL. */
const KILLED = 137;

export class Machine implements GuestMachine {
  host: Host;
  readonly guests: Guest[] = [];
  readonly main: Guest;
  readonly tasks = new Tasks(this);
  readonly exposedQueue = new ExposedQueue();
  hasListened = false;
  inputCount = 0;
  readonly dates = { areRead: false, namedZones: new Set<string>() };
  stopMicros: Micros | undefined = undefined;
  /** A simulated crash or disk error. It is rethrown after the event, since the program might catch the original. */
  #hostError: unknown = undefined;
  #isDisposed = false;
  #childCount = 0;
  /** The number of connections that each shared port has accepted. */
  readonly #turns = new Map<Port, number>();

  constructor(host: Host, options: GuestOptions) {
    this.host = host;
    this.main = this.add(options);
  }

  add(options: GuestOptions, mainThread?: Guest): Guest {
    const own = options.child === undefined ? options.byNode?.get(this.host.id) : undefined;
    const guest = new Guest(this, own === undefined ? options : { ...options, ...own }, mainThread);
    this.guests.push(guest);
    return guest;
  }

  choosePid(): number {
    if (this.guests.length === 0) return FIRST_PID + this.host.id;
    this.#childCount += 1;
    return this.main.pid + CHILD_PID_OFFSET + this.#childCount;
  }

  runProgram(guest: Guest, prepare: () => void): void {
    guest.globals = createGlobals(guest);
    const builtins: BuiltinModules = new BuiltinModules(guest, () => loader.commonJs.Module);
    guest.getBuiltin = builtins.get;
    const loader: ModuleLoader = new ModuleLoader(guest, builtins);
    prepare();
    loader.runMain();
  }

  use<Result>(call: (host: Host) => Result, host = this.host): Result {
    try {
      return call(host);
    } catch (error) {
      this.#hostError ??= error;
      for (const guest of this.guests) guest.exitCode ??= 1;
      throw new ProcessEnded();
    }
  }

  /** Runs `body`, which dispatches an event to the machine's processes. Then rethrows any error from the engine. */
  handleEvent(host: Host, body: () => void): void {
    this.host = host;
    this.exposedQueue.beginEvent();
    try {
      body();
      if (this.guests.length > 1) this.#removeEnded();
    } catch (error) {
      if (!(error instanceof ProcessEnded)) throw error;
    }
    if (this.#hostError !== undefined) throw this.#hostError;
  }

  #removeEnded(): void {
    while (!this.main.isDead) {
      const at = this.guests.findIndex((guest) => guest.isDead);
      if (at < 0) return;
      const guest = this.guests.splice(at, 1)[0]!;
      guest.dispose();
      this.tasks.cancelAll(guest);
      // Other processes must not act on this process's final output until its blocking fsync has completed.
      if (guest.syncs.isBlocked) this.main.syncs.blockUntilDurable();
      orphanConnections(guest.tcp, this.host);
      for (const callback of guest.onEnd) callback();
    }
  }

  receive(from: NodeId, message: Segment | Datagram): void {
    if (message.type !== 'udp' && passToOrphan(message, from, this.host)) return;
    this.main.countTransfer(message);
    if (message.type === 'data' || (message.type === 'udp' && this.main.udp.isBound(message.port)))
      this.main.listener.onReceive?.(from);
    if (message.type === 'data' || message.type === 'udp') this.inputCount += 1;
    for (const guest of this.#findReceivers(from, message))
      guest.handleInput(() => {
        if (message.type === 'udp') guest.udp.receive(from, message);
        else guest.tcp.receive(from, message);
      });
  }

  /** Returns the processes that should receive a packet. The main process handles packets that no process claims. */
  #findReceivers(from: NodeId, message: Segment | Datagram): readonly Guest[] {
    const { guests, main } = this;
    if (guests.length === 1) return [main];
    if (message.type === 'udp') {
      const bound = guests.filter(({ udp }) => udp.ports.includes(message.port));
      return message.group === undefined ? this.#takeTurn(message.port, bound) : bound;
    }
    const connected = guests.find(({ tcp }) => tcp.hasConnection(from, message));
    if (connected !== undefined || message.type !== 'syn') return [connected ?? main];
    const listening = guests.filter(({ tcp }) => tcp.accepts(from, message.port));
    return this.#takeTurn(message.port, listening);
  }

  /** Picks one of the processes that share a port, in round-robin order. */
  #takeTurn(port: Port, candidates: readonly Guest[]): readonly Guest[] {
    if (candidates.length < 2) return [candidates[0] ?? this.main];
    const turn = this.#turns.get(port) ?? 0;
    this.#turns.set(port, turn + 1);
    return [candidates[turn % candidates.length]!];
  }

  onTimer(timer: ProcessTimer | TaskTimer): void {
    if ('task' in timer) this.tasks.run(timer.task);
    else this.main.handleEvent(() => fireTimer(this.main, timer));
  }

  /** Sends SIGTERM to the main process only, as a container runtime does. Children and sidecars aren't signaled. */
  askToStop(): void {
    const guest = this.main;
    this.tasks.wake(guest, () => {
      this.stopMicros = guest.clock.eventMicros;
      const isHandled = guest.process.listenerCount('SIGTERM') > 0;
      guest.note(() => (isHandled ? 'gets SIGTERM' : 'gets SIGTERM and exits immediately because it has no handler'));
      const number = findSignal('SIGTERM');
      if (isHandled) guest.enter(() => guest.process.emit('SIGTERM', 'SIGTERM', number));
      else sendSignal(guest, [guest], number);
    });
  }

  /** Closes all connections, as the operating system does when processes exit. */
  closeAll(host: Host): void {
    // After a power loss, a program that exits while it starts leaves this machine as its node's state.
    if (!this.#isDisposed) for (const { tcp } of this.guests) orphanConnections(tcp, host);
  }

  dispose(): void {
    this.#isDisposed = true;
    // Mark all guests as dead first, so that none of them reacts to another one exiting.
    for (const guest of this.guests) guest.exitCode ??= KILLED;
    for (const guest of this.guests) guest.dispose();
  }
}
