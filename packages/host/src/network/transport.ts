/**
 * Sends values between a cluster's nodes, using one TCP connection per direction. The first frame identifies the sender
 * and its cluster. With TLS, both sides prove their name and role with a certificate signed by the cluster's CA.
 */
import net from 'node:net';
import tls from 'node:tls';
import type { NodeId } from '@barksim/sim-core';
import { isLoopback, listen, nodeIdOf, parseAddress, type Cluster, type ClusterNode } from '../cluster-file.ts';
import { decode, totalBytes } from '../encoding.ts';
import type { Logger } from '../logger.ts';
import type { Metrics } from '../metrics.ts';
import { SetupError } from '../setup-error.ts';
import { frameOf, frameReader } from './frames.ts';
import { OutgoingLink, HEARTBEAT_MILLIS } from './outgoing-link.ts';

const PROTOCOL = 'barksim/1';
const HANDSHAKE_MILLIS = 10_000;
const TLS_OPTIONS = { minVersion: 'TLSv1.3', ciphers: 'TLS_AES_128_GCM_SHA256' } as const;

/** TLS credentials in PEM format. The certificate's CN is the node's name, and its OU is the node's role. */
export interface Credentials {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

export interface TransportOptions {
  readonly cluster: Cluster;
  readonly name: string;
  readonly credentials: Credentials | undefined;
  readonly maxMessageBytes: number;
  readonly maxQueuedBytes: number;
  readonly log: Logger;
  readonly metrics: Metrics;
  readonly onValue: (value: any, from: NodeId) => void;
}

export class Transport {
  #options: TransportOptions;
  readonly #context: tls.SecureContext | undefined;
  readonly #server: net.Server;
  readonly #links: OutgoingLink[] = [];
  readonly #incoming = new Set<net.Socket>();
  #isPaused = false;

  constructor(options: TransportOptions) {
    const { credentials, log } = options;
    this.#options = options;
    this.#context = credentials && tls.createSecureContext({ ...credentials, ...TLS_OPTIONS });
    this.#addLinks();
    const accept = (socket: net.Socket): void => this.#accept(socket);
    const serverOptions = { ...credentials, ...TLS_OPTIONS, requestCert: true, handshakeTimeout: HANDSHAKE_MILLIS };
    this.#server = credentials === undefined ? net.createServer(accept) : tls.createServer(serverOptions, accept);
    this.#server.on('tlsClientError', (error: NodeJS.ErrnoException, socket: tls.TLSSocket) => {
      log('warn', 'connection-refused', { reason: socket.authorizationError ?? error.code });
      socket.destroy();
    });
  }

  listen(address: string): Promise<void> {
    this.#checkAddresses([address, ...this.#options.cluster.nodes.map((node) => node.address)]);
    return listen(this.#server, address);
  }

  /** Updates the cluster membership. Existing nodes must keep their positions in the list. */
  setCluster(cluster: Cluster): void {
    this.#checkAddresses(cluster.nodes.map((node) => node.address));
    this.#options = { ...this.#options, cluster };
    this.#addLinks();
  }

  send(to: NodeId, value: unknown): void {
    const { maxMessageBytes, metrics, log } = this.#options;
    const frame = frameOf(value);
    const bytes = totalBytes(frame);
    if (bytes <= maxMessageBytes) return this.#links[to]!.send(frame);
    metrics.dropped('too-large');
    log('error', 'message-too-large', { bytes, maxMessageBytes });
  }

  /** Pauses or resumes reading. While reading is paused, TCP backpressure slows the senders down. */
  setPaused(isPaused: boolean): void {
    if (isPaused === this.#isPaused) return;
    this.#isPaused = isPaused;
    for (const socket of this.#incoming) {
      if (isPaused) socket.pause();
      else socket.resume();
    }
  }

  close(): void {
    this.#server.close();
    for (const link of this.#links) link.close();
    for (const socket of this.#incoming) socket.destroy();
  }

  #checkAddresses(addresses: readonly string[]): void {
    const remote = addresses.find((address) => !isLoopback(address));
    if (this.#options.credentials === undefined && remote !== undefined)
      throw new SetupError(`cannot use the address ${remote}: without TLS, only loopback addresses are allowed`);
  }

  #addLinks(): void {
    for (const [id, { name }] of this.#options.cluster.nodes.entries()) {
      const connect = (onReady: () => void): net.Socket => this.#connect(this.#options.cluster.nodes[id]!, onReady);
      this.#links[id] ??= new OutgoingLink({ ...this.#options, peer: name, connect });
    }
  }

  #connect(peer: ClusterNode, onReady: () => void): net.Socket {
    const secureContext = this.#context;
    const greet = (): void => {
      const { cluster, name } = this.#options;
      socket.write(Buffer.concat(frameOf({ protocol: PROTOCOL, clusterId: cluster.id, from: name, to: peer.name })));
      onReady();
    };
    const checkServerIdentity = (_host: string, certificate: tls.PeerCertificate): Error | undefined =>
      mismatchOf(certificate, peer);
    const address = parseAddress(peer.address);
    const socket: net.Socket =
      secureContext === undefined
        ? net.connect(address, greet)
        : tls.connect({ ...address, secureContext, checkServerIdentity, rejectUnauthorized: true }, greet);
    return socket;
  }

  #accept(socket: net.Socket): void {
    if (!this.#server.listening) return void socket.destroy();
    const { maxMessageBytes, onValue, metrics, log } = this.#options;
    let from: NodeId | undefined;
    const sendHeartbeat = (): void => void socket.write('.');
    const heartbeats = setInterval(sendHeartbeat, HEARTBEAT_MILLIS);
    const read = frameReader(maxMessageBytes, (frame) => {
      if (from !== undefined) return onValue(decode(frame), from);
      from = this.#identify(socket, decode(frame));
      sendHeartbeat();
    });
    this.#incoming.add(socket);
    socket.on('data', (bytes: Buffer) => {
      metrics.bytes('received', bytes.length);
      try {
        read(bytes);
      } catch (error) {
        log('warn', 'connection-refused', { address: socket.remoteAddress, reason: (error as Error).message });
        socket.destroy();
      }
    });
    // Errors can be ignored, because the sender will reconnect.
    socket.on('error', () => undefined);
    socket.on('close', () => {
      clearInterval(heartbeats);
      this.#incoming.delete(socket);
    });
    if (this.#isPaused) socket.pause();
  }

  /** Validates the handshake frame and returns the sender's ID. Throws if the sender isn't in this cluster. */
  #identify(socket: net.Socket, { protocol, clusterId, from, to }: any): NodeId {
    const { cluster, name } = this.#options;
    if (protocol !== PROTOCOL || to !== name)
      throw new Error(`got a ${protocol} handshake for node ${to}: expected ${PROTOCOL} for node ${name}`);
    if (clusterId !== cluster.id) throw new Error(`${from} has cluster id ${clusterId}: expected ${cluster.id}`);
    const id = nodeIdOf(cluster, from);
    const mismatch = socket instanceof tls.TLSSocket && mismatchOf(socket.getPeerCertificate(), cluster.nodes[id]!);
    if (mismatch instanceof Error) throw mismatch;
    return id;
  }
}

function mismatchOf({ subject }: tls.PeerCertificate, { name, role }: ClusterNode): Error | undefined {
  if (subject.CN !== name) return new Error(`the certificate is for ${String(subject.CN)}: expected ${name}`);
  if (subject.OU === role) return undefined;
  return new Error(`${name}'s certificate has the role ${String(subject.OU)}: expected ${role}`);
}
