/** Runs small programs against the real MariaDB or MySQL. `BARKSIM_MYSQL` chooses which. */
import path from 'node:path';
import { expect } from 'vitest';
import { defineScenario, type ScenarioOptions } from '@barksim/authoring';
import { nodeProcess, type NodeProcess } from '@barksim/services';
import type { Scenario } from '@barksim/sim-core';
import { mysqlServer, type MysqlOptions } from '../../src/index.ts';
import { run, writeFiles } from '../postgres/run-sql.ts';

export { run, writeFiles };

/** Returns a server with the tables from `schema.sql`. */
export function bank(options: MysqlOptions = {}): NodeProcess {
  return mysqlServer({ sql: 'test/mysql/schema.sql', ...options });
}

const BANK = bank();
const START = `import { ask, connect } from '${new URL('sql-client.ts', import.meta.url)}';
  import { setTimeout as sleep } from 'node:timers/promises';
  const print = (...values) => console.log('>', values.join(' '));
  const sleepUntil = (millis) => sleep(millis - performance.now());`;

type Options = Partial<ScenarioOptions<any, any>>;

/** Defines a scenario with the server on node 0 (`db`) and the code on node 1 (`app`), without faults by default. */
export function scenarioOf(code: string, { nodes, ...options }: Options = {}): Scenario {
  const folder = writeFiles({ 'client.mjs': `${START}\n${code};\nprocess.exit();` });
  const app = nodeProcess(path.join(folder, 'client.mjs'), { waitFor: ['db:3306'] });
  return defineScenario({ name: 'test/mysql', faults: [], ...options, nodes: { db: BANK, app, ...nodes } });
}

/** Returns what the code prints, and asserts that the run has no violations. */
export async function printedBy(code: string, options: Options = {}): Promise<readonly string[]> {
  const { report, printed } = await run(scenarioOf(code, options));
  expect(report.violations).toEqual([]);
  return printed;
}
