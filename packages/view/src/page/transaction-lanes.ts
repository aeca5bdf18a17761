/** Finds the transactions of a story that overlap in time. Each gets a lane after those of the nodes. */
import type { OverviewEvent } from '@barksim/debugger';

export interface TransactionLane {
  /** Such as `transaction 7 of shop`. */
  readonly name: string;
  /** Such as `T7`. */
  readonly label: string;
  /** The positions of its told events, in order. After one that `waits`, it is blocked until the next one. */
  readonly steps: readonly { readonly position: number; readonly waits: boolean }[];
}

export function listTransactionLanes(events: readonly Pick<OverviewEvent, 'story'>[]): TransactionLane[] {
  const byName = new Map<string, TransactionLane>();
  for (const [position, { story = [] }] of events.entries()) {
    for (const { name, number, waits } of story.flatMap(({ transaction }) => transaction ?? [])) {
      const steps = [...(byName.get(name)?.steps ?? []), { position, waits }];
      byName.set(name, { name, label: `T${number}`, steps });
    }
  }
  const lanes = [...byName.values()];
  const startsBeforeEnd = (lane: TransactionLane, other: TransactionLane): boolean =>
    lane.steps[0]!.position < other.steps.at(-1)!.position;
  return lanes.filter((lane) =>
    lanes.some((other) => other !== lane && startsBeforeEnd(lane, other) && startsBeforeEnd(other, lane)),
  );
}
