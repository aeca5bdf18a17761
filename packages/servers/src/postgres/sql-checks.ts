/** Runs the checks of a scenario that are queries. A check holds if its query returns no rows. */
import { ScenarioError } from '@barksim/sim-core';
import type { DeviceHost } from '@barksim/services/internal';
import { aboutQuery, describeRows, describeSqlError, describeStatement, firstRowsOf } from '@barksim/wire';
import type { TransactionEnd } from './client-session.ts';
import type { Monitor } from './monitor.ts';
import type { PostgresOptions } from './options.ts';

/** The errors for a missing table, column, schema or function. A client may still create it. */
const UNDEFINED_OBJECT = ['42P01', '42703', '3F000', '42883'];
/** The classes of errors that rows cause: too many of them, invalid data such as a division by zero, and `raise`. */
const DATA_ERROR = /^(?:21|22|P0)/;

export interface CheckedServer extends Pick<PostgresOptions, 'always' | 'eventually'> {
  readonly database: string;
  /** Returns the line of the scenario. */
  locate(): string | undefined;
}

/** `problem` says what is wrong. A check is undecided if its query has not run. */
interface Outcome {
  readonly problem: string | undefined;
  readonly isDecided: boolean;
}

/** Returns what a violation says is expected. */
export function expectationOf(sql: string): string {
  return `no rows from: ${describeStatement({ text: sql, values: [] })}`;
}

export class SqlChecks {
  /** For each check of `eventually`: what was wrong when it last ran. */
  readonly problemsAtTheEnd = new Map<string, string | undefined>();
  /** The databases in which clients have run statements. */
  readonly usedDatabases = new Set<string>();
  /** The errors of the checks whose tables did not exist when they last ran. */
  readonly #missing = new Map<string, string>();
  readonly #server: CheckedServer;
  readonly #monitor: Monitor;
  readonly #host: DeviceHost;

  constructor(server: CheckedServer, monitor: Monitor, host: DeviceHost) {
    this.#server = server;
    this.#monitor = monitor;
    this.#host = host;
    for (const name of Object.keys(server.always ?? {})) host.probe.declareCheck(name);
  }

  get isEmpty(): boolean {
    return Object.keys({ ...this.#server.always, ...this.#server.eventually }).length === 0;
  }

  /**
   * Runs all checks. Those of `eventually` run too, because observers must not change a run, and so cannot query the server.
   * `describeCause` tells the transaction that has just ended.
   */
  run(describeCause: (() => TransactionEnd) | undefined): void {
    const { always = {}, eventually = {} } = this.#server;
    for (const [name, sql] of Object.entries(always)) {
      const { problem, isDecided } = this.#ask(name, sql);
      const cause = problem === undefined ? undefined : describeCause?.();
      const seen = cause === undefined ? problem : `${problem} after ${cause.text}`;
      const about = problem === undefined ? undefined : [...(cause?.about ?? []), aboutQuery(sql)];
      if (isDecided) this.#host.probe.always(problem === undefined, name, expectationOf(sql), seen ?? '', about);
    }
    for (const [name, sql] of Object.entries(eventually)) this.problemsAtTheEnd.set(name, this.#ask(name, sql).problem);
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

  #ask(name: string, sql: string): Outcome {
    const { error, results } = this.#monitor.ask(sql) ?? {};
    const query = `the query of the check in ${this.#host.name}`;
    if (results === undefined)
      return { problem: `${query} gets no reply, because of a lock or a full server`, isDecided: false };
    if (error !== undefined) {
      const problem = `fails with ${describeSqlError(error)}`;
      // An invalid literal has the same class, but also a position in the query.
      if (DATA_ERROR.test(error.code) && error.position === undefined) {
        this.#missing.delete(name);
        return { problem: `${query} ${problem}`, isDecided: true };
      }
      if (!UNDEFINED_OBJECT.includes(error.code)) this.#refuse(name, problem);
      this.#missing.set(name, problem);
      return { problem: `${query} ${problem}`, isDecided: false };
    }
    this.#missing.delete(name);
    if (results.length !== 1 || !/^(?:SELECT|SHOW)/.test(results[0]!.tag)) this.#refuse(name, 'is not one SELECT');
    const found = firstRowsOf(results[0]!);
    return {
      problem: found.count === 0 ? undefined : `${this.#host.name} returns ${describeRows(found)}`,
      isDecided: true,
    };
  }

  #refuse(name: string, problem: string): never {
    const expected = 'a query that returns the rows which violate the property';
    throw new ScenarioError(`the check '${name}' ${problem}. Expected ${expected}`, this.#server.locate());
  }
}
