/** Runs `init`, `record` and their generated scenarios in-process, against the test's project. */
import fs from 'node:fs';
import path from 'node:path';
import { describeFailure, withStory } from '@barksim/debugger';
import { examineFailure, findRunGaps, firstRunOf } from '@barksim/fuzzer';
import { findLayout, loadScenarioFiles, registerTypeScriptHooks, withinProject, type Project } from '@barksim/project';
import { callFromEventLoop, runSeed, type RunReport, type Scenario } from '@barksim/sim-core';
import { temporaryFolder, testProject, withSourceMaps, workingDirectory } from '../../../../testing/test-kit.ts';
import { init, type InitOptions } from '../../src/init/init.ts';
import { record } from '../../src/record/record.ts';
import type { Outcome } from '../../src/terminal.ts';
import { FakeTerminal } from './fake-terminal.ts';

await registerTypeScriptHooks(new URL('barksim/package.json', import.meta.url).href);

export interface Place {
  /** The working directory, relative to the test's project. Defaults to the project root. */
  readonly directory?: string;
  readonly env?: NodeJS.ProcessEnv;
}

export interface Ended {
  readonly outcome: Outcome;
  readonly stdout: string;
  readonly stderr: string;
}

/** Keeps the package manager that started the tests from being detected as the project's. */
export function projectAt({ directory = '', env }: Place = {}): Project {
  const project = testProject({ npm_config_user_agent: undefined, ...env });
  return { ...project, directory: path.join(workingDirectory(), directory) };
}

export async function runInit(options: InitOptions & Place = {}, terminal = new FakeTerminal()): Promise<Ended> {
  const outcome = await withSourceMaps(() => init(projectAt(options), terminal, options));
  return { outcome, stdout: terminal.stdout, stderr: terminal.stderr };
}

/** Runs `record`. The returned `stdout` starts with the recorded command's own stdout and stderr. */
export async function runRecord(command: readonly string[], place?: Place): Promise<Ended> {
  const log = path.join(temporaryFolder('record-'), 'output');
  const descriptor = fs.openSync(log, 'a');
  const terminal = new FakeTerminal();
  terminal.stdio = ['ignore', descriptor, descriptor];
  const options = { scenario: 'service', command, watchInterruption: () => new AbortController().signal };
  const outcome = await record(projectAt(place), terminal, options).finally(() => fs.closeSync(descriptor));
  return { outcome, stdout: fs.readFileSync(log, 'utf8') + terminal.stdout, stderr: terminal.stderr };
}

/** Calls `use` with the project's first scenario. */
export function withScenario<Result>(use: (scenario: Scenario) => Result, place?: Place): Promise<Result> {
  const project = projectAt(place);
  return withSourceMaps(() =>
    withinProject(project, async () => {
      const [file] = await loadScenarioFiles(await findLayout(project.directory));
      return callFromEventLoop(() => use(file!.scenarios[0]!));
    }),
  );
}

/** Runs a seed the way `barksim run` does. `text` is the failure report or, failing that, the list of gaps. */
export function runScenario(seed: string, place?: Place): Promise<RunReport & { text: string }> {
  return withScenario((scenario) => {
    const report = runSeed(scenario, seed);
    if (report.verdict === 'violation') {
      const { failure } = examineFailure(scenario, seed, {}, firstRunOf(scenario, report, {}, report.violations[0]!));
      return {
        ...report,
        text: describeFailure(withStory(scenario, failure!), '', { showsDetails: true }).replaceAll(/\s+/g, ' '),
      };
    }
    const gaps = findRunGaps(scenario, report, (more) => runSeed(scenario, seed, more));
    const verdict = gaps.length > 0 ? 'inconclusive' : report.verdict;
    return { ...report, verdict, text: gaps.map(({ text }) => text).join('\n') };
  }, place);
}
