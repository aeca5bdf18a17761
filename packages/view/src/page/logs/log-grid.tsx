/** The logs at the selected event: a row for each node, with its role, term and vote, and a column for each index. */
import { useComputed, useSignal } from '@preact/signals';
import { Fragment, type JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { EntryFact, Replica } from '@barksim/sim-core';
import { SideBadge } from '../side-badge.tsx';
import { describeCuts, sideOf, splitAt } from '../sides.ts';
import type { PageState } from '../state.ts';
import {
  cellAt,
  chooseColumns,
  hasLost,
  listTerms,
  rowsAt,
  type GridCell,
  type GridColumn,
  type GridRow,
} from './grid.ts';

/** Sizes in rem, as in the style sheet. */
const CELL = 1.75;
const HEADS = { usual: 24, onPhones: 12 };
const NARROW = 40;
const TERM_COLORS = 8;

export function LogGrid({ state }: { state: PageState }): JSX.Element {
  const scroller = useRef<HTMLDivElement>(null);
  const widthRems = useSignal(0);
  const terms = useComputed(() => listTerms(state.run.value));
  const run = state.run.value;
  const index = state.event.value?.index ?? 0;
  const violation = run.violation?.eventIndex === index ? run.violation : undefined;
  const marks = (violation?.about ?? []).filter((fact): fact is EntryFact => fact.type === 'entry');
  const involved = violation === undefined ? [] : [...violation.nodes, state.event.value!.node];
  const rows = rowsAt(run, index);
  const shown = rows.flatMap((row) => [row.replica ?? [], hasLost(row) ? row.before! : []].flat());
  const logs = shown.flatMap(({ log }) => log ?? []);
  const room = Math.floor((widthRems.value - (widthRems.value < NARROW ? HEADS.onPhones : HEADS.usual)) / CELL);
  const columns = chooseColumns(
    logs,
    marks.map((mark) => mark.index),
    room,
  );
  const split = splitAt(run, index);
  const grid: Grid = {
    columns,
    terms: terms.value,
    hasVotes: shown.some(({ vote }) => vote !== undefined),
    hasLogs: logs.length > 0,
  };

  useLayoutEffect(() => {
    const element = scroller.current!;
    const update = (): void => {
      widthRems.value = element.clientWidth / parseFloat(getComputedStyle(document.documentElement).fontSize);
    };
    const observer = new ResizeObserver(update);
    observer.observe(element);
    update();
    return () => observer.disconnect();
  }, []);
  // Shows the first marked entry, or else the ends of the logs.
  useLayoutEffect(() => {
    const element = scroller.current!;
    element.scrollLeft = element.scrollWidth;
    const heads = element.querySelector('thead th')!.getBoundingClientRect();
    const mark = element.querySelector('thead .marked')?.getBoundingClientRect();
    if (mark !== undefined && mark.left < heads.right) element.scrollLeft -= heads.right - mark.left + mark.width;
  }, [run, index, room]);

  return (
    <section class="logs" aria-label="Logs">
      <div ref={scroller} class="scroller" tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th scope="col">
                <div class="replica">
                  <span class="when">{`After #${index}`}</span>
                  <span class="term">term</span>
                  {grid.hasVotes && <span class="vote">vote</span>}
                  {grid.hasLogs && <span class="commit">commit</span>}
                </div>
              </th>
              {columns.map(({ first, last }) => (
                <th key={first} scope="col" class={marks.some((mark) => mark.index === first) ? 'marked' : undefined}>
                  {first === last ? first : `${first}–${last}`}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => {
              const name = run.nodeNames[row.node]!;
              const marked = marks.filter(({ node = name }) => node === name).map((mark) => mark.index);
              return (
                <Fragment key={name}>
                  {hasLost(row) && (
                    <tr class="earlier">
                      <Head grid={grid} name={name} role="before" replica={row.before!} />
                      <Cells grid={grid} replica={row.before!} marked={marked} />
                    </tr>
                  )}
                  <tr class={involved.includes(name) ? `${row.status} involved` : row.status}>
                    <Head grid={grid} name={name} role={roleOf(row)} {...row} side={sideOf(split, row.node)} />
                    <Cells grid={grid} replica={row.replica} marked={marked} />
                  </tr>
                </Fragment>
              );
            })}
          </tbody>
        </table>
      </div>
      <div class="captions">
        {split.sides.length > 0 && (
          <p class="partition">
            <b>Partition</b>
            {split.sides.map((nodes, side) => (
              <span key={side}>
                <SideBadge side={side} /> {nodes.map((node) => run.nodeNames[node]).join(' ')}
              </span>
            ))}
            <span>{describeCuts(split)}</span>
          </p>
        )}
        <Legend grid={grid} cells={logs.flatMap((log) => columns.map(({ first }) => cellAt(log, first)))} />
      </div>
    </section>
  );
}

interface Grid {
  readonly columns: readonly GridColumn[];
  /** A term has the color of its position. */
  readonly terms: readonly number[];
  readonly hasVotes: boolean;
  readonly hasLogs: boolean;
}

function roleOf({ status, replica }: GridRow): string {
  return status === 'up' ? (replica?.role ?? 'starting') : status;
}

function colorOf({ terms }: Grid, term: number): string {
  return terms.includes(term) ? `term${terms.indexOf(term) % TERM_COLORS}` : '';
}

interface HeadProps {
  readonly grid: Grid;
  readonly name: string;
  readonly role: string;
  readonly replica: Replica | null;
  readonly before?: Replica | undefined;
  readonly side?: number;
}

/** Underlines what the event has changed, and adds what the disk has instead. */
function Head({ grid, name, role, replica, before, side = -1 }: HeadProps): JSX.Element {
  const { term, vote, stored, log } = replica ?? {};
  const value = (read: (each: Replica) => unknown, text: string | number | undefined): JSX.Element => {
    const Tag = replica !== null && before !== undefined && read(before) !== read(replica) ? 'ins' : 'span';
    return <Tag>{text}</Tag>;
  };
  const isTermStored = stored === undefined || stored.term === term;
  const isVoteStored = stored === undefined || vote === undefined || stored.vote === vote;
  return (
    <th scope="row">
      <div class="replica">
        <span class="name">
          <b>{name}</b> <SideBadge side={side} />
        </span>
        <span class="role">
          <span data-role={role}>{role}</span>
          {(role === 'down' || role === 'paused') && replica !== null && <small>{replica.role}</small>}
        </span>
        <span class="term">
          <span class={term === undefined ? '' : `chip ${colorOf(grid, term)}`}>
            {value((each) => each.term, term)}
          </span>
          {!isTermStored && <small class="unstored">{`disk: ${stored.term}`}</small>}
        </span>
        {grid.hasVotes && (
          <span class="vote">
            {value((each) => each.vote, vote === null ? 'none' : vote)}
            {!isVoteStored && <small class="unstored">{`disk: ${stored.vote ?? 'none'}`}</small>}
          </span>
        )}
        {grid.hasLogs && <span class="commit">{value((each) => each.log?.commitIndex, log?.commitIndex)}</span>}
      </div>
    </th>
  );
}

const OTHER_CELLS = {
  snapshot: { sign: 'S', meaning: 'in the snapshot' },
  unknown: { sign: '·', meaning: 'not in the view' },
  hole: { sign: '?', meaning: 'missing' },
} as const;

interface CellsProps {
  readonly grid: Grid;
  readonly replica: Replica | null;
  readonly marked: readonly number[];
}

function Cells({ grid, replica, marked }: CellsProps): JSX.Element {
  const log = replica?.log;
  return (
    <>
      {grid.columns.map(({ first, last }) => {
        const classes = [last === log?.commitIndex && 'commit-index', marked.includes(first) && 'marked'];
        return (
          <td key={first} class={[...classes, first < last && 'folded'].filter(Boolean).join(' ')}>
            <Cell grid={grid} cell={cellAt(log, first)} />
          </td>
        );
      })}
    </>
  );
}

function Cell({ grid, cell }: { grid: Grid; cell: GridCell }): JSX.Element {
  if (cell.kind === 'none') return <span class="cell none" />;
  if (cell.kind !== 'entry') {
    const { sign, meaning } = OTHER_CELLS[cell.kind];
    return (
      <span class={`cell ${cell.kind}`} title={meaning}>
        {sign}
      </span>
    );
  }
  const { term, isCommitted, isStored } = cell;
  return (
    <span
      class={`cell ${colorOf(grid, term)}${isCommitted ? '' : ' uncommitted'}${isStored ? '' : ' volatile'}`}
      title={`term ${term}, ${isCommitted ? 'committed' : 'not committed'}${isStored ? '' : ', not on the disk'}`}
    >
      {term}
    </span>
  );
}

/** Explains only what the grid has. */
function Legend({ grid, cells }: { grid: Grid; cells: readonly GridCell[] }): JSX.Element | null {
  if (grid.columns.length === 0) return grid.hasLogs ? <p class="legend">All logs are empty.</p> : null;
  const others = Object.entries(OTHER_CELLS).filter(([kind]) => cells.some((cell) => cell.kind === kind));
  return (
    <p class="legend">
      <span>A cell shows the term of its entry.</span>
      <span>
        <i class="cell" /> committed
      </span>
      <span>
        <i class="cell uncommitted" /> not committed
      </span>
      {cells.some((cell) => cell.kind === 'entry' && !cell.isStored) && (
        <span>
          <i class="cell uncommitted volatile" /> not on the disk
        </span>
      )}
      {others.map(([kind, { sign, meaning }]) => (
        <span key={kind}>
          <i class={`cell ${kind}`}>{sign}</i> {meaning}
        </span>
      ))}
    </p>
  );
}
