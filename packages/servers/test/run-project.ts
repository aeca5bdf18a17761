/** Loads a test project's scenario, and replays and debugs its failures. */
import fs from 'node:fs';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect } from 'vitest';
import { describeFailure, startDebugSession, withStory, type DebugTarget } from '@barksim/debugger';
import { replayFailure } from '@barksim/fuzzer';
import { loadScenarioFile, withinProject } from '@barksim/project';
import { callFromEventLoop, failureOf, runSeed, type Failure, type RunOptions, type Scenario } from '@barksim/sim-core';
import {
  linkPackages,
  testProject,
  withSourceMaps,
  workingDirectory,
  writeProject,
} from '../../../testing/test-kit.ts';

const FILE = 'test.sim.mjs';
const IMPORTS = `import { defineScenario } from '@barksim/authoring';
  import { cachedBuild, mongoServer, mysqlServer, postgresServer, redisServer } from '@barksim/servers';
  import { nodeProcess } from '@barksim/services';`;

export const WITHOUT_SERVERS = {
  BARKSIM_MONGO: '/none',
  BARKSIM_MYSQL: '/none',
  BARKSIM_POSTGRES: '/none',
  BARKSIM_REDIS: '/none',
};

/** Writes the project's scenario file, with the usual imports. Call it once per test. */
export function writeScenario(code: string): void {
  writeProject({ 'package.json': {}, [FILE]: `${IMPORTS}\n${code}` });
  linkPackages(['@barksim/authoring', '@barksim/services', 'mongodb', 'mysql2', 'pg']);
  fs.symlinkSync(path.dirname(import.meta.dirname), path.join(workingDirectory(), 'node_modules/@barksim/servers'));
}

/** Loads the scenario as a new CLI invocation would, without reusing any earlier servers. */
export function withScenario<Result>(
  work: (scenario: Scenario) => Promise<Result>,
  env: NodeJS.ProcessEnv = {},
): Promise<Result> {
  return withSourceMaps(() =>
    withinProject(testProject(env), async () => {
      const { scenarios } = await loadScenarioFile(path.resolve(FILE), workingDirectory());
      return work(scenarios[0]!);
    }),
  );
}

/** Returns a seed's failure as it would be stored in a failure file. */
export async function failureOfSeed(scenario: Scenario, seed = '1', options: RunOptions = {}): Promise<Failure> {
  const report = await callFromEventLoop(() => runSeed(scenario, seed, options));
  expect(report.verdict).toBe('violation');
  return JSON.parse(JSON.stringify(failureOf(scenario, report)));
}

/** Reproduces a failure on a machine without servers, and returns its report on one line. */
export function reportFromRecordings(saved: Failure): Promise<string> {
  return withScenario(async (scenario) => {
    const { outcome, failure } = await callFromEventLoop(() => replayFailure(scenario, saved));
    expect(outcome).toBe('reproduced');
    const told = await callFromEventLoop(() => withStory(scenario, failure!));
    return describeFailure(told, undefined, { showsDetails: true }).replaceAll(/\s+/g, ' ');
  }, WITHOUT_SERVERS);
}

/** Returns the transcript of a debug session. */
export async function debug(target: DebugTarget, commands: readonly string[]): Promise<string> {
  const input = new PassThrough().end(`${commands.join('\n')}\n`);
  const output = new PassThrough();
  await callFromEventLoop(() => startDebugSession({ target, input, output, hasColor: false }));
  return text(output.end());
}
