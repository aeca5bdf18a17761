/**
 * The catalog of one scenario file or of program files, for worker threads and child processes. They import this module
 * with `file` or `programs` in the query of the URL. No other module may import this one: the bundler would move its code to a
 * URL without a query.
 */
import path from 'node:path';
import { loadScenarioFile } from '@barksim/project';
import type { Scenario } from '@barksim/sim-core';

const query = new URL(import.meta.url).searchParams;
const file = query.get('file');
const scenarios =
  file === null
    ? [await (await import('./programs-scenario.ts')).createProgramsScenario(JSON.parse(query.get('programs')!))]
    : (await loadScenarioFile(file, path.dirname(file))).scenarios;

export function findScenario(name: string): Scenario | undefined {
  return scenarios.find((scenario) => scenario.name === name);
}
