import path from 'node:path';
import { expect, it } from 'vitest';
import { brokenSeedLine, replayLine, runLine } from '../../src/output/command-lines.ts';
import { quoted, withVariable } from '../../src/output/shell-words.ts';
import { atCommit } from '../../src/output/commit-text.ts';
import { findCommandName } from '../../src/output/terminal.ts';
import { wordsOfPrograms, type Programs } from '../../src/project/programs.ts';
import { terminalWith } from '../support/made-up-results.ts';

const terminal = terminalWith();

it.each([
  ['n1,n2=src/a.ts', 'n1,n2=src/a.ts'],
  ["it's $x", String.raw`'it'\''s $x'`],
  ["it's\n", String.raw`$'it\'s\u000a'`],
])('%j is quoted as %s', (word, text) => expect(quoted(word, 'linux')).toBe(text));

it.each([
  ['app=src/a.ts', 'app=src/a.ts'],
  [String.raw`sim\failures\x.json`, String.raw`"sim\failures\x.json"`],
  ['crash,loss', '"crash,loss"'],
  ['@shop/api', '"@shop/api"'],
  ['it\'s "a" & b', '"it\'s ""a"" & b"'],
  ['shop (copy)\\', String.raw`"shop (copy)\\"`],
  ["it's $x", "'it''s $x'"],
])('on Windows, %j is quoted as %s', (word, text) => expect(quoted(word, 'win32')).toBe(text));

it.each([
  ['linux', 'A=7 run'],
  ['win32', 'set A=7 in your environment, and run run'],
] as const)('on %s, a variable is passed as `%s`', (platform, line) => {
  expect(withVariable('run', 'A', '7', platform)).toBe(line);
});

it.each([
  ['npm/11.0.0', 'node_modules/barksim/bundle/main.js', 'npx barksim'],
  ['pnpm/10.0.0 npm/?', 'node_modules/barksim/bundle/main.js', 'pnpm exec barksim'],
  ['yarn/4.0.0 npm/?', '.yarn/unplugged/barksim/node_modules/barksim/bundle/main.js', 'yarn barksim'],
  [undefined, 'node_modules/.bin/barksim', 'npx barksim'],
  ['npm/11.0.0', '/usr/bin/barksim', 'barksim'],
  ['pnpm/10.0.0', 'main.js', 'node main.js'],
])('if %s starts %s, commands begin with `%s`', (agent, started, name) => {
  expect(findCommandName({ npm_config_user_agent: agent }, path.normalize(started))).toBe(name);
});

it("a command includes all of the run's options", () => {
  const options = { untilMicros: 1_500_000, bug: 'R1', liveness: true, onlyHarm: true, strict: true };
  expect(runLine(terminal, 'shop', '7', options)).toBe(
    'barksim run shop --seed 7 --until 1500ms --bug R1 --liveness --only-harm --strict',
  );
});

it.each([
  [{ needsStrict: true }, 'run shop --seed 7 --strict'],
  [{ isEndless: true, isTimedOut: true }, 'run shop --seed 7'],
  [{ isEndless: true }, 'fuzz shop --seeds 7..7'],
  [{ isEndless: true, seed: 'no-faults' }, 'fuzz shop --seeds 1'],
] as const)('a broken seed with %j is reproduced by `%s`', (broken, line) => {
  expect(brokenSeedLine(terminal, 'shop', { seed: '7', message: '', ...broken }, {})).toBe(`barksim ${line}`);
});

it.each([
  [{}, 'a.js'],
  [{ maelstrom: 'echo', nodes: 3, faults: [] }, 'a.js --maelstrom echo --nodes 3 --faults none'],
  [{ env: ['A=b=c'], faults: ['crash', 'loss'], duration: 2e6 }, 'a.js --env A=b=c --faults crash,loss --duration 2s'],
  [{ stub: ['a'], disable: ['checks/run'] }, 'a.js --stub a --disable checks/run'],
])('commands repeat the program files and the options %j', (options, text) => {
  const words = wordsOfPrograms({ files: ['a.js'], ...options } as unknown as Programs);
  const named = { ...terminal, namedScenario: { option: '--programs', words } } as const;
  expect(runLine(named, 'programs/a', '7', {})).toBe(`barksim run ${text} --seed 7`);
  expect(replayLine(named, 'a.json')).toBe(`barksim replay a.json --programs ${text}`);
});

it.each([
  [undefined, 'run'],
  [{ hash: 'abc', isDirty: true }, 'run'],
  [{ hash: 'abc', isDirty: false }, 'git fetch origin abc && git checkout abc && run'],
])('only a clean commit is checked out: %j', (commit, line) => expect(atCommit(commit, 'run')).toBe(line));
