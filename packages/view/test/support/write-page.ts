/** Writes a failure's page into the test project. */
import fs from 'node:fs';
import path from 'node:path';
import { nameRun, withStory } from '@barksim/debugger';
import { loadScenarioFile, withinProject } from '@barksim/project';
import {
  callFromEventLoop,
  failureOf,
  runSeed,
  withoutServerRecordings,
  type Failure,
  type Scenario,
} from '@barksim/sim-core';
import { build } from 'rolldown';
import { temporaryFolder, testProject, withSourceMaps } from '../../../../testing/test-kit.ts';
import { precomputeRun, renderPage } from '../../src/index.ts';

const SHEETS = ['page', 'service/service', 'grids/grids'];

/** Reloads the failure's scenario, as a separate CLI invocation would. */
function withScenario<Result>(file: string, work: (scenario: Scenario) => Result, env = {}): Promise<Result> {
  return withinProject(testProject(env), async () => {
    const { scenarios } = await loadScenarioFile(path.resolve(file), process.cwd());
    return withSourceMaps(() => callFromEventLoop(() => work(scenarios[0]!)));
  });
}

export function failureOfSeed(file: string, seed: string): Promise<Failure> {
  return withScenario(file, (scenario) => withStory(scenario, failureOf(scenario, runSeed(scenario, seed))!));
}

/** Writes the page and returns its path. The page exists until the test file finishes. */
export async function writePage(file: string, failure: Failure, env = {}): Promise<string> {
  const content = await withScenario(file, (scenario) => precomputeRun(scenario, failure, () => {}), env);
  const saved = { ...failure, plan: withoutServerRecordings(failure.plan) };
  const runs = [{ title: 'Run as found', name: nameRun(failure), command: 'barksim replay', saved, ...content }];
  const { output } = await build({
    input: 'dist/page/main.js',
    external: /^node:/,
    treeshake: { moduleSideEffects: false },
    output: { minify: true },
    write: false,
  });
  const styles = SHEETS.map((sheet) => fs.readFileSync(`src/page/${sheet}.css`, 'utf8')).join('\n');
  const parts = { styles, program: output[0].code, simulator: undefined, notices: '' };
  const page = path.join(temporaryFolder('page-'), 'page.html');
  fs.writeFileSync(page, renderPage({ summary: '', runs }, parts));
  return page;
}
