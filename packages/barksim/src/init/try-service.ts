/** Runs the program of a project in a simulation, to see on which port it listens and which routes work. */
import path from 'node:path';
import { defineScenario } from '@barksim/authoring';
import { describeError, findRunGaps, runPrepared } from '@barksim/fuzzer';
import { nodeProcess, type NodeProcess } from '@barksim/services';
import { redisServer } from '@barksim/servers';
import { postgresServerIn } from '@barksim/servers/internal';
import { callFromEventLoop, NO_FAULTS, runSeed, ScenarioError, type RunReport, type Scenario } from '@barksim/sim-core';
import { PACKAGE } from '../templates.ts';
import { guessRoutes } from './find-routes.ts';
import { connectionOptions, findServers, type Servers } from './find-servers.ts';
import type { StartCommand } from './start-command.ts';
import type { UserProject } from './user-project.ts';

export interface Service extends StartCommand, Servers {
  readonly port: number;
  /** The status of each route that exists, such as `POST /orders`. */
  readonly statuses: ReadonlyMap<string, number>;
  /** The rules that fail because it calls servers which the scenario lacks. */
  readonly unmetRules: readonly string[];
}

const REDIS_PORT = 6379;
/** For a program that has no default port, or whose default is `localhost`. */
const ADDRESS = { HOST: '0.0.0.0', PORT: '3000' };
const FIRST_EPHEMERAL_PORT = 32_768;
const RUN_LIMIT_MILLIS = 60_000;

/** Returns a sentence that says why, if the program does not serve HTTP. Rejects if its real servers cannot start. */
export async function tryService(project: UserProject, start: StartCommand): Promise<Service | string> {
  const servers = findServers(project);
  try {
    const tried = await tryCommands(project.directory, { ...start, ...servers });
    if (typeof tried !== 'string' || Object.keys(servers.postgres ?? {}).length === 0) return tried;
    // A service that runs its migrations at its start fails if their tables exist.
    const withoutSchema = await tryCommands(project.directory, { ...start, ...servers, postgres: {} });
    return typeof withoutSchema === 'string' ? tried : withoutSchema;
  } catch (error) {
    // An example would not help with a missing server or a failing migration.
    if (error instanceof ScenarioError && (servers.postgres !== undefined || servers.redis === 'real')) throw error;
    return describeError(error);
  }
}

async function tryCommands(directory: string, start: StartCommand & Servers): Promise<Service | string> {
  let problem = '';
  for (const command of [start, { ...start, env: { ...ADDRESS, ...start.env } }]) {
    const nodes = nodesOf(directory, command);
    const report = await run(defineScenario({ name: 'init', nodes, faults: [] }));
    const ports = (report.processes['service']?.ports ?? []).filter((each) => Number(each) !== REDIS_PORT);
    const port = ports.map(Number).find((each) => each < FIRST_EPHEMERAL_PORT);
    problem = report.violations[0]?.seen ?? describePorts(ports);
    if (port === undefined || report.verdict === 'violation') continue;
    const tried = await tryRoutes(nodes, port, await guessRoutes(path.join(directory, start.file)));
    return tried === undefined ? `it does not answer HTTP requests on port ${port}` : { ...command, port, ...tried };
  }
  return problem;
}

function nodesOf(directory: string, command: StartCommand & Servers): Record<string, NodeProcess> {
  const { file, args, nodeOptions, postgres, redis } = command;
  const sidecars = redis === 'model' ? [redisServer()] : [];
  return {
    ...(postgres && { db: postgresServerIn(directory, postgres) }),
    ...(redis === 'real' && { redis: redisServer({ real: true }) }),
    service: nodeProcess(path.join(directory, file), { ...connectionOptions(command), args, nodeOptions, sidecars }),
  };
}

function describePorts(ports: readonly string[]): string {
  const local = ports.find((port) => port.startsWith('localhost:'));
  return local === undefined ? 'it listens on no port' : `it listens on ${local}, which other hosts cannot reach`;
}

/** Returns undefined if no request gets a response. */
async function tryRoutes(
  nodes: Record<string, NodeProcess>,
  port: number,
  routes: readonly string[],
): Promise<Pick<Service, 'statuses' | 'unmetRules'> | undefined> {
  const options = { args: [`http://service:${port}`, ...routes], waitFor: [`service:${port}`] };
  const client = nodeProcess(new URL('templates/try-routes.mjs', PACKAGE), options);
  const scenario = defineScenario({ name: 'init', nodes: { ...nodes, client }, faults: [], duration: '2m' });
  const report = await run(scenario);
  const statusOf = (route: string): number | undefined => {
    const name = Object.keys(report.coverage).find((each) => each.replace(/\d+ /, '') === `route ${route}`);
    return name === undefined ? undefined : Number(name.split(' ')[1]);
  };
  const answered = routes.flatMap((route) => (statusOf(route) ? [[route, statusOf(route)!] as const] : []));
  // The test then finds the same crash.
  const crashing = report.verdict === 'violation' ? routes.find((route) => statusOf(route) === undefined) : undefined;
  if (answered.length === 0 && crashing === undefined) return undefined;
  const gaps = await callFromEventLoop(() =>
    findRunGaps(scenario, report, (more) => runSeed(scenario, NO_FAULTS, more)),
  );
  const existing = answered.filter(([, status]) => status !== 404 && status !== 405);
  return {
    statuses: new Map(crashing === undefined ? existing : [...existing, [crashing, 0]]),
    unmetRules: gaps.flatMap(({ rule, subject }) =>
      rule === 'requests/succeed' && subject?.startsWith('service ') === true ? [`${rule}:${subject}`] : [],
    ),
  };
}

async function run(scenario: Scenario): Promise<RunReport> {
  const first = { scenario, seed: NO_FAULTS, options: {} };
  const ended = await callFromEventLoop(() => runPrepared(first, () => runSeed(scenario, NO_FAULTS), RUN_LIMIT_MILLIS));
  if (ended.end === 'done') return ended.result;
  throw new Error('its run does not end');
}
