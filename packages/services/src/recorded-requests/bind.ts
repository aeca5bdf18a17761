/** Substitutes values from the current run into a recorded request. */
import { decodePercents, type HttpReply, type HttpRequest } from './exchange.ts';
import { chosenPlaceOf, keyOf, type Link, type LinkedExchange } from './link.ts';
import { cookiesOf, extractFromReply, type ExtractedValue } from './extracted-values.ts';
import { mapSlots } from './slots.ts';

/** Values from replayed responses, keyed by request number and then by location, such as `body.user.id`. */
export type LiveValues = ReadonlyMap<number, ReadonlyMap<string, string>>;

export interface Changes {
  /** Replacements for values that the client made up, such as a new user name. */
  readonly fresh?: ReadonlyMap<string, string>;
  /**
   * A request value that also appeared in an earlier response is normally replaced with this run's value. If this is
   * set, it is left as recorded when that match may be a coincidence.
   */
  readonly ignoresDoubtful?: boolean;
}

/** Replaces the tokens and ids in a recorded request with their values from this run, wherever those are known. */
export function bind({ request, links }: LinkedExchange, live: LiveValues, changes: Changes = {}): HttpRequest {
  const bound = mapSlots(request, (slot) => {
    const link = links.get(keyOf(slot));
    const isLinked = link !== undefined && !(link.isDoubtful && changes.ignoresDoubtful);
    return (isLinked ? valueOf(link, live) : changes.fresh?.get(slot.value)) ?? slot.value;
  });
  // Send cookies exactly as the server encoded them, because not every server decodes them.
  const cookie = bound.headers['cookie']?.replaceAll(
    /([^=; ]+)=([^;]*)/g,
    (_, name, text) => `${latestAt(namePlaceOf(name), live) ?? name}=${latestAt(spellingPlaceOf(text), live) ?? text}`,
  );
  return cookie === undefined ? bound : { ...bound, headers: { ...bound.headers, cookie } };
}

/** Returns the `LiveValues` entry for a successfully replayed request. */
export function valuesOf(
  { chosen, reply: recorded }: LinkedExchange,
  reply: HttpReply,
  { fresh }: Changes = {},
): Map<string, string> {
  const names = matchGeneratedNames(recorded, reply);
  const cookies = cookiesOf(reply.headers).map(([name, text]) => `${names.get(name) ?? name}=${text}`);
  return new Map([
    ...extractFromReply({ ...reply, headers: { ...reply.headers, 'set-cookie': cookies.join('\n') } }),
    ...Array.from(names, ([name, recordedName]): ExtractedValue => [namePlaceOf(recordedName), name]),
    ...cookiesOf(reply.headers).map(([, text]): ExtractedValue => [spellingPlaceOf(text), text]),
    ...chosen.map(({ value }): ExtractedValue => [chosenPlaceOf(value), value]),
    ...Array.from(fresh ?? [], ([recorded, value]): ExtractedValue => [chosenPlaceOf(recorded), value]),
  ]);
}

/**
 * Maps generated cookie names in the replayed response to their counterparts in the recording. Names that appear in
 * only one of the two responses are paired up in order, provided that they have the same length.
 */
function matchGeneratedNames(recorded: HttpReply, live: HttpReply): Map<string, string> {
  const recordedNames = cookieNamesOf(recorded);
  const liveNames = cookieNamesOf(live);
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

/** Returns this run's version of a value from an earlier response. Cookies and ETags fall back to the latest seen. */
function valueOf({ from, place }: Link, live: LiveValues): string | undefined {
  const isRenewable = /^cookie\.|^header\.(?!location)/.test(place);
  return live.get(from)?.get(place) ?? (isRenewable ? latestAt(place, live) : undefined);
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
