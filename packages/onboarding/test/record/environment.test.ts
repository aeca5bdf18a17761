/** Tests which variables and servers a recorded command runs with. */
import { expect, it } from 'vitest';
import { writeProject } from '../../../../testing/test-kit.ts';
import { environmentOf, type CommandEnvironment } from '../../src/record/environment.ts';
import { findTestSettings, withTestSettings } from '../../src/record/test-settings.ts';
import { withScenario } from '../support/commands.ts';
import { projectWith } from '../support/project-folder.ts';

it("takes its settings from the scenario's first process that is neither a server nor a stub", async () => {
  writeProject({
    'package.json': {},
    'main.js': '',
    '.env.example': 'A=file\nB=file',
    'service.sim.mjs': `import { defineScenario, nodeProcess, stub } from 'barksim';
      import { smtpServer } from 'barksim/servers';
      const env = { A: 'scenario', HOME: '/home', NODE_OPTIONS: '--no-warnings' };
      const shop = nodeProcess('main.js', { env, nodeOptions: ['--env-file=.env.example'] });
      const nodes = { bank: stub('main.js'), mail: smtpServer({ port: 25 }), shop };
      export default defineScenario({ name: 'service', nodes, localhost: { 587: 'mail', 9000: 'bank' } });`,
  });
  const { settings, servers } = await withScenario(environmentOf);
  expect(settings).toMatchObject({ A: 'scenario', B: 'file' });
  for (const name of ['HOME', 'NODE_OPTIONS']) expect(settings).not.toHaveProperty(name);
  expect(servers).toMatchObject([{ setup: { kind: 'smtp' }, ports: [25, 587] }]);
});

it.each([
  ['npm t', { B: 'test' }],
  ['npm run check', { B: 'test' }],
  ['npm run verify', { B: 'test' }],
  ['npm start', {}],
])('`%s` gets %j from .env.test', (line, variables) => {
  const scripts = { check: 'jest', verify: 'node --test', start: 'node main.js' };
  const directory = projectWith({ 'package.json': { scripts }, '.env.test': 'A=same\nB=test' });
  const environment = {
    directory,
    program: { file: '', args: [] },
    settings: { A: 'same', B: 'scenario' },
    build: undefined,
    servers: [],
  };
  expect(findTestSettings(environment, line.split(' '))).toEqual(variables);
});

it.each([
  [{}, [3307]],
  [{ DB_PORT: '3308' }, [3307, 3308]],
])('with %j in .env.test, the database has the ports %j', (testEnv, ports) => {
  const environment = { settings: { DB_PORT: '3307' }, servers: [{ setup: { kind: 'mysql' }, ports: [3307] }] };
  expect(withTestSettings(environment as unknown as CommandEnvironment, testEnv)).toMatchObject({
    settings: testEnv,
    servers: [{ ports }],
  });
});
