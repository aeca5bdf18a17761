/** The scrolling event list, with one lane per node on the left and event descriptions on the right. */
import { useComputed, useSignal, useSignalEffect, type ReadonlySignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { inWords, type RunOverview } from '@barksim/debugger';
import { formatMicros } from '@barksim/sim-core';
import { withEventLinks } from './controls.tsx';
import { classesOf } from './grids/node-table.tsx';
import { layOutLanes, type LaneLayout } from './lane-layout.ts';
import { paintLanes } from './paint-lanes.ts';
import { FONT, prepareCanvas, type PageColors } from './palette.ts';
import {
  arrangeRows,
  describeGap,
  describeServiceGap,
  findLastAtMost,
  findOpening,
  lineOf,
  listHeightOf,
  rowSentencesOf,
  type Row,
} from './rows.ts';
import { isFault } from './service/activity.ts';
import type { PageState } from './state.ts';
import { TextMeasure } from './text-measure.ts';
import { listTransactionLanes, type TransactionLane } from './transaction-lanes.ts';
import { useSize } from './use-size.ts';

/** Sizes in rem. They must match the style sheet. */
const TEXT = 0.82;
const NAME = 0.8;
const ROW = 1.25;
const GAP = 0.6;
/** The width to leave for a label such as "Look here". */
const BADGE = 5;
const OVERSCAN_ROWS = 6;

export function RunList({ state, palette }: { state: PageState; palette: ReadonlySignal<PageColors> }): JSX.Element {
  const list = useRef<HTMLDivElement>(null);
  /** The run for which the initial scroll position has already been set. */
  const openedRun = useRef<RunOverview | undefined>(undefined);
  const canvas = useRef<HTMLCanvasElement>(null);
  const size = useSize(list);
  const scrollTop = useSignal(0);
  const measures = useComputed(() => {
    const measure = (weight: number, rems: number): TextMeasure =>
      new TextMeasure(`${weight} ${size.value.rem * rems}px ${FONT}`);
    return { text: measure(400, TEXT), name: measure(650, NAME) };
  });
  const transactions = useComputed(() => listTransactionLanes(state.run.value.events));
  const layout = useComputed(() => {
    const { nodeNames, storyNodes, phases } = state.run.value;
    const hasRoles = phases.some((ofNode) => ofNode.some(({ kind }) => kind === 'leader' || kind === 'candidate'));
    const nameWidths = [...nodeNames, ...transactions.value.map(({ label }) => label)].map((name) =>
      measures.value.name.widthOf(name),
    );
    const preferred = storyNodes.map((name) => nodeNames.indexOf(name));
    return layOutLanes(size.value, nameWidths, state.isAboutCalls.value && !hasRoles, preferred);
  });
  const rows = useComputed(() => arrangeRows(state.isShown.value, ROW * size.value.rem, GAP * size.value.rem));
  const visible = useComputed(() => {
    const first = findLastAtMost(rows.value, scrollTop.value, ({ top }) => top);
    const last = findLastAtMost(rows.value, scrollTop.value + layout.value.height, ({ top }) => top);
    return rows.value.slice(Math.max(0, first - OVERSCAN_ROWS), last + 1 + OVERSCAN_ROWS);
  });

  useSignalEffect(() => {
    const { width, height, lanes, laneWidths, textLeft, rem } = layout.value;
    if (width === 0) return;
    const g = prepareCanvas(canvas.current!, Math.min(width, textLeft), height);
    paintLanes(g, {
      run: state.run.value,
      rows: rows.value,
      selected: state.selected.value,
      marked: state.marked.value,
      transactions: transactions.value,
      lanes,
      laneWidths,
      width: textLeft,
      height,
      scrollTop: scrollTop.value,
      palette: palette.value,
      anchor: (ROW / 2) * rem,
      hidesPackets: state.isService.value && state.level.value !== 'all',
      isAboutCalls: state.isAboutCalls.value,
      font: `${rem * 0.68}px ${FONT}`,
    });
  });

  // Scroll to the selected event, except when the user has merely expanded a gap elsewhere.
  useSignalEffect(() => {
    const { height } = layout.value;
    const position = state.selected.value;
    void [state.run.value, state.level.value, state.query.value];
    // Wait one frame for the list's height to update.
    requestAnimationFrame(() => {
      const element = list.current;
      const row = rows.peek()[findLastAtMost(rows.peek(), position, ({ first }) => first)];
      if (row === undefined || element === null || height <= 0) return;
      const margin = Math.min(height / 4, 90);
      const run = state.run.peek();
      const isOpening = openedRun.current !== run;
      openedRun.current = run;
      if (isOpening) {
        const wanted = [state.focus.peek() ?? [], run.violation ?? []].flat();
        const positions = wanted.map(({ eventIndex }) => eventIndex - run.events[0]!.index);
        element.scrollTop = findOpening(rows.peek(), [position, ...positions], height);
      } else if (row.top < element.scrollTop + margin) element.scrollTop = row.top - margin;
      else if (row.top + row.height > element.scrollTop + height - margin / 2)
        element.scrollTop = row.top + row.height - height + margin / 2;
    });
  });

  return (
    <div
      id="events"
      ref={list}
      style={pixels({ '--heads': layout.value.headsHeight })}
      role="listbox"
      tabIndex={0}
      aria-label="Events"
      aria-activedescendant={`event-${state.event.value?.index}`}
      onScroll={({ currentTarget }) => {
        scrollTop.value = currentTarget.scrollTop;
      }}
    >
      <NodeHeads state={state} layout={layout.value} transactions={transactions.value} />
      <canvas ref={canvas} aria-hidden="true" />
      <div class="rows" style={pixels({ height: listHeightOf(rows.value, layout.value.height) })}>
        {visible.value.map((row) => {
          const ListRow = row.isGap ? GapRow : EventRow;
          return (
            <ListRow key={row.first} state={state} row={row} layout={layout.value} measure={measures.value.text} />
          );
        })}
      </div>
    </div>
  );
}

function pixels(sizes: Readonly<Record<string, number>>): string {
  return Object.entries(sizes)
    .map(([name, size]) => `${name}: ${size}px`)
    .join('; ');
}

interface RowProps {
  readonly state: PageState;
  readonly row: Row;
  readonly layout: LaneLayout;
  readonly measure: TextMeasure;
}

function GapRow({ state, row, layout }: RowProps): JSX.Element {
  const { events, activity } = state.run.value;
  return (
    <div
      class="gap"
      role="option"
      aria-selected="false"
      style={pixels({ top: row.top, height: row.height, 'padding-left': layout.textLeft })}
      title="Show these events"
      onClick={() => state.openGap(row.first, row.last)}
    >
      <small>{`+${(row.last - row.first + 1).toLocaleString('en')}`}</small>
      <span>{state.isService.value ? describeServiceGap(events, row, activity.calls) : describeGap(events, row)}</span>
    </div>
  );
}

function EventRow({ state, row, layout: { textLeft, room, rem }, measure }: RowProps): JSX.Element {
  const run = state.run.value;
  const event = run.events[row.first]!;
  const { index, atMicros, story } = event;
  const violation = index === run.violation?.eventIndex ? run.violation.seen : undefined;
  const isMarked = state.marked.value.includes(index);
  const classes = classesOf({
    event: true,
    minor: event.isMinor && story === undefined,
    fault: isFault(event) || event.kind === 'heal',
    marked: isMarked,
    violation: violation !== undefined,
  });
  const sentences = rowSentencesOf(event, state.level.value, state.words.value);
  const width = room - (Number(isMarked) + (violation === undefined ? 0 : 1)) * BADGE * rem;
  const line = lineOf(sentences, (text) => measure.widthOf(text) <= width);
  return (
    <div
      id={`event-${index}`}
      class={classes}
      role="option"
      aria-selected={row.first === state.selected.value}
      style={pixels({ top: row.top, height: row.height, 'padding-left': textLeft })}
      title={sentences.map(inWords).join('\n')}
      onClick={() => state.select(row.first)}
    >
      <small>
        <b>{`#${index}`}</b> {formatMicros(atMicros)}
      </small>
      {isMarked && <em class="mark focus">{'Look here '}</em>}
      {violation !== undefined && <em class="mark violated">{'Violation '}</em>}
      {withEventLinks(line || (violation ?? ''), (target) => state.goTo(target))}
    </div>
  );
}

interface NodeHeadsProps {
  readonly state: PageState;
  readonly layout: LaneLayout;
  readonly transactions: readonly TransactionLane[];
}

/** The lane headers, with each node's name and status. Screen readers get the same information from `Details`. */
function NodeHeads({ state, layout, transactions }: NodeHeadsProps): JSX.Element {
  const { nodeNames, phases } = state.run.value;
  const { lanes, laneWidths, step, heads } = layout;
  const index = state.event.value?.index ?? 0;
  const ofNodes = nodeNames.map((name, node) => {
    const { kind = '' } = phases[node]![findLastAtMost(phases[node]!, index, ({ since }) => since)] ?? {};
    const status = state.details.value?.nodes[node]?.split(/[,;]/, 1)[0] ?? '';
    return { label: name, title: status === '' ? name : `${name}: ${status}`, kind, status };
  });
  const ofTransactions = transactions.map(({ name, label }) => ({ label, title: name, kind: '', status: '' }));
  return (
    <div class={`heads ${heads}`} aria-hidden="true">
      {[...ofNodes, ...ofTransactions].map(({ label, title, kind, status }, lane) =>
        laneWidths[lane]! < step ? null : (
          <div key={lane} class={`head ${kind}`} style={pixels({ left: lanes[lane]!, width: step })} title={title}>
            {label}
            {heads === 'described' && <small>{status}</small>}
          </div>
        ),
      )}
    </div>
  );
}
