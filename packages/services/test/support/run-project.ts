/** Runs scenario files in the test project. They import `@barksim/authoring` and the built `@barksim/services`. */
import fs from 'node:fs';
import path from 'node:path';
import { loadScenarioFile, withinProject } from '@barksim/project';
import { callFromEventLoop, runSeed, type RunReport } from '@barksim/sim-core';
import { linkPackages, testProject, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';

export function createProject(files: Readonly<Record<string, string>>): void {
  writeProject(files);
  linkPackages(['@barksim/authoring']);
  fs.symlinkSync(process.cwd(), path.join(workingDirectory(), 'node_modules/@barksim/services'), 'junction');
}

/** Reloads the file, as a new command would, and runs one seed of the scenario called `name`. */
export function runInProject(file: string, name: string, seed: string, env?: NodeJS.ProcessEnv): Promise<RunReport> {
  const project = testProject(env);
  return withinProject(project, async () => {
    const { scenarios } = await loadScenarioFile(path.resolve(file), project.directory);
    const scenario = scenarios.find((each) => each.name === name)!;
    return callFromEventLoop(() => runSeed(scenario, seed));
  });
}
