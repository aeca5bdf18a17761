/**
 * Writes a trace for ui.perfetto.dev, in Chrome's trace event format. Nodes become threads, messages become arrows
 * between events, and faults and operations become spans.
 */
import { toPlainJson, type Fault, type Micros } from '@barksim/sim-core';
import { summaryOf, type TracedEvent } from '../model/run-event.ts';
import { nameRun } from '../report/run-name.ts';
import type { ExportedRun } from './exported-run.ts';

/** Maximum bar length, as a fraction of the run. Events take no virtual time, so they would otherwise be invisible. */
const BAR_SHARE = 0.002;
/** Simultaneous events on one node are drawn as consecutive bars of this length. */
const NANOSECOND = 0.001;
/** Chrome DevTools shows an arrow only if it has the same category as the events at both ends. */
const EVENT_CATEGORY = 'event';

type TraceEvent = Readonly<Record<string, unknown>>;

/** The bar drawn for an event. Times are in microseconds. */
interface Bar {
  readonly tid: number;
  readonly ts: number;
  dur: number;
}

export function toPerfetto({ failure, events, allEvents, operations }: ExportedRun): string {
  const { nodeNames, violation } = failure;
  // Thread 0 holds the events that don't belong to a node, such as faults.
  const threads = ['simulator', ...nodeNames];
  const bars = placeBars(events, (node) => Math.max(0, threads.indexOf(node)));
  const traceEvents: TraceEvent[] = [
    { ph: 'M', name: 'process_name', args: { name: nameRun(failure) } },
    ...threads.flatMap((name, tid) => [
      { ph: 'M', name: 'thread_name', tid, args: { name } },
      { ph: 'M', name: 'thread_sort_index', tid, args: { sort_index: tid } },
    ]),
  ];
  for (const event of events) {
    const { index, header, arrival, cause = -1 } = event;
    const { kind, type, data } = header;
    const bar = bars.get(index) as Bar;
    const { tid, ts } = bar;
    const name = arrival?.name ?? type ?? kind;
    const args = { event: index, kind, text: summaryOf(event), data: toPlainJson(data) };
    traceEvents.push({ ph: 'X', cat: EVENT_CATEGORY, name, ...bar, args });
    const start = arrival && bars.get(cause);
    if (start !== undefined) {
      const flow = { cat: EVENT_CATEGORY, name, id: index };
      traceEvents.push({ ph: 's', ...flow, tid: start.tid, ts: start.ts }, { ph: 'f', bp: 'e', ...flow, tid, ts });
    }
    if (kind === 'fault') {
      const { until = ts } = data as Fault & { readonly until?: Micros };
      const span = { cat: 'fault', name: `fault ${type}`, id: `fault ${index}`, tid };
      traceEvents.push({ ph: 'b', ...span, ts }, { ph: 'e', ...span, ts: Math.min(until, violation.atMicros) });
    }
  }
  const timeOf = (index: number): Micros => allEvents[index - allEvents[0]!.index]!.atMicros;
  for (const [id, { client, call, start, end }] of operations.entries()) {
    const span = { cat: 'operation', name: call, id: `operation ${id}`, tid: threads.indexOf(client) };
    const endMicros = end === undefined ? violation.atMicros : timeOf(end);
    traceEvents.push({ ph: 'b', ...span, ts: timeOf(start) }, { ph: 'e', ...span, ts: endMicros });
  }
  const { property, expected, seen, nodes, atMicros: ts } = violation;
  const tid = Math.max(0, threads.indexOf(nodes[0] ?? ''));
  const name = `violation of ${property}`;
  traceEvents.push({ ph: 'i', s: 'g', cat: 'violation', name, tid, ts, args: { expected, seen } });
  const lines = traceEvents.map((event) => JSON.stringify({ pid: 1, ...event }));
  return `{"displayTimeUnit":"ms","traceEvents":[\n${lines.join(',\n')}\n]}\n`;
}

/** Lays out one bar per event, so that bars on the same thread don't overlap. */
function placeBars(events: readonly TracedEvent[], threadOf: (node: string) => number): Map<number, Bar> {
  const duration = (events.at(-1)?.atMicros ?? 0) - (events[0]?.atMicros ?? 0);
  const longest = Math.max(1, Math.round(duration * BAR_SHARE));
  const bars = new Map<number, Bar>();
  const latest = new Map<number, Bar>();
  for (const { index, atMicros, header } of events) {
    const tid = threadOf(header.node ?? '');
    const previous = latest.get(tid);
    const ts = Math.max(atMicros, previous === undefined ? 0 : previous.ts + NANOSECOND);
    if (previous !== undefined) previous.dur = Math.min(previous.dur, ts - previous.ts);
    const bar = { tid, ts, dur: longest };
    latest.set(tid, bar);
    bars.set(index, bar);
  }
  return bars;
}
