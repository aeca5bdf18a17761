import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { runSeed, Timeline, type Scenario } from '../../src/index.ts';
import { inbox, scenarioOf } from '../support/inbox-worlds.ts';

/** The first node sends a message. `send` handles each message. */
function scenarioWith(
  send: (host: any, from: number) => void,
  delayMicros: number,
  spreadMicros = delayMicros,
): Scenario {
  const program = {
    ...inbox(),
    start: (host: any) => {
      if (host.id === 0) host.send(1, { type: 'Ping' });
      return {};
    },
    onMessage: (_state: any, _message: any, from: number, host: any) => send(host, from),
  };
  return scenarioOf({
    programs: [program, program],
    link: { delay: { kind: 'uniform', minMicros: delayMicros, maxMicros: spreadMicros } },
  });
}

describe('a runaway run', () => {
  it('ends if nodes exchange messages without delay', () => {
    const endless = scenarioWith((host) => host.send(host.id, { type: 'Ping' }), 100);
    const { verdict, violations, simulatedMicros } = runSeed(endless, '1');
    expect(verdict).toBe('violation');
    expect(violations[0]).toMatchObject({
      property: 'run/no-runaway',
      expected: 'virtual time advances',
      nodes: ['n2'],
      eventIndex: 131_072,
    });
    expect(simulatedMicros).toBe(100);
  });

  it('ends if the event queue is too long', SLOW, () => {
    const avalanche = scenarioWith(
      (host, from) => {
        host.send(from, { type: 'Ping' });
        host.send(from, { type: 'Ping' });
      },
      100,
      10_000,
    );
    const [violation] = runSeed({ ...avalanche, disabledRules: ['run/exchanges-end'] }, '1').violations;
    expect(violation).toMatchObject({
      property: 'run/no-runaway',
      expected: expect.stringMatching(/^at most 1000000 /),
    });
  });

  it('ends at the same event in a timeline', () => {
    const endless = scenarioWith((host) => host.send(host.id, { type: 'Ping' }), 100);
    const timeline = new Timeline(endless, '1', {});
    expect(timeline.totalEvents).toBe(131_072);
  });

  it('is not reported for a busy run', () => {
    const busy = scenarioWith((host, from) => host.send(from, { type: 'Ping' }), 1);
    expect(runSeed(busy, '1', { untilMicros: 200_000 })).toMatchObject({ verdict: 'pass', events: 200_000 });
  });
});
