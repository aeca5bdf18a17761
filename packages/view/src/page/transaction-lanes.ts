/** Finds the overlapping transactions in a story. Each is drawn in its own lane, to the right of the node lanes. */
import type { OverviewEvent } from '@barksim/debugger';

export interface TransactionLane {
  /** The full name, which includes the node and the transaction number. */
  readonly name: string;
  /** The short name for the lane header, such as `T7`. */
  readonly label: string;
  /** The transaction's events that the report shows, in order. `waits` means that it is blocked until the next one. */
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
