/** A Kafka broker, alone in its cluster. */
import type { AddressInfo, Server } from 'node:net';
import { hostname } from 'node:os';
import { occurs, type ServerFailures } from '../process/failures.ts';
import type { InputBuffer } from '../process/input-buffer.ts';
import type { Persistence } from '../journal.ts';
import { listen, type Connection, type PortOptions, type Session } from '../process/listen.ts';
import { Broker } from './broker.ts';
import { int16, int32, MalformedRequest, nullableText, Reader, type Codec } from './codec.ts';
import { MESSAGES, NOT_LEADER_OR_FOLLOWER, UNSUPPORTED_VERSION, type MessageName } from './messages.ts';

export interface KafkaFailures extends ServerFailures {
  /** Share of the requests to produce or fetch that the broker refuses, as if another broker had become the leader. */
  readonly moveLeader?: number;
}

export interface KafkaSettings extends PortOptions {
  readonly persistence: Persistence;
  readonly failures?: KafkaFailures;
  /** The name under which clients reach the broker. Default: the name of the node. */
  readonly host?: string;
}

const NAMES = new Map(Object.entries(MESSAGES).map(([name, { key }]) => [key as number, name as MessageName]));

/** Versions of ApiVersions with the same request. Their response has another field at the end. */
const MAX_API_VERSIONS_VERSION = 2;

class KafkaSession implements Session {
  readonly #broker: Broker;
  readonly #connection: Connection;
  readonly #failures: KafkaFailures;
  #isBusy = false;

  constructor(broker: Broker, connection: Connection, failures: KafkaFailures) {
    this.#broker = broker;
    this.#connection = connection;
    this.#failures = failures;
  }

  onInput(input: InputBuffer): void {
    if (!this.#isBusy) void this.#handleRequests(input);
  }

  /** Handles one request after the other, as Kafka does for each connection. */
  async #handleRequests(input: InputBuffer): Promise<void> {
    this.#isBusy = true;
    for (;;) {
      const request = input.tryParse(() => {
        const length = input.read(4);
        return length && input.read(length.readInt32BE());
      });
      if (request === undefined) break;
      try {
        const response = await this.#respond(new Reader(request));
        if (response !== undefined) this.#connection.send(response);
      } catch (error) {
        if (!(error instanceof MalformedRequest)) throw error;
        this.#connection.close();
      }
    }
    this.#isBusy = false;
  }

  /** Returns undefined if the client wants no response. */
  async #respond(reader: Reader): Promise<Buffer | undefined> {
    const name = NAMES.get(int16.read(reader));
    const [version, correlationId] = [int16.read(reader), int32.read(reader)];
    const clientId = nullableText.read(reader) ?? '';
    // Clients ask for the versions first.
    if (name === undefined || (name !== 'apiVersions' && version !== MESSAGES[name].version))
      throw new MalformedRequest();
    const { request: requestType, response: responseType } = MESSAGES[name] as Record<
      'request' | 'response',
      Codec<any>
    >;
    const request = requestType.read(reader);
    const handle = this.#broker.handlers[name] as (request: any, clientId: string) => any;
    const hasMoved = (name === 'produce' || name === 'fetch') && occurs(this.#failures.moveLeader);
    const response = hasMoved ? refuse(name, request) : await handle(request, clientId);
    if (name === 'produce' && request.acks === 0) return undefined;

    const parts: Buffer[] = [];
    int32.write(correlationId, parts);
    const isTooNew = name === 'apiVersions' && version > MAX_API_VERSIONS_VERSION;
    responseType.write(isTooNew ? { ...response, error: UNSUPPORTED_VERSION } : response, parts);
    if (name === 'apiVersions' && version > 0 && !isTooNew) int32.write(0, parts);
    const body = Buffer.concat(parts);
    return Buffer.concat([lengthOf(body), body]);
  }
}

function lengthOf(body: Buffer): Buffer {
  const parts: Buffer[] = [];
  int32.write(body.length, parts);
  return parts[0]!;
}

/** The response of a broker that is not the leader. */
function refuse(name: 'produce' | 'fetch', request: any): object {
  const fields =
    name === 'produce'
      ? { baseOffset: -1, appendTime: -1 }
      : { highWatermark: -1, lastStableOffset: -1, abortedTransactions: [], records: Buffer.alloc(0) };
  const topics = request.topics.map(({ topic, partitions }: any) => ({
    topic,
    partitions: partitions.map(({ partition }: any) => ({ partition, error: NOT_LEADER_OR_FOLLOWER, ...fields })),
  }));
  return { topics, throttleMillis: 0 };
}

export function startKafka({ persistence, host = hostname(), failures = {}, ...options }: KafkaSettings): Server {
  const broker = new Broker(persistence, () => ({ host, port }));
  const server = listen({ ...options, failures }, (connection) => new KafkaSession(broker, connection, failures));
  let { port } = options;
  server.once('listening', () => ({ port } = server.address() as AddressInfo));
  return server;
}
