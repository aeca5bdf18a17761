/** Runs the steps of `recordedRequests` in the test process, and reports the requests that do not replay. */
import { findMachine, type Guest, type ProcessState } from '@barksim/processes';
import { isSuccess, isWriteRoute, mayBeSuccess, servedRouteOf } from '@barksim/wire';
import { isSameOutcome, type HttpReply } from '../recorded-requests/exchange.ts';
import { explain, hasLogin, isDenied } from '../recorded-requests/explain.ts';
import type { LinkedExchange } from '../recorded-requests/link.ts';
import { findUnexercised, readOpenApi, type ApiRoutes } from '../recorded-requests/open-api.ts';
import { Player, type Client } from '../recorded-requests/player.ts';
import type { RecordedStep } from '../recorded-requests/recorded-requests.ts';
import type { Recording } from '../recorded-requests/recording.ts';
import type { PlannedStep } from '../workload/planned-steps.ts';
import type { TesterOptions } from '../workload/test-contract.ts';
import type { StepContext } from '../workload/test-options.ts';

/** Ends a step whose request has not succeeded. */
export const REFUSED = new Error('the recorded request has not succeeded');

export class Replay {
  readonly #guest: Guest;
  readonly #options: TesterOptions;
  readonly #sleep: Client['sleep'];
  readonly #players = new Map<Recording, Player>();
  /** The variables that have been found, by host and name. Their process may be down later. */
  readonly #variables = new Map<string, string>();
  /** By step, and then by reason: the numbers of the requests that have not replayed in their order. */
  readonly #problems = new Map<string, Map<string, number[]>>();

  constructor(guest: Guest, options: TesterOptions, sleep: Client['sleep']) {
    this.#guest = guest;
    this.#options = options;
    this.#sleep = sleep;
  }

  /** See `Workload.unreplayed`. */
  get unreplayed(): Record<string, readonly number[]> {
    const found = [...this.#problems].map(([name, reasons]) => [name, [...reasons.values()].flat()]);
    return { ...this.#options.unreplayed, ...Object.fromEntries(found) };
  }

  async runStep(
    { recording, exchanges }: RecordedStep,
    { name, request }: PlannedStep,
    context: StepContext,
  ): Promise<void> {
    const { random, attempt } = context;
    const player = this.#players.get(recording) ?? new Player(recording);
    this.#players.set(recording, player);
    const findVariable = (variable: string): string | undefined => this.#findVariable(recording, variable);
    const client = { fetch: this.#guest.globals!.fetch, sleep: this.#sleep, random, findVariable };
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

  /** Call this after the steps of the run without faults. `requested` has the kinds of the calls that have succeeded. */
  async report(requested: readonly string[]): Promise<void> {
    for (const [name, reasons] of this.#problems) {
      const sentences = [...reasons].map(([reason, numbers]) => describeRequests(numbers, reason));
      if (this.#options.mustSucceed.includes(name)) this.#warn(`${name} does not replay`, sentences.join(' '));
    }
    for (const recording of this.#players.keys()) {
      const api = recording.api ?? (await this.#fetchApi(recording));
      const routes = api === undefined ? [] : findUnexercised(api, [...new Set(requested.map(servedRouteOf))]);
      for (const route of routes) this.#guest.probe.count({ unexercised: { [route]: 1 } });
    }
  }

  async #playInOrder(name: string, exchange: LinkedExchange, player: Player, client: Client): Promise<void> {
    const { number, route, hasWritten } = exchange;
    const { problem, needsLogin = hasLogin(exchange) } = await this.#try(exchange, player, client);
    if (isWriteRoute(route)) {
      const reason = problem ?? describeUnconfirmed(exchange);
      const outcome = reason === undefined ? 'ok' : describeRequests([number], reason);
      this.#guest.probe.count({
        recordedWrites: { [needsLogin && hasWritten ? 'behindLogin' : 'others']: { [name]: { [outcome]: 1 } } },
      });
    }
    if (problem !== undefined) this.#noteProblem(name, number, problem);
    if (problem !== undefined || !mayBeSuccess(exchange.reply)) throw REFUSED;
  }

  /** Looks at the service of the recording, and then at all nodes, because the service may be behind a proxy. */
  #findVariable({ origin }: Recording, name: string): string | undefined {
    const { options, probe } = this.#guest;
    const key = `${origin} ${name}`;
    const value =
      this.#variables.get(key) ??
      [options.hostNames.indexOf(new URL(origin).hostname), ...options.hostNames.keys()]
        .flatMap((node) => (node < 0 ? [] : (findMachine(probe.stateOf(node) as ProcessState)?.lives ?? [])))
        .map(({ guest }) => guest.process.env[name])
        .find((each) => each !== undefined);
    if (value !== undefined) this.#variables.set(key, value);
    return value;
  }

  #noteProblem(name: string, number: number, problem: string): void {
    const reasons = this.#problems.get(name) ?? new Map<string, number[]>();
    this.#problems.set(name, reasons.set(problem, [...(reasons.get(problem) ?? []), number]));
  }

  async #try(
    exchange: LinkedExchange,
    player: Player,
    client: Client,
  ): Promise<{ problem?: string; needsLogin?: boolean }> {
    const { status } = exchange.reply;
    if (status >= 500) return { problem: `is not sent, because it has status ${status} in the recording` };
    try {
      const reply = await player.playInOrder(exchange, client);
      if (isSameOutcome(exchange.reply, reply)) return {};
      return {
        problem: explain(exchange, reply, player.live, { ...client, mask: this.#guest.mask }),
        needsLogin: hasLogin(exchange) || isDenied(reply),
      };
    } catch (error) {
      return { problem: this.#describe(error) };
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
        `${openApi} is no OpenAPI document`,
        `Its status is ${response!.status}. The option \`openApi\` needs JSON or YAML with \`paths\`.`,
      );
    return api;
  }

  #describe(error: unknown): string {
    return `fails with ${this.#guest.mask(String((error as Error).cause ?? error))}`;
  }

  /** Warns before the first fault. The service may have broken down or have a race, or the request may work only once. */
  #warnOfRepeat(name: string, { number }: LinkedExchange, problem: string, how = 'again'): void {
    if (this.#guest.probe.isUndisturbed() && this.#options.mustSucceed.includes(name))
      this.#warn(
        `${name} fails when it is sent ${how}`,
        `Request ${number} has replayed, but ${problem} when it is sent ${how}.`,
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

/** Returns why a write that has replayed does not count, or undefined. */
function describeUnconfirmed({ reply }: LinkedExchange): string | undefined {
  if (isSuccess(reply)) return undefined;
  return mayBeSuccess(reply)
    ? 'only redirects, as a refused form does too: check its effect in `finalCheck`'
    : 'is refused, as in the recording';
}

function describeRequests([first, ...others]: readonly number[], reason: string): string {
  return `Request ${first}${others.length === 0 ? '' : ` (also ${others.join(', ')})`} ${reason}.`;
}
