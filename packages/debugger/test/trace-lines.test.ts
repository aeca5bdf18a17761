import { describe, expect, it } from 'vitest';
import { PLAIN } from '../src/rendering/palette.ts';
import { formatTraceLines } from '../src/rendering/trace-lines.ts';

describe('formatTraceLines', () => {
  const at = { i: 7, atMicros: 1_500_000 };

  it('indents the effects of an event below it', () => {
    const lines = [
      { ...at, kind: 'timer', node: 'n1', type: 'Tick', data: { type: 'Tick' } },
      { ...at, kind: 'send', from: 'n1', to: 'n2', type: 'Vote', data: { type: 'Vote', term: 3, log: [1, 2] } },
      { ...at, kind: 'drop', from: 'n1', to: 'n2', type: 'Vote', data: { reason: 'cut' } },
      { ...at, kind: 'note', node: 'n1', data: 'became leader' },
    ];
    expect(formatTraceLines(lines, { style: PLAIN, width: 80, nodeNames: ['n1', 'n2', 'n3'] })).toEqual([
      '  #7  1.500000s  n1  timer Tick',
      '                   n1 -> n2  Vote  { term: 3, log: [ 1, 2 ] }',
      '                   n1 -> n2  Vote  lost (cut)',
      '                   note:  became leader',
    ]);
  });

  it('describes faults and syncs', () => {
    const lines = [
      { ...at, kind: 'fault', type: 'crash', data: { kind: 'crash', at: 5, until: 2_000_000, nodes: [2] } },
      { ...at, kind: 'heal', type: 'loss', data: { kind: 'loss', at: 5, ppm: 7, from: [], to: ['leader'] } },
      { ...at, kind: 'fault', type: 'partition', data: { kind: 'partition', at: 5, groups: [[0, 1], [2]] } },
      { ...at, kind: 'sync', node: 'n2' },
      { ...at, kind: 'boot', node: 'n3' },
    ];
    expect(
      formatTraceLines(lines, { style: PLAIN, width: 120, nodeNames: ['n1', 'n2', 'n3'] }).map((line) =>
        line.slice(17),
      ),
    ).toEqual([
      'fault crash  on n3 until 2.000000s',
      'end of loss  from all others to leader (probability that a message is lost: 0.0007%)',
      'fault partition  between {n1, n2} and {n3} permanently',
      'n2  sync ends',
      '  n3  boots',
    ]);
  });

  it('describes impaired links and partitions', () => {
    const between = { ...at, from: 'n1', to: 'n2', type: 'Vote' };
    const lines = [
      { ...between, kind: 'drop', data: { reason: 'burst' } },
      { ...between, kind: 'drop', data: { reason: 'queue-full' } },
      { ...between, kind: 'hold' },
      { ...between, kind: 'replay' },
      { ...between, kind: 'damage', data: { type: 'Vote', term: 19 } },
      {
        ...at,
        kind: 'fault',
        type: 'partial-partition',
        data: {
          kind: 'partial-partition',
          at: 5,
          pairs: [
            [0, 1],
            [1, 2],
          ],
          hold: true,
        },
      },
      {
        ...at,
        kind: 'heal',
        type: 'partition',
        data: { kind: 'partition', at: 5, groups: [[0], [2]] },
      },
    ];
    expect(
      formatTraceLines(lines, { style: PLAIN, width: 100, nodeNames: ['n1', 'n2', 'n3'] }).map((line) =>
        line.slice(17).trim(),
      ),
    ).toEqual([
      'n1 -> n2  Vote  lost (burst)',
      'n1 -> n2  Vote  lost (queue-full)',
      'n1 -> n2  Vote  blocked: a fault is delaying this message or its link',
      'n1 -> n2  Vote  duplicated; the copy arrives much later',
      'n1 -> n2  Vote  corrupted in flight:  { term: 19 }',
      'fault partial-partition  between n1 and n2, n2 and n3 permanently (messages are ...',
      'end of partition  between {n1} and {n3} permanently',
    ]);
  });
});
