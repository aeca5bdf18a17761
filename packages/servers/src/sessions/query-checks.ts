/** Runs a scenario's query checks. A check holds if its query returns no rows. */
import { ScenarioError } from '@barksim/sim-core';
import type { DeviceHost } from '@barksim/services/internal';
import type { QuerySubject } from '@barksim/wire';
import type { TransactionEnd } from './client-session.ts';

/** A check's query, in the server's query language. */
export interface CheckQuery<Query = unknown> {
  readonly query: Query;
  /** The violation's `expected` text, such as `no rows from: select …`. */
  readonly expected: string;
  readonly about: QuerySubject;
}

export interface CheckedServer<Query = unknown> {
  readonly database: string;
  readonly always: Readonly<Record<string, CheckQuery<Query>>>;
  readonly eventually: Readonly<Record<string, CheckQuery<Query>>>;
  /** Returns the source location where the scenario defines the server. */
  locate(): string | undefined;
}

/**
 * Why a query failed: it refers to something that a client may still create (`missing`), the rows caused an error
 * (`data`), or the query itself is wrong (`invalid`).
 */
export type ErrorCause = 'missing' | 'data' | 'invalid';

export type CheckAnswer =
  | { readonly type: 'no-rows' | 'no-reply' }
  | { readonly type: 'rows'; readonly rows: string }
  /** The query returns no rows, but only because its collection does not exist. */
  | { readonly type: 'absent'; readonly problem: string }
  /** `problem` looks like `fails with error 42601: …`. */
  | { readonly type: ErrorCause; readonly problem: string };

/** The result of one check. `isDecided` is false if the query went unanswered or its table doesn't exist yet. */
interface Outcome {
  readonly problem: string | undefined;
  readonly isDecided: boolean;
}

export class QueryChecks<Query> {
  /** The problem, if any, that each `eventually` check found when it last ran. */
  readonly problemsAtTheEnd = new Map<string, string | undefined>();
  /** The databases in which clients have run statements. */
  readonly usedDatabases = new Set<string>();
  /** Whether any query went unanswered in the last call to `run`. */
  hasMissedReply = false;
  /** Errors from checks whose tables didn't exist when they last ran. */
  readonly #missing = new Map<string, string>();
  readonly #server: CheckedServer<Query>;
  readonly #answer: (query: Query) => CheckAnswer;
  readonly #host: DeviceHost;

  constructor(server: CheckedServer<Query>, answer: (query: Query) => CheckAnswer, host: DeviceHost) {
    this.#server = server;
    this.#answer = answer;
    this.#host = host;
    for (const name of Object.keys(server.always)) host.probe.declareCheck(name);
    // A run must not pass just because it ends while the server is recovering.
    for (const name of Object.keys(server.eventually))
      this.problemsAtTheEnd.set(name, `${host.name} is still starting`);
  }

  get isEmpty(): boolean {
    return Object.keys({ ...this.#server.always, ...this.#server.eventually }).length === 0;
  }

  /**
   * Runs all check queries. The `eventually` results are saved for later, because querying the server when those checks
   * are evaluated would alter the run. `describeCause` describes the transaction that just ended.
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

  /** Throws ScenarioError if a check queries the wrong database or a missing table. Call it after a fault-free run. */
  refuseBlindChecks(): void {
    const { database, locate } = this.#server;
    const [used] = this.usedDatabases;
    if (!this.isEmpty && used !== undefined && !this.usedDatabases.has(database)) {
      const { name: node } = this.#host;
      const problem = `the checks on ${node} run in the database "${database}", but its clients use "${used}"`;
      throw new ScenarioError(`${problem}: expected the same name in \`database\` and in their URL`, locate());
    }
    // If no client ever ran a statement, other rules explain the problem better.
    if (used !== undefined) for (const [name, problem] of this.#missing) this.#refuse(name, problem);
  }

  #ask(name: string, query: Query): Outcome {
    const answer = this.#answer(query);
    const subject = `the check's query in ${this.#host.name}`;
    if (answer.type !== 'no-reply') this.#missing.delete(name);
    switch (answer.type) {
      case 'no-reply':
        this.hasMissedReply = true;
        return { problem: `${subject} gets no reply, because of a lock or the connection limit`, isDecided: false };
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
    const expected = 'a query that returns the rows that violate the property';
    throw new ScenarioError(`the check '${name}' ${problem}. Expected ${expected}`, this.#server.locate());
  }
}
