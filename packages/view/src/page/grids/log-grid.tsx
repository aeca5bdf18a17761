/** Shows each node's role, term, vote and log at the selected event, with one column per log index. */
import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { EntryFact, Replica } from '@barksim/sim-core';
import { SideBadge } from '../side-badge.tsx';
import { describeCuts, splitAt } from '../sides.ts';
import type { PageState } from '../state.ts';
import { useSize } from '../use-size.ts';
import {
  cellAt,
  chooseColumns,
  colorAt,
  hasLost,
  listTerms,
  rowsAt,
  type GridCell,
  type GridColumn,
  type GridRow,
} from './logs.ts';
import { classesOf, LegendEntry, nameColumn, NodeTable, type NodeRow } from './node-table.tsx';

/** Sizes in rem. They must match the style sheet. */
const CELL = 1.75;
const HEADS = { usual: 24, onPhones: 12 };
const NARROW = 40;

export function LogGrid({ state }: { state: PageState }): JSX.Element {
  const scroller = useRef<HTMLDivElement>(null);
  const { width, rem } = useSize(scroller).value;
  const widthRems = width / rem;
  const terms = useComputed(() => listTerms(state.run.value));
  const run = state.run.value;
  const index = state.event.value?.index ?? 0;
  const violation = run.violation?.eventIndex === index ? run.violation : undefined;
  const marks = (violation?.about ?? []).filter((fact): fact is EntryFact => fact.type === 'entry');
  const rows = rowsAt(run, index);
  const shown = rows.flatMap((row) => [row.replica ?? [], hasLost(row) ? row.before! : []].flat());
  const logs = shown.flatMap(({ log }) => log ?? []);
  const room = Math.floor((widthRems - (widthRems < NARROW ? HEADS.onPhones : HEADS.usual)) / CELL);
  const markedIndexes = marks.map((mark) => mark.index);
  const columns = chooseColumns(logs, markedIndexes, room);
  const split = splitAt(run, index);
  const grid: Grid = {
    columns,
    terms: terms.value,
    hasVotes: shown.some(({ vote }) => vote !== undefined),
    hasLogs: logs.length > 0,
  };

  // Scroll to the first marked entry, or to the end of the logs if nothing is marked.
  useLayoutEffect(() => {
    const element = scroller.current!;
    element.scrollLeft = element.scrollWidth;
    const heads = element.querySelector('thead th')!.getBoundingClientRect();
    const mark = element.querySelector('thead .marked')?.getBoundingClientRect();
    if (mark !== undefined && mark.left < heads.right) element.scrollLeft -= heads.right - mark.left + mark.width;
  }, [run, index, room]);

  const head = {
    pinned: (
      <>
        <span class="term">term</span>
        {grid.hasVotes && <span class="vote">vote</span>}
        {grid.hasLogs && <span class="commit">commit</span>}
      </>
    ),
    cells: columns.map((column) => (
      <th key={column.first} scope="col" class={classesOf({ marked: markedIndexes.includes(column.first) })}>
        {nameColumn(column)}
      </th>
    )),
  };
  const drawRow = ({ node, replica, before }: GridRow): NodeRow => {
    const marked = marks.filter((mark) => mark.node === undefined || mark.node === run.nodeNames[node]);
    return {
      node,
      role: replica?.role ?? 'starting',
      pinned: <Head grid={grid} replica={replica} before={before} />,
      cells: drawCells(grid, replica?.log, marked),
    };
  };
  const drawn = rows.flatMap((row) =>
    hasLost(row) ? [{ ...drawRow({ ...row, replica: row.before! }), isEarlier: true }, drawRow(row)] : drawRow(row),
  );

  return (
    <section class="logs" aria-label="Logs">
      <div ref={scroller} class="scroller" tabIndex={0}>
        <NodeTable state={state} head={head} rows={drawn} />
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
  /** The terms of all log entries in the run. A term's position in this list determines its color. */
  readonly terms: readonly number[];
  readonly hasVotes: boolean;
  readonly hasLogs: boolean;
}

function colorOf({ terms }: Grid, term: number): string {
  return terms.includes(term) ? colorAt(terms.indexOf(term)) : '';
}

/** Shows a node's term, vote and commit index. Underlines changed values, and adds the on-disk value if it differs. */
function Head({ grid, replica, before }: Omit<GridRow, 'node'> & { grid: Grid }): JSX.Element {
  const { term, vote, stored, log } = replica ?? {};
  const value = (read: (each: Replica) => unknown, text: string | number | undefined): JSX.Element => {
    const Tag = replica !== null && before !== undefined && read(before) !== read(replica) ? 'ins' : 'span';
    return <Tag>{text}</Tag>;
  };
  const isTermStored = stored === undefined || stored.term === term;
  const isVoteStored = stored === undefined || vote === undefined || stored.vote === vote;
  return (
    <>
      <span class="term">
        <span class={term === undefined ? '' : `chip ${colorOf(grid, term)}`}>{value((each) => each.term, term)}</span>
        {!isTermStored && <small class="unstored">{`disk: ${stored.term}`}</small>}
      </span>
      {grid.hasVotes && (
        <span class="vote">
          {value((each) => each.vote, vote === null ? 'none' : vote)}
          {!isVoteStored && <small class="unstored">{`disk: ${stored.vote ?? 'none'}`}</small>}
        </span>
      )}
      {grid.hasLogs && <span class="commit">{value((each) => each.log?.commitIndex, log?.commitIndex)}</span>}
    </>
  );
}

const OTHER_CELLS = {
  snapshot: { sign: 'S', meaning: 'in the snapshot' },
  unknown: { sign: '·', meaning: 'not exposed by the node' },
  hole: { sign: '?', meaning: 'missing' },
} as const;

function drawCells(grid: Grid, log: Replica['log'], marks: readonly EntryFact[]): JSX.Element[] {
  return grid.columns.map(({ first, last }) => {
    const marked = marks.some(({ index }) => index === first);
    return (
      <td key={first} class={classesOf({ 'commit-index': last === log?.commitIndex, marked, folded: first < last })}>
        <Cell grid={grid} cell={cellAt(log, first)} />
      </td>
    );
  });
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
      title={`term ${term}, ${isCommitted ? 'committed' : 'not committed'}${isStored ? '' : ', not on disk'}`}
    >
      {term}
    </span>
  );
}

/** The grid's legend. Special kinds of cells are listed only when they appear in the grid. */
function Legend({ grid, cells }: { grid: Grid; cells: readonly GridCell[] }): JSX.Element | null {
  if (grid.columns.length === 0) return grid.hasLogs ? <p class="legend">All logs are empty.</p> : null;
  const others = Object.entries(OTHER_CELLS).filter(([kind]) => cells.some((cell) => cell.kind === kind));
  const hasVolatile = cells.some((cell) => cell.kind === 'entry' && !cell.isStored);
  return (
    <p class="legend">
      <span>Each cell shows the entry's term.</span>
      <LegendEntry look="cell" meaning="committed" />
      <LegendEntry look="cell uncommitted" meaning="not committed" />
      {hasVolatile && <LegendEntry look="cell uncommitted volatile" meaning="not on disk" />}
      {others.map(([kind, entry]) => (
        <LegendEntry key={kind} look={`cell ${kind}`} {...entry} />
      ))}
    </p>
  );
}
