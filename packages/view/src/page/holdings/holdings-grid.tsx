/** The versioned items at the selected event, such as chunks: a row for each node, and a column for each item. */
import type { JSX } from 'preact';
import { SideBadge } from '../side-badge.tsx';
import { sideOf, splitAt } from '../sides.ts';
import type { PageState } from '../state.ts';
import { tableAt, type HoldingCell } from './table.ts';

export function HoldingsGrid({ state }: { state: PageState }): JSX.Element {
  const run = state.run.value;
  const index = state.event.value?.index ?? 0;
  const { items, rows } = tableAt(run, index);
  const involved = run.violation?.eventIndex === index ? run.violation.nodes : [];
  const split = splitAt(run, index);
  return (
    <section class="holdings" aria-label="Versions and leases">
      <div class="scroller" tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th scope="col">{`After #${index}`}</th>
              {items.map((item) => (
                <th key={item} scope="col">
                  {item}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ node, cells }) => {
              const name = run.nodeNames[node]!;
              const { kind } = run.phases[node]!.findLast(({ since }) => since <= index)!;
              return (
                <tr key={name} class={involved.includes(name) ? `${kind} involved` : kind}>
                  <th scope="row" class="name">
                    <b>{name}</b> <SideBadge side={sideOf(split, node)} />{' '}
                    {kind !== 'up' && <span data-role={kind}>{kind}</span>}
                  </th>
                  {cells.map((cell, column) => (
                    <td key={items[column]}>
                      {cell === undefined ? <span class="holding none" /> : <Cell cell={cell} node={name} />}
                    </td>
                  ))}
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
      <p class="captions legend">
        <span>
          <i class="holding leased" /> trusts its lease
        </span>
        <span>
          <i class="holding behind" /> older version
        </span>
        {rows.some(({ cells }) => cells.some((cell) => cell?.isCorrupt)) && (
          <span>
            <i class="holding corrupt" /> corrupt
          </span>
        )}
      </p>
    </section>
  );
}

function Cell({ cell, node }: { cell: HoldingCell; node: string }): JSX.Element {
  const { version, leaseHolder, detail, isBehind, isCorrupt = false, isChanged } = cell;
  const classes = { leased: leaseHolder === node, behind: isBehind, corrupt: isCorrupt, changed: isChanged };
  const lease = leaseHolder === undefined ? undefined : `lease of ${leaseHolder}`;
  return (
    <span
      class={['holding', ...Object.entries(classes).flatMap(([name, isSet]) => (isSet ? name : []))].join(' ')}
      title={[`version ${version}`, lease, detail, isCorrupt && 'corrupt'].filter(Boolean).join(', ')}
    >
      <span>
        <b>{`v${version}`}</b>{' '}
        {isCorrupt ? 'corrupt' : leaseHolder === node ? 'lease' : leaseHolder && `→ ${leaseHolder}`}
      </span>
      <small>{detail}</small>
    </span>
  );
}
