/** Runs `recordedRequests` steps in the test process, and reports requests that fail to replay. */
import { findMachine, type Guest, type ProcessState } from '@barksim/processes';
import { isSuccess, mayBeSuccess, servedRouteOf } from '@barksim/wire';
import { isSameOutcome, type HttpReply } from '../recorded-requests/exchange.ts';
import { explain } from '../recorded-requests/explain.ts';
import type { LinkedExchange } from '../recorded-requests/link.ts';
import { findUnexercised, readOpenApi, type ApiRoutes } from '../recorded-requests/open-api.ts';
import { Player, type Client } from '../recorded-requests/player.ts';
import type { RecordedStep } from '../recorded-requests/recorded-requests.ts';
import type { Recording } from '../recorded-requests/recording.ts';
import { sleep } from '../watch/waiting.ts';
import type { PlannedStep } from '../workload/planned-steps.ts';
import type { TesterOptions } from '../workload/test-contract.ts';
import type { StepContext } from '../workload/test-options.ts';

/** Thrown to end a step whose request failed. */
export const REFUSED = new Error('the recorded request did not succeed');

const ONLY_REDIRECTS = 'gets a redirect, as it did when recorded, but changes no data that barksim can see';
const IS_REFUSED = 'is refused, as in the recording';

type Reasons = Map<string, Map<string, number[]>>;

export class Replay {
  readonly #guest: Guest;
  readonly #options: TesterOptions;
  /** Whether a request in the current step got a redirect and also changed data. */
  readonly #hasStored: () => boolean;
  readonly #players = new Map<Recording, Player>();
  /** Environment variables found so far, keyed by origin and name. Cached because their process may go down. */
  readonly #variables = new Map<string, string>();
  /** The HAR entry numbers of requests that failed when replayed in recorded order, by step name and then reason. */
  readonly #problems: Reasons = new Map();
  /** Like `#problems`, but for requests that replayed correctly and whose recorded reply is an error or redirect. */
  readonly #refusals: Reasons = new Map();
  /** The steps in which at least one request succeeded when replayed in recorded order. */
  readonly #succeeded = new Set<string>();

  constructor(guest: Guest, options: TesterOptions, hasStored: () => boolean) {
    this.#guest = guest;
    this.#options = options;
    this.#hasStored = hasStored;
  }

  /** The HAR entry numbers of the requests that failed to replay, keyed by step name. */
  get unreplayed(): Record<string, readonly number[]> {
    const found = [...this.#problems].map(([name, reasons]) => [name, [...reasons.values()].flat()]);
    return { ...this.#options.unreplayed, ...Object.fromEntries(found) };
  }

  async runStep(step: RecordedStep | undefined, { name, request }: PlannedStep, context: StepContext): Promise<void> {
    if (step === undefined) {
      const reason = `The recording ${name} does not exist. To create it, run: barksim record -- npm start`;
      return this.#guest.probe.count({ steps: { [name]: { unreplayed: { [reason]: 1 } } } });
    }
    const { recording, exchanges } = step;
    const { random, attempt } = context;
    const player = this.#players.getOrInsertComputed(recording, () => new Player(recording));
    const findVariable = (variable: string): string | undefined => this.#findVariable(recording, variable);
    const client = { fetch: this.#guest.globals!.fetch, sleep: sleep.bind(null, this.#guest), random, findVariable };
    if (request !== undefined)
      return this.#playInOrder(name, random.pick(exchanges.filter(({ number }) => number === request)), player, client);
    const unreplayed = this.unreplayed[name] ?? [];
    const exchange = random.pick(
      exchanges.filter(({ number, reply }) => mayBeSuccess(reply) && !unreplayed.includes(number)),
    );
    const mayOverlap = this.#options.overlapsRequests === true;
    const onLostRace = ({ status }: HttpReply): void => {
      if (status >= 500) this.#warnOfRepeat(name, exchange, `gets status ${status}`, 'twice at once');
    };
    const reply = await attempt(() => player.playAlone(exchange, { ...client, onLostRace }, mayOverlap)).catch(
      (error) => {
        if (!this.#guest.probe.isUndisturbed()) throw error;
        this.#warnOfRepeat(name, exchange, this.#describe(error));
      },
    );
    if (reply && reply.status >= 500) this.#warnOfRepeat(name, exchange, `gets status ${reply.status}`);
    if (!reply || !isSameOutcome(exchange.reply, reply)) throw REFUSED;
  }

  /** Reports requests that failed to replay, and OpenAPI routes not in `requested`. Call this after the steps. */
  async report(requested: readonly string[]): Promise<void> {
    for (const name of new Set([...this.#problems.keys(), ...this.#refusals.keys()])) {
      const problems = describeReasons(this.#problems, name);
      if (!this.#succeeded.has(name))
        for (const sentence of problems.length > 0 ? problems : describeReasons(this.#refusals, name))
          this.#guest.probe.count({ steps: { [name]: { unreplayed: { [sentence]: 1 } } } });
      else if (problems.length > 0 && this.#options.mustSucceed.includes(name))
        this.#warn(`${name} does not always replay`, problems.join(' '));
    }
    for (const recording of this.#players.keys()) {
      const api = recording.api ?? (await this.#fetchApi(recording));
      const routes = api === undefined ? [] : findUnexercised(api, [...new Set(requested.map(servedRouteOf))]);
      for (const route of routes) this.#guest.probe.count({ unexercised: { [route]: 1 } });
    }
  }

  async #playInOrder(name: string, exchange: LinkedExchange, player: Player, client: Client): Promise<void> {
    const { number, reply } = exchange;
    const problem = await this.#try(exchange, player, client);
    if (problem !== undefined) addReason(this.#problems, name, problem, number);
    else if (isSuccess(reply) || (mayBeSuccess(reply) && this.#hasStored())) this.#succeeded.add(name);
    else addReason(this.#refusals, name, mayBeSuccess(reply) ? ONLY_REDIRECTS : IS_REFUSED, number);
    if (problem !== undefined || !mayBeSuccess(reply)) throw REFUSED;
  }

  /** Looks up an environment variable on the recording's host, then on all nodes, in case that host is a proxy. */
  #findVariable({ origin }: Recording, name: string): string | undefined {
    const { options, probe } = this.#guest;
    const key = `${origin} ${name}`;
    const value =
      this.#variables.get(key) ??
      [options.hostNames.indexOf(new URL(origin).hostname), ...options.hostNames.keys()]
        .flatMap((node) => (node < 0 ? [] : (findMachine(probe.stateOf(node) as ProcessState)?.guests ?? [])))
        .map((guest) => guest.process.env[name])
        .find((each) => each !== undefined);
    if (value !== undefined) this.#variables.set(key, value);
    return value;
  }

  /** Replays a request. Returns the reason if it fails. */
  async #try(exchange: LinkedExchange, player: Player, client: Client): Promise<string | undefined> {
    const { status } = exchange.reply;
    if (status >= 500) return `is not sent, because it got status ${status} in the recording`;
    try {
      const reply = await player.playInOrder(exchange, client);
      if (isSameOutcome(exchange.reply, reply)) return undefined;
      return explain(exchange, reply, player.live, { ...client, mask: this.#guest.mask });
    } catch (error) {
      return this.#describe(error);
    }
  }

  async #fetchApi({ origin, options: { openApi } }: Recording): Promise<ApiRoutes | undefined> {
    if (openApi === undefined) return undefined;
    // Other rules report a service that is down.
    const response = await this.#guest.globals!.fetch(origin + openApi).catch(() => undefined);
    const text = await response?.text().catch(() => undefined);
    if (text === undefined) return undefined;
    const api = readOpenApi(text);
    if (api === undefined)
      this.#warn(
        `${openApi} is not an OpenAPI document`,
        `Its status is ${response!.status}. The \`openApi\` option needs JSON or YAML with \`paths\`.`,
      );
    return api;
  }

  #describe(error: unknown): string {
    return `fails with ${this.#guest.mask(String((error as Error).cause ?? error))}`;
  }

  /**
   * Warns if a repeated request fails before any fault. That could be a bug or a race, or the request might only work
   * once.
   */
  #warnOfRepeat(name: string, { number }: LinkedExchange, problem: string, how = 'again'): void {
    if (this.#guest.probe.isUndisturbed() && this.#options.mustSucceed.includes(name))
      this.#warn(
        `${name} fails when it is sent ${how}`,
        `Request ${number} replayed once, but ${problem} when it is sent ${how}.`,
      );
  }

  #warn(subject: string, seen: string): void {
    this.#guest.probe.report({
      rule: 'steps/succeed',
      subject,
      expected: 'the recording replays',
      seen,
      isWarning: true,
    });
  }
}

function addReason(reasons: Reasons, step: string, reason: string, number: number): void {
  reasons.getOrInsert(step, new Map()).getOrInsert(reason, []).push(number);
}

function describeReasons(reasons: Reasons, step: string): string[] {
  return [...(reasons.get(step) ?? [])].map(
    ([reason, [first, ...others]]) =>
      `Request ${first}${others.length === 0 ? '' : ` (also ${others.join(', ')})`} ${reason}.`,
  );
}
