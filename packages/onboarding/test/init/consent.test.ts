import path from 'node:path';
import { expect, it } from 'vitest';
import { checksumOf, Consent, type ProjectCommand } from '../../src/init/consent.ts';
import { FakeTerminal } from '../support/fake-terminal.ts';

function command(name: string, text = 'node up.js'): ProjectCommand {
  return { line: name, directory: path.resolve('api'), scripts: [[name, text]] };
}

it.each([
  ['--yes approves every command without asking', true, [], []],
  ['each command is approved separately', false, [true, true], []],
  ['declining the first command skips the remaining prompts', false, [false], ['migrate']],
  ['declining a later command refuses the whole sequence', false, [true, false], ['seed']],
  ['every command is refused without a terminal', false, undefined, ['migrate', 'seed']],
])('%s, and nothing is asked twice', async (_claim, isYes, answers, refused) => {
  const consent = new Consent(new FakeTerminal(answers), isYes);
  for (const newlyRefused of [refused, []]) {
    expect(await consent.allows([command('migrate'), command('seed')], 'test')).toBe(refused.length === 0);
    expect(consent.takeRefused()).toEqual(newlyRefused);
  }
});

it('shows the folder and scripts with control characters escaped', async () => {
  const terminal = new FakeTerminal();
  await new Consent(terminal, true).allows([command('migrate', '\x1b[2K')], 'test');
  expect(terminal.stderr).toBe('To test, `init` wants to run `migrate` in api.\n  migrate: \\u001b[2K\n');
});

it.each([
  ['node up.js', true],
  ['rm -r data', false],
])('earlier approval of `node up.js` covers `%s`: %s', async (text, isAllowed) => {
  const consent = new Consent(new FakeTerminal(), false);
  consent.recall(`// (${checksumOf(command('migrate'))})`);
  expect(await consent.allows([command('migrate', text)], 'test')).toBe(isAllowed);
});
