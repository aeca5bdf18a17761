/** Replays a recording's requests during one run, and remembers the values in the responses. */
import { MILLISECOND, SECOND, type Micros, type RandomStream } from '@barksim/sim-core';
import { mayBeSuccess } from '@barksim/wire';
import { bind, latestAt, valuesOf, type Changes, type LiveValues } from './bind.ts';
import { collectHeaders, isSameOutcome, parseJson, type HttpReply, type HttpRequest, type Mail } from './exchange.ts';
import { freshValue, uniquenessOf, type Uniqueness } from './fresh-values.ts';
import { chosenPlaceOf, type LinkedExchange } from './link.ts';
import { extractFromMail, type ExtractedValue } from './extracted-values.ts';
import type { Recording } from './recording.ts';
import { restoreRequest, restoreText, type FindVariable } from './stand-ins.ts';

/** The network, timer and random functions of the workload step that is replaying a request. */
export interface Client {
  readonly fetch: typeof fetch;
  readonly sleep: (micros: Micros) => Promise<void>;
  readonly random: RandomStream;
  readonly findVariable: FindVariable;
  /** Called with the failed response when a request is sent twice concurrently and only one copy succeeds. */
  readonly onLostRace?: (reply: HttpReply) => void;
}

type Values = Map<number, ReadonlyMap<string, string>>;

interface Variant {
  readonly renews: readonly Uniqueness[];
  readonly ignoresDoubtful: boolean;
}

interface Form {
  readonly variant: Variant;
  readonly changes: Changes;
  readonly request: HttpRequest;
}

interface Tried {
  readonly form: Form;
  readonly reply: HttpReply;
}

/** A rejected request is retried with each of these variants, skipping any that wouldn't change it. */
const VARIANTS: readonly Variant[] = [false, true].flatMap((ignoresDoubtful): Variant[] => [
  { renews: [], ignoresDoubtful },
  { renews: ['account'], ignoresDoubtful },
  { renews: ['account', 'name'], ignoresDoubtful },
  { renews: ['account', 'name', 'code'], ignoresDoubtful },
]);
/** Probability that a write is sent twice concurrently, in parts per million. */
const TWICE_PPM = 250_000;
const MAIL_PAUSES: readonly Micros[] = [0, 100 * MILLISECOND, SECOND, 4 * SECOND];

export class Player {
  readonly #recording: Recording;
  /** The tokens and ids received in this run. All steps share them, so they use the same rows and rarely log in. */
  live: Values = new Map();
  /** The variant of each route's request that last succeeded, such as the one with a newly generated account name. */
  readonly #variants = new Map<string, Variant>();
  readonly #sent = new Set<LinkedExchange>();

  constructor(recording: Recording) {
    this.#recording = recording;
  }

  /** Sends just this request, assuming that all earlier requests in the recording were already replayed. */
  playInOrder(exchange: LinkedExchange, client: Client): Promise<HttpReply> {
    return this.#play(exchange, this.live, client);
  }

  /**
   * Sends any prerequisite requests (such as a login) whose results we don't have yet, and then the request itself. If
   * that fails, it tries once more with all prerequisites, because a logout, delete or crash may have invalidated the
   * known values. Returns the last response, or undefined if a prerequisite failed.
   */
  async playAlone(target: LinkedExchange, client: Client, mayOverlap: boolean): Promise<HttpReply | undefined> {
    const { prerequisites } = this.#recording;
    const copies = target.hasWritten && mayOverlap && client.random.chance(TWICE_PPM) ? 2 : 1;
    const live = new Map(this.live);
    const playAfter = async (earlier: readonly LinkedExchange[], reuses: boolean): Promise<HttpReply | undefined> => {
      for (const each of earlier) {
        if (reuses && live.has(each.number)) continue;
        const { status } = await this.#play(each, live, client);
        if (status >= 500 && !live.has(each.number) && prerequisites.dependsOn(target.number, each.number))
          return undefined;
      }
      this.live = new Map(live);
      const isKnown = live.has(target.number);
      const reply = await this.#play(target, live, client, copies);
      if (!isKnown) this.live = new Map(live);
      return reply;
    };
    const first = await playAfter(prerequisites.linkedTo(target), true);
    if (first !== undefined && isSameOutcome(target.reply, first)) return first;
    return playAfter(prerequisites.relatedTo(target), false);
  }

  /**
   * Sends a request. If the outcome matches the recording, stores the resulting ids and tokens in `live`, and removes
   * those of the requests that depend on this one, since they are now out of date.
   */
  async #play(exchange: LinkedExchange, live: Values, client: Client, copies = 1): Promise<HttpReply> {
    const needsMails = this.#recording.mailSources.has(exchange.number);
    const mailsBefore = needsMails ? (await this.#readMails(client)).length : 0;
    const { reply, form } = await this.#sendForms(exchange, this.#formsOf(exchange, live, client), client, copies);
    if (!isSameOutcome(exchange.reply, reply)) return reply;
    if (mayBeSuccess(reply)) this.#variants.set(exchange.route, form.variant);
    const values = valuesOf(exchange, reply, form.changes);
    for (const number of live.keys())
      if (number === exchange.number || this.#recording.prerequisites.dependsOn(number, exchange.number))
        live.delete(number);
    live.set(exchange.number, values);
    if (needsMails)
      for (const extracted of await this.#awaitMails(exchange, live, client, mailsBefore)) values.set(...extracted);
    return reply;
  }

  /**
   * Sends each variant of a request until one succeeds or fails the way it did in the recording. If none does, returns
   * the first variant and its response.
   */
  async #sendForms(exchange: LinkedExchange, forms: readonly Form[], client: Client, copies: number): Promise<Tried> {
    const failed: Tried[] = [];
    for (const form of forms) {
      const replies = await Promise.all(Array.from({ length: copies }, () => this.#send(form.request, client)));
      const reply = replies.find((each) => isSameOutcome(exchange.reply, each));
      const other = replies.find((each) => !isSameOutcome(exchange.reply, each));
      if (reply !== undefined && other !== undefined) client.onLostRace?.(other);
      if (reply !== undefined) return { form, reply };
      failed.push({ form, reply: replies[0]! });
    }
    const { form, reply } = failed[0]!;
    // A made-up value can cause a 5xx. If that were the route's last response, it would violate `process/recovers`.
    const endsWorse = reply.status < 500 && failed.at(-1)!.reply.status >= 500;
    return { form, reply: endsWorse ? await this.#send(form.request, client) : reply };
  }

  /** Returns the distinct variants of a request, in the order they should be tried. */
  #formsOf(exchange: LinkedExchange, live: LiveValues, { random }: Client): Form[] {
    const { chosen, linkedAccounts, route, reply } = exchange;
    const isRepeated = this.#sent.has(exchange);
    this.#sent.add(exchange);
    const replacements = [...chosen, ...linkedAccounts].map((slot) => ({
      slot,
      value: freshValue(slot.value, random),
    }));
    const preferred = (isRepeated ? this.#variants.get(route) : undefined) ?? VARIANTS[0]!;
    const forms = (mayBeSuccess(reply) ? [preferred, ...VARIANTS] : [VARIANTS[0]!]).map((variant) => {
      const kinds = isRepeated ? [...variant.renews, 'key'] : variant.renews;
      const renewed = replacements.filter(
        ({ slot }) => kinds.includes(uniquenessOf(slot)!) && (variant.ignoresDoubtful || chosen.includes(slot)),
      );
      const changes = { ...variant, fresh: new Map(renewed.map(({ slot, value }) => [slot.value, value])) };
      return { variant, changes, request: bind(exchange, live, changes) };
    });
    const texts = forms.map(({ request }) => JSON.stringify(request));
    return forms.filter((_, at) => texts.indexOf(texts[at]!) === at);
  }

  async #send(request: HttpRequest, client: Client): Promise<HttpReply> {
    const { method, target, headers, body, encoding } = restoreRequest(request, client.findVariable);
    const hasBody = body !== '' && method !== 'GET' && method !== 'HEAD';
    const response = await client.fetch(this.#recording.options.baseUrl.replace(/\/$/, '') + target, {
      method,
      headers,
      redirect: 'manual',
      ...(hasBody && { body: Buffer.from(body, encoding) }),
    });
    return { status: response.status, headers: collectHeaders(response.headers), body: await response.text() };
  }

  /**
   * Waits for the emails that a request sends, and extracts their tokens. The last attempt also accepts older emails,
   * because the recording may have attributed a delayed email to the wrong request.
   */
  async #awaitMails(
    { mails }: LinkedExchange,
    live: LiveValues,
    client: Client,
    countBefore: number,
  ): Promise<ExtractedValue[]> {
    let found: (Mail | undefined)[] = [];
    for (const pauseMicros of MAIL_PAUSES) {
      await client.sleep(pauseMicros);
      const arrived = (await this.#readMails(client)).slice(pauseMicros === MAIL_PAUSES.at(-1) ? 0 : countBefore);
      found = mails.map((mail) => findMail(mail, arrived, live, client));
      if (!found.includes(undefined) && new Set(found).size === mails.length) break;
    }
    return found.flatMap((mail, position) => (mail === undefined ? [] : extractFromMail(mail, position)));
  }

  /** Fetches all emails. Ignores errors, so that requests are still sent while the mail server is down. */
  async #readMails(client: Client): Promise<Mail[]> {
    const text = client.fetch(this.#recording.options.mails!).then((response) => response.text());
    const mails = parseJson(await text.catch(() => ''));
    return Array.isArray(mails) ? mails : [];
  }
}

function findMail(
  { to: [recorded = ''], subject }: Mail,
  arrived: readonly Mail[],
  live: LiveValues,
  { findVariable }: Client,
): Mail | undefined {
  const address = restoreText(latestAt(chosenPlaceOf(recorded), live) ?? recorded, findVariable).toLowerCase();
  const received = arrived.filter(({ to }) => to.some((each) => each.toLowerCase() === address));
  return received.findLast((mail) => mail.subject === subject) ?? received.at(-1);
}
