import { describe, expect, it } from 'vitest';
import type { Scenario } from '@barksim/sim-core';
import { SLOW } from '../../../testing/test-kit.ts';
import type { DebugTarget } from '../src/index.ts';
import { answerTo } from './support/debug-script.ts';
import { relayScenario } from './support/relay-scenario.ts';

const target: DebugTarget = { scenario: relayScenario(25), seed: '7' };
const healthy: DebugTarget = { scenario: relayScenario(1000), seed: '7' };

/** Returns the number of the event that the last command went to. */
async function arrival(...commands: readonly string[]): Promise<number> {
  return Number(/^#(\d+)/.exec(await answerTo(target, ...commands))?.[1]);
}

describe('step and back', () => {
  it('go forward by one event or by n', async () => {
    expect(await arrival('step')).toBe(1);
    expect(await arrival('step', 's 10')).toBe(11);
  });

  it('show the same world at the same event', SLOW, async () => {
    const views = ['state n1', 'state n2', 'timers', 'flight', 'disk n2', 'history'];
    for (const view of views) {
      expect(await answerTo(target, 'goto 100', 'back 40', view)).toBe(await answerTo(target, 'goto 60', view));
    }
  });

  it('stop at the start and end of the run', async () => {
    expect(await answerTo(target, 'back')).toBe('This is the start of the run.');
    expect(await answerTo(target, 'goto end', 'step')).toBe('This is the last event of the run.');
    expect(await arrival('step 100000')).toBe(263);
  });

  it('show the event, its effects and the changed fields', async () => {
    expect(await answerTo(target, 'step')).toBe(
      [
        '#1  0.099981s  n3  timer tell',
        "       n3  operation 1 starts  { f: 'tell', text: 'n3-0' }",
        "       n3 -> n1  rumor  { text: 'n3-0' }",
        "       n3 -> n2  rumor  { text: 'n3-0' }",
        '       n3  operation 1 returns  1',
        '       note:  told n3-0',
        '       changed nextRumor (type `changed`)',
      ].join('\n'),
    );
  });
});

describe('goto and violation', () => {
  it('go to an event number, a time, the start and the end', async () => {
    expect(await arrival('goto 200')).toBe(200);
    expect(await arrival('goto end')).toBe(263);
    expect(await arrival('goto 100', 'goto start')).toBe(0);
    expect(await answerTo(target, 'goto 0.5s')).toContain('0.500000s');
    expect(await arrival('goto 0.099980s')).toBe(0);
  });

  it('go to the violation, and show it', async () => {
    const answer = await answerTo(target, 'violation');
    expect(answer).toContain('#263');
    expect(answer).toContain('VIOLATION of relay/modest on n2');
    expect(answer).toContain('seen      26 rumors');
    expect(await answerTo(healthy, 'violation')).toBe('No property was violated in this run.');
  });

  it('go to the event that violated a property, even if a check found it at the end of the run', async () => {
    const scenario = relayScenario(1000);
    const checkedAtEnd: Scenario = {
      ...scenario,
      build: (plan) => ({
        ...scenario.build(plan),
        observer: ({ history }, report) => ({
          afterEvent() {},
          atTheEnd() {
            const { returnedEventIndex: eventIndex, returnedAtMicros: atMicros } = history.operations[9]!;
            report.violation('relay/quiet', 'at most 9 operations', 'a tenth', [], { at: { eventIndex, atMicros } });
          },
          save: () => null,
          load() {},
        }),
      }),
    };
    const answer = await answerTo({ scenario: checkedAtEnd, seed: '7' }, 'violation');
    expect(answer).toContain('operation 10 returns');
    expect(answer).toMatch(/^VIOLATION of relay\/quiet \(event \d+, 0\.\d+s; found after event \d+\)$/m);
  });
});

describe('next and previous', () => {
  it('find an event by node, kind or type', async () => {
    expect(await answerTo(target, 'goto 50', 'next n2')).toMatch(/^#\d+ {2}\S+ {2}n2/);
    expect(await answerTo(target, 'goto 50', 'next sync')).toContain('sync ends');
    expect(await answerTo(target, 'goto 50', 'next thanks')).toMatch(/<- n\d {2}thanks/);
    expect(await answerTo(target, 'next heal')).toContain('end of crash');
    const there = await arrival('goto 50', 'next tell');
    expect(await arrival('goto 200', `goto ${there + 1}`, 'previous tell')).toBe(there);
  });

  it('find an event that matches all words', async () => {
    expect(await answerTo(target, 'goto 50', 'next n3 thanks')).toMatch(/^#\d+ {2}\S+ {2}n3 <- n\d {2}thanks/);
  });

  it('find the faults that target a node', async () => {
    expect(await answerTo(target, 'goto 87', 'next n2')).toContain('end of crash');
    expect(await answerTo(target, 'next partition', 'previous n1 fault')).toContain('No earlier event');
  });

  it('stay at the current event if no event matches', async () => {
    expect(await answerTo(target, 'goto end', 'next sync')).toBe('No later event matches: sync.');
    expect(await answerTo(target, 'goto end', 'next sync', 'where')).toContain('Event 263 of 263');
  });

  it('reject unknown words, missing words and multiple nodes', async () => {
    expect(await answerTo(target, 'next n4')).toBe(
      "error: unknown node, kind or type 'n4'; did you mean n1 or n2 or n3?",
    );
    expect(await answerTo(target, 'next')).toBe(
      'error: missing node, kind or type; usage: next <node | kind | type> ...',
    );
    expect(await answerTo(target, 'next n1 n2')).toBe("error: 'n1' and 'n2': an event has only one node");
  });
});
