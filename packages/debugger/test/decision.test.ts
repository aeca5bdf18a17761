import { SECOND, Timeline, type NodeProgram, type Scenario } from '@barksim/sim-core';
import { QUIET_LINK } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { findDecision, summarizeDecision, tellDecision } from '../src/index.ts';

interface State {
  isBroken: boolean;
  ticks: number;
}

/** Every tick may break the node, with a probability of 1 %. A broken node violates the property 20 ticks later. */
const program: NodeProgram<State, { readonly type: 'none' }, { readonly type: 'tick' }, unknown> = {
  kind: 'fragile',
  messageTypes: [],
  timerTypes: ['tick'],
  start(host) {
    host.after(SECOND / 100, { type: 'tick' });
    return { isBroken: false, ticks: 0 };
  },
  onTimer(state, _timer, host) {
    if (state.isBroken) state.ticks += 1;
    else if (host.random.chance(10_000)) {
      state.isBroken = true;
      host.probe.note('breaks');
    }
    host.probe.always(state.ticks < 20, 'test/whole', 'the node is whole', 'it is broken');
    host.after(SECOND / 100, { type: 'tick' });
  },
  onMessage() {},
};

function fragileScenario(isBrokenFromStart = false): Scenario {
  return {
    name: 'test/fragile',
    summary: 'a node that may break',
    description: 'Only for tests.',
    durationMicros: 10 * SECOND,
    bugs: [],
    expectedCoverage: [],
    draw: () => ({ settings: {}, faults: [] }),
    build: () => ({
      nodes: [
        {
          name: 'n1',
          program: isBrokenFromStart
            ? { ...program, start: (host) => ({ ...program.start(host, {}), isBroken: true }) }
            : program,
          options: {},
        },
      ],
      network: { defaults: QUIET_LINK },
      disk: { syncMinMicros: 500, syncMaxMicros: 500 },
    }),
  };
}

describe('the decision', () => {
  const timeline = new Timeline(fragileScenario(), '3');

  it('is the event after which the violation is certain', async () => {
    const decision = (await findDecision(timeline))!;
    const breaks = timeline.violation!.eventIndex - 20;
    expect(decision).toMatchObject({ event: breaks, after: 1 });
    expect(decision.before).toBeLessThan(0.9);
    expect(summarizeDecision(decision)).toMatch(new RegExp(`^Decided at event ${breaks}: \\d+ % -> 100 %$`));
    expect(tellDecision(timeline, decision)[0]).toMatchObject({ eventIndex: breaks, text: 'n1: breaks' });
    expect(await findDecision(timeline)).toEqual(decision);
  });

  it('is the plan if almost all of its runs fail', async () => {
    const decision = (await findDecision(new Timeline(fragileScenario(true), '3')))!;
    expect(summarizeDecision(decision)).toBe('Decided by the plan: 100 % of its runs fail, whatever happens first');
  });

  it('does not exist in a run without a violation', async () => {
    expect(await findDecision(new Timeline(fragileScenario(), '3', { untilMicros: SECOND / 10 }))).toBeUndefined();
  });
});
