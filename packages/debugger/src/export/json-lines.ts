/** Writes an event per line, in the format of a trace with additional fields. */
import { toPlainJson } from '@barksim/sim-core';
import type { ExportedRun } from './exported-run.ts';

export function toJsonLines({ steps, failure: { violation } }: ExportedRun): string {
  const { eventIndex: i, atMicros, property: type, expected, seen, nodes } = violation;
  const events = steps.map(({ header, lines, sentences, arrival }) => ({
    ...header,
    ...(arrival !== undefined && { sentIn: arrival.sentAt }),
    text: sentences.map(({ text }) => text),
    effects: lines
      .filter(({ kind }) => kind !== 'violation')
      .map(({ i: _i, atMicros: _atMicros, ...effect }) => toPlainJson(effect)),
  }));
  return [...events, { i, atMicros, kind: 'violation', type, data: { expected, seen, nodes } }]
    .map((event) => `${JSON.stringify(toPlainJson(event))}\n`)
    .join('');
}
