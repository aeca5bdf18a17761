/** Finds the values that each recorded request copied from an earlier response, email or write. */
import { isWriteRoute, mayBeSuccess } from '@barksim/wire';
import type { Exchange } from './exchange.ts';
import { uniquenessOf } from './fresh-values.ts';
import { extractFromMail, extractFromReply, type ExtractedValue } from './extracted-values.ts';
import { routeOf } from './routes.ts';
import { slotsOf, type Slot } from './slots.ts';

export interface Link {
  /** The HAR entry number of the earlier request that the value came from. */
  readonly from: number;
  /**
   * Where the value appeared in the earlier request or its response, such as `body.user.id`. For a value that the
   * client made up, this is `chosen.` followed by the value.
   */
  readonly place: string;
  /**
   * Set if the value may not really come from the earlier request, even though the two are equal. This applies to a
   * small number in an unrelated field, and to a user name or email address in a request that writes data.
   */
  readonly isDoubtful?: true;
}

export interface LinkedExchange extends Exchange {
  readonly route: string;
  /** Whether this is a write that succeeded in the recording. */
  readonly hasWritten: boolean;
  /** Where the request's values came from, keyed by `keyOf(slot)`. */
  readonly links: ReadonlyMap<string, Link>;
  /** The values that the client made up for this write, such as a new account's email address. */
  readonly chosen: readonly Slot[];
  /** User names and email addresses in this write that also appeared in an earlier request or response. */
  readonly linkedAccounts: readonly Slot[];
}

interface Source extends Link {
  readonly route: string;
  /** If the value is a small number, the kind of thing that it identifies, such as `order`. Otherwise empty. */
  readonly subject: string;
}

const SMALL_NUMBER = /^\d{1,5}$/;
const ID_NAME = /(?:^|[_.-])(?:ids?|pk)$|I[dD]s?$|(?<=[vV]ersion|[nN]umber)$/;
const WRAPPER = /^(body|data|result|json|items|rows|node|edges|header|location|url)$/;
/** Matches values that are usually constants, such as `pending`. */
const WORD = /^(?:[A-Z]?[a-z_]{0,15}|[A-Z_]{1,15}|[\d.-]{1,5})$|\s/;

export function keyOf({ part, name, value }: Slot): string {
  return `${part} ${name} ${value}`;
}

export function chosenPlaceOf(value: string): string {
  return `chosen.${value}`;
}

export function isFromMail({ place }: Link): boolean {
  return place.startsWith('mail.');
}

export function link(exchanges: readonly Exchange[]): LinkedExchange[] {
  const linker = new Linker();
  return exchanges.map((exchange) => linker.add(exchange));
}

class Linker {
  /** The sources of each value, oldest first. */
  readonly #sources = new Map<string, Source[]>();
  /** Every value sent so far. A response that contains one of these is only echoing it. */
  readonly #sent = new Set<string>();
  /** The URL path segments known to be literals (like `orders`) rather than parameters, stored as `keyOf(slot)`. */
  readonly #fixed = new Set<string>();

  add(exchange: Exchange): LinkedExchange {
    const { number: from, request, reply, mails } = exchange;
    const route = routeOf(request, (slot) => this.#find(slot, '') !== undefined);
    const hasWritten = isWriteRoute(route) && mayBeSuccess(reply);
    const slots = slotsOf(request);
    const links = new Map<string, Source>();
    const chosen = [] as Slot[];
    for (const slot of slots) {
      const source = this.#find(slot, route);
      // Tests that empty their database create the same account again.
      const isChosenAgain = source?.route === route && source.place === chosenPlaceOf(slot.value);
      if (hasWritten && (source === undefined || isChosenAgain) && uniquenessOf(slot) !== undefined) chosen.push(slot);
      else if (source !== undefined) links.set(keyOf(slot), source);
      else if (slot.part === 'path' && WORD.test(slot.value) && !/\d/.test(slot.value)) this.#fixed.add(keyOf(slot));
      this.#sent.add(slot.value);
    }
    for (const { value } of chosen) this.#remember(value, { from, place: chosenPlaceOf(value), route, subject: '' });
    const linkedAccounts = slots.filter(
      (slot) => hasWritten && links.has(keyOf(slot)) && uniquenessOf(slot) === 'account',
    );
    for (const key of linkedAccounts.map(keyOf)) links.set(key, { ...links.get(key)!, isDoubtful: true });
    const linked = { ...exchange, route, hasWritten, links, chosen, linkedAccounts };
    for (const extracted of new Map([...extractFromReply(reply), ...mails.flatMap(extractFromMail)]))
      this.#addSource(extracted, linked, slots);
    return linked;
  }

  #find(slot: Slot, route: string): Source | undefined {
    const { part, name, value } = slot;
    const sources = this.#fixed.has(keyOf(slot)) ? [] : (this.#sources.get(value) ?? []);
    if (!SMALL_NUMBER.test(value)) return sources.at(-1);
    if (part !== 'path' && name !== 'if-match' && !ID_NAME.test(name)) return sources.findLast(isFromMail);
    const words = wordsOf(name.replace(ID_NAME, '') || lastNameOf(route));
    const named = sources.findLast(({ subject }) => subject.split(' ').some((word) => words.includes(word)));
    return named ?? (sources.length === 0 ? undefined : { ...sources.at(-1)!, isDoubtful: true });
  }

  #addSource(
    [place, value]: ExtractedValue,
    { number: from, route, hasWritten }: LinkedExchange,
    slots: readonly Slot[],
  ): void {
    if (!canIdentify(place, value)) return;
    const isNumber = SMALL_NUMBER.test(value);
    const subject = isNumber ? subjectOf(place, route) : '';
    const known = this.#sources.get(value)?.findLast((each) => each.subject === subject);
    const isRepeated = (): boolean =>
      slots.some((slot) => slot.value === value && (!isNumber || this.#find(slot, route) === known));
    const isSource =
      known === undefined
        ? isNumber || !this.#sent.has(value)
        : hasWritten && known.route === route && known.place === place && !isRepeated();
    if (isSource) this.#remember(value, { from, place, route, subject });
  }

  #remember(value: string, source: Source): void {
    this.#sources.set(value, [...(this.#sources.get(value) ?? []), source]);
  }
}

function canIdentify(place: string, value: string): boolean {
  const field = place.replace(/(\.\d+)+$/, '');
  if (place.startsWith('mail.')) return /^[\dA-Z]{4,}$/.test(value) || !WORD.test(value);
  if (SMALL_NUMBER.test(value)) return ID_NAME.test(field) || /^body$|(location\.url|etag)$/.test(field);
  return (
    value !== '' && (!WORD.test(value) || /^cookie\.(?!.*\.url$)|(id|slug|token|key|code|etag|csrf)$/i.test(field))
  );
}

/**
 * Guesses what kind of thing an id refers to: `author` for `body.authorId` and `body.author.id`, and `order` for
 * `body.id` of `POST /orders`.
 */
function subjectOf(place: string, route: string): string {
  const names = place
    .replaceAll(/\.\d+\b/g, '')
    .replace(ID_NAME, '')
    .split('.');
  return wordsOf(names.findLast((name) => !WRAPPER.test(name)) ?? lastNameOf(route)).join(' ');
}

function lastNameOf(route: string): string {
  return /([\w.-]+)[/*]*$/.exec(route)?.[1] ?? '';
}

/** Splits a name into word stems, so that singular and plural forms match. */
function wordsOf(name: string): string[] {
  return (name.match(/[A-Z]?[a-z]+/g) ?? []).map((word) => word.toLowerCase().replace(/(ies|y|s*e?s?)$/, ''));
}
