/**
 * Tracks what each step accomplishes in the `no-faults` run. Steps don't overlap in that run, so everything that
 * happens is attributed to the most recent step.
 *
 * A request succeeds if it gets a successful response, or if it gets a redirect and changes data. A refused request
 * never counts, even if it changes data, because logs and rate limiters record refusals too. For the same reason, a
 * redirect gets no credit for changing data that every read and refused request also changes, such as an access log.
 */
import type { Guest } from '@barksim/processes';
import type { Tested } from '@barksim/sim-core';
import { isSuccess, isWriteRoute, outcomeOfReply, type Call } from '@barksim/wire';
import { prepareSnapshots } from '../serial-runs/snapshots/read-snapshot.ts';
import { effectsOf } from '../watch/effects.ts';
import { watchedOf } from '../watch/watched-process.ts';
import { NO_REPLY, type StepActivity } from '../workload/planned-steps.ts';
import type { TesterOptions } from '../workload/test-contract.ts';
import { changesBetween, hasValueOf, listDatabases, readData, type StoredData } from './stored-data.ts';

const MAX_GIST_LENGTH = 160;
const UNKNOWN_ROUTE_STATUSES = [404, 405];

/** One call of a step. */
interface Turn {
  readonly step: string;
  readonly requests: Call[];
  readonly effectsBefore: number;
  /** The data before the step. Undefined if there is no need to find out whether this step writes. */
  readonly dataBefore: StoredData | undefined;
}

/**
 * Maps each requested route to 0 if it only got 404 or 405, and to 1 otherwise. The results are summed across seeds,
 * because a single run can't distinguish a mistyped path from missing data.
 */
export function countRoutes(responses: readonly { route: string; status: number }[]): NonNullable<Tested['routes']> {
  const routes: Record<string, number> = {};
  for (const { route, status } of responses) {
    if (outcomeOfReply({ status }) === 'undecided') continue;
    routes[route] ||= UNKNOWN_ROUTE_STATUSES.includes(status) ? 0 : 1;
  }
  return routes;
}

export class StepWatch {
  readonly #guest: Guest;
  readonly #options: TesterOptions;
  readonly #recorded: ReadonlySet<string>;
  readonly #turns: Turn[] = [];
  #current: Turn | undefined = undefined;
  /**
   * The latest request, and a snapshot of stored data from before it. Only set if its route, or any route that has
   * redirected, has yet to succeed.
   */
  #unproven: { readonly request: Call; readonly dataBefore: StoredData } | undefined = undefined;
  /** The tables and files changed by requests that got a redirect, keyed by route. */
  readonly #redirectChanges = new Map<string, string[]>();
  /** The tables and files that change on every read and refused request, such as an access log or a session table. */
  #routineChanges: string[] | undefined = undefined;
  /** The steps that have sent anything, or have changed a file. */
  readonly #active = new Set<string>();
  /** The steps that have changed a database. */
  readonly #writers = new Set<string>();
  /** The steps that have changed a file, sent an email or written to a stub. */
  readonly #otherWriters = new Set<string>();

  /** Call this before the setup, which may open connections that the steps use. */
  constructor(guest: Guest, options: TesterOptions) {
    this.#guest = guest;
    this.#options = options;
    this.#recorded = new Set(options.steps.flatMap(({ name, request }) => (request === undefined ? [] : [name])));
    prepareSnapshots(guest, { variant: 0, shiftsIds: false });
    watchedOf(guest).onRequest = (request) => this.#noteRequest(request);
  }

  begin(step: string): void {
    const data = this.#endTurn();
    const isKnown = this.#writers.has(step) || (this.#writers.size > 0 && !this.#mayWrite(step));
    const dataBefore = isKnown || this.#options.mustWrite.length === 0 ? undefined : (data ?? readData(this.#guest));
    this.#current = { step, requests: [], effectsBefore: this.#effectCount, dataBefore };
    this.#turns.push(this.#current);
  }

  /** Whether a redirected request in the current step changed data. */
  hasStored(): boolean {
    this.#settleRequest();
    return this.#current?.requests.some(({ kind }) => this.#stores(kind)) === true;
  }

  /** Returns the steps to retry, because one of their routes has never succeeded or last got a temporary error. */
  listUnproven(): string[] {
    this.#settleRequest();
    return this.#options.mustSucceed.filter((step) => this.#failingOf(step).length + this.#stalledOf(step).length > 0);
  }

  /** Counts each step's responses and writes, so that the `steps/succeed` and `writes/succeed` rules can check them. */
  finish(): void {
    const data = this.#endTurn();
    const { probe, mask } = this.#guest;
    const judgesWrites = this.#options.mustWrite.length > 0;
    const databases = judgesWrites ? listDatabases(this.#guest, data ?? readData(this.#guest)) : [];
    const ones = (names: readonly string[]): Record<string, number> =>
      Object.fromEntries(names.map((name) => [name, 1]));
    if (judgesWrites) probe.count({ databases: ones(databases) });
    for (const step of new Set(this.#turns.map((turn) => turn.step))) {
      const count = (activity: StepActivity): void => probe.count({ steps: { [step]: activity } });
      const requests = this.#requestsOf(step);
      // A path may contain a secret, as a webhook's does.
      const routes = mask(requests.map(({ kind }) => kind));
      for (const [at, request] of requests.entries())
        count({ responses: { [routes[at]!]: { [this.#describe(request)]: 1 } } });
      const succeeded = routes.filter((_, at) => this.#isSuccess(requests[at]!));
      count({
        effects: { sends: Number(this.#active.has(step)), changes: Number(this.#writers.has(step)) },
        succeeded: ones(succeeded),
        stalled: ones(mask(this.#stalledOf(step))),
      });
      for (const route of this.#failingOf(step)) {
        const gist = mask(requests.findLast(({ kind }) => kind === route)!.http!.gist);
        count({ failing: { [mask(route)]: ones([gist.replaceAll(/\s+/g, ' ').trim().slice(0, MAX_GIST_LENGTH)]) } });
      }
      if (databases.length > 0) this.#warnIfNothingStored(step, succeeded.find(isWriteRoute));
    }
    this.#warnIfOnlyRedirects();
  }

  /** Warns if all writes redirect and none of their values are stored, as when they redirect to a login page. */
  #warnIfOnlyRedirects(): void {
    const writes = this.#options.mustWrite
      .flatMap((step) => this.#requestsOf(step))
      .filter((request) => isWriteRoute(request.kind) && this.#isSuccess(request));
    if (writes.length === 0 || writes.some(({ http }) => http!.outcome === 'success')) return;
    const bodies = writes.map((request) => request.describe().request.body);
    if (hasValueOf(bodies, readData(this.#guest))) return;
    const changed = this.#withoutRoutine(writes.flatMap(({ kind }) => this.#redirectChanges.get(kind)!));
    this.#guest.probe.report({
      rule: 'writes/succeed',
      subject: 'each write is redirected',
      expected: 'a write stores the data that it sends',
      seen:
        `${writes[0]!.kind} and all other write requests get redirects, and only change ${changed.join(', ')}. ` +
        'If that is just session or log data, the steps may be missing a login. Otherwise, add this to `rules.accept`',
      isWarning: true,
    });
  }

  /**
   * Warns about a write that changes no data. It's only a warning, because the request might be a search, or its data
   * might live in memory. Recorded steps are skipped, since the recording shows their expected response.
   */
  #warnIfNothingStored(step: string, route: string | undefined): void {
    if (route === undefined || this.#recorded.has(step) || !this.#options.mustWrite.includes(step)) return;
    if (this.#writers.size === 0 || this.#writers.has(step) || this.#otherWriters.has(step)) return;
    this.#guest.probe.report({
      rule: 'writes/succeed',
      subject: `the step ${step} changes no data`,
      expected: 'a write changes data',
      seen:
        `${route} succeeds, but no data changes. If the step only reads, or its data is in memory, ` +
        `add 'writes/succeed:${step}' to \`rules.disable\``,
      isWarning: true,
    });
  }

  /** Finishes the current step. Returns a snapshot of the stored data, if one was needed to detect writes. */
  #endTurn(): StoredData | undefined {
    this.#settleRequest();
    const turn = this.#current;
    this.#current = undefined;
    if (turn === undefined) return undefined;
    if (this.#effectCount > turn.effectsBefore) this.#active.add(turn.step);
    if (turn.dataBefore === undefined) return undefined;
    const data = readData(this.#guest);
    const databases = [turn.dataBefore, data].flatMap((each) => listDatabases(this.#guest, each));
    const changed = changesBetween(turn.dataBefore, data);
    if (changed.some((name) => databases.some((group) => name.startsWith(`${group}.`)))) this.#writers.add(turn.step);
    else if (this.#withoutRoutine(changed).length > 0) this.#otherWriters.add(turn.step);
    return data;
  }

  #noteRequest(request: Call): void {
    if (this.#current === undefined) return;
    this.#settleRequest();
    this.#current.requests.push(request);
    const isInDoubt =
      !this.#works(request.kind) || [...this.#redirectChanges.keys()].some((kind) => !this.#works(kind));
    if (isInDoubt) this.#unproven = { request, dataBefore: readData(this.#guest) };
  }

  /**
   * Records what the last request changed. This runs before the next request, so that it excludes changes made by
   * following a redirect.
   */
  #settleRequest(): void {
    const { request, dataBefore } = this.#unproven ?? {};
    this.#unproven = undefined;
    if (request === undefined) return;
    const { kind, http } = request;
    const isRoutine = http!.outcome === 'refusal' || (http!.outcome === 'success' && !isWriteRoute(kind));
    if (!isRoutine && http!.outcome !== 'redirect') return;
    const changed = changesBetween(dataBefore!, readData(this.#guest));
    if (isRoutine) this.#routineChanges = changed.filter((name) => this.#routineChanges?.includes(name) ?? true);
    else this.#redirectChanges.set(kind, [...(this.#redirectChanges.get(kind) ?? []), ...changed]);
  }

  /** Whether a request to this route got a redirect and also changed data. */
  #stores(route: string): boolean {
    return this.#withoutRoutine(this.#redirectChanges.get(route) ?? []).length > 0;
  }

  #withoutRoutine(changes: readonly string[]): string[] {
    return [...new Set(changes)].filter((name) => this.#routineChanges?.includes(name) !== true);
  }

  #isSuccess({ kind, http }: Call): boolean {
    return http!.outcome === 'success' || (http!.outcome === 'redirect' && this.#stores(kind));
  }

  /** Whether any step has succeeded on the route. If so, other steps are free to test that it refuses requests. */
  #works(route: string): boolean {
    return this.#turns.some(({ requests }) => requests.some((each) => each.kind === route && this.#isSuccess(each)));
  }

  /** Returns the routes used by this step that have never succeeded, in this step or any other. */
  #failingOf(step: string): string[] {
    if (this.#recorded.has(step)) return [];
    return [...new Set(this.#requestsOf(step).map(({ kind }) => kind))].filter((route) => !this.#works(route));
  }

  /**
   * Returns the step's routes whose latest response was a temporary error, such as a 429 or 5xx. A 5xx doesn't count
   * for steps from `barksim record`, because a recorded write can fail just from being repeated.
   */
  #stalledOf(step: string): string[] {
    if (!this.#options.canRecover) return [];
    const isDecided = ({ http }: Call): boolean =>
      http!.outcome !== 'undecided' || (this.#recorded.has(step) && http!.status! >= 500);
    const stalled = new Set<string>();
    for (const requests of this.#callsOf(step)) {
      const answered = requests.filter(({ http }) => http!.outcome !== undefined);
      for (const { kind } of answered) stalled.add(kind);
      for (const { kind } of answered.filter(isDecided)) stalled.delete(kind);
    }
    return [...stalled];
  }

  /** Returns a description such as `404` or `200 with errors`. */
  #describe(request: Call): string {
    const { status = 0, outcome } = request.http!;
    if (outcome === undefined) return NO_REPLY;
    if (this.#isSuccess(request)) return String(status);
    if (outcome === 'redirect') return `${status} without changing data`;
    return isSuccess({ status }) ? `${status} with errors` : String(status);
  }

  #mayWrite(step: string): boolean {
    const isNew = !this.#turns.some((turn) => turn.step === step);
    return !this.#recorded.has(step) && (isNew || this.#requestsOf(step).some(({ kind }) => isWriteRoute(kind)));
  }

  /** Returns the step's requests, with one list per invocation. */
  #callsOf(step: string): Call[][] {
    return this.#turns.filter((turn) => turn.step === step).map(({ requests }) => requests);
  }

  #requestsOf(step: string): Call[] {
    return this.#callsOf(step).flat();
  }

  get #effectCount(): number {
    const { sends, fileChanges } = effectsOf(this.#guest.machine);
    return [...fileChanges.values()].reduce((sum, count) => sum + count, sends);
  }
}
