/** Tests the data that the HTML page uses to display a Raft failure and its story. */
import { describe, expect, it } from 'vitest';
import { buildOverview, RunModel, storyOf } from '@barksim/debugger';
import { Timeline } from '@barksim/sim-core';
import { SLOW } from '../../../testing/test-kit.ts';
import { findScenario } from '../src/index.ts';

describe('a Raft failure', () => {
  const timeline = new Timeline(findScenario('raft/figure-8')!, '0', { bug: 'R1' });
  const { run } = buildOverview(new RunModel(timeline), () => undefined);

  it("identifies the overwritten committed entry and includes the offending leader's log", () => {
    const { nodes, about, eventIndex } = run.violation!;
    const { since, replica } = run.replicas[run.nodeNames.indexOf(nodes[0]!)]!.at(-1)!;
    const { commitIndex, spans } = replica!.log!;
    expect([since, replica!.role]).toEqual([eventIndex, 'leader']);
    expect(about).toEqual([{ type: 'entry', index: commitIndex }]);
    expect(spans.find(([, last]) => last >= commitIndex)![0]).toBeLessThan(replica!.term);
  });

  it('lists the sides of each partition, leaving out clients that can reach both', () => {
    const [cut, healed] = run.splits;
    expect(cut!.sides.map((side) => side.length).sort()).toEqual([1, 2]);
    expect(cut!.cuts).toHaveLength(2);
    expect(healed!.sides).toEqual([]);
  });

  it('shows the writes discarded by a power loss', SLOW, () => {
    const { index, node, atMicros } = run.events.findLast((event) => event.kind === 'sync')!;
    const crash = { kind: 'crash', nodes: [run.nodeNames.indexOf(node!)], at: atMicros - 1, until: atMicros } as const;
    const crashed = timeline.withPlan({ ...timeline.plan, faults: [...timeline.plan.faults, crash] });
    const violation = { ...run.violation!, eventIndex: index + 1, nodes: [node!] };
    const told = storyOf(new RunModel(crashed, violation)).lines.map(({ text }) => text);
    expect(told.join('\n')).toMatch(new RegExp(`${node} loses unsynced writes: records? \\d+`));
  });
});
