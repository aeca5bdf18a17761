/** The events from top to bottom: a lane for each node on the left, and a sentence for each event on the right. */
import { useComputed, useSignal, useSignalEffect, type ReadonlySignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { OverviewEvent } from '@barksim/debugger';
import { formatMicros } from '@barksim/sim-core';
import { paintLanes } from './paint-lanes.ts';
import { prepareCanvas, type PageColors } from './palette.ts';
import { arrangeRows, describeGap, describeServiceGap, findLastAtMost, textOf, type Row } from './rows.ts';
import { findCause, isFault } from './service/activity.ts';
import type { PageState } from './state.ts';
import { TextMeasure } from './text-height.ts';

/** Sizes in rem, so that they grow with the font of the user. */
const LINE = 1.35;
const ROW_PADDING = 0.4;
const GAP = 1.35;
const TIME_WIDTH = 8.4;
const LANE_STEP = { min: 1.9, max: 10.5 };
/** Part of the width that the lanes may use. */
const LANES_PART = { service: 0.36, other: 0.46 };
const MAX_NARROW_LANES = 3;
/** Narrower lanes show only the name of the node. */
const MIN_HEAD = 5;
const NARROW = 40;
const OVERSCAN_ROWS = 6;

interface Layout {
  readonly rem: number;
  readonly width: number;
  readonly height: number;
  /** Horizontal position of each lane. */
  readonly lanes: readonly number[];
  /** Where the sentences begin. */
  readonly textLeft: number;
  /** Width of the sentences. */
  readonly room: number;
}

function layOut(
  { width, height, rem }: Pick<Layout, 'width' | 'height' | 'rem'>,
  nodeCount: number,
  part: number,
): Layout {
  const isNarrow = width < NARROW * rem;
  const left = (isNarrow ? 0.4 : TIME_WIDTH) * rem;
  const room = width * part - (isNarrow ? 0 : left / 2);
  const step = Math.max(LANE_STEP.min * rem, Math.min(LANE_STEP.max * rem, room / Math.max(1, nodeCount)));
  const lanes = Array.from({ length: nodeCount }, (_, node) => left + step * (node + 0.5));
  const textLeft = left + step * nodeCount + 0.6 * rem;
  return { rem, width, height, lanes, textLeft, room: width - textLeft - 1.2 * rem };
}

export function RunList({ state, palette }: { state: PageState; palette: ReadonlySignal<PageColors> }): JSX.Element {
  const list = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const size = useSignal({ width: 0, height: 0, rem: 16 });
  const scrollTop = useSignal(0);
  const measure = useComputed(() => new TextMeasure(`${size.value.rem * 0.9}px ${FONT}`));
  const layout = useComputed(() => {
    const { length } = state.run.value.nodeNames;
    // The sentences of a service are long, and its list is low.
    return layOut(
      size.value,
      length,
      state.isService.value && length <= MAX_NARROW_LANES ? LANES_PART.service : LANES_PART.other,
    );
  });
  const rows = useComputed((): readonly Row[] => {
    const { rem, room } = layout.value;
    const { events, violation } = state.run.value;
    const heightOf = (position: number): number => {
      const event = events[position]!;
      const text = textOf(event, state.query.value === '' && state.level.value === 'story');
      const end =
        event.index === violation?.eventIndex
          ? measure.value.countLines(`Violation: ${violation.seen}`, room * 0.94)
          : 0;
      return (measure.value.countLines(text, room) * LINE + end * LINE + 2 * ROW_PADDING) * rem;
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
      size.value = { width: element.clientWidth, height: element.clientHeight - HEADS * rem, rem };
    };
    const observer = new ResizeObserver(update);
    observer.observe(element);
    update();
    return () => observer.disconnect();
  }, []);

  useSignalEffect(() => {
    const { width, height, lanes, textLeft, rem } = layout.value;
    if (width === 0) return;
    const g = prepareCanvas(canvas.current!, Math.min(width, textLeft), height);
    paintLanes(g, {
      run: state.run.value,
      rows: rows.value,
      selected: state.selected.value,
      lanes,
      width: textLeft,
      height,
      scrollTop: scrollTop.value,
      palette: palette.value,
      anchor: (ROW_PADDING + LINE / 2) * rem,
      hidesPackets: state.isService.value && state.level.value !== 'all',
      font: `${rem * 0.75}px ${FONT}`,
    });
  });

  // Scrolls to the selected event, but not when the reader opens a gap elsewhere.
  useSignalEffect(() => {
    const { height } = layout.value;
    const position = state.selected.value;
    void [state.run.value, state.level.value, state.query.value];
    // The list has its new height in the next frame.
    requestAnimationFrame(() => {
      const element = list.current;
      const row = rows.peek()[findLastAtMost(rows.peek(), position, ({ first }) => first)];
      if (row === undefined || element === null || height <= 0) return;
      const margin = Math.min(height / 4, 90);
      // The page of a service opens at the cause, and its effects follow below.
      const isCause = state.isService.peek() && state.event.peek()?.index === findCause(state.run.peek());
      if (isCause || row.top < element.scrollTop + margin) element.scrollTop = row.top - margin;
      else if (row.top + row.height > element.scrollTop + height - margin / 2)
        element.scrollTop = row.top + row.height - height + margin / 2;
    });
  });

  const last = rows.value.at(-1);
  const { events, violation } = state.run.value;
  return (
    <div
      id="events"
      ref={list}
      role="listbox"
      tabIndex={0}
      aria-label="Events"
      aria-activedescendant={`event-${state.event.value?.index}`}
      onScroll={({ currentTarget }) => {
        scrollTop.value = currentTarget.scrollTop;
      }}
    >
      <NodeHeads state={state} lanes={layout.value.lanes} rem={layout.value.rem} />
      <canvas ref={canvas} aria-hidden="true" />
      <div class="rows" style={pixels({ height: last === undefined ? 0 : last.top + last.height })}>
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
              {state.isService.value
                ? describeServiceGap(events, row, state.service.items.value.calls)
                : describeGap(events, row)}
            </div>
          ) : (
            <EventRow
              key={row.first}
              row={row}
              event={events[row.first]!}
              isSelected={row.first === state.selected.value}
              tellsStory={state.query.value === '' && state.level.value === 'story'}
              violation={events[row.first]!.index === violation?.eventIndex ? violation.seen : undefined}
              textLeft={layout.value.textLeft}
              isTooLong={(word) => measure.value.widthOf(word) > layout.value.room}
              onSelect={() => state.select(row.first)}
              onEvent={(index) => state.goTo(index)}
            />
          ),
        )}
      </div>
    </div>
  );
}

/** As in the style sheet. */
const FONT = 'system-ui, "Segoe UI", "Noto Sans", sans-serif';
/** Height of the names of the nodes. */
const HEADS = 3.4;

function pixels(sizes: Readonly<Record<string, number>>): string {
  return Object.entries(sizes)
    .map(([name, size]) => `${name}: ${size}px`)
    .join('; ');
}

interface EventRowProps {
  readonly row: Row;
  readonly event: OverviewEvent;
  readonly isSelected: boolean;
  readonly tellsStory: boolean;
  readonly violation: string | undefined;
  readonly textLeft: number;
  /** Whether a word is longer than a line. */
  readonly isTooLong: (word: string) => boolean;
  readonly onSelect: () => void;
  readonly onEvent: (index: number) => void;
}

function EventRow({
  row,
  event,
  isSelected,
  tellsStory,
  violation,
  textLeft,
  isTooLong,
  onSelect,
  onEvent,
}: EventRowProps): JSX.Element {
  const { index, atMicros, story } = event;
  const isMinor = event.isMinor && story === undefined;
  return (
    <div
      id={`event-${index}`}
      class={`event${isMinor ? ' minor' : ''}${isFault(event) ? ' fault' : ''}${violation === undefined ? '' : ' violation'}`}
      role="option"
      aria-selected={isSelected}
      style={pixels({ top: row.top, height: row.height, 'padding-left': textLeft })}
      onClick={onSelect}
    >
      <small>
        <b>{`#${index}`}</b> {formatMicros(atMicros)}
      </small>
      {textOf(event, tellsStory)
        .split(/(\S{16,})/)
        .map((part, at) => (
          // A browser would break JSON at its brackets, and need more lines than `TextMeasure` has counted.
          <span key={at} class={at % 2 === 1 && isTooLong(part) ? 'broken' : undefined}>
            <LinkedText text={part} onEvent={onEvent} />
          </span>
        ))}
      {violation !== undefined && <strong>{`Violation: ${violation}`}</strong>}
    </div>
  );
}

/** Sentences refer to other events as `#19`. A click leads there. */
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

/** The names of the nodes, and what they are at the selected event. `Details` has the same for screen readers. */
function NodeHeads({ state, lanes, rem }: { state: PageState; lanes: readonly number[]; rem: number }): JSX.Element {
  const { nodeNames, phases } = state.run.value;
  const index = state.event.value?.index ?? 0;
  const step = lanes.length < 2 ? LANE_STEP.max * rem : lanes[1]! - lanes[0]!;
  const hasRoom = step >= MIN_HEAD * rem;
  return (
    <div class={hasRoom ? 'heads' : 'heads crowded'} aria-hidden="true">
      {nodeNames.map((name, node) => {
        const phase = phases[node]![findLastAtMost(phases[node]!, index, ({ since }) => since)];
        const text = state.details.value?.nodes[node]?.split(/[,;]/, 1)[0] ?? '';
        return (
          <div
            key={name}
            class={`head ${phase?.kind}`}
            style={pixels({ left: lanes[node]!, width: step })}
            title={text}
          >
            {name}
            {hasRoom && <small>{text}</small>}
          </div>
        );
      })}
    </div>
  );
}
