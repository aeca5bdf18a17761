/**
 * The default faults: whatever happens to healthy machines and networks. All kinds of nodes share this list, and a
 * scenario skips the faults that can't affect it.
 */
import type { FaultKind } from '@barksim/sim-core';

export interface DefaultFault {
  readonly kind: FaultKind;
  /** What a passing campaign calls this fault if it didn't try it. Minor faults aren't mentioned. */
  readonly words?: string;
  /** If some correct protocols can't survive this fault: what they assume, and the option that declares it. */
  readonly assumption?: { readonly words: string; readonly option?: string };
}

const ORDERED = { words: 'messages arrive in order', option: 'network: { fifo: true }' };

export const DEFAULT_FAULTS: readonly DefaultFault[] = [
  { kind: 'crash', words: 'power losses' },
  { kind: 'kill', words: 'kills' },
  { kind: 'pause', words: 'pauses' },
  { kind: 'deploy', words: 'deploys' },
  { kind: 'lost-member', words: 'a server that never returns' },
  { kind: 'call-fault' },
  { kind: 'partition', words: 'partitions' },
  { kind: 'one-way-partition', words: 'one-way partitions', assumption: { words: 'links fail in both directions' } },
  {
    kind: 'partial-partition',
    words: 'partial partitions',
    assumption: { words: 'two nodes that reach a third also reach each other' },
  },
  { kind: 'loss', words: 'random message loss', assumption: { words: 'a working link loses no messages' } },
  { kind: 'duplication', words: 'duplicates', assumption: { words: 'no message arrives twice' } },
  { kind: 'reorder', words: 'reordering', assumption: ORDERED },
  { kind: 'late-delivery', words: 'very late messages', assumption: ORDERED },
  { kind: 'slow-link' },
  { kind: 'connection-reset', words: 'connection resets' },
  { kind: 'refused-connections' },
  { kind: 'idle-drop' },
  { kind: 'clock-step', words: 'clock jumps', assumption: { words: 'wall clocks agree and never jump' } },
  { kind: 'clock-drift', words: 'clock drift', assumption: { words: 'all clocks run at the same rate' } },
  {
    kind: 'clock-reset',
    words: 'clocks that start over at a reboot',
    assumption: { words: 'a monotonic clock keeps running across a reboot' },
  },
  { kind: 'start-date' },
];
