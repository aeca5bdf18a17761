/** Extracts Raft messages from the datagrams and TCP segments that processes send. */
import { tryParseJson, type NarratedEvent } from '@barksim/sim-core';
import { Framer, JsonSplitter, PayloadReader, type Payload, type Splitter } from '@barksim/wire';
import { isSameData } from './same-data.ts';
import { findInvalidField, type ViewReader } from './view-reader.ts';
import type { RaftKitOptions, RaftMessageView, RaftPacket } from './views.ts';

/** A datagram or TCP segment. `bytes` holds one character per byte. */
export interface Sent {
  readonly type: string;
  readonly bytes?: string;
  readonly connection?: number;
  readonly attempt?: number;
  readonly to?: 'client' | 'server';
  readonly sequence?: number;
}

export interface FoundMessage {
  readonly message: RaftMessageView;
  /** The request that `message` replies to, if the transport pairs them up, as HTTP does. */
  readonly request: RaftMessageView | undefined;
}

interface Connection {
  readonly reader: PayloadReader;
  /** The next sequence number expected from each side. */
  readonly next: { client: number; server: number };
}

type PacketViews = Pick<ViewReader, 'nameOf' | 'frameLength' | 'messages' | 'refuse'>;

/** Reassembles messages from packets. Its state isn't saved, because processes don't support checkpoints. */
export class PacketReader {
  readonly #reader: PacketViews;
  readonly #createSplitter: () => Splitter;
  readonly #connections = new Map<string, Connection>();
  readonly #requests = new WeakMap<Payload, { packet: RaftPacket; message: RaftMessageView | undefined }>();
  readonly #memory = new Map<unknown, unknown>();

  constructor({ frameLength }: RaftKitOptions, reader: PacketViews) {
    this.#reader = reader;
    const refuse = (): never =>
      reader.refuse(
        'traffic between the nodes is neither HTTP nor JSON: set the `frameLength` option to split it into messages',
      );
    this.#createSplitter = () =>
      frameLength === undefined ? new JsonSplitter(refuse) : new Framer((bytes) => reader.frameLength(toBuffer(bytes)));
  }

  /** Consumes a packet and returns the Raft messages that it completes. */
  read(from: number, to: number, sent: Sent): FoundMessage[] {
    const route = { from: this.#reader.nameOf(from), to: this.#reader.nameOf(to), memory: this.#memory };
    if (sent.type === 'udp') {
      const messages = this.#reader.messages(toPacket({ type: 'udp', bytes: sent.bytes! }, route));
      return messages.map((message) => ({ message, request: undefined }));
    }
    return this.#readSegment(from, to, sent).flatMap((payload) => {
      const request = payload.request && this.#requests.get(payload.request);
      const packet = { ...toPacket(payload, route), request: request?.packet };
      // An HTTP error page isn't a Raft message.
      if (packet.status! >= 400 && packet.json === undefined) return [];
      const messages = this.#reader.messages(packet);
      // In a batch, we can't tell which request a reply belongs to.
      const isSingle = messages.length === 1;
      this.#requests.set(payload, { packet, message: isSingle ? messages[0] : undefined });
      return messages.map((message) => ({ message, request: isSingle ? request?.message : undefined }));
    });
  }

  #readSegment(from: number, to: number, sent: Sent): Payload[] {
    if (sent.type !== 'data' && sent.type !== 'fin') return [];
    const side = sent.to === 'server' ? 'client' : 'server';
    const key = `${side === 'client' ? from : to} ${sent.connection} ${sent.attempt}`;
    if (!this.#connections.has(key))
      this.#connections.set(key, { reader: new PayloadReader(this.#createSplitter), next: { client: 0, server: 0 } });
    const { reader, next } = this.#connections.get(key)!;
    // Skip retransmissions.
    if (sent.sequence! < next[side]) return [];
    next[side] = sent.sequence! + 1;
    const payloads = reader.read(side, sent.bytes!);
    return sent.type === 'fin' && side === 'server' ? [...payloads, ...reader.close()] : payloads;
  }
}

export function isSegment(sent: Sent | undefined): boolean {
  return sent?.connection !== undefined && (sent.to === 'client' || sent.to === 'server');
}

/** Whether the message is a TCP segment or a UDP datagram. */
export function isPacket(sent: Sent): boolean {
  return isSegment(sent) || (sent.type === 'udp' && typeof sent.bytes === 'string');
}

/** Decodes Raft messages for failure reports. Pass it every event, as decoding a reply may require the request. */
export class MessageDescriber {
  readonly #kit: RaftKitOptions;
  /**
   * The decoded message in each packet, or undefined if identical packets were decoded differently. Keyed by packet
   * content, because re-executing a run creates new objects.
   */
  #views = new Map<string, RaftMessageView | undefined>();

  constructor(kit: RaftKitOptions) {
    this.#kit = kit;
  }

  follow({ node, nodeNames, lines, memory }: NarratedEvent): void {
    // Each narration starts with an empty memory.
    if (!memory.has(this)) memory.set(this, (this.#views = new Map()));
    if (!memory.has(this.#kit)) memory.set(this.#kit, lenientReader(this.#kit, nodeNames));
    for (const { kind, from, to, data } of lines) {
      if (kind !== 'send' || from !== node || !isPacket(data as Sent)) continue;
      const view = firstMessage(memory.get(this.#kit), nodeNames.indexOf(from), nodeNames.indexOf(to!), data as Sent);
      if (view === undefined) continue;
      const key = JSON.stringify(data);
      const isAmbiguous = this.#views.has(key) && !isSameData(this.#views.get(key), view);
      this.#views.set(key, isAmbiguous ? undefined : view);
    }
  }

  describe(sent: Sent): RaftMessageView | undefined {
    if (!isPacket(sent)) return [this.#kit.message!(sent)].flat()[0];
    // A packet sent before the story starts has to be decoded without context.
    return this.#views.get(JSON.stringify(sent)) ?? firstMessage(lenientReader(this.#kit, ['']), 0, 0, sent);
  }
}

function lenientReader(kit: RaftKitOptions, nodeNames: readonly string[]): PacketReader {
  return new PacketReader(kit, {
    nameOf: (node) => nodeNames[node]!,
    frameLength(bytes) {
      const length = kit.frameLength!(bytes);
      return length! >= 1 ? length : undefined;
    },
    messages: (packet) =>
      orNone(() => [kit.message!(packet)].flat().flatMap((view) => (view && !findInvalidField(view) ? view : []))),
    refuse(problem) {
      throw new Error(problem);
    },
  });
}

function firstMessage(reader: PacketReader, from: number, to: number, sent: Sent): RaftMessageView | undefined {
  return orNone(() => reader.read(from, to, sent))[0]?.message;
}

/** Returns an empty list if `read` throws. Decoding can fail harmlessly when a report starts in mid-connection. */
function orNone<Item>(read: () => Item[]): Item[] {
  try {
    return read();
  } catch {
    return [];
  }
}

function toPacket(
  { bytes, ...rest }: Pick<RaftPacket, 'type' | 'path' | 'status'> & { readonly bytes: string },
  route: Pick<RaftPacket, 'from' | 'to' | 'memory'>,
): RaftPacket {
  const buffer = toBuffer(bytes);
  return { ...rest, ...route, bytes: buffer, json: /^\s*[{[]/.test(bytes) ? tryParseJson(String(buffer)) : undefined };
}

/** Uses the global `Buffer`, since importing it would break this package in browsers, which never call this. */
function toBuffer(bytes: string): Uint8Array {
  return (globalThis as any).Buffer.from(bytes, 'latin1');
}
