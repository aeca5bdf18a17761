/** Runs the checks of a scenario that are queries. A check holds if its query returns no rows. */
import { ScenarioError } from '@barksim/sim-core';
import { describeRows, describeSqlError, describeStatement, type DeviceHost } from '@barksim/processes/internal';
import type { Monitor } from './monitor.ts';
import type { PostgresOptions } from './options.ts';

/** The errors for a missing table, column, schema or function. */
const UNDEFINED_OBJECT = ['42P01', '42703', '3F000', '42883'];

export interface CheckedServer extends Pick<PostgresOptions, 'always' | 'atTheEnd'> {
  /** False if the clients create the tables. A check then waits until its tables exist. */
  readonly hasSchema: boolean;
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
  /** For each check of `atTheEnd`: what was wrong when it last ran. */
  readonly problemsAtTheEnd = new Map<string, string | undefined>();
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
    return Object.keys({ ...this.#server.always, ...this.#server.atTheEnd }).length === 0;
  }

  /**
   * Runs all checks. Those of `atTheEnd` run too, because observers must not change a run, and so cannot query the server.
   * `describeCause` tells the transaction that has just ended.
   */
  run(describeCause: (() => string) | undefined): void {
    const { always = {}, atTheEnd = {} } = this.#server;
    for (const [name, sql] of Object.entries(always)) {
      const { problem, isDecided } = this.#ask(name, sql);
      const seen =
        problem === undefined || describeCause === undefined ? problem : `${problem} after ${describeCause()}`;
      if (isDecided) this.#host.probe.always(problem === undefined, name, expectationOf(sql), seen ?? '');
    }
    for (const [name, sql] of Object.entries(atTheEnd)) this.problemsAtTheEnd.set(name, this.#ask(name, sql).problem);
  }

  #ask(name: string, sql: string): Outcome {
    const { error, results } = this.#monitor.ask(sql) ?? {};
    const query = `the query of the check in ${this.#host.name}`;
    if (results === undefined)
      return { problem: `${query} gets no reply, because of a lock or a full server`, isDecided: false };
    if (error !== undefined) {
      if (this.#server.hasSchema || !UNDEFINED_OBJECT.includes(error.code))
        this.#refuse(name, `fails with ${describeSqlError(error)}`);
      return { problem: `${query} fails with ${describeSqlError(error)}`, isDecided: false };
    }
    if (results.length !== 1 || !/^(?:SELECT|SHOW)/.test(results[0]!.tag)) this.#refuse(name, 'is not one SELECT');
    const { columns, rows } = results[0]!;
    return {
      problem: rows.length === 0 ? undefined : `${this.#host.name} returns ${describeRows(columns, rows)}`,
      isDecided: true,
    };
  }

  #refuse(name: string, problem: string): never {
    const expected = 'a query that returns the rows which violate the property';
    throw new ScenarioError(`the check '${name}' ${problem}. Expected ${expected}`, this.#server.locate());
  }
}
