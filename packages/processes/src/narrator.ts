/** Describes the HTTP messages of processes, for the story of a failure. */
import { formatMicros, type Micros, type Narrator, type Sentence, type TraceLine } from '@barksim/sim-core';
import { findMessages, type MessageStart } from './http-text.ts';
import type { Data, Segment } from './tcp/segment.ts';
import type { Datagram } from './udp/udp-stack.ts';

/** A request, and whether the client has received its response. */
interface Exchange {
  /** Such as `POST /pay/7`. */
  readonly request: string;
  readonly client: string;
  readonly server: string;
  readonly sentAtMicros: Micros;
  readonly connection: number;
  /** 0 for HTTP/1. */
  readonly stream: number;
  /** Of the segment in which the request starts. */
  readonly sequence: number;
  /** The event in which it was sent, and later the one in which it arrived. */
  eventIndex: number;
  hasArrived: boolean;
  isOver: boolean;
  hasResponse: boolean;
}

/** The requests of all processes, in their order. */
type Memory = Map<'exchanges', Exchange[]>;

const MAX_SHOWN_BYTES = 140;

export const processNarrator: Narrator<unknown, Segment | Datagram> = {
  event({ node, hasBooted, header, lines, memory }) {
    if (hasBooted) return [{ text: `${node} restarts`, importance: 3 }];
    const exchanges = (memory as Memory).get('exchanges') ?? [];
    (memory as Memory).set('exchanges', exchanges);
    const facts = [
      ...(header.kind === 'message' ? describeReceived(header, exchanges) : []),
      ...lines.flatMap((line) => (line.kind === 'send' && line.from === node ? noteSent(line, exchanges) : [])),
    ];
    return facts.map((fact): Sentence => ({ text: `${node} ${fact}`, importance: 2 }));
  },
  message(sent) {
    if (sent.type === 'udp') return describeDatagram(sent);
    return startsIn(sent)[0]?.start ?? (sent.type === 'syn' ? 'connection request' : sent.type);
  },
  isRoutine: (sent) => sent.type === 'udp' || (sent.type !== 'syn' && startsIn(sent).length === 0),
};

/** Shows a datagram that is text, without the middle of a long one. */
function describeDatagram({ type, bytes }: Datagram): string {
  if (!/^[ -~]+$/.test(bytes)) return type;
  const half = MAX_SHOWN_BYTES / 2;
  return bytes.length <= MAX_SHOWN_BYTES ? bytes : `${bytes.slice(0, half)}…${bytes.slice(-half)}`;
}

/** Returns the HTTP messages that start in the segment. */
function startsIn(segment: Segment): MessageStart[] {
  return segment.type === 'data' ? findMessages(segment.bytes) : [];
}

function describeReceived({ i, from, data }: TraceLine, exchanges: readonly Exchange[]): string[] {
  const segment = data as Segment;
  if (segment.to === 'server') {
    // A segment can arrive twice.
    const arriving = exchanges.filter((each) => isSentIn(segment, each) && !each.hasArrived);
    return arriving.map((exchange) => {
      exchange.hasArrived = true;
      exchange.eventIndex = i;
      return `receives ${exchange.request} from ${from}${describeRetry(exchange, exchanges)}`;
    });
  }
  if (segment.type === 'rst' && segment.isRefused) return [`cannot connect to ${from}, which does not listen`];
  const responses = startsIn(segment).flatMap(({ start, stream }) => {
    const exchange = openExchanges(segment, exchanges).find((each) => each.stream === stream);
    if (exchange === undefined) return [];
    exchange.isOver = true;
    exchange.hasResponse = true;
    return [`receives ${start} from ${from} for ${exchange.request}`];
  });
  const losses = endExchanges(segment, exchanges).map(
    ({ request }) => `gets no response to ${request}, because ${from} has closed the connection`,
  );
  return [...responses, ...losses];
}

/** Names an earlier request of the same client that has no response. */
function describeRetry(retry: Exchange, exchanges: readonly Exchange[]): string {
  const { request, client, server, sentAtMicros } = retry;
  const earlier = exchanges.findLast(
    (each) =>
      each.request === request &&
      each.client === client &&
      each.server === server &&
      each.sentAtMicros < sentAtMicros &&
      !each.hasResponse,
  );
  return earlier === undefined ? '' : ` again; ${client} has no response to #${earlier.eventIndex}`;
}

/** Adds a new request to `exchanges`. Describes a client that does not wait for a response any longer. */
function noteSent({ i, from, to, atMicros, data }: TraceLine, exchanges: Exchange[]): string[] {
  const segment = data as Segment;
  if (segment.to !== 'server') return [];
  const isRepeated = exchanges.some((each) => isSentIn(segment, each));
  for (const { start, stream } of isRepeated ? [] : startsIn(segment)) {
    exchanges.push({
      request: start,
      client: from as string,
      server: to as string,
      sentAtMicros: atMicros,
      connection: segment.connection,
      stream,
      sequence: (segment as Data).sequence,
      eventIndex: i,
      hasArrived: false,
      isOver: false,
      hasResponse: false,
    });
  }
  return endExchanges(segment, exchanges).map(
    ({ request, sentAtMicros }) =>
      `gives up ${request} to ${to} after ${formatMicros(atMicros - sentAtMicros)} without a response`,
  );
}

function isSentIn(segment: Segment, { connection, sequence }: Exchange): boolean {
  return segment.type === 'data' && segment.connection === connection && segment.sequence === sequence;
}

/** Returns the requests on the connection of the segment that await a response, oldest first. */
function openExchanges({ connection }: Segment, exchanges: readonly Exchange[]): Exchange[] {
  return exchanges.filter((each) => each.connection === connection && !each.isOver);
}

/** Ends and returns the open requests if the segment closes their connection. */
function endExchanges(segment: Segment, exchanges: readonly Exchange[]): Exchange[] {
  const ended = segment.type === 'fin' || segment.type === 'rst' ? openExchanges(segment, exchanges) : [];
  for (const exchange of ended) exchange.isOver = true;
  return ended;
}
