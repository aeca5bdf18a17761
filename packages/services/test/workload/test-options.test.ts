import { expect, it } from 'vitest';
import { nodeProcess, stub } from '../../src/index.ts';
import { readSubject } from '../../src/rules/subjects.ts';
import { readTestDefinition } from '../../src/workload/test-options.ts';

const workload = { add() {} };
const read = (options: object) => readTestDefinition({ options: { name: 'shop', ...options } } as never);
const PROGRAM = 'test/fixtures/workload/store.mjs';

it.each([
  [{}, { maxClients: 3, maxSteps: 30, maxPauseMicros: undefined, serialRuns: false }],
  [{ test: { clients: 1, steps: 1, pause: '2s' } }, { maxClients: 1, maxSteps: 1, maxPauseMicros: 2_000_000 }],
  [{ test: { env: { SET: 'yes', UNSET: undefined } } }, { env: { SET: 'yes' } }],
  [{ serialRuns: true }, { serialRuns: true }],
])('reads a workload with %j', (options, definition) => {
  expect(read({ workload, ...options })).toEqual(expect.objectContaining(definition));
});

it.each([
  ['`test.env` is for `setup`', { test: { env: {} } }],
  ['`test.pause` has no effect', { test: { pause: '1s' } }],
  ["'500ms' if you meant milliseconds", { workload, test: { pause: 500 } }],
  ['`serialRuns` has no requests', { serialRuns: true }],
  ['`workload.read` in defineScenario() is 1; expected a function', { workload: { ...workload, read: 1 } }],
  ['`test.steps` in defineScenario() is 1.5; expected an integer >= 1', { workload, test: { steps: 1.5 } }],
  [
    '`test.env.PORT` in defineScenario() is 80; expected a string',
    { workload, test: { env: { HOST: 'a', PORT: 80 } } },
  ],
  ['`serialRuns` in defineScenario() is ["log"]; expected true or false', { workload, serialRuns: ['log'] }],
  ['`setup` in defineScenario() is true; expected a function', { setup: true }],
  ['a generator would never run', { *finalCheck() {} }],
  ['would hide every error', { workload, rules: { accept: { 'step add': 'known' } } }],
])('rejects a test with: %s', (message, options) => {
  expect(() => read(options)).toThrow(message);
});

it.each([
  [3000, { port: 3000 }],
  ['http://localhost', { port: 80, path: '/' }],
  ['http://localhost:81/health?deep', { port: 81, path: '/health?deep' }],
])('parses %s as a `ready` option', (ready, expected) => {
  expect(nodeProcess(PROGRAM, { ready }).ready).toEqual(expected);
});

it.each<[object, string]>([
  [{ ready: 'http://shop/health' }, 'an address on the node itself'],
  [{ longLived: ['GET /a', '/events'] }, 'a list of methods with paths'],
  [{ longLived: ['GET /rooms/:id'] }, 'use * instead of a parameter'],
  [{ ownPackages: ['ws', './lib'] }, 'a list of package names'],
  [{ sidecars: ['proxy.js'] }, '`sidecars[0]` in nodeProcess() is "proxy.js"; expected a process'],
])('rejects a process with %j', (options, message) => {
  expect(() => stub(PROGRAM, options)).toThrow(message);
});

it.each([
  ['database/locks-end', 'db', { sort: 'group', name: 'db', known: ['shop'] }],
  ['requests/succeed', 'shop to db', { sort: 'group', name: 'shop', known: ['shop'] }],
  ['writes/succeed', 'add', { sort: 'step', name: 'add', known: ['add'] }],
  ['data/atomic', 'add', { sort: 'subject', name: 'add', known: [] }],
  ['data/compared', 'PUT /a', undefined],
] as const)('resolves the subject in %s:%s', (rule, subject, named) => {
  expect(readSubject(rule, subject, { steps: ['add'], findGroups: () => ['shop'] })).toEqual(named);
});
