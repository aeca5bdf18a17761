/** A campaign only passes if every fault, kind and role listed in the scenario had an effect. */
import { always, defineScenario, program, SECOND, type Scenario } from '@barksim/authoring';
import { firstSeeds, runCampaign, verdictOf } from '@barksim/fuzzer';
import { describe, expect, it } from 'vitest';

const server = program({
  start: () => ({}),
  on: { ping: (_state, _ping, from, node) => node.send(from, { type: 'pong' }) },
});
/** Stops sending after the first second. */
const client = program({
  start(node) {
    node.after('100ms', 'tick');
    return { sent: 0 };
  },
  timers: {
    tick(state, node) {
      node.send(node.find('server'), { type: 'ping' });
      if ((state.sent += 1) < 10) node.after('100ms', 'tick');
    },
  },
  on: { pong() {} },
});

function withFaults(faults: unknown, disable: string[] = []): Scenario {
  const checks = [always('holds', () => true)];
  return defineScenario({ name: 'ping', nodes: { server, client }, checks, faults, rules: { disable } } as never);
}

async function judge(scenario: Scenario, seeds = 20): Promise<string[]> {
  const result = await runCampaign({ scenario, seeds: firstSeeds(seeds), checksSample: false });
  return [verdictOf(result), ...result.gaps.map(({ subject, text }) => `${subject}: ${text.split('. ')[0]}`)];
}

const cutAt = (at: number) => ({ kind: 'partition', groups: [['server'], ['client']], at, until: at + SECOND / 2 });
const failing = (call: string) => ({
  kind: 'call-fault',
  nodes: ['client'],
  action: 'fail',
  call,
  at: 0,
  until: SECOND,
});

describe('a scheduled fault', () => {
  it('passes if it has an effect', async () => {
    expect(await judge(withFaults([cutAt(0), failing('ping')]), 1)).toEqual(['pass']);
  });

  it('gets no credit for an earlier fault of the same kind', async () => {
    expect(await judge(withFaults([cutAt(0), cutAt(3 * SECOND)]), 1)).toEqual([
      'untested',
      "partition #2: The fault 'partition' at 3.000000s had no effect in any seed",
    ]);
  });

  it('gets no credit for a simultaneous fault on a different call', async () => {
    expect(await judge(withFaults([failing('ping'), failing('pong')]), 1)).toEqual([
      'untested',
      "call-fault #2: The fault 'call-fault' at 0.000000s had no effect in any seed",
    ]);
  });
});

describe('a listed fault kind', () => {
  it("gets no credit for another kind's effect, but can be waived", async () => {
    expect(await judge(withFaults(['crash', 'disk-full']))).toEqual([
      'incomplete',
      "disk-full: No 'disk-full' fault had an effect",
    ]);
    expect(await judge(withFaults(['crash', 'disk-full'], ['faults/take-effect:disk-full']))).toEqual(['pass']);
  });

  it('is rejected if it cannot apply to any node', () => {
    expect(() => withFaults(['deploy'])).toThrow("no node supports the fault 'deploy'");
  });
});

it('reports a role that no node ever has', async () => {
  const roles = { found: ({ server: node }: { server: unknown }) => node, nobody: () => undefined };
  expect(await judge(withFaults({ kinds: ['crash'], roles }))).toEqual([
    'incomplete',
    "nobody: No node had the role 'nobody' when a fault targeted it",
  ]);
});

it('default faults must have some effect, however few seeds run', async () => {
  const idle = withFaults({
    except: ['partition', 'slow-link', 'call-fault', 'pause', 'clock-step', 'clock-drift'],
    atMost: { impaired: 0 },
  });
  expect((await judge(idle, 2))[0]).toBe('incomplete');
});
