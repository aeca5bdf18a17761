/** Builds the table that shows which version of each item every node holds at a given event. */
import type { RunOverview } from '@barksim/debugger';
import type { HeldItem } from '@barksim/sim-core';

export interface HoldingsTable {
  readonly items: readonly string[];
  readonly rows: readonly HoldingsRow[];
}

export interface HoldingsRow {
  readonly node: number;
  /** One cell per item, in the same order as `items`. */
  readonly cells: readonly (HoldingCell | undefined)[];
}

export interface HoldingCell extends HeldItem {
  /** Whether another node has a later version. */
  readonly isBehind: boolean;
  /** Whether the event changed this item. */
  readonly isChanged: boolean;
}

/** Returns the index of the first event after which a node holds an item, or 0 if there is none. */
export function findFirstHolding({ holdings }: Pick<RunOverview, 'holdings'>): number {
  const firsts = holdings.flatMap((changes) => changes.find((change) => change.holdings?.length)?.since ?? []);
  return firsts.length === 0 ? 0 : Math.min(...firsts);
}

/** Returns the table as it stands after the given event. */
export function tableAt({ holdings }: Pick<RunOverview, 'holdings'>, index: number): HoldingsTable {
  const held = holdings.flatMap((changes, node) => {
    const [before, now] = [index - 1, index].map(
      (at) => changes.findLast(({ since }) => since <= at)?.holdings ?? null,
    );
    return now === null ? [] : { node, before: before ?? [], now: now! };
  });
  const latest = new Map<string, number>();
  for (const { item, version } of held.flatMap(({ now }) => now))
    latest.set(item, Math.max(version, latest.get(item) ?? version));
  const items = [...latest.keys()].sort(new Intl.Collator('en', { numeric: true }).compare);
  const rows = held.map(({ node, before, now }) => ({
    node,
    cells: items.map((item) => {
      const [earlier, holding] = [before, now].map((list) => list.find((each) => each.item === item));
      const isChanged = JSON.stringify(earlier) !== JSON.stringify(holding);
      return holding && { ...holding, isBehind: holding.version < latest.get(item)!, isChanged };
    }),
  }));
  return { items, rows };
}
