/** Pairs a node's simulated sockets with its real server's connections, and passes bytes between them. */
import { databaseLoadOf } from '@barksim/services/internal';
import type { Endpoint } from '../supervised/relay-contract.ts';
import type { Receiver } from '../supervised/server-link.ts';
import type { ServerReply } from '../supervised/supervisor-messages.ts';
import type { JoinAttempts } from './join-attempts.ts';
import type { Session } from './protocol.ts';
import { EVENTS_PER_SESSION, type RelayedServer } from './relayed-server.ts';

/** A simulated socket, paired with one of the server's connections. */
interface Socket {
  readonly connection: number;
  /** Whether the socket was accepted on the client-facing port. */
  readonly isClient: boolean;
  readonly session?: Session | undefined;
}

export class ServerSockets {
  readonly #server: RelayedServer;
  readonly #joins: JoinAttempts;
  readonly #sockets = new Map<number, Socket>();
  readonly #closedSockets = new Set<number>();
  /** Clients that haven't been passed to the server yet. See `Protocol.waitsForClient`. */
  readonly #silentClients = new Map<number, Endpoint>();
  /** The connections whose output awaits an acknowledgement, by socket. */
  readonly #awaitedAcks = new Map<number, number>();
  readonly #openPorts = new Set<number>();
  #outboundCount = 0;

  constructor(server: RelayedServer, joins: JoinAttempts) {
    this.#server = server;
    this.#joins = joins;
  }

  /**
   * Opens a simulated port for each port that the server listens on. The client port stays closed until the server is
   * ready, but the others open immediately, since members may need them to form a cluster.
   */
  openNewPorts(isReady: boolean): void {
    for (const port of this.#server.link.ports) {
      if (this.#openPorts.has(port) || (port === this.#server.port && !isReady)) continue;
      this.#openPorts.add(port);
      this.#server.actions.push({ type: 'listen', port });
    }
  }

  accept(socket: number, port: number, peer: Endpoint): void {
    if (port !== this.#server.port) {
      const connection = this.#server.link.connect(this.#receiverOf(socket), port, peer);
      this.#sockets.set(socket, { connection, isClient: false });
    } else if (this.#server.protocol.waitsForClient === true) {
      this.#silentClients.set(socket, peer);
    } else {
      this.#openSession(socket, peer);
    }
  }

  connectOut(connection: number, peer: Endpoint): Receiver {
    this.#outboundCount += 1;
    const socket = -this.#outboundCount;
    this.#sockets.set(socket, { connection, isClient: false });
    this.#joins.noteConnecting(socket);
    this.#server.actions.push({ type: 'connect', socket, peer });
    return this.#receiverOf(socket);
  }

  establish(socket: number): void {
    const known = this.#sockets.get(socket);
    this.#joins.noteResult(socket, 'connected');
    if (known !== undefined) this.#server.link.establish(known.connection);
  }

  /** Frees the part of the server's send buffer that it has asked about. */
  acknowledge(socket: number): void {
    const connection = this.#awaitedAcks.get(socket);
    if (this.#awaitedAcks.delete(socket)) this.#server.link.acknowledge(connection!);
  }

  passBytes(socket: number, bytes: string): void {
    const peer = this.#silentClients.get(socket);
    if (this.#silentClients.delete(socket)) this.#openSession(socket, peer!);
    const known = this.#sockets.get(socket);
    if (known === undefined) return;
    if (known.isClient) this.#joins.noteClient();
    known.session?.fromClient?.(bytes);
    this.#server.link.send(known.connection, known.session?.adaptInput?.(bytes) ?? bytes);
  }

  /** Ends the server's input normally, or with the error `code`. */
  endInput(socket: number, code?: string): void {
    const known = this.#sockets.get(socket);
    if (known === undefined) return;
    this.#joins.noteResult(socket, 'refused');
    if (code !== undefined) this.#server.link.reset(known.connection, code);
    else this.#server.link.close(known.connection);
  }

  close(socket: number): void {
    this.#closedSockets.add(socket);
    this.#silentClients.delete(socket);
    this.endInput(socket);
    this.#sockets.delete(socket);
    // A writer that waits for room has to wake up, to learn that its peer is gone.
    this.acknowledge(socket);
  }

  terminateSessions(): void {
    for (const { connection, isClient, session } of this.#sockets.values()) {
      if (!isClient) continue;
      this.#server.host.probe.sometimes('effect/terminated-sessions');
      if (session?.terminate === undefined) this.#server.link.close(connection);
      else session.terminate(connection);
    }
  }

  /** Passes on the resets and datagrams in a reply. */
  onReply(reply: ServerReply): void {
    for (const [socket, { connection }] of reply.resets ? this.#sockets : [])
      if (reply.resets!.includes(connection)) this.#server.actions.push({ type: 'reset', socket });
    for (const port of reply.receives ?? []) this.#server.actions.push({ type: 'receive', port });
    for (const datagram of reply.datagrams ?? []) {
      this.#server.moments.noteOutput(datagram.port === this.#server.port, datagram.bytes);
      this.#server.actions.push({ ...datagram, type: 'datagram' });
    }
  }

  #openSession(socket: number, peer: Endpoint): void {
    const name = this.#server.host.nameOf(peer.address) ?? peer.address;
    if (databaseLoadOf(this.#server.host.probe).isFull) return this.#refuse(socket, name);
    this.#server.host.probe.countWork(EVENTS_PER_SESSION);
    const session = this.#server.protocol.openSession?.(name);
    const connection = this.#server.link.connect(this.#receiverOf(socket, session), this.#server.port, peer);
    this.#sockets.set(socket, { connection, isClient: true, session });
  }

  #refuse(socket: number, name: string): void {
    this.#server.host.probe.sometimes('effect/too-many-connections');
    this.#server.host.probe.note(`refuses a session from ${name}: too many connections`);
    const { refusal } = this.#server.protocol;
    if (refusal !== undefined) this.#server.actions.push({ type: 'send', socket, bytes: refusal });
    this.#server.actions.push({ type: 'close', socket });
  }

  #receiverOf(socket: number, session?: Session): Receiver {
    return {
      onData: (bytes, connection) => {
        // This is the only way for a program that never reads to learn that its peer is gone.
        if (this.#closedSockets.delete(socket)) this.#server.link.reset(connection);
        this.#server.moments.noteOutput(this.#sockets.get(socket)?.isClient === true, bytes);
        session?.fromServer?.(bytes);
        this.#server.actions.push({ type: 'send', socket, bytes: session?.adaptOutput?.(bytes) ?? bytes });
      },
      onFilling: (connection) => {
        this.#awaitedAcks.set(socket, connection);
        this.#server.actions.push({ type: 'await-ack', socket });
      },
      onTimeouts: (timeouts) => void this.#server.actions.push({ type: 'set-timeouts', socket, timeouts }),
      onClose: (isAborted) => {
        session?.onClose?.();
        this.#server.actions.push({ type: isAborted ? 'abort' : 'close', socket });
      },
    };
  }
}
