/** Puts the values of the current run into a recorded request. */
import { decodePercents, type HttpReply, type HttpRequest } from './exchange.ts';
import { chosenPlaceOf, keyOf, type Link, type LinkedExchange } from './link.ts';
import { cookiesOf, offersOfReply, type Offer } from './offers.ts';
import { mapSlots } from './slots.ts';

/** The values of the requests that have replayed: by their number, and then by place. */
export type LiveValues = ReadonlyMap<number, ReadonlyMap<string, string>>;

export interface Changes {
  /** Replacements for values that the request has chosen. */
  readonly fresh?: ReadonlyMap<string, string>;
  /** Whether doubtful links count as no links. */
  readonly ignoresDoubtful?: boolean;
}

/** A value that the run lacks stays as recorded. */
export function bind({ request, links }: LinkedExchange, live: LiveValues, changes: Changes = {}): HttpRequest {
  const bound = mapSlots(request, (slot) => {
    const link = links.get(keyOf(slot));
    const isLinked = link !== undefined && !(link.isDoubtful && changes.ignoresDoubtful);
    return (isLinked ? valueOf(link, live) : changes.fresh?.get(slot.value)) ?? slot.value;
  });
  // Not every server decodes its cookies.
  const cookie = bound.headers['cookie']?.replaceAll(
    /(?<==)[^;]+/g,
    (text) => latestAt(spellingPlaceOf(text), live) ?? text,
  );
  return cookie === undefined ? bound : { ...bound, headers: { ...bound.headers, cookie } };
}

/** Returns the entry of `LiveValues` for a request that has replayed. */
export function valuesOf({ chosen }: LinkedExchange, reply: HttpReply, { fresh }: Changes = {}): Map<string, string> {
  return new Map([
    ...offersOfReply(reply),
    ...cookiesOf(reply.headers).map(([, text]): Offer => [spellingPlaceOf(text), text]),
    ...chosen.map(({ value }): Offer => [chosenPlaceOf(value), value]),
    ...Array.from(fresh ?? [], ([recorded, value]): Offer => [chosenPlaceOf(recorded), value]),
  ]);
}

/** Each reply may renew a cookie or an ETag, so another reply can replace one that was left out. */
function valueOf({ from, place }: Link, live: LiveValues): string | undefined {
  return (
    live.get(from)?.get(place) ?? (/^cookie\.|^header\.(?!location)/.test(place) ? latestAt(place, live) : undefined)
  );
}

export function latestAt(place: string, live: LiveValues): string | undefined {
  return [...live.values()].findLast((values) => values.has(place))?.get(place);
}

function spellingPlaceOf(cookie: string): string {
  return `spelling.${decodePercents(cookie)}`;
}
