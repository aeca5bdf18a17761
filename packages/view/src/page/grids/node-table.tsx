/** The table that all grids share. Each row starts with a node's name, partition side, and role or status. */
import type { ComponentChildren, JSX } from 'preact';
import { SideBadge } from '../side-badge.tsx';
import { sideOf, splitAt } from '../sides.ts';
import type { PageState } from '../state.ts';

export interface NodeRow {
  readonly node: number;
  /** Defaults to the role shown in the lane diagram. */
  readonly role?: string | undefined;
  /** Whether the row shows the node before the event. */
  readonly isEarlier?: boolean;
  /** Content that stays visible next to the node's name while the cells scroll. */
  readonly pinned?: ComponentChildren;
  readonly cells: ComponentChildren;
}

interface NodeTableProps {
  readonly state: PageState;
  readonly head: Pick<NodeRow, 'pinned' | 'cells'>;
  readonly rows: readonly NodeRow[];
}

export function NodeTable({ state, head, rows }: NodeTableProps): JSX.Element {
  const run = state.run.value;
  const { index, node: handler } = state.event.value!;
  const involved = run.violation?.eventIndex === index ? [...run.violation.nodes, handler] : [];
  const split = splitAt(run, index);

  function drawRow({ node, role, isEarlier = false, pinned, cells }: NodeRow): JSX.Element {
    const name = run.nodeNames[node]!;
    const { kind = 'up' } = run.phases[node]!.findLast(({ since }) => since <= index) ?? {};
    const isStopped = !isEarlier && (kind === 'down' || kind === 'paused');
    const currentStatus = isStopped ? kind : (role ?? kind);
    const status = isEarlier ? 'before' : currentStatus;
    return (
      <tr
        key={`${name} ${isEarlier}`}
        class={isEarlier ? 'earlier' : classesOf({ [kind]: true, involved: involved.includes(name) })}
      >
        <th scope="row">
          <div class="replica">
            <span class="name">
              <b>{name}</b> {!isEarlier && <SideBadge side={sideOf(split, node)} />}
            </span>
            <span class="role">
              {status !== 'up' && <span data-role={status}>{status}</span>}
              {isStopped && <small>{role}</small>}
            </span>
            {pinned}
          </div>
        </th>
        {cells}
      </tr>
    );
  }

  return (
    <table>
      <thead>
        <tr>
          <th scope="col">
            <div class="replica">
              <span class="when">{`After #${index}`}</span>
              {head.pinned}
            </div>
          </th>
          {head.cells}
        </tr>
      </thead>
      <tbody>{rows.map(drawRow)}</tbody>
    </table>
  );
}

/** One entry in a grid's legend: a sample cell, followed by its meaning. */
export function LegendEntry({ look, sign, meaning }: { look: string; sign?: string; meaning: string }): JSX.Element {
  return (
    <span>
      <i class={look}>{sign}</i> {meaning}
    </span>
  );
}

export function classesOf(flags: Readonly<Record<string, boolean>>): string {
  return Object.keys(flags)
    .filter((name) => flags[name])
    .join(' ');
}

export function nameColumn({ first, last }: Readonly<Record<'first' | 'last', number | string>>): string {
  return first === last ? String(first) : `${first}–${last}`;
}
