/**
 * `node:net`: Node's own sockets and servers, over simulated handles. Assumes that `connect` and `_listen2` create a
 * real handle only if `_handle` is empty, and that `connect` resets a destroyed socket as `renewHandle` does.
 */
import net from 'node:net';
import { errnoOf } from '../errors/system-error.ts';
import type { Timeout } from '../guest/guest-timers.ts';
import type { Guest } from '../guest/guest.ts';
import type { SharedAddress } from '../guest/ipc/cluster-member.ts';
import { DNS_HINTS } from '../node-internals/linux-constants.ts';
import { assumeMembers, findSymbol, required } from '../node-internals/private-parts.ts';
import { stackUnlessSkipped } from '../source-positions.ts';
import { callableClass } from './callable-class.ts';
import { createLookup } from './dns.ts';
import { ConnectionHandle } from './handles/connection-handle.ts';
import { ListeningHandle } from './handles/listening-handle.ts';
import { lookUpAll } from './several-addresses.ts';

assumeMembers('net.Socket', new net.Socket(), '_handle', '_onTimeout', '_undestroy');
assumeMembers('net.Server', net.Server.prototype, '_listen2');

interface SocketInternals {
  _handle: any;
  _onTimeout(): void;
  _undestroy(): void;
  _peername: unknown;
  _sockname: unknown;
}
type NormalizedArgs = [options: any, callback: (() => void) | null];
/** Node's helper that turns `connect` arguments into `[options, callback]`. It tags that array with a symbol. */
const normalize: (args: readonly unknown[]) => NormalizedArgs = required(
  'net._normalizeArgs',
  Reflect.get(net, '_normalizeArgs'),
);
const IS_NORMALIZED = required('the symbol for normalized arguments', Object.getOwnPropertySymbols(normalize([]))[0]);

/** Like `normalize`, but also accepts arguments that Node.js has already normalized. */
function normalizeArgs(args: readonly any[]): NormalizedArgs {
  return Array.isArray(args[0]) && IS_NORMALIZED in args[0] ? (args[0] as NormalizedArgs) : normalize(args);
}

/** Node's `net` stores a socket's idle timer under this symbol, and refreshes it after each read and write. */
const TIMEOUT = findSymbol(new net.Socket(), 'timeout');
/** The symbols for the `onread` option's buffer, and for the function that supplies the next buffer. */
const BUFFER = findSymbol(new net.Socket(), 'kBuffer');
const NEXT_BUFFER = findSymbol(new net.Socket(), 'kBufferGen');

const MAX_TIMEOUT_MILLIS = 2 ** 31 - 1;
const FAMILIES: readonly unknown[] = [4, 6, 'IPv4', 'IPv6'];

type AnyServer = new (...args: any[]) => net.Server;

export interface SimulatedNet {
  /** The module, as programs see it. */
  readonly module: typeof net;
  /** Subclasses a `net` or `http` server class so that it listens on the simulated network. */
  simulateServer<Base extends AnyServer>(base: Base): Base;
}

/** Returns a function that attaches a handle to its socket, the way the `Socket` constructor does. */
function findAdoption(guest: Guest): (socket: net.Socket) => void {
  const handle = new ConnectionHandle(guest) as any;
  const socket = new net.Socket({ handle } as object);
  const owner = Object.getOwnPropertySymbols(handle).find((symbol) => handle[symbol] === socket)!;
  const { onread } = handle;
  return (adopted) => {
    const internals = adopted as any;
    Object.assign(internals._handle, { [owner]: adopted, onread });
    if (!internals[BUFFER]) return;
    internals[BUFFER] = internals[NEXT_BUFFER]?.() ?? internals[BUFFER];
    internals._handle.useUserBuffer(internals[BUFFER]);
  };
}

export function createNet(guest: Guest): SimulatedNet {
  const adoptHandle = findAdoption(guest);
  const settings = createSettings();
  const defaultLookup = createLookup(guest);

  /** Makes sure that the socket has a simulated handle, because Node.js would otherwise create a real one. */
  function renewHandle(socket: net.Socket): void {
    const internals = socket as unknown as SocketInternals;
    if (socket.destroyed) {
      internals._undestroy();
      internals._handle = null;
      internals._peername = undefined;
      internals._sockname = undefined;
    }
    if (internals._handle) return;
    internals._handle = new ConnectionHandle(guest);
    internals._handle.stack = stackUnlessSkipped(guest.probe, 'socket-stack');
    adoptHandle(socket);
  }

  function chooseLookup(socket: net.Socket, options: any, isAutomatic: boolean): unknown {
    const { family, localAddress, autoSelectFamilyAttemptTimeout: millis } = options;
    const lookup = options.lookup ?? defaultLookup;
    const hasOneFamily = FAMILIES.includes(family) || Boolean(localAddress);
    if (!isAutomatic || hasOneFamily || typeof lookup !== 'function') return lookup;
    const attemptMillis = Math.max(10, millis ?? settings.getDefaultAutoSelectFamilyAttemptTimeout!());
    return lookUpAll({ guest, socket, attemptMillis }, lookup);
  }

  // This class can't have private members, because accepted sockets get its prototype without being constructed by it.
  class Socket extends net.Socket {
    override connect(...args: any[]): this {
      const normalized = normalizeArgs(args);
      const [options] = normalized;
      if (options.autoSelectFamilyAttemptTimeout !== undefined)
        checkAttemptTimeout(options.autoSelectFamilyAttemptTimeout);
      const isAutomatic = options.autoSelectFamily ?? settings.getDefaultAutoSelectFamily!();
      // Leave invalid values for Node.js to reject.
      if (typeof isAutomatic === 'boolean') {
        const lookup = chooseLookup(this, options, isAutomatic);
        // Node's default depends on the platform.
        const hints = options.hints || (FAMILIES.includes(options.family) ? 0 : DNS_HINTS.ADDRCONFIG);
        normalized[0] = { ...options, autoSelectFamily: false, lookup, hints };
      }
      if (options.port !== undefined || options.path) renewHandle(this);
      super.connect(normalized as any);
      // Node's `connect` resets `write` to the base class's method, so restore ours.
      Reflect.deleteProperty(this, 'write');
      if (this.write !== Socket.prototype.write) this.write = Socket.prototype.write;
      return this;
    }

    override write(...args: [any, any?, any?]): boolean {
      const { listener } = ((this as unknown as SocketInternals)._handle ?? {}) as Partial<ConnectionHandle>;
      listener?.onWriteCall(this);
      return super.write(...args);
    }

    /** Sets the idle timeout in virtual time. The inherited method would use a real timer. */
    override setTimeout(delayMillis: number, callback?: () => void): this {
      const isValid = Number.isFinite(delayMillis) && delayMillis >= 0;
      const internals = this as any;
      if (isValid) internals[TIMEOUT]?.close();
      // Let Node.js handle invalid arguments, and a zero delay, which removes the callback.
      if (delayMillis === 0 || !isValid) return super.setTimeout(delayMillis, callback);
      if (callback !== undefined) super.setTimeout(0, callback);
      if (this.destroyed) return this;
      const expire = (): void => internals._onTimeout();
      const timer: Timeout = guest.timers.setTimer(expire, Math.min(delayMillis, MAX_TIMEOUT_MILLIS), []);
      internals[TIMEOUT] = timer.unref();
      internals.timeout = delayMillis;
      if (callback !== undefined) this.once('timeout', callback);
      return this;
    }

    override _destroy(error: Error | null, callback: (error?: Error | null) => void): void {
      (this as any)[TIMEOUT]?.close();
      super._destroy(error, callback);
    }
  }

  /** The options and stack trace of each server's last `listen` call. */
  const listenCalls = new WeakMap<net.Server, { exclusive: boolean; reusePort: boolean; stack: string }>();

  function createListener(server: net.Server, wanted: SharedAddress): ListeningHandle {
    const { exclusive, reusePort, stack = '' } = listenCalls.get(server) ?? {};
    const member = exclusive || reusePort ? undefined : guest.options.child?.member;
    const port = member?.share(server, wanted, () => guest.tcp.choosePort()) ?? wanted.port;
    const { address } = wanted;
    const handle =
      port < 0 ? new ListeningHandle(guest, '::', address!) : new ListeningHandle(guest, address ?? '::', port);
    // With `reusePort`, the server shares its port with any process on the machine that also sets it.
    handle.sharedBy = reusePort ? guest.machine : member?.ports;
    handle.stack = stack;
    return handle;
  }

  function simulateServer<Base extends AnyServer>(base: Base): Base {
    return class extends (base as AnyServer) {
      override listen(...args: any[]): this {
        const { exclusive, reusePort } = args[0] ?? {};
        listenCalls.set(this, { exclusive, reusePort, stack: stackUnlessSkipped(guest.probe, 'socket-stack') });
        return super.listen(...args);
      }

      /** Gives the server a simulated handle before calling Node's `_listen2`, which would create a real one. */
      _listen2(address: string | null, port: number, type: number, backlog: number, fd?: number, flags?: number): void {
        const server = this as any;
        // In a simulated process, a file descriptor never refers to a socket.
        if (typeof fd === 'number' && fd >= 0) server._handle ||= { listen: () => errnoOf('EINVAL'), close() {} };
        const isWildcard = !server._handle && address === null;
        server._handle ||= createListener(this, { addressType: type, address, port });
        const where = isWildcard ? ['::', port, 6] : [address, port, type];
        (base.prototype as any)._listen2.call(this, ...where, backlog, fd, flags);
      }

      override emit(event: any, ...args: any[]): boolean {
        // Node creates accepted sockets with its own class.
        const [socket] = args;
        if (event === 'connection' && socket instanceof net.Socket && !(socket instanceof Socket))
          Object.setPrototypeOf(socket, Socket.prototype);
        return super.emit(event, ...args);
      }
    } as unknown as Base;
  }

  const connect = (...args: any[]): Socket => {
    const normalized = normalizeArgs(args);
    const [options] = normalized;
    const socket = new Socket(options);
    if (options.timeout) socket.setTimeout(options.timeout);
    return socket.connect(normalized);
  };
  const Server = simulateServer(net.Server);
  const module = {
    ...net,
    Socket: callableClass(Socket),
    Stream: callableClass(Socket),
    Server: callableClass(Server, net.Server),
    createServer: (...args: any[]) => new Server(...args),
    connect,
    createConnection: connect,
    ...settings,
  };
  return { module: module as unknown as typeof net, simulateServer };
}

/** Creates per-process copies of the `net` settings that Node.js stores globally. */
function createSettings(): Partial<typeof net> {
  let isAutomatic = true;
  let attemptMillis = 250;
  return {
    getDefaultAutoSelectFamily: () => isAutomatic,
    setDefaultAutoSelectFamily(value) {
      if (typeof value !== 'boolean') net.setDefaultAutoSelectFamily(value);
      isAutomatic = value;
    },
    getDefaultAutoSelectFamilyAttemptTimeout: () => attemptMillis,
    setDefaultAutoSelectFamilyAttemptTimeout(value) {
      checkAttemptTimeout(value);
      attemptMillis = Math.max(10, value);
    },
  };
}

/** Lets Node throw its error if the value is invalid. */
function checkAttemptTimeout(millis: number): void {
  if (!Number.isInteger(millis) || millis < 1) net.setDefaultAutoSelectFamilyAttemptTimeout(millis);
}
