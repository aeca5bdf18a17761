/** Shows versioned items, such as chunks, at the selected event, with one row per node and one column per item. */
import type { JSX } from 'preact';
import type { PageState } from '../state.ts';
import { tableAt, type HoldingCell } from './holdings.ts';
import { classesOf, LegendEntry, NodeTable } from './node-table.tsx';

export function HoldingsGrid({ state }: { state: PageState }): JSX.Element | null {
  const run = state.run.value;
  const index = state.event.value?.index ?? 0;
  const { items, rows } = tableAt(run, index);
  if (items.length === 0) return null;
  const heads = items.map((item) => (
    <th key={item} scope="col">
      {item}
    </th>
  ));
  const drawn = rows.map(({ node, cells }) => ({
    node,
    cells: cells.map((cell, column) => (
      <td key={items[column]}>
        {cell === undefined ? <span class="holding none" /> : <Cell cell={cell} node={run.nodeNames[node]!} />}
      </td>
    )),
  }));
  const hasCorrupt = rows.some(({ cells }) => cells.some((cell) => cell?.isCorrupt));
  return (
    <section class="holdings" aria-label="Versions and leases">
      <div class="scroller" tabIndex={0}>
        <NodeTable state={state} head={{ cells: heads }} rows={drawn} />
      </div>
      <p class="captions legend">
        <LegendEntry look="holding leased" meaning="claims the lease" />
        <LegendEntry look="holding behind" meaning="older version" />
        {hasCorrupt && <LegendEntry look="holding corrupt" meaning="corrupt" />}
      </p>
    </section>
  );
}

function Cell({ cell, node }: { cell: HoldingCell; node: string }): JSX.Element {
  const { version, leaseHolder, detail, isBehind, isCorrupt = false, isChanged } = cell;
  const classes = { leased: leaseHolder === node, behind: isBehind, corrupt: isCorrupt, changed: isChanged };
  const lease = leaseHolder === undefined ? undefined : `lease held by ${leaseHolder}`;
  const leaseLabel = leaseHolder === node ? 'lease' : leaseHolder && `→ ${leaseHolder}`;
  return (
    <span
      class={classesOf({ holding: true, ...classes })}
      title={[`version ${version}`, lease, detail, isCorrupt && 'corrupt'].filter(Boolean).join(', ')}
    >
      <span>
        <b>{`v${version}`}</b> {isCorrupt ? 'corrupt' : leaseLabel}
      </span>
      <small>{detail}</small>
    </span>
  );
}
