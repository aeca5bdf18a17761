/**
 * Writes a log for ShiViz, which visualizes event order using vector clocks. The first line is the regular expression
 * that ShiViz uses to parse the log. The second line, the delimiter between runs, is left empty.
 */
import { summaryOf } from '../model/run-event.ts';
import type { ExportedRun } from './exported-run.ts';

/** The regular expression that parses each log line. ShiViz anchors it with `^` and `$` itself. */
const EXPRESSION = String.raw`(?<host>\S+) (?<clock>\{.*?\}) (?<event>.*)`;

/** The host name for events that don't belong to a node, such as faults and deadlines. */
const SYSTEM = 'simulator';

/** A vector clock that counts only exported events. */
type Clock = Readonly<Record<string, number>>;

export function toShiViz({ events, allEvents }: ExportedRun): string {
  const exported = new Map(events.map((event) => [event.index, event]));
  const clocks = new Map<string, Clock>();
  /** The sender's clock at each send, keyed by event index and sender. */
  const sent = new Map<string, Clock>();
  const lines: string[] = [];
  for (const { index, header, arrival, cause, lines: effects } of allEvents) {
    const host = header.node ?? SYSTEM;
    const clock = merge(clocks.get(host) ?? {}, sent.get(`${cause} ${arrival?.from}`) ?? {});
    const event = exported.get(index);
    if (event !== undefined) {
      clock[host] = (clock[host] ?? 0) + 1;
      lines.push(`${host.replaceAll(/\s/g, '_')} ${JSON.stringify(clock)} #${index} ${summaryOf(event)}`);
    }
    clocks.set(host, clock);
    for (const { kind, from } of effects)
      if (kind === 'send') sent.set(`${index} ${from}`, clocks.get(from as string) ?? {});
  }
  return `${EXPRESSION}\n\n${lines.join('\n')}\n`;
}

function merge(a: Clock, b: Clock): Record<string, number> {
  const merged = { ...a };
  for (const [host, count] of Object.entries(b)) merged[host] = Math.max(merged[host] ?? 0, count);
  return merged;
}
