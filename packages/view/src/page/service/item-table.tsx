/** A table of items in event order. Long tables render only the rows around the current item. */
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { EventMoment } from '@barksim/debugger';
import { formatMicros } from '@barksim/sim-core';
import { Link } from '../controls.tsx';

/** The number of rows initially rendered on each side of the current row. */
const REACH = 150;

interface ItemTableProps<Item> {
  readonly label: string;
  /** The column titles, excluding the leading "Event" column. */
  readonly columns: readonly string[];
  readonly items: readonly Item[];
  /** Index of the selected event. */
  readonly index: number;
  readonly momentOf: (item: Item) => EventMoment;
  readonly isSelected: (item: Item) => boolean;
  readonly onSelect: (item: Item) => void;
  readonly cellsOf: (item: Item) => ComponentChildren;
}

export function ItemTable<Item>(props: ItemTableProps<Item>): JSX.Element {
  const { label, columns, items, index, momentOf, isSelected, onSelect, cellsOf } = props;
  const [reach, setReach] = useState(REACH);
  const selected = items.findIndex(isSelected);
  // If no row is selected, a divider marks the selected event's position.
  const current = selected >= 0 ? selected : items.findLastIndex((item) => momentOf(item).eventIndex <= index);
  const first = Math.max(0, current - reach);
  const shown = items.slice(first, current + 1 + reach);
  const more = (count: number, which: string): JSX.Element | false =>
    count > 0 && (
      <tr>
        <td colSpan={columns.length + 1}>
          <Link onClick={() => setReach(reach * 2)}>{`${count.toLocaleString('en')} ${which}`}</Link>
        </td>
      </tr>
    );
  return (
    <table class="items" role="grid" aria-label={label}>
      <thead>
        <tr>
          {['Event', ...columns].map((column) => (
            <th key={column} class={`of-${column.toLowerCase()}`}>
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {more(first, 'earlier')}
        {shown.map((item, at) => (
          <tr
            key={first + at}
            class={first + at === current ? 'current' : undefined}
            aria-selected={isSelected(item)}
            onClick={() => onSelect(item)}
          >
            <td class="moment">
              <b>{`#${momentOf(item).eventIndex}`}</b> <time>{formatMicros(momentOf(item).atMicros)}</time>
            </td>
            {cellsOf(item)}
          </tr>
        ))}
        {more(items.length - first - shown.length, 'later')}
      </tbody>
    </table>
  );
}
