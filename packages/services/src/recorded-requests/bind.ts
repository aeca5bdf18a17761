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
    /([^=; ]+)=([^;]*)/g,
    (_, name, text) => `${latestAt(namePlaceOf(name), live) ?? name}=${latestAt(spellingPlaceOf(text), live) ?? text}`,
  );
  return cookie === undefined ? bound : { ...bound, headers: { ...bound.headers, cookie } };
}

/** Returns the entry of `LiveValues` for a request that has replayed. */
export function valuesOf(
  { chosen, reply: recorded }: LinkedExchange,
  reply: HttpReply,
  { fresh }: Changes = {},
): Map<string, string> {
  const names = matchGeneratedNames(recorded, reply);
  const cookies = cookiesOf(reply.headers).map(([name, text]) => `${names.get(name) ?? name}=${text}`);
  return new Map([
    ...offersOfReply({ ...reply, headers: { ...reply.headers, 'set-cookie': cookies.join('\n') } }),
    ...Array.from(names, ([name, recordedName]): Offer => [namePlaceOf(recordedName), name]),
    ...cookiesOf(reply.headers).map(([, text]): Offer => [spellingPlaceOf(text), text]),
    ...chosen.map(({ value }): Offer => [chosenPlaceOf(value), value]),
    ...Array.from(fresh ?? [], ([recorded, value]): Offer => [chosenPlaceOf(recorded), value]),
  ]);
}

/**
 * Returns the recorded names of cookies by their live names, where the two differ. Names that only one reply has match in
 * their order, if they have the same length.
 */
function matchGeneratedNames(recorded: HttpReply, live: HttpReply): Map<string, string> {
  const [recordedNames, liveNames] = [cookieNamesOf(recorded), cookieNamesOf(live)];
  const missing = recordedNames.filter((name) => !liveNames.includes(name));
  const names = new Map<string, string>();
  for (const name of liveNames.filter((each) => !recordedNames.includes(each))) {
    const at = missing.findIndex(({ length }) => length === name.length);
    if (at >= 0) names.set(name, missing.splice(at, 1)[0]!);
  }
  return names;
}

function cookieNamesOf({ headers }: HttpReply): string[] {
  return cookiesOf(headers).map(([name]) => name);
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

function namePlaceOf(recordedName: string): string {
  return `cookie-name.${recordedName}`;
}

function spellingPlaceOf(cookie: string): string {
  return `spelling.${decodePercents(cookie)}`;
}
