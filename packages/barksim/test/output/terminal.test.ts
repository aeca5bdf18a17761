import { expect, it } from 'vitest';
import { withCheckedOutput } from '../../src/cli/checked-output.ts';
import { forOnboarding } from '../../src/cli/onboarding-terminal.ts';
import { printHarnessError } from '../../src/output/terminal.ts';
import { take, terminalWith } from '../support/made-up-results.ts';

const TTY = { isTTY: true };

it.each([
  [{}, {}, { width: 100, hasColor: false, isWatched: false, hasScreen: false }],
  [TTY, { CI: '', NO_COLOR: '' }, { hasColor: true, isWatched: true, hasScreen: true }],
  [TTY, { CI: '1', NO_COLOR: '1' }, { hasColor: false, isWatched: false, hasScreen: true }],
  [TTY, { TERM: 'dumb' }, { hasColor: false, isWatched: false, hasScreen: false }],
  [{ columns: 20 }, { FORCE_COLOR: '0' }, { width: 60, hasColor: false }],
  [{ columns: 200 }, { FORCE_COLOR: '1' }, { width: 140, hasColor: true }],
])('streams with %j and the variables %j give %j', (stream, env, expected) => {
  expect(terminalWith(stream, env)).toMatchObject(expected);
});

it.each([
  ['text\n  | quoted\nforged', 'text\n  | quoted\\u000aforged\n'],
  [Object.assign(new Error('odd'), { stack: 'Error: odd\n  at f' }), 'Error: odd\n  at f\n'],
])('only quoted output and stack frames get their own lines in %j', (error, text) => {
  const terminal = terminalWith();
  printHarnessError(terminal, 'cannot run', error);
  expect(take(terminal.errors)).toBe(`barksim: cannot run: ${text}`);
});

it.each([
  ['ENOSPC', 1, 3, /^barksim: standard output is incomplete: .* would have been 1\n$/],
  ['EPIPE', 0, 3, /^$/],
  ['ENOSPC', 2, 2, /^$/],
  ['ENOSPC', 130, 130, /^$/],
] as const)('%s on standard output turns status %i into %i', async (code, before, after, message) => {
  const terminal = terminalWith();
  const status = await withCheckedOutput(terminal, async () => {
    terminal.output.emit('error', Object.assign(new Error(code), { code }));
    return before;
  });
  expect([status, take(terminal.errors)]).toEqual([after, expect.stringMatching(message)]);
});

it.each([
  ['y\n', true],
  [' YES\n', true],
  ['yes, but\n', false],
  ['', false],
])('the answer %j to a question is %s', async (typed, isYes) => {
  const terminal = terminalWith(TTY);
  terminal.input.end(typed);
  expect(await forOnboarding(terminal).confirm('Run it?')).toBe(isYes);
  expect(take(terminal.errors)).toBe('Run it? [y/N] ');
});

it('prompting requires both input and output to be a terminal', () => {
  const { input, errors } = terminalWith();
  const answers = [{}, { input }, { errors }].map((piped) => forOnboarding({ ...terminalWith(TTY), ...piped }).canAsk);
  expect(answers).toEqual([true, false, false]);
});
