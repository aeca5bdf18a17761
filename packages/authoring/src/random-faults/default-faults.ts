/**
 * The default faults: whatever happens to healthy machines and networks. All kinds of nodes share this list, and a
 * scenario skips the faults that can't affect it.
 */
import type { FaultKind } from '@barksim/sim-core';
import type { FaultFrequency } from './kinds/generator.ts';

type Frequency = FaultFrequency | 'never';

export interface DefaultFault {
  readonly kind: FaultKind;
  /**
   * How often ordinary and calm runs use this fault. Outages mask the faults that a system has to live with for a
   * while, such as a drifting clock, so those get the calm runs. Default: often in both.
   */
  readonly frequencies?: readonly [ordinary: Frequency, calm: Frequency];
  /** The fault's name in a passing campaign's `not tried` line. Minor faults have none, and aren't listed. */
  readonly words?: string;
  /** If some correct protocols can't survive this fault: the assumption that they make. */
  readonly assumption?: string;
}

const OUTAGE = { frequencies: ['often', 'never'] } as const;
const SUBTLE = { frequencies: ['rarely', 'often'] } as const;

export const DEFAULT_FAULTS: readonly DefaultFault[] = [
  { kind: 'crash', frequencies: ['often', 'rarely'], words: 'power losses' },
  { kind: 'kill', frequencies: ['rarely', 'rarely'], words: 'kills' },
  { kind: 'pause', ...OUTAGE, words: 'pauses' },
  { kind: 'deploy', ...OUTAGE, words: 'deploys' },
  { kind: 'lost-member', words: 'a server that never returns' },
  { kind: 'call-fault', ...OUTAGE },
  { kind: 'partition', ...OUTAGE, words: 'partitions' },
  { kind: 'one-way-partition', ...SUBTLE, words: 'one-way partitions', assumption: 'links fail in both directions' },
  {
    kind: 'partial-partition',
    ...SUBTLE,
    words: 'partial partitions',
    assumption: 'two servers that reach a third also reach each other',
  },
  {
    kind: 'loss',
    frequencies: ['rarely', 'rarely'],
    words: 'random message loss',
    assumption: 'a working link loses no messages',
  },
  { kind: 'duplication', ...SUBTLE, words: 'duplicates', assumption: 'no message arrives twice' },
  { kind: 'reorder', ...SUBTLE, words: 'reordering' },
  { kind: 'late-delivery', ...SUBTLE, words: 'very late messages' },
  { kind: 'slow-link' },
  { kind: 'connection-reset', ...OUTAGE, words: 'connection resets' },
  { kind: 'refused-connections' },
  { kind: 'idle-drop' },
  { kind: 'clock-step', words: 'clock jumps', assumption: 'wall clocks never jump' },
  { kind: 'clock-drift', ...SUBTLE, words: 'clock drift', assumption: 'all clocks run at the same rate' },
  {
    kind: 'clock-reset',
    words: 'clocks that start over at a reboot',
    assumption: 'a monotonic clock keeps running across a reboot',
  },
  { kind: 'start-date' },
];

export function findFrequency(kind: FaultKind, isCalm: boolean): Frequency {
  const { frequencies = ['often', 'often'] } = DEFAULT_FAULTS.find((each) => each.kind === kind) ?? {};
  return frequencies[isCalm ? 1 : 0]!;
}
