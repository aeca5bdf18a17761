import type { LostWrite, StoryLineParts } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { describeLostWrites } from '../src/rendering/lost-writes.ts';
import { nameRun, type NamedRun } from '../src/report/run-name.ts';
import { inWords } from '../src/model/run-event.ts';
import { PLAIN } from '../src/rendering/palette.ts';
import { formatStory } from '../src/report/story-text.ts';

it.each<[object, string]>([
  [{ type: 'entry', from: null, to: '/app/a' }, 'the creation of a'],
  [{ type: 'entry', from: 'a', to: null }, 'the deletion of a'],
  [{ type: 'resize', bytes: 4 }, 'the resizing of a to 4 bytes'],
  [{ type: 'write', offset: 512, bytes: 4, isTorn: true }, '4 bytes of a at offset 512, which tears a write'],
  [{ type: 'records', first: 2, last: 2 }, 'record 2 of log a'],
  [{ type: 'removal', first: 2, last: 3 }, 'the removal of records 2 to 3 of log a'],
  [{ type: 'cell', before: 2, after: 1 }, 'cell a reverts from 2 to 1'],
  [{ type: 'cell', before: 'x'.repeat(200), after: 'x'.repeat(201) }, 'cell a reverts to its earlier value'],
  [{ type: 'cell', before: 2 }, 'cell a is gone (it was 2)'],
  [{ type: 'cell', before: { b: 1, c: [2] }, after: { b: 1, c: [3] } }, 'cell a.c[0] reverts from 2 to 3'],
  [{ type: 'file', before: null, after: 4 }, 'file a is restored to 4 bytes'],
  [{ type: 'file', before: 4, after: 4 }, 'a change to file a'],
])('the lost write %j is "%s"', (write, text) => {
  expect(describeLostWrites({ writes: [{ name: 'a', ...write } as LostWrite] })).toBe(`loses unsynced writes: ${text}`);
});

it("lists a Linux program's last file operations", () => {
  const lastCalls = [
    { syscall: 'write', path: 'next', bytes: 4, offset: 8, error: 'short' },
    { syscall: 'truncate', path: 'next', length: 8 },
    { syscall: 'rename', path: 'next', dest: 'log' },
    { syscall: 'fsync', path: '/data', error: 'unfinished' },
  ] as const;
  expect(describeLostWrites({ writes: [], lastCalls })).toBe(
    'stops after these file operations: ' +
      'write 4 bytes to next at offset 8 (cut short), truncate next to 8 bytes, ' +
      'rename next to log, fsync /data (unfinished)',
  );
});

it('lists each file with lost writes once', () => {
  const writes = 'abaa'.split('').map((name, at): LostWrite => ({ type: 'write', name, offset: 8 * at, bytes: 4 }));
  expect(describeLostWrites({ writes })).toContain(
    ': 12 bytes of a (4 at offset 0, 4 at offset 16, 4 at offset 24); 4 bytes of b at offset 8',
  );
});

it.each<[object, string]>([
  [{ failingSeed: undefined }, 'shop'],
  [{ options: { bug: 'R1', strict: true } }, 'shop, seed 7 with --strict, bug R1 planted'],
  [
    { failingSeed: { seed: '7', untilMicros: 2_000_000, liveness: true, onlyHarm: true } },
    'shop, seed 7 with --until 2s --liveness --only-harm',
  ],
  [{ foundIn: { events: 90 } }, 'shop, shrunk from seed 7'],
  [{ foundIn: { events: 10 } }, 'shop, seed 7'],
])('a run with %j is named "%s"', (changes, name) => {
  const run: NamedRun = {
    scenario: 'shop',
    failingSeed: { seed: '7' },
    violation: { eventIndex: 10 },
    options: { bug: null, strict: false },
  };
  expect(nameRun({ ...run, ...changes })).toBe(name);
});

const BULK = 'word '.repeat(40).trim();

/** Returns the lines that a report prints for one event, without their margins. */
function linesOf(sentences: readonly StoryLineParts[], showsDetails?: boolean): string[] {
  const lines = sentences.map((parts) => ({ eventIndex: 1, atMicros: 0, text: inWords(parts), parts }));
  const [, ...rows] = formatStory({ lines, nodes: [] }, PLAIN, 80, showsDetails);
  return rows.flatMap((row) => row.split('\n')).map((line) => line.slice('  #1  0.000000s  '.length));
}

it('abbreviates an event before it cuts anything', () => {
  const text = `n1 handles put {${BULK}} from n2: count 0 → 1`;
  const abbreviations = [{ long: ` {${BULK}}`, short: '' }];
  expect(linesOf([{ text, abbreviations }])).toEqual(['n1 handles put from n2: count 0 → 1']);
});

it('suggests --details only if it has shortened an event', () => {
  const lastLineOf = (text: string): string | undefined =>
    formatStory({ lines: [{ eventIndex: 1, atMicros: 0, text }], nodes: [] }, PLAIN, 80, false).at(-1);
  expect(lastLineOf(BULK)).toContain('Add --details');
  expect(lastLineOf('n1 starts')).toContain('n1 starts');
});

it("keeps a long event's source location, result and remarks within two lines", () => {
  const lines = linesOf([{ text: `shop calls bank: ${BULK} (shop.js:12) -> 500 ${BULK}`, remarks: ['loses "x"'] }]);
  expect(lines).toHaveLength(2);
  expect(lines.join(' ')).toMatch(/^shop calls bank: .*… \(shop.js:12\) -> 500 .*… \[loses "x"\]$/);
});

it("a node's sentences in one event share the two lines, and the main one gets more room", () => {
  const main = 'commits entry 2 of term 2, held by 2 of 3 voters (n2, n3)';
  const lines = linesOf([
    { node: 'n2', text: `n2 records ${BULK}`, importance: 1 },
    { node: 'n2', text: `n2 ${main}`, importance: 2 },
  ]);
  expect(lines).toHaveLength(2);
  expect(lines.join(' ')).toContain(`…; ${main}`);
});

it('shows an event in full on request', () => {
  expect(linesOf([{ text: BULK }], true).join(' ')).toBe(BULK);
});
