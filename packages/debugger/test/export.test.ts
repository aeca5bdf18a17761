import fs from 'node:fs';
import { createRequire } from 'node:module';
import vm from 'node:vm';
import { TraceModel } from '@paulirish/trace_engine';
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { beforeAll, describe, expect, it } from 'vitest';
import { failureOf, HOUR, runSeed, type Scenario } from '@barksim/sim-core';
import { SLOW } from '../../../testing/test-kit.ts';
import { exportFailure, type ExportFormat } from '../src/index.ts';
import { MAX_EVENTS } from '../src/story/facts/facts.ts';
import { relayScenario } from './support/relay-scenario.ts';

const MODES = [
  { what: 'the story', isComplete: false },
  { what: 'the whole run', isComplete: true },
];

function exportAs(format: ExportFormat, isComplete: boolean, scenario: Scenario = relayScenario(12)): string {
  const failure = failureOf(scenario, runSeed(scenario, '4'));
  return exportFailure(scenario, failure!, { format, isComplete });
}

/** Renames the nodes and replaces the violation's message. */
function relayWith(names: readonly string[], seen: string): Scenario {
  const relay = relayScenario(12);
  const build: Scenario['build'] = (plan) => {
    const spec = relay.build(plan);
    return {
      ...spec,
      nodes: spec.nodes.map((node, id) => ({ ...node, name: names[id] as string })),
      observer: (view, report) =>
        spec.observer!(view, {
          ...report,
          violation: (property, expected, _seen, nodes) => report.violation(property, expected, seen, nodes),
        }),
    };
  };
  return { ...relay, build };
}

const AWKWARD = relayWith(['end', 'api-1', 'n 3'], 'a; b # c <d> & "e" %%');

/** Rejects unless Mermaid's own parser accepts the text as a sequence diagram. */
async function parseMermaid(text: string): Promise<void> {
  expect(await (globalThis as any).mermaid.parse(text)).toMatchObject({ diagramType: 'sequence', warnings: [] });
}

describe('JSON lines', () => {
  it.each(MODES)('contain the events of $what, followed by the violation', ({ isComplete }) => {
    const events = exportAs('jsonl', isComplete)
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(events.at(-1)).toMatchObject({ kind: 'violation', type: 'relay/modest', data: { seen: '13 rumors' } });
    const indexes = events.slice(0, -1).map(({ i }) => i);
    expect(indexes).toEqual([...indexes].sort((a, b) => a - b));
    if (isComplete) expect(indexes).toEqual(indexes.map((_, position) => position + 1));
    expect(events.every(({ text }, at) => at === events.length - 1 || text.length > 0)).toBe(true);
  });

  it('start at the first event of a whole run, even if it is longer than a story covers', SLOW, () => {
    const scenario = { ...relayScenario(1_200), durationMicros: HOUR, draw: () => ({ settings: {}, faults: [] }) };
    const lines = exportAs('jsonl', true, scenario).split('\n');
    expect(lines.length).toBeGreaterThan(MAX_EVENTS + 100);
    expect(JSON.parse(lines[0]!).i).toBe(1);
  });
});

describe('a Mermaid diagram', () => {
  beforeAll(() => {
    const file = createRequire(import.meta.url).resolve('mermaid/dist/mermaid.min.js');
    vm.runInThisContext(fs.readFileSync(file, 'utf8'));
  });

  it.each(MODES)('of $what can be parsed', async ({ isComplete }) => {
    const text = exportAs('mermaid', isComplete);
    expect(text).toMatch(/^ *n3 ?-\S+ ?n1: rumor$/m);
    await parseMermaid(text);
  });

  it('escapes special characters in names and text', async () => {
    const text = exportAs('mermaid', false, AWKWARD);
    expect(text).toContain('participant node1 as end');
    await parseMermaid(text);
  });
});

describe('an SVG image', () => {
  it.each(MODES)('of $what is valid XML with all sentences', ({ isComplete }) => {
    const picture = exportAs('svg', isComplete);
    expect(XMLValidator.validate(picture)).toBe(true);
    const { svg } = new XMLParser({ ignoreAttributes: false }).parse(picture);
    const texts = svg.text.map((text: Record<string, unknown>) => text['#text']);
    expect(texts).toContain('seen: 13 rumors');
  });

  it('escapes special characters in names and text', () => {
    const { svg } = new XMLParser({ processEntities: true }).parse(exportAs('svg', false, AWKWARD));
    expect(svg.text).toContain('seen: a; b # c <d> & "e" %%');
  });
});

interface TraceEvent {
  readonly ph: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur: number;
  readonly cat: string;
  readonly name: string;
  readonly id: string | number;
}

describe('a Perfetto trace', () => {
  it.each(MODES)(
    "of $what loads in Chromium's trace engine with its nodes, events and arrows",
    async ({ isComplete }) => {
      const { traceEvents } = JSON.parse(exportAs('perfetto', isComplete));
      const count = (phase: string): number => traceEvents.filter(({ ph }: TraceEvent) => ph === phase).length;
      const model = TraceModel.Model.createWithAllHandlers();
      await model.parse(traceEvents);
      const { Renderer, Flows } = model.parsedTrace()!.data;
      const threads = [...Renderer.processes.values()].flatMap((process) => [...process.threads.values()]);
      expect(threads.map(({ name }) => name)).toEqual(expect.arrayContaining(['n1', 'n2', 'n3']));
      expect(threads.flatMap(({ entries }) => entries).filter(({ ph }) => ph === 'X')).toHaveLength(count('X'));
      expect(count('s')).toBeGreaterThan(0);
      expect(Flows.flows.filter((ends) => ends.length === 2)).toHaveLength(count('s'));
    },
  );

  it.each(MODES)('of $what conforms to the trace event format', ({ isComplete }) => {
    const { traceEvents } = JSON.parse(exportAs('perfetto', isComplete)) as { traceEvents: TraceEvent[] };
    const ofPhase = (...phases: string[]): TraceEvent[] => traceEvents.filter(({ ph }) => phases.includes(ph));
    expect(ofPhase('M', 'X', 's', 'f', 'b', 'e', 'i')).toEqual(traceEvents);

    // Slices on the same thread do not overlap.
    const slices = ofPhase('X').sort((a, b) => a.ts - b.ts);
    for (const [position, { tid, ts, dur }] of slices.entries()) {
      const next = slices.slice(position + 1).find((slice) => slice.tid === tid);
      if (next !== undefined) expect(ts + dur).toBeLessThanOrEqual(next.ts + 1e-6);
    }
    // Each end of an arrow is in a slice, and each start has an end.
    const flows = ofPhase('s', 'f');
    for (const { tid, ts } of flows)
      expect(slices.some((slice) => slice.tid === tid && slice.ts <= ts && ts < slice.ts + slice.dur)).toBe(true);
    const identify = ({ id, cat, name }: TraceEvent): string => JSON.stringify([id, cat, name]);
    expect(ofPhase('s').map(identify)).toEqual(ofPhase('f').map(identify));
    // Each span has a start and an end.
    const ends = new Map(ofPhase('e').map((end) => [identify(end), end]));
    expect(ofPhase('b')).toHaveLength(ends.size);
    for (const start of ofPhase('b')) expect(ends.get(identify(start))!.ts).toBeGreaterThanOrEqual(start.ts);
  });
});

describe('a ShiViz log', () => {
  it.each(MODES)('of $what has vector clocks that ShiViz accepts', ({ isComplete }) => {
    const [expression, delimiter, ...lines] = exportAs('shiviz', isComplete).trimEnd().split('\n');
    expect(delimiter).toBe('');
    const events = lines.map((line) => {
      const { host, clock } = new RegExp(`^${expression}$`).exec(line)!.groups as { host: string; clock: string };
      return { host, clock: JSON.parse(clock) as Record<string, number> };
    });
    const counts: Record<string, number> = {};
    for (const { host, clock } of events) {
      counts[host] = (counts[host] ?? 0) + 1;
      expect(clock[host]).toBe(counts[host]);
      // An event's clock refers only to earlier events.
      for (const [other, count] of Object.entries(clock)) expect(count).toBeLessThanOrEqual(counts[other] ?? 0);
    }
    expect(events.some(({ clock }) => Object.keys(clock).length > 1)).toBe(true);
  });
});
