/** Runs small programs against the real PostgreSQL. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { defineScenario, type ScenarioOptions } from '@barksim/authoring';
import { nodeProcess, type NodeProcess } from '@barksim/services';
import { callFromEventLoop, runSeed, type RunOptions, type RunReport, type Scenario } from '@barksim/sim-core';
import { postgresServer, type PostgresOptions } from '../../src/index.ts';
import { writeFiles } from '../write-files.ts';

export { writeFiles };

const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

/** Returns a server with the tables from `schema.sql`. */
export function bank(options: PostgresOptions = {}): NodeProcess {
  return postgresServer({ sql: 'test/postgres/schema.sql', ...options });
}

/** Returns a process that runs the code with the exports of `sql-client.ts` in scope, and then exits. */
export function client(code: string, waitFor = ['db:5432']): NodeProcess {
  const imports =
    `import { ask, codeOf, connect, print, sleep, timed } ` + `from ${JSON.stringify(pathOf('sql-client.ts'))};`;
  const folder = writeFiles({ 'client.mjs': `${imports}\n${code};\nprocess.exit();` });
  return nodeProcess(path.join(folder, 'client.mjs'), { waitFor });
}

type Options = Partial<ScenarioOptions<any, any>>;

/** Defines a scenario with the server on node 0 (`db`) and the code on node 1 (`app`), without faults by default. */
export function scenarioOf(code: string, { nodes, ...options }: Options = {}): Scenario {
  return defineScenario({
    name: 'test/postgres',
    faults: [],
    ...options,
    nodes: { db: bank(), app: client(code), ...nodes },
  });
}

export interface SqlRun {
  readonly report: RunReport;
  /** The lines that the clients have printed. */
  readonly printed: readonly string[];
  /** The `db` node's notes, as a story would show them. */
  readonly told: readonly string[];
}

export async function run(scenario: Scenario, seed = '1', options: RunOptions = {}): Promise<SqlRun> {
  const printed: string[] = [];
  const told: string[] = [];
  const trace: RunOptions['trace'] = ({ kind, type, node, data }) => {
    if (kind !== 'note' || type === 'detail') return;
    const [, line] = /^> (.*?)(?: \(\S+:\d+\))?$/s.exec(data as string) ?? [];
    if (line !== undefined) printed.push(line);
    else if (node === 'db') told.push(data as string);
  };
  return { report: await callFromEventLoop(() => runSeed(scenario, seed, { ...options, trace })), printed, told };
}

/** Returns what the clients print, and asserts that the run has no violations. */
export async function printedBy(code: string, options: Options = {}, seed = '1'): Promise<readonly string[]> {
  const { report, printed } = await run(scenarioOf(code, options), seed);
  expect(report.violations).toEqual([]);
  return printed;
}
