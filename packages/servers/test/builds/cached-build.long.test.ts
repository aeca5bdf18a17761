import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { callFromEventLoop, runSeed, type Scenario, type TraceLine } from '@barksim/sim-core';
import { filesIn, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import { needPostgres } from '../installed-servers.ts';
import { withScenario, writeScenario } from '../run-project.ts';

// Machines with real servers also have the compiler that the confinement library needs.
beforeEach((context) => void needPostgres(context));

function writeBuild(file: string, ...steps: object[]): void {
  writeScenario(`const app = nodeProcess('${file}', { build: cachedBuild(...${JSON.stringify(steps)}) });
    export default defineScenario({ name: 'app', nodes: { app }, faults: [] });`);
  // The builder is a child process that inherits stderr.
  writeProject({
    'log.cjs': "console.error = (line) => require('fs').appendFileSync(__dirname + '/build.log', line);",
  });
}

/** Returns what the builder and the program print. */
async function run(): Promise<string> {
  writeProject({ 'build.log': '' });
  const notes: unknown[] = [];
  const trace = ({ kind, data }: TraceLine): void => void (kind === 'note' && notes.push(data));
  const prepareAndRun = (scenario: Scenario) => {
    scenario.prepare!();
    return callFromEventLoop(() => runSeed(scenario, 'no-faults', { trace }));
  };
  await withScenario(prepareAndRun, { NODE_OPTIONS: '--require ./log.cjs' });
  return [fs.readFileSync(path.join(workingDirectory(), 'build.log'), 'utf8'), ...notes].join(' ');
}

it('overlays outputs on the sources, and only rebuilds when a visible file changes', async () => {
  writeBuild('src/main.ts', { command: 'mkdir src/made && cp word.txt src/made/word.ts' });
  writeProject({
    'tsconfig.json': { compilerOptions: { paths: { '@/*': ['./src/*'] } } },
    'word.txt': "export const word = 'first';",
    'src/main.ts': "import { word } from '@/made/word'; console.log(`the word is ${word}`);",
  });
  expect(await run()).toMatch(/Running.*the word is first.*\(src\/main.ts:1\)/);
  writeProject({ 'sim/new.ts': '' });
  expect(await run()).toMatch(/^(?!.*Running).*the word is first/);
  writeProject({ 'word.txt': "export const word = 'second';" });
  expect(await run()).toMatch(/Running.*took \d+ s last time.*second/);
  expect(filesIn('src')).toEqual(['main.ts']);
});

it('gives a build no .env, no old output, and no way to change the project', async () => {
  const command = `echo changed >"${workingDirectory()}/.env"; mkdir .output &&
    echo "console.log('settings: [$(cat .env)]', require('fs').readdirSync('$PWD/.output'))" >.output/main.js`;
  writeBuild('.output/main.js', { command });
  writeProject({ '.env': 'KEY=private', '.output/old.js': '' });
  expect(await run()).toContain("settings: [] [ 'main.js' ]");
  expect(fs.readFileSync(path.join(workingDirectory(), '.env'), 'utf8')).toBe('KEY=private');
});

it("hides the WAL file of the user's own database when it creates a new one", async () => {
  writeBuild('main.js', { sql: { 'data/notes.db': 'schema.sql' } });
  writeProject({
    'schema.sql': 'create table notes (id)',
    'data/notes.db': 'SQLite format 3\0',
    'data/notes.db-wal': 'rows of the user',
    'main.js':
      "const fs = require('fs'); " +
      "console.log(fs.readdirSync('data'), fs.readFileSync('data/notes.db').includes('notes'));",
  });
  expect(await run()).toContain("[ 'notes.db' ] true");
});

it.for([
  [{ command: 'echo no compiler; exit 3' }, /failed with exit status 3.*\| no compiler/s],
  [{ sql: { '../notes.db': 'package.json' } }, /expected a path inside the project/],
  [{ sql: { 'notes.db': 'package.json' } }, /package.json failed: unrecognized token/],
  [{ inputs: [] }, /`inputs` in cachedBuild\(\) is \[\]; expected at least one path/],
  [{ command: 'true' }, /unknown program file main.js/],
] as const)('explains why the step %j fails', async ([step, message]) => {
  writeBuild('main.js', step);
  await expect(run()).rejects.toThrow(message);
});
