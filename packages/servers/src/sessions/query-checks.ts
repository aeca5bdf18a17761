/** Runs the checks of a scenario that are queries. A check holds if its query returns no rows. */
import { ScenarioError } from '@barksim/sim-core';
import type { DeviceHost } from '@barksim/services/internal';
import type { QuerySubject } from '@barksim/wire';
import type { TransactionEnd } from './client-session.ts';

/** The query of a check, in the language of its server. */
export interface CheckQuery<Query = unknown> {
  readonly query: Query;
  /** For the violation, such as `no rows from: select …`. */
  readonly expected: string;
  readonly about: QuerySubject;
}

export interface CheckedServer<Query = unknown> {
  readonly database: string;
  readonly always: Readonly<Record<string, CheckQuery<Query>>>;
  readonly eventually: Readonly<Record<string, CheckQuery<Query>>>;
  /** Returns the line of the scenario. */
  locate(): string | undefined;
}

/** `missing`: a client may still create what the query names. `data`: the rows cause it. `invalid`: the query is wrong. */
export type ErrorCause = 'missing' | 'data' | 'invalid';

export type CheckAnswer =
  | { readonly type: 'no-rows' | 'no-reply' }
  | { readonly type: 'rows'; readonly rows: string }
  /** The query returns no rows, but only because its collection does not exist. */
  | { readonly type: 'absent'; readonly problem: string }
  /** `problem` is such as `fails with error 42601: …`. */
  | { readonly type: ErrorCause; readonly problem: string };

/** `problem` says what is wrong. A check is undecided if its query has not run. */
interface Outcome {
  readonly problem: string | undefined;
  readonly isDecided: boolean;
}

export class QueryChecks<Query> {
  /** For each check of `eventually`: what was wrong when it last ran. */
  readonly problemsAtTheEnd = new Map<string, string | undefined>();
  /** The databases in which clients have run statements. */
  readonly usedDatabases = new Set<string>();
  /** Whether a query of the last `run` has got no reply. */
  hasMissedReply = false;
  /** The errors of the checks whose tables did not exist when they last ran. */
  readonly #missing = new Map<string, string>();
  readonly #server: CheckedServer<Query>;
  readonly #answer: (query: Query) => CheckAnswer;
  readonly #host: DeviceHost;

  constructor(server: CheckedServer<Query>, answer: (query: Query) => CheckAnswer, host: DeviceHost) {
    this.#server = server;
    this.#answer = answer;
    this.#host = host;
    for (const name of Object.keys(server.always)) host.probe.declareCheck(name);
    // A run must not pass because it ends while the server recovers.
    for (const name of Object.keys(server.eventually))
      this.problemsAtTheEnd.set(name, `${host.name} is still starting`);
  }

  get isEmpty(): boolean {
    return Object.keys({ ...this.#server.always, ...this.#server.eventually }).length === 0;
  }

  /**
   * Runs all checks. Those of `eventually` run too, because observers must not change a run, and so cannot query the server.
   * `describeCause` tells the transaction that has just ended.
   */
  run(describeCause: (() => TransactionEnd) | undefined): void {
    const { always, eventually } = this.#server;
    this.hasMissedReply = false;
    for (const [name, check] of Object.entries(always)) {
      const { problem, isDecided } = this.#ask(name, check.query);
      const cause = problem === undefined ? undefined : describeCause?.();
      const seen = cause === undefined ? problem : `${problem} after ${cause.text}`;
      const about = problem === undefined ? undefined : [...(cause?.about ?? []), check.about];
      if (isDecided) this.#host.probe.always(problem === undefined, name, check.expected, seen ?? '', about);
    }
    for (const [name, check] of Object.entries(eventually))
      this.problemsAtTheEnd.set(name, this.#ask(name, check.query).problem);
  }

  /** Throws ScenarioError if a check cannot see what the clients do. Call this at the end of a run without faults. */
  refuseBlindChecks(): void {
    const { database, locate } = this.#server;
    const [used] = this.usedDatabases;
    if (!this.isEmpty && used !== undefined && !this.usedDatabases.has(database)) {
      const problem = `the checks of ${this.#host.name} run in the database "${database}", but its clients use "${used}"`;
      throw new ScenarioError(`${problem}: expected the same name in \`database\` and in their URL`, locate());
    }
    // Without any client, other rules say better what is wrong.
    if (used !== undefined) for (const [name, problem] of this.#missing) this.#refuse(name, problem);
  }

  #ask(name: string, query: Query): Outcome {
    const answer = this.#answer(query);
    const subject = `the query of the check in ${this.#host.name}`;
    if (answer.type !== 'no-reply') this.#missing.delete(name);
    switch (answer.type) {
      case 'no-reply':
        this.hasMissedReply = true;
        return { problem: `${subject} gets no reply, because of a lock or a full server`, isDecided: false };
      case 'no-rows':
        return { problem: undefined, isDecided: true };
      case 'rows':
        return { problem: `${this.#host.name} returns ${answer.rows}`, isDecided: true };
      case 'data':
        return { problem: `${subject} ${answer.problem}`, isDecided: true };
      case 'absent':
        this.#missing.set(name, answer.problem);
        return { problem: undefined, isDecided: false };
      case 'missing':
        this.#missing.set(name, answer.problem);
        return { problem: `${subject} ${answer.problem}`, isDecided: false };
      case 'invalid':
        return this.#refuse(name, answer.problem);
    }
  }

  #refuse(name: string, problem: string): never {
    const expected = 'a query that returns the rows which violate the property';
    throw new ScenarioError(`the check '${name}' ${problem}. Expected ${expected}`, this.#server.locate());
  }
}
