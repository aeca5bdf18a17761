import { expect, it } from 'vitest';
import * as s from '../../src/validation/schema.ts';

const OPTIONS = s.object(
  {
    command: s.text,
    mode: s.oneOf(['fast', 'safe']),
    env: s.recordOf(s.text, 'strings by name', s.matching(/^\w+$/, 'a variable name')),
    retry: s.either([s.trueOrFalse, s.object({ delays: s.listOf(s.count) })], 'true, false or { delays }'),
  },
  { required: ['command'] },
);
const problemOf = (options: unknown) => s.findProblem(options, OPTIONS, { owner: 'run()' });

it('treats an undefined option as absent', () => {
  expect(problemOf({ command: 'a', mode: undefined })).toBeUndefined();
});

it('reports a misspelled key rather than the missing one', () => {
  expect(problemOf({ cmd: 'a' })).toBe("unknown option 'cmd' in run(); did you mean command?");
});

it.each<[string, object]>([
  ['`command` in run() is missing; expected a string', { command: undefined }],
  ['`command` in run() is of type Array; expected a string', { command: [1n] }],
  ['`mode` in run() is "save"; expected one of fast, safe; did you mean safe?', { mode: 'save' }],
  ['`env` in run() is ["A=1"]; expected strings by name', { env: ['A=1'] }],
  ['`env` in run() is of type Map; expected strings by name', { env: new Map() }],
  ['`env` in run() has the key "A B"; expected a variable name', { env: { 'A B': '' } }],
  ['`env.constructor` in run() is 1; expected a string', { env: { constructor: 1 } }],
  ['`retry` in run() is 3; expected true, false or { delays }', { retry: 3 }],
  ['`retry.delays[1]` in run() is -1; expected an integer >= 0', { retry: { delays: [1, -1] } }],
  ["unknown option 'delays' in run(); did you mean retry.delays?", { delays: [] }],
  ["unknown option 'valueOf' in run(); expected one of command, mode, env, retry", { valueOf: 1 }],
])('reports: %s', (problem, options) => {
  expect(problemOf({ command: 'a', ...options })).toBe(problem);
});
