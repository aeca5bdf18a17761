import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import vm from 'node:vm';
import { defineScenario, program } from '@barksim/authoring';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { SLOW, workingDirectory, writeProject } from '../../../testing/test-kit.ts';
import { nodeProcess, type NodeProcess } from '../src/index.ts';

const project = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-project-'));
afterAll(() => fs.rmSync(project, { recursive: true }));

function write(name: string, text: string): void {
  fs.mkdirSync(path.dirname(path.join(project, name)), { recursive: true });
  fs.writeFileSync(path.join(project, name), text);
}

write('package.json', '{}');

/** Calls `nodeProcess` from a file inside the project. */
const scenario = new vm.Script('(nodeProcess, file) => nodeProcess(file)', {
  filename: path.join(project, 'sim/shop.sim.js'),
}).runInThisContext() as (callee: typeof nodeProcess, file: string) => NodeProcess;

it("resolves program files from the scenario's package, regardless of the working directory", () => {
  write('src/server.js', '');
  expect(() => scenario(nodeProcess, './src/server.js')).not.toThrow();
  expect(() => scenario(nodeProcess, './src/sever.js')).toThrow(
    `unknown program file ./src/sever.js: ${project}/src/sever.js doesn't exist`,
  );
});

it.each(['npm start', 'node src/server.js'])('asks for the entry file instead of the command %j', (command) => {
  expect(() => scenario(nodeProcess, command)).toThrow('Pass the path to the entry file');
});

it("runs an installed package's command in the project, as npx does", async () => {
  write('word.txt', 'from the project');
  write('node_modules/tool/package.json', '{}');
  write(
    'node_modules/tool/cli.js',
    `require('barksim/inside').sometimes(require('fs').readFileSync('word.txt', 'utf8'))`,
  );
  const tool = defineScenario({
    name: 'tool',
    nodes: { tool: scenario(nodeProcess, 'node_modules/tool/cli.js') },
    faults: [],
  });
  const { coverage } = await callFromEventLoop(() => runSeed(tool, '1'));
  expect(coverage).toHaveProperty('from the project');
});

it.each([
  ['dist', {}],
  ['.', { 'dist/package.json': {} }],
])("rejects a gitignored program unless visibleFiles includes '%s'", (name, files) => {
  writeProject({ 'package.json': {}, '.gitignore': 'dist', 'dist/main.js': '', ...files });
  spawnSync('git', ['init', workingDirectory()]);
  const define = vm.runInThisContext("(nodeProcess, options) => nodeProcess('dist/main.js', options)", {
    filename: path.join(workingDirectory(), 'shop.sim.js'),
  });
  expect(() => define(nodeProcess)).toThrow(`visibleFiles: ['${name}']`);
  expect(() => define(nodeProcess, { visibleFiles: [name] })).not.toThrow();
});

function defineBesideBuild(file: string): (options?: object) => { prepare(): void } {
  writeProject({ 'package.json': {}, '.gitignore': 'dist', 'lib/package.json': {}, 'lib/dist/main.js': '' });
  spawnSync('sh', ['-c', 'git init; ln -s lib/dist/main.js link.js; mkdir node_modules; ln -s ../lib node_modules'], {
    cwd: workingDirectory(),
  });
  return vm.runInThisContext('(nodeProcess, file) => (options) => nodeProcess(file, options)', {
    filename: path.join(workingDirectory(), 'shop.sim.js'),
  })(nodeProcess, file);
}

it.each(['link.js', 'node_modules/lib/dist/main.js'])('rejects a gitignored program behind the link %s', (file) => {
  const define = defineBesideBuild(file);
  expect(() => define()).toThrow("visibleFiles: ['lib/dist']");
  expect(() => define({ visibleFiles: ['lib/dist'] })).not.toThrow();
});

it("explains when the build doesn't create the gitignored program", () => {
  const define = defineBesideBuild('lib/dist/main.js');
  const root = workingDirectory();
  const outputs = { root, mirror: `${root}-mirror`, outputs: [], databases: [] };
  const built = define({ build: { packageDirectory: root, prepare: () => outputs } });
  expect(() => built.prepare()).toThrow("Your `build` doesn't create lib/dist/main.js");
});

it.each([
  [
    { nodeOptions: '--require a' },
    '`nodeOptions` in nodeProcess() is "--require a"; expected a list with one string per argument',
  ],
  [{ nodeOptions: ['--require a'] }, 'one string per argument'],
  [{ env: ['TOKEN=opensesame'] }, '`env` in nodeProcess() is ["TOKEN=**********"]; expected'],
  [{ env: 'STRIPE_KEY=opensesame12' }, '`env` in nodeProcess() is "STRIPE_KEY=************"; expected'],
  [{ env: [{ STRIPE_KEY: 'opensesame12' }] }, '`env` in nodeProcess() is [{"STRIPE_KEY":"************"}]; expected'],
  [
    { env: [`DB=postgres://app:${'x'.repeat(30)}@db`] },
    '`env` in nodeProcess() is ["DB=postgres://app:*****************...; expected',
  ],
  [{ args: [['--password', 'opensesame']] }, '`args[0]` in nodeProcess() is ["--password","**********"]; expected'],
  [{ addons: { a: true } }, '`addons.a` in nodeProcess() is true; expected one of run, hide'],
  [{ substitutes: { pg: {} } }, '`substitutes.pg` in nodeProcess() is {}; expected a path or a URL'],
  [{ maxDescriptors: '64' }, '`maxDescriptors` in nodeProcess() is "64"; expected an integer >= 21'],
  [{ visibleFiles: ['.evn'] }, 'unknown visible file .evn'],
])('rejects the option %j', (options, message) => {
  expect(() => nodeProcess('src/index.ts', options as object)).toThrow(message);
});

it('rejects a Node.js version that lacks a required internal API', SLOW, () => {
  const script = `
    import { nodeProcess } from './dist/index.js';
    import { assumeMembers } from '../processes/dist/node-internals/private-parts.js';
    assumeMembers('net.Server', {}, '_gone');
    nodeProcess('src/index.ts');`;
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' });
  expect(stderr).toContain(`missing from version ${process.versions.node} (net.Server._gone)`);
});

it('rejects a scenario that has a process only for some settings, because it would lack the built-in rules', () => {
  let isDefined = false;
  const idle = program({ start: () => ({}) });
  const mixed = defineScenario({
    name: 'mixed',
    settings: () => ({ isReal: isDefined }),
    nodes: ({ isReal }) => ({ server: isReal ? nodeProcess('src/index.ts') : idle }),
    faults: [],
  });
  isDefined = true;
  expect(() => runSeed(mixed, '1')).toThrow('`nodes` returns a nodeProcess() in some runs but not others');
});

it("refuses to run under Yarn's Plug'n'Play, and says how to turn it off", () => {
  write('src/server.js', '');
  process.versions['pnp'] = '3';
  onTestFinished(() => void delete process.versions['pnp']);
  expect(() => scenario(nodeProcess, './src/server.js')).toThrow('add `nodeLinker: node-modules` to .yarnrc.yml');
});
