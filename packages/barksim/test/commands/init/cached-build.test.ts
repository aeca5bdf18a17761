import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { filesIn, SLOW, workingDirectory, writeProject } from '../../../../../test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages skip in the same way
import { needPostgres } from '../../../../servers/test/installed-servers.ts';
import { barksim } from '../../support/run-barksim.ts';

// The tools of the real servers include the compiler of the library that confines the command.
beforeEach((context) => void needPostgres(context));

function writeScenario(file: string, ...steps: object[]): void {
  writeProject({
    'package.json': {},
    'sim/app.sim.mjs': `import { defineScenario, nodeProcess } from 'barksim';
      import { cachedBuild } from 'barksim/servers';
      const app = nodeProcess('${file}', { build: cachedBuild(...${JSON.stringify(steps)}) });
      export default defineScenario({ name: 'app', nodes: { app }, faults: [] });`,
  });
}

async function run(): Promise<string> {
  const { stdout, stderr } = await barksim(['run', 'app', '--seed', 'no-faults', '--notes']);
  return (stderr + stdout).replaceAll(/\s+/g, ' ');
}

it('shows outputs among the sources, and builds again only for a change of an input', SLOW, async () => {
  writeScenario('src/main.ts', { command: 'mkdir src/made && cp word.txt src/made/word.ts', inputs: ['word.txt'] });
  writeProject({
    'tsconfig.json': { compilerOptions: { paths: { '@/*': ['./src/*'] } } },
    'word.txt': "export const word = 'first';",
    'src/main.ts': "import { word } from '@/made/word'; console.log(`the word is ${word}`);",
  });
  expect(await run()).toMatch(/Running.*the word is first.*\(src\/main.ts:1\)/);
  writeProject({ 'src/new.ts': "console.log('a new file');", 'src/main.ts': "import './new'; import './made/word';" });
  expect(await run()).toMatch(/^(?!.*Running).*a new file/);
  writeProject({ 'word.txt': "console.log('second');" });
  expect(await run()).toMatch(/Running.*took \d+ s last time.*second/);
  expect(filesIn('src')).toEqual(['main.ts', 'new.ts']);
});

it('gives a build no .env, no old output, and no way to change the project', SLOW, async () => {
  const command = `echo changed >"${workingDirectory()}/.env"; mkdir .output &&
    echo "console.log('settings: [$(cat .env)]', require('fs').readdirSync('$PWD/.output'))" >.output/main.js`;
  writeScenario('.output/main.js', { command });
  writeProject({ '.env': 'KEY=private', '.output/old.js': '' });
  expect(await run()).toContain("settings: [] [ 'main.js' ]");
  expect(fs.readFileSync(path.join(workingDirectory(), '.env'), 'utf8')).toBe('KEY=private');
});

it("hides the log of the user's own database beside a new one", SLOW, async () => {
  writeScenario('main.js', { sql: { 'data/notes.db': 'schema.sql' } });
  writeProject({
    'schema.sql': 'create table notes (id)',
    'data/notes.db': 'SQLite format 3\0',
    'data/notes.db-wal': 'rows of the user',
    'main.js':
      "const fs = require('fs'); console.log(fs.readdirSync('data'), fs.readFileSync('data/notes.db').includes('notes'));",
  });
  expect(await run()).toContain("[ 'notes.db' ] true");
});

it.for([
  [{ command: 'echo no compiler; exit 3' }, /has failed with exit status 3.*\| no compiler/],
  [{ sql: { '../notes.db': 'package.json' } }, /expected a path inside of the project/],
  [{ sql: { 'notes.db': 'package.json' } }, /package.json has failed: unrecognized token/],
  [{ inputs: [] }, /invalid step of cachedBuild/],
  [{ command: 'true' }, /unknown program file main.js/],
] as const)('explains the step %j', SLOW, async ([step, message]) => {
  writeScenario('main.js', step);
  expect(await run()).toMatch(message);
});
