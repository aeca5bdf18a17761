/** The scrolling event list, with one lane per node on the left and event descriptions on the right. */
import { useComputed, useSignal, useSignalEffect, type ReadonlySignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { OverviewEvent, RunOverview } from '@barksim/debugger';
import { formatMicros } from '@barksim/sim-core';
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
  listHeightOf,
  rowTextOf,
  type Row,
} from './rows.ts';
import { isFault } from './service/activity.ts';
import { nameOf } from './service/source.tsx';
import type { Mark, PageState } from './state.ts';
import { TextMeasure } from './text-height.ts';
import { listTransactionLanes, type TransactionLane } from './transaction-lanes.ts';

/** Sizes in rem. They must match the style sheet. */
const TEXT = 0.82;
const NAME = 0.8;
const LINE = 1.15;
const ROW_PADDING = 0.2;
const GAP = 0.65;
const OVERSCAN_ROWS = 6;

export function RunList({ state, palette }: { state: PageState; palette: ReadonlySignal<PageColors> }): JSX.Element {
  const list = useRef<HTMLDivElement>(null);
  /** The run for which the initial scroll position has already been set. */
  const openedRun = useRef<RunOverview | undefined>(undefined);
  const canvas = useRef<HTMLCanvasElement>(null);
  const size = useSignal({ width: 0, height: 0, rem: 16 });
  const scrollTop = useSignal(0);
  const measures = useComputed(() => {
    const measure = (weight: number, rems: number): TextMeasure =>
      new TextMeasure(`${weight} ${size.value.rem * rems}px ${FONT}`);
    return { text: measure(400, TEXT), violation: measure(600, TEXT), name: measure(650, NAME) };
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
  const marksOf = ({ index }: OverviewEvent): Mark[] =>
    state.marks.value.filter(({ eventIndex }) => eventIndex === index);
  const shownText = (event: OverviewEvent): string => {
    const level = state.level.value;
    const words = state.words.value;
    // "Look here" may point at the start of a call that the story only describes on arrival. Show just the marker.
    const isOnlyMarked = level === 'story' && words.length === 0 && !event.story && marksOf(event).length > 0;
    return isOnlyMarked ? '' : rowTextOf(event, level, words);
  };
  const rows = useComputed((): readonly Row[] => {
    const { rem, room } = layout.value;
    const { events, violation } = state.run.value;
    const heightOf = (position: number): number => {
      const event = events[position]!;
      const end =
        event.index === violation?.eventIndex
          ? measures.value.violation.countLines(`Violation: ${violation.seen}`, room)
          : 0;
      const text = shownText(event);
      const lines = (text === '' ? 0 : measures.value.text.countLines(text, room)) + marksOf(event).length + end;
      return (lines * LINE + 2 * ROW_PADDING) * rem;
    };
    return arrangeRows(state.isShown.value, heightOf, GAP * rem);
  });
  const visible = useComputed(() => {
    const first = findLastAtMost(rows.value, scrollTop.value, ({ top }) => top);
    const last = findLastAtMost(rows.value, scrollTop.value + layout.value.height, ({ top }) => top);
    return rows.value.slice(Math.max(0, first - OVERSCAN_ROWS), last + 1 + OVERSCAN_ROWS);
  });

  useLayoutEffect(() => {
    const element = list.current!;
    const update = (): void => {
      const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
      size.value = { width: element.clientWidth, height: element.clientHeight, rem };
    };
    const observer = new ResizeObserver(update);
    observer.observe(element);
    update();
    return () => observer.disconnect();
  }, []);

  useSignalEffect(() => {
    const { width, height, lanes, laneWidths, textLeft, rem } = layout.value;
    if (width === 0) return;
    const g = prepareCanvas(canvas.current!, Math.min(width, textLeft), height);
    paintLanes(g, {
      run: state.run.value,
      rows: rows.value,
      selected: state.selected.value,
      marked: state.marks.value.map(({ eventIndex }) => eventIndex),
      transactions: transactions.value,
      lanes,
      laneWidths,
      width: textLeft,
      height,
      scrollTop: scrollTop.value,
      palette: palette.value,
      anchor: (ROW_PADDING + LINE / 2) * rem,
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
        const wanted = [...state.marks.peek(), ...(run.violation === null ? [] : [run.violation])];
        const positions = wanted.map(({ eventIndex }) => eventIndex - run.events[0]!.index);
        element.scrollTop = findOpening(rows.peek(), [position, ...positions], height);
      } else if (row.top < element.scrollTop + margin) element.scrollTop = row.top - margin;
      else if (row.top + row.height > element.scrollTop + height - margin / 2)
        element.scrollTop = row.top + row.height - height + margin / 2;
    });
  });

  const { events, violation } = state.run.value;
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
        {visible.value.map((row) =>
          row.isGap ? (
            <div
              key={`gap ${row.first}`}
              class="gap"
              role="option"
              aria-selected="false"
              style={pixels({ top: row.top, height: row.height, 'padding-left': layout.value.textLeft })}
              title="Show these events"
              onClick={() => state.openGap(row.first, row.last)}
            >
              <small>{`+${(row.last - row.first + 1).toLocaleString('en')}`}</small>
              <span>
                {state.isService.value
                  ? describeServiceGap(events, row, state.service.items.value.calls)
                  : describeGap(events, row)}
              </span>
            </div>
          ) : (
            <EventRow
              key={row.first}
              row={row}
              event={events[row.first]!}
              isSelected={row.first === state.selected.value}
              text={shownText(events[row.first]!)}
              violation={events[row.first]!.index === violation?.eventIndex ? violation.seen : undefined}
              marks={marksOf(events[row.first]!)}
              layout={layout.value}
              measures={measures.value}
              onSelect={() => state.select(row.first)}
              onEvent={(index) => state.goTo(index)}
            />
          ),
        )}
      </div>
    </div>
  );
}

function pixels(sizes: Readonly<Record<string, number>>): string {
  return Object.entries(sizes)
    .map(([name, size]) => `${name}: ${size}px`)
    .join('; ');
}

interface EventRowProps {
  readonly row: Row;
  readonly event: OverviewEvent;
  readonly isSelected: boolean;
  readonly text: string;
  readonly violation: string | undefined;
  readonly marks: readonly Mark[];
  readonly layout: LaneLayout;
  readonly measures: { readonly text: TextMeasure; readonly violation: TextMeasure };
  readonly onSelect: () => void;
  readonly onEvent: (index: number) => void;
}

function EventRow({
  row,
  event,
  isSelected,
  text,
  violation,
  marks,
  layout: { textLeft, room },
  measures,
  onSelect,
  onEvent,
}: EventRowProps): JSX.Element {
  const { index, atMicros, story } = event;
  const classes = classesOf({
    event: true,
    minor: event.isMinor && story === undefined,
    fault: isFault(event) || event.kind === 'heal',
    marked: marks.length > 0,
    violation: violation !== undefined,
  });
  // Wrap each word in a span. Otherwise the browser would break at hyphens and brackets, unlike `TextMeasure`.
  const wordClass = (word: string, measure: TextMeasure): string => (measure.widthOf(word) > room ? 'broken' : 'word');
  const words = (sentences: string, measure: TextMeasure): JSX.Element[] =>
    sentences.split(/([^ \n]+)/).map((part, at) => (
      <span key={at} class={at % 2 === 0 ? undefined : wordClass(part, measure)}>
        <LinkedText text={part} onEvent={onEvent} />
      </span>
    ));
  return (
    <div
      id={`event-${index}`}
      class={classes}
      role="option"
      aria-selected={isSelected}
      style={pixels({ top: row.top, height: row.height, 'padding-left': textLeft })}
      onClick={onSelect}
    >
      <small>
        <b>{`#${index}`}</b> {formatMicros(atMicros)}
      </small>
      {marks.map(({ kind, title, node, handler, place }) => (
        <em key={kind} class={`mark ${kind}`}>
          <span>{title}</span>{' '}
          {[node, place ? nameOf(place) : handler && `handler for ${handler}`].filter(Boolean).join(', ')}
        </em>
      ))}
      {words(text, measures.text)}
      {violation !== undefined && <strong>{words(`Violation: ${violation}`, measures.violation)}</strong>}
    </div>
  );
}

/** Turns event references such as `#19` into links. */
function LinkedText({ text, onEvent }: { text: string; onEvent: (index: number) => void }): JSX.Element {
  return (
    <>
      {text.split(/(#\d+)/).map((part, position) =>
        position % 2 === 0 ? (
          part
        ) : (
          <span
            key={position}
            class="link"
            onClick={(event) => {
              event.stopPropagation();
              onEvent(Number(part.slice(1)));
            }}
          >
            {part}
          </span>
        ),
      )}
    </>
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
  return (
    <div class={`heads ${heads}`} aria-hidden="true">
      {nodeNames.map((name, node) => {
        if (laneWidths[node]! < step) return null;
        const phase = phases[node]![findLastAtMost(phases[node]!, index, ({ since }) => since)];
        const text = state.details.value?.nodes[node]?.split(/[,;]/, 1)[0] ?? '';
        return (
          <div
            key={name}
            class={`head ${phase?.kind}`}
            style={pixels({ left: lanes[node]!, width: step })}
            title={text === '' ? name : `${name}: ${text}`}
          >
            {name}
            {heads === 'described' && <small>{text}</small>}
          </div>
        );
      })}
      {transactions.map(
        ({ name, label }, at) =>
          laneWidths[nodeNames.length + at] === step && (
            <div
              key={name}
              class="head"
              style={pixels({ left: lanes[nodeNames.length + at]!, width: step })}
              title={name}
            >
              {label}
            </div>
          ),
      )}
    </div>
  );
}
