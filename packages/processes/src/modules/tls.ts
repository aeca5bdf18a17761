/**
 * `node:tls` without encryption, so that traces stay readable. A handshake takes no time and always succeeds: all
 * certificates are accepted.
 */
import type net from 'node:net';
import process from 'node:process';
import tls from 'node:tls';
import { copyModule } from '../confinement/modules.ts';
import { callableClass } from './callable-class.ts';

type AnyFunction = (...args: any[]) => any;

/** The members of an encrypted connection. */
const SECURE_SOCKET: Readonly<Record<string, unknown>> = {
  encrypted: true,
  authorized: true,
  authorizationError: null,
  alpnProtocol: false,
  getCipher: () => ({ name: 'TLS_AES_256_GCM_SHA384', standardName: 'TLS_AES_256_GCM_SHA384', version: 'TLSv1.3' }),
  getPeerCertificate: () => ({}),
  getProtocol: () => 'TLSv1.3',
  getSession: () => undefined,
  isSessionReused: () => false,
  setServername() {},
};

/** Makes a connection look encrypted to the program. */
export function markEncrypted<Socket extends object>(socket: Socket): Socket {
  return Object.assign(socket, SECURE_SOCKET);
}

/** Merges the arguments of `tls.connect`: a port, a host, options and a callback, all of them optional. */
function mergeArguments(args: readonly unknown[]): any {
  const [port] = args.filter((each) => typeof each === 'number');
  const [host] = args.filter((each) => typeof each === 'string');
  const given = { ...(port === undefined ? {} : { port }), ...(host === undefined ? {} : { host }) };
  return Object.assign(given, ...args.filter((each) => typeof each === 'object'));
}

export function createTls(simulatedNet: typeof net): typeof tls {
  class TLSSocket extends simulatedNet.Socket {
    static override [Symbol.hasInstance](value: unknown): boolean {
      return value instanceof simulatedNet.Socket && 'encrypted' in value;
    }

    constructor(socket?: net.Socket) {
      super();
      // A connection that becomes encrypted stays the same one. Packages find private classes of Node.js in other ones.
      if (socket instanceof simulatedNet.Socket) return markEncrypted(socket) as this;
      if (socket !== undefined) return new tls.TLSSocket(socket) as unknown as this;
      markEncrypted(this);
    }
  }

  const connect = (...args: unknown[]): net.Socket => {
    const options = mergeArguments(args);
    const socket: net.Socket = markEncrypted(options.socket ?? simulatedNet.connect(options));
    const callback = args.find((each) => typeof each === 'function');
    if (callback !== undefined) socket.once('secureConnect', callback as AnyFunction);
    const finish = (): void => void socket.emit('secureConnect');
    if (socket.connecting) socket.once('connect', finish);
    else process.nextTick(finish);
    return socket;
  };

  class Server extends simulatedNet.Server {
    constructor(...args: any[]) {
      super(typeof args[0] === 'object' ? args[0] : {});
      const listener = args.find((each) => typeof each === 'function');
      if (listener !== undefined) this.on('secureConnection', listener);
      this.on('connection', (socket) => this.emit('secureConnection', markEncrypted(socket)));
    }

    addContext(): void {}

    setSecureContext(): void {}
  }

  return copyModule(tls, {
    TLSSocket: callableClass(TLSSocket),
    Server: callableClass(Server),
    connect,
    createServer: (...args: any[]) => new Server(...args),
    createSecureContext: () => ({ context: {} }),
    // Node's own function also reads the certificates of the machine.
    getCACertificates: (type = 'default') => (type === 'default' || type === 'bundled' ? tls.rootCertificates : []),
  });
}
