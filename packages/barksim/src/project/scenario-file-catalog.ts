/**
 * Lets worker threads and child processes load a scenario file or program files. They import this module with `file` or
 * `programs` in the query string. Never import it statically, or the bundler will move its code to a URL without the
 * query.
 */
import path from 'node:path';
import { restoreVariables } from '@barksim/fuzzer';
import { loadScenarioFile } from '@barksim/project';
import type { Scenario } from '@barksim/sim-core';

restoreVariables(process.env);
const query = new URL(import.meta.url).searchParams;
const file = query.get('file');
const scenarios =
  file === null
    ? [await (await import('./programs-scenario.ts')).createProgramsScenario(JSON.parse(query.get('programs')!))]
    : (await loadScenarioFile(file, path.dirname(file))).scenarios;

export function findScenario(name: string): Scenario | undefined {
  return scenarios.find((scenario) => scenario.name === name);
}
