import { IDENTITY_CELL } from '@barksim/barkfs-nodes/raft';
import { runSeed, SECOND, type Fault, type Scenario } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { raftSteady } from '../../src/raft/steady.ts';

/** The first server removes its own identity when it starts for the second time. */
const forgetful: Scenario = {
  ...raftSteady,
  build(plan) {
    const world = raftSteady.build(plan);
    const { program } = world.nodes[0]!;
    const start: typeof program.start = (host, options) => {
      if (host.clock.monotonic() > SECOND / 2) host.disk.cell(IDENTITY_CELL).remove();
      return program.start(host, options);
    };
    return { ...world, nodes: world.nodes.with(0, { ...world.nodes[0]!, program: { ...program, start } }) };
  },
};

function violationAfter(scenario: Scenario, fault: Fault): string | undefined {
  const { plan } = runSeed(scenario, '1', { untilMicros: 0 });
  return runSeed(scenario, '1', { plan: { ...plan, faults: [fault] }, untilMicros: 2 * SECOND }).violations[0]
    ?.property;
}

it('a node may only retire after a disk fault', () => {
  const window = { nodes: [0], at: SECOND, until: SECOND + 1_000 };
  expect(violationAfter(raftSteady, { kind: 'wipe-disk', ...window })).toBeUndefined();
  expect(violationAfter(forgetful, { kind: 'crash', ...window })).toBe('raft/losses-have-cause');
});
