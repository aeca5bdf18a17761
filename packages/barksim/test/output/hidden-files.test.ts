import { expect, it } from 'vitest';
import { linkPackages, SLOW, writeProject } from '../../../../testing/test-kit.ts';
import { assertHoldsInProject, barksim, inShell } from '../support/run-barksim.ts';

it.each([
  ['run app=server.js --seed no-faults', 1, 'refused: reading /app/signing.txt'],
  ['fuzz app=server.js --seeds 1 --workers 1', 1, 'refused: reading /app/signing.txt'],
  ['fuzz app=server.js --seeds 1 --workers 1 --reporter junit', 1, 'refused: reading /app/signing.txt'],
  ['init --yes', 4, 'To do: barksim refused to read /app/signing.txt'],
])('`%s` reports a git-ignored file that the service needs', SLOW, async (command, expectedStatus, text) => {
  writeProject({
    'package.json': { scripts: { start: 'node server.js' } },
    'server.js': "require('fs').readFileSync('signing.txt'); require('http').createServer().listen(3000);",
    '.gitignore': 'signing.txt',
    'signing.txt': 'abc',
  });
  inShell('git init');
  const { status, stdout } = await barksim(command.split(' '));
  expect(stdout).toContain(text);
  expect(stdout).not.toMatch(/refused to read.*To do: barksim refused to read/s);
  expect(stdout).toMatch(/barksim refused to read[^)]+visibleFiles\)/);
  expect(status).toBe(expectedStatus);
});

it.each([
  ['works', "require('http').createServer().listen(80);", /^(?!.*\.env)/s],
  ['exits', 'process.exit(1);', /hides\s+\/app\/\.env.*`env`/s],
  [
    'never listens',
    "require('net').connect(5432).on('error', () => console.log('no database'));",
    /never opens .*\| no database\n.* localhost:5432 were refused\n.*hides \/app\/\.env/s,
  ],
])('a private .env is only mentioned if the service fails: it %s', SLOW, async (_what, code, expected) => {
  writeProject({
    'package.json': {},
    'server.js': `require('fs').existsSync('.env'); ${code}`,
    '.env': '',
    'sim/app.sim.mjs': `import { defineScenario, nodeProcess } from 'barksim';
      const nodes = { app: nodeProcess('server.js', { ready: 80 }) };
      export default defineScenario({ name: 'app', nodes, setup() {} });`,
  });
  linkPackages(['barksim']);
  const { stdout, stderr } = await barksim(['run', 'app', '--seed', 'no-faults']);
  expect(stdout + stderr).toMatch(expected);
});

it('a test reports a git-ignored file that the scenario needs, unless a process declares it', async () => {
  writeProject({
    'package.json': {},
    'server.js': "require('http').createServer((request, response) => response.end()).listen(80);",
    '.gitignore': '*.txt',
    'declared.txt': '',
    'hidden.txt': '',
    'sim/app.sim.mjs': `import fs from 'node:fs';
      import { defineScenario, nodeProcess } from 'barksim';
      export default defineScenario({
        name: 'app',
        nodes: { app: nodeProcess('server.js', { visibleFiles: ['declared.txt'] }) },
        workload: { read: async () => ['declared.txt', 'hidden.txt'].map((name) => fs.readFileSync(name)) },
      });`,
  });
  linkPackages(['barksim']);
  inShell('git init');
  await expect(assertHoldsInProject('app', { shrink: false })).rejects.toThrow('refused: reading /app/hidden.txt');
});

it.each([
  ["fs.existsSync('local.mjs');", 0, 'the scenario file reads /app/local.mjs, which is not in git'],
  ["import '../local.mjs';", 2, "It can't see /app/local.mjs (not in git)"],
])('reports the git-ignored file when a scenario starts with `%s`', SLOW, async (line, expectedStatus, text) => {
  writeProject({
    'package.json': {},
    'server.js': "require('http').createServer((request, response) => response.end()).listen(80);",
    '.gitignore': 'local.mjs',
    'local.mjs': '',
    'sim/app.sim.mjs': `import fs from 'node:fs';
      import { defineScenario, nodeProcess } from 'barksim';
      ${line}
      export default defineScenario({
        name: 'app',
        nodes: { app: nodeProcess('server.js') },
        workload: { read: () => fetch('http://app') },
      });`,
  });
  linkPackages(['barksim']);
  inShell('git init');
  const { status, stdout, stderr } = await barksim(['run', 'app', '--seed', 'no-faults']);
  expect((stdout + stderr).replaceAll(/\s+/g, ' ')).toContain(text);
  expect(status).toBe(expectedStatus);
});
