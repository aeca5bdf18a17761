import { Timeline } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { RunModel } from '../src/model/run-model.ts';
import { buildOverview } from '../src/model/run-overview.ts';
import { relayScenario } from './support/relay-scenario.ts';

const model = new RunModel(new Timeline(relayScenario(19), '0'));
const { events, phases } = buildOverview(model, () => undefined).run;

it('the relay scenario has the same events for every seed, so tests can refer to them by number', () => {
  const other = new RunModel(new Timeline(relayScenario(19), '1'));
  expect(buildOverview(other, () => undefined).run.events).toEqual(events);
});

describe("a run's overview", () => {
  it('has the same sentences, causes and losses as the terminal and the exports', () => {
    expect(events).toHaveLength(model.timeline.totalEvents + 1);
    for (const { story: _story, ...event } of events) {
      const { header: _header, lines: _lines, ...single } = model.eventAt(event.index);
      expect(event).toEqual(single);
    }
  });

  it('puts a lost message at the event that sent it', () => {
    const partition = events.find(({ type }) => type === 'partition')!;
    expect(partition.targets).toEqual(['n1', 'n3']);
    const later = events.slice(partition.index).find(({ node, losses }) => node === 'n1' && losses.length > 0);
    expect(later?.losses).toMatchObject([{ from: 'n1', to: 'n3' }]);
  });

  it('shows when a node is down', () => {
    expect(phases[1]!.map(({ kind }) => kind)).toEqual(['up', 'down', 'up']);
  });
});

it('finds the same reasons in a batch as for individual events', SLOW, () => {
  const oneByOne = Array.from({ length: model.timeline.totalEvents + 1 }, (_, index) => model.findReasons(index));
  expect(oneByOne.flatMap(({ writes }) => writes)).not.toEqual([]);
  expect(model.findReasonsFrom(0)).toEqual(oneByOne);
  expect(model.findReasonsFrom(3)).toEqual(oneByOne.slice(3));
});
