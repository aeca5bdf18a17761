import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { failureOf, runSeed } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { startDebugSession, targetOfFailure, type DebugTarget } from '../src/index.ts';
import { answerTo, runScript } from './support/debug-script.ts';
import { relayScenario } from './support/relay-scenario.ts';

const target: DebugTarget = { scenario: relayScenario(25), seed: '7' };
/** A run without a violation, so the debugger opens at its start. */
const passing: DebugTarget = { scenario: relayScenario(Infinity), seed: '7' };

describe('a script', () => {
  it('prints a transcript of commands and their output', async () => {
    const { transcript, status } = await runScript(passing, ['goto 13', 'state n3 asked', 'quit', 'never reached']);
    expect(transcript).toBe(
      [
        'test/relay, seed 7: 366 events.',
        'No property was violated in this run.',
        '#0  start: the nodes boot',
        '(0) goto 13',
        '#13  0.101636s  n3 <- n2  thanks  { count: 1 }',
        '       changed asked (type `changed`)',
        '(13) state n3 asked',
        'n3 asked: Set(1) { 1 }',
        '(13) quit',
        '',
      ].join('\n'),
    );
    expect(status).toBe(0);
  });

  it('can contain empty lines and comments, and does not need to quit', async () => {
    const { status, transcript } = await runScript(passing, ['', '# a comment', 'step  # and another']);
    expect(status).toBe(0);
    expect(transcript).toMatch(/#1 /);
  });

  it('continues after an invalid command, and exits with status 2', async () => {
    const { status, transcript } = await runScript(passing, ['stpe', 'step']);
    expect(transcript).toContain("(0) stpe\nerror: unknown command 'stpe'; did you mean step?\n(0) step\n#1 ");
    expect(status).toBe(2);
  });

  it('exits with status 0 if a search finds nothing', async () => {
    const { status } = await runScript(target, ['goto end', 'next sync', 'violation', 'step']);
    expect(status).toBe(0);
  });

  it('has no colors by default', async () => {
    const codes = '\u001B[';
    expect((await runScript(target, ['step', 'where'])).transcript).not.toContain(codes);
    expect((await runScript(target, ['step', 'where'], true)).transcript).toContain(codes);
  });
});

describe('a session on a terminal', () => {
  /** Writes one key at a time, because readline does not complete pasted text. */
  async function type(keys: string): Promise<string> {
    const input = Object.assign(new PassThrough(), { isTTY: true });
    const output = Object.assign(new PassThrough(), { isTTY: true });
    const shown = text(output);
    const session = startDebugSession({ target: passing, input, output, hasColor: false });
    for (const key of keys) {
      input.write(key);
      await new Promise((resolve) => setImmediate(resolve));
    }
    input.end();
    expect(await session).toBe(0);
    output.end();
    return await shown;
  }

  it('repeats the last command on an empty line only if it was a navigation command', async () => {
    const shown = await type('step\n\n\nwhere\n\nquit\n');
    expect(shown).toMatch(/#3 /);
    expect(shown).not.toMatch(/#4 /);
  });

  it('completes commands, nodes and paths', async () => {
    expect(await type('cl\t\nquit\n')).toContain('virtual time');
    expect(await type('goto 13\nstate n3 ask\t\nquit\n')).toContain('n3 asked: Set(1) { 1 }');
    expect(await type('next thanks\nnext hea\t\nquit\n')).toContain('end of crash');
  });

  it('exits with status 0 after an invalid command', async () => {
    expect(await type('nonsense\nquit\n')).toContain("unknown command 'nonsense'; type `help` to list all commands");
  });
});

describe('help', () => {
  it('lists every command, and its examples are valid', SLOW, async () => {
    const list = await answerTo(target, 'help');
    const names = [...list.matchAll(/^ {2}([a-z]+)/gm)].map((match) => match[1]!);
    const navigation = 'step back goto next previous violation';
    const inspection =
      'where list state changed flight timers clocks faults why blame calls call message output disk query history';
    const lines = 'over into out sender receiver continue reverse break delete backtrace frame locals print';
    const branches = 'branch branches compare save';
    expect(names.join(' ')).toBe(`${navigation} ${lines} ${inspection} ${branches} help quit`);
    const answers = await Promise.all(names.map((name) => answerTo(target, `help ${name}`)));
    // This scenario doesn't come from a file, so it can't be stepped by line. The tests in `lines` cover that.
    const isAboutLines = (example: string): boolean =>
      lines.split(' ').includes(example.replace(/^back /, '').split(' ')[0]!);
    const examples = answers
      .flatMap((answer) => /examples: (.*)/.exec(answer)![1]!.split('; '))
      .filter((example) => !isAboutLines(example));
    // This run has no database to query.
    const valid = examples.filter((example) => !/^quit|^query|4711|12\.5s|357/.test(example));
    const { status, transcript } = await runScript(target, [
      'goto 30',
      ...valid.map((example) => example.replace('log[3].term', 'rumors[0]')),
    ]);
    expect(transcript).not.toContain('error:');
    expect(status).toBe(0);
  });

  it("lists the run's nodes and types under help next", async () => {
    const answer = await answerTo(target, 'help next');
    expect(answer).toContain('nodes: n1, n2, n3');
    expect(answer).toMatch(/types: rumor, thanks, tell, .*partition/);
  });

  it('suggests a similar command', async () => {
    expect(await answerTo(target, 'help stat')).toBe("error: unknown command 'stat'; did you mean state?");
  });
});

describe('an invalid command', () => {
  it.each([
    ['step x', "error: invalid number of steps 'x': expected an integer >= 1"],
    ['step 1 2', "error: unexpected word '2'; usage: step [n]"],
    ['goto', 'error: missing destination; usage: goto <event | time | start | end>'],
    ['goto 9999', 'error: invalid event 9999: expected 0 to 263'],
    ['goto soon', "error: invalid destination 'soon': expected an event number, a time such as 12.5s, start or end"],
    ['list -1', "error: invalid number of events '-1': expected an integer >= 0"],
    ['where now', "error: unexpected word 'now'; usage: where"],
  ])('prints an error: %s', async (command, answer) => {
    expect(await answerTo(target, command)).toBe(answer);
  });
});

describe('a failure file', () => {
  const failure = failureOf(target.scenario, runSeed(target.scenario, '7'))!;

  it('reproduces the same run in the debugger', async () => {
    const { transcript } = await runScript(targetOfFailure(target.scenario, failure), ['violation']);
    expect(transcript).toContain(') violation\n#263');
    expect(transcript).not.toContain('differs from the failure file');
  });

  it('is debugged with the faults in the file', async () => {
    const edited = { ...failure, plan: { ...failure.plan, faults: [] } };
    expect(await answerTo(targetOfFailure(target.scenario, edited), 'faults')).toBe('This run has no faults.');
  });

  it('triggers a warning if the run has a different violation', async () => {
    const changed = { ...failure, violation: { ...failure.violation, eventIndex: 200 } };
    const { transcript } = await runScript(targetOfFailure(target.scenario, changed), []);
    expect(transcript).toContain(
      'This run differs from the failure file: the file recorded relay/modest at event 200.',
    );
  });
});
