/**
 * `node:tls` without encryption, so that traces stay readable. A handshake takes one round trip, in which the two sides
 * agree on a protocol and exchange certificates. The certificates aren't verified.
 */
import { X509Certificate } from 'node:crypto';
import type net from 'node:net';
import type { Duplex } from 'node:stream';
import tls from 'node:tls';
import { bytesOf } from '../bytes.ts';
import { copyModule } from '../confinement/modules.ts';
import { codedError } from '../errors/argument-errors.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import { currentGuest } from '../guest/current-guest.ts';
import { callableClass } from './callable-class.ts';
import { holdWrites, receiveHello, sendHello, sslError, type Hello } from './tls-handshake.ts';

type Options = tls.TlsOptions & tls.ConnectionOptions;

const HANDSHAKE_TIMEOUT_MILLIS = 120_000;

/** Options that can't work without real TLS. */
const REFUSED_OPTIONS = ['onread', 'pskCallback', 'requestOCSP', 'enableTrace'];

const refused = (owner: string, names: string): object =>
  Object.fromEntries(names.split(' ').map((name) => [name, notSimulated(`${owner}.${name}`)]));

/** The members that make a plain socket look like a TLS socket. */
const SECURE_SOCKET: Readonly<Record<string, unknown>> = {
  encrypted: true,
  authorized: true,
  authorizationError: null,
  alpnProtocol: null,
  getCipher: () => ({ name: 'TLS_AES_256_GCM_SHA384', standardName: 'TLS_AES_256_GCM_SHA384', version: 'TLSv1.3' }),
  getEphemeralKeyInfo: () => ({}),
  getPeerCertificate: () => ({}),
  getProtocol: () => 'TLSv1.3',
  getSession: () => undefined,
  getTLSTicket: () => undefined,
  isSessionReused: () => false,
  setServername() {},
  disableRenegotiation() {},
  ...refused('tls.TLSSocket', 'exportKeyingMaterial getFinished getPeerFinished renegotiate'),
  ...refused('tls.TLSSocket', 'enableTrace getSharedSigalgs setKeyCert setMaxSendFragment setSession'),
};

/** Maps each `SecureContext` to its certificate, in PEM format. */
const certificates = new WeakMap<object, string | undefined>();

function certificateOf({ secureContext, cert }: Options): string | undefined {
  if (secureContext !== undefined) return certificates.get(secureContext);
  const [first] = [cert].flat();
  return /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/.exec(String(first))?.[0];
}

function createSecureContext(options: Options = {}): tls.SecureContext {
  const context = { context: {} };
  certificates.set(context, certificateOf(options));
  return context;
}

/** Returns the protocol names in the `ALPNProtocols` option, which may be in wire format. */
function protocolsOf({ ALPNProtocols: given }: Options): string[] | undefined {
  if (!ArrayBuffer.isView(given)) return given?.map(String);
  const bytes = bytesOf(given);
  const names: string[] = [];
  for (let at = 0; at < bytes.length; at += 1 + bytes[at]!)
    names.push(bytes.toString('latin1', at + 1, at + 1 + bytes[at]!));
  return names;
}

function checkOptions(options: Options): void {
  for (const name of REFUSED_OPTIONS) if (Reflect.get(options, name)) notSimulated(`the ${name} TLS option`)();
  // Let Node.js throw its own error if both options are set.
  const { ALPNCallback, ALPNProtocols } = options;
  if (ALPNCallback && ALPNProtocols) tls.createServer({ ALPNCallback, ALPNProtocols });
}

/** Exposes the result of the handshake on the socket. `own` describes this side of the connection. */
function finishHandshake(socket: Duplex, own: Hello, peerCertificate: string | undefined): void {
  const parse = (text?: string) => (text === undefined ? undefined : new X509Certificate(text));
  Object.assign(socket, {
    secureConnecting: false,
    servername: own.servername ?? false,
    alpnProtocol: own.protocols?.[0] ?? false,
    getX509Certificate: () => parse(own.certificate),
    getCertificate: () => parse(own.certificate)?.toLegacyObject() ?? {},
    getPeerX509Certificate: () => parse(peerCertificate),
    getPeerCertificate: () => parse(peerCertificate)?.toLegacyObject() ?? {},
  });
}

function connectionReset(message: string): Error {
  return Object.assign(new Error(message), { code: 'ECONNRESET' });
}

function startClient(socket: Duplex, options: Options): void {
  const servername = options.servername || undefined;
  const certificate = certificateOf(options);
  Object.assign(socket, SECURE_SOCKET, { secureConnecting: true });
  receiveHello(socket, (hello, release) => {
    if (hello === undefined) {
      socket.destroy(
        connectionReset('Client network socket disconnected before secure TLS connection was established'),
      );
    } else if (hello instanceof Error || hello.alert !== undefined) {
      socket.destroy(hello instanceof Error ? hello : sslError(hello.alert!));
    } else {
      finishHandshake(socket, { servername, protocols: hello.protocols, certificate }, hello.certificate);
      socket.emit('secure');
      socket.emit('secureConnect');
      release();
    }
  });
  sendHello(socket, { servername, protocols: protocolsOf(options), certificate });
}

/** Negotiates ALPN. Returns a list with at most one protocol, or undefined if the server must reject the client. */
function chooseProtocol(socket: Duplex, options: Options, { servername, protocols = [] }: Hello): string[] | undefined {
  const own = protocolsOf(options) ?? [];
  if (protocols.length === 0 || (own.length === 0 && options.ALPNCallback === undefined)) return [];
  const chosen =
    options.ALPNCallback?.call(socket as never, { servername: servername!, protocols: [...protocols] }) ??
    own.find((each) => protocols.includes(each));
  return chosen === undefined ? undefined : [chosen];
}

/** Runs the server side of the TLS handshake. Calls `onSecure` on success, and destroys the socket on failure. */
function startServer(socket: Duplex, options: Options, onSecure?: () => void): void {
  Object.assign(socket, SECURE_SOCKET, { secureConnecting: true });
  const writes = holdWrites(socket);
  receiveHello(socket, (hello, release) => {
    if (hello === undefined || hello instanceof Error)
      return void socket.destroy(hello ?? connectionReset('socket hang up'));
    const { servername } = hello;
    const answer = (error: Error | null, secureContext?: tls.SecureContext): void => {
      if (error || socket.destroyed) return void socket.destroy(error ?? undefined);
      const protocols = chooseProtocol(socket, options, hello);
      writes.stop();
      if (protocols === undefined) {
        sendHello(socket, { alert: 'tlsv1 alert no application protocol' });
        return void socket.destroy(sslError('no application protocol'));
      }
      const certificate = certificateOf(secureContext ? { secureContext } : options);
      sendHello(socket, { protocols, certificate });
      writes.replay();
      const peerCertificate = options.requestCert === true ? hello.certificate : undefined;
      finishHandshake(socket, { servername, protocols, certificate }, peerCertificate);
      socket.emit('secure');
      onSecure?.();
      release();
    };
    if (servername === undefined || options.SNICallback === undefined) answer(null);
    else options.SNICallback(servername, answer);
  });
}

/** The options of each server, and its secure contexts by host name. */
const servers = new WeakMap<object, { options: Options; readonly contexts: Map<string, tls.SecureContext> }>();

/** The TLS-specific methods of `tls.Server` and `https.Server`. The server must have been passed to `acceptTls`. */
export const SECURE_SERVER = {
  addContext(this: object, name: string, context: Options & tls.SecureContext): void {
    servers.get(this)!.contexts.set(name, certificates.has(context) ? context : createSecureContext(context));
  },
  setSecureContext(this: object, options: Options): void {
    const server = servers.get(this)!;
    server.options = { ...server.options, secureContext: createSecureContext(options) };
  },
  ...refused('tls.Server', 'getTicketKeys setTicketKeys'),
};

/** Makes a server perform a handshake on each connection, and emit `secureConnection` or `tlsClientError`. */
export function acceptTls(server: net.Server, given: Options): void {
  checkOptions(given);
  const contexts = new Map<string, tls.SecureContext>();
  const SNICallback: Options['SNICallback'] = (name, callback) =>
    callback(null, contexts.get(name) ?? contexts.get(name.replace(/^[^.]+/, '*')));
  servers.set(server, { options: { ...given, SNICallback: given.SNICallback ?? SNICallback }, contexts });
  server.on('connection', (socket) => {
    const onError = (error: Error): void => void server.emit('tlsClientError', error, socket);
    const expire = (): void => void socket.destroy(codedError('ERR_TLS_HANDSHAKE_TIMEOUT', 'TLS handshake timeout'));
    const timer = currentGuest().timers.setTimer(expire, given.handshakeTimeout ?? HANDSHAKE_TIMEOUT_MILLIS, []);
    socket.on('error', onError).once('close', () => timer.close());
    timer.unref();
    startServer(socket, servers.get(server)!.options, () => {
      timer.close();
      socket.off('error', onError);
      server.emit('secureConnection', socket);
    });
  });
}

/** Merges the arguments of `tls.connect`: a port, a host or a path, options and a callback, all of them optional. */
function mergeArguments(args: readonly unknown[]): any {
  const [first, host] = args.filter((each) => typeof each === 'number' || typeof each === 'string');
  const portOrPath = Number(first) >= 0 ? { port: first } : { path: first };
  const target = first === undefined ? {} : portOrPath;
  return Object.assign(target, host !== undefined && { host }, ...args.filter((each) => typeof each === 'object'));
}

const serverOptionsOf = ([first]: readonly any[]): Options => (typeof first === 'object' && first) || {};

/** Turns a new TCP server into a TLS server, given its constructor arguments. */
function secureServer(server: net.Server, args: readonly any[]): void {
  const listener = args.find((each) => typeof each === 'function');
  if (listener !== undefined) server.on('secureConnection', listener);
  acceptTls(server, serverOptionsOf(args));
}

export function createTls(simulatedNet: typeof net): typeof tls {
  class TLSSocket extends simulatedNet.Socket {
    static override [Symbol.hasInstance](value: unknown): boolean {
      return value instanceof simulatedNet.Socket && (value as Partial<tls.TLSSocket>).encrypted === true;
    }

    constructor(socket?: net.Socket, options: tls.TLSSocketOptions = {}) {
      super();
      // Some packages wrap a plain stream in a TLS socket just to get at Node's private classes.
      if (socket && !(socket instanceof simulatedNet.Socket)) return new tls.TLSSocket(socket) as unknown as this;
      checkOptions(options);
      // Upgrade the existing socket in place instead of wrapping it.
      const secure = Object.assign(socket ?? this, SECURE_SOCKET) as this;
      if (options.isServer === true) startServer(secure, options);
      else if (socket) startClient(socket, options);
      else this.once('connect', () => startClient(this, options));
      return secure;
    }
  }

  const connect = (...args: unknown[]): Duplex => {
    const options = mergeArguments(args);
    checkOptions(options);
    const socket: Duplex = options.socket ?? simulatedNet.connect(options);
    const callback = args.find((each) => typeof each === 'function');
    if (callback !== undefined) socket.once('secureConnect', callback as () => void);
    startClient(socket, options);
    return socket;
  };

  class Server extends simulatedNet.Server {
    constructor(...args: any[]) {
      super(serverOptionsOf(args));
      secureServer(this, args);
    }
  }
  Object.assign(Server.prototype, SECURE_SERVER);

  /** Supports ES5-style subclasses, which call the constructor on their own instance. */
  function initializeServer(this: net.Server, ...args: any[]): void {
    Reflect.apply(simulatedNet.Server, this, [serverOptionsOf(args)]);
    secureServer(this, args);
  }

  return copyModule(tls, {
    TLSSocket: callableClass(TLSSocket),
    Server: callableClass(Server, initializeServer),
    connect,
    createServer: (...args: any[]) => new Server(...args),
    createSecureContext,
    // Node's own function would also read the real machine's certificates.
    getCACertificates: (type = 'default') => (type === 'default' || type === 'bundled' ? tls.rootCertificates : []),
  });
}
