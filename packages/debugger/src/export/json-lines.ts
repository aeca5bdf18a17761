/** Writes one event per line, in the trace format plus a few extra fields. */
import { toPlainJson } from '@barksim/sim-core';
import { withoutLosses } from '../model/run-event.ts';
import type { ExportedRun } from './exported-run.ts';

export function toJsonLines({ events, failure: { violation } }: ExportedRun): string {
  const { eventIndex: i, atMicros, property: type, expected, seen, nodes } = violation;
  const objects = events.map(({ header, lines, sentences, arrival, cause }) => ({
    ...header,
    ...(arrival !== undefined && { sentIn: cause }),
    text: sentences.map(withoutLosses),
    effects: lines
      .filter(({ kind }) => kind !== 'violation')
      .map(({ i: _i, atMicros: _atMicros, ...effect }) => toPlainJson(effect)),
  }));
  return [...objects, { i, atMicros, kind: 'violation', type, data: { expected, seen, nodes } }]
    .map((event) => `${JSON.stringify(toPlainJson(event))}\n`)
    .join('');
}
