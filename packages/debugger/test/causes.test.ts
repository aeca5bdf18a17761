import type { AnyProgram, Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import type { DebugTarget } from '../src/index.ts';
import { answerTo } from './support/debug-script.ts';
import { relayProgram, relayScenario } from './support/relay-scenario.ts';

const target: DebugTarget = { scenario: relayScenario(Infinity), seed: '4' };

describe('why', () => {
  it('shows the events that sent the message and wrote the state that the handler read', async () => {
    expect(await answerTo(target, 'goto 357', 'why')).toBe(
      [
        "#357  1.950322s  n3 <- n2  rumor  { text: 'n2-20' }",
        'the event that sent it',
        '  #356  1.949883s  n2  timer tell',
        'the events that last wrote the state it read',
        "  #346  1.900373s  n3 <- n1  rumor  { text: 'n1-18' }",
        '       rumors.length',
        "  #336  1.850331s  n3 <- n2  rumor  { text: 'n2-19' }",
        '       heardFrom[1]',
      ].join('\n'),
    );
  });

  it('works for any event in the run', async () => {
    expect(await answerTo(target, 'why 357')).toBe(await answerTo(target, 'goto 357', 'why'));
    expect(await answerTo(target, 'why start')).toBe('#0  start: the nodes boot');
    expect(await answerTo(target, 'why 99999')).toMatch(/^error: invalid event 99999: expected 0 to \d+$/);
  });
});

describe('blame', () => {
  it('shows the event that last changed a value', async () => {
    expect(await answerTo(target, 'goto end', 'blame n1 rumors[2]')).toBe(
      ["n1 rumors[2] has been 'n3-1' since:", "  #26  0.200276s  n1 <- n3  rumor  { text: 'n3-1' }"].join('\n'),
    );
  });

  it('names the node that an id refers to', async () => {
    const program: AnyProgram = { ...relayProgram, onMessage: (state, _message, from) => void (state.sender = from) };
    const build: Scenario['build'] = (plan) => {
      const spec = target.scenario.build(plan);
      return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, program })) };
    };
    const answer = await answerTo({ ...target, scenario: { ...target.scenario, build } }, 'goto 20', 'blame n1 sender');
    expect(answer).toMatch(/^n1 sender has been (1 \(n2\)|2 \(n3\)) since:/);
  });

  it('does not look at later events', async () => {
    expect(await answerTo(target, 'blame n1 rumors')).toBe(
      ['n1 rumors has been [] since:', '  #0  start: the nodes boot'].join('\n'),
    );
  });
});
