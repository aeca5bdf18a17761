/** A lettered badge that shows which side of a partition a node is on. */
import type { JSX } from 'preact';
import { colorOf, letterOf } from './sides.ts';

export function SideBadge({ side }: { side: number }): JSX.Element | null {
  if (side < 0) return null;
  return (
    <span class={`side ${colorOf(side)}`} title={`Side ${letterOf(side)} of the partition`}>
      {letterOf(side)}
    </span>
  );
}
