/** A horizontal overview of the whole run. Drag to move through the run, or scroll to zoom. */
import { useComputed, useSignal, useSignalEffect, type ReadonlySignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { RunOverview } from '@barksim/debugger';
import type { Micros } from '@barksim/sim-core';
import { paintStrip, STRIP_LEFT, STRIP_RIGHT, stripHeight } from './paint-strip.ts';
import { prepareCanvas, type PageColors } from './palette.ts';
import { findLastAtMost } from './rows.ts';
import type { PageState } from './state.ts';
import { useSize } from './use-size.ts';

const MIN_SPAN_MICROS = 200;
const ZOOM_SPEED = 0.002;
/** The margin before the first event, as a fraction of the run's duration. */
const LEAD_FRACTION = 0.02;

interface TimeSpan {
  readonly from: Micros;
  readonly to: Micros;
}

/** Returns the time range up to `endMicros`, skipping the idle time before the first event. */
function runUntil({ events }: RunOverview, endMicros: Micros): TimeSpan {
  const firstMicros = events[1]?.atMicros ?? 0;
  const from = Math.floor(firstMicros - (endMicros - firstMicros) * LEAD_FRACTION);
  return { from: Math.max(0, Math.min(from, endMicros - MIN_SPAN_MICROS)), to: Math.max(MIN_SPAN_MICROS, endMicros) };
}

export function RunStrip({ state, palette }: { state: PageState; palette: ReadonlySignal<PageColors> }): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  const cursor = useRef<HTMLDivElement>(null);
  const strip = useRef<HTMLDivElement>(null);
  const size = useSize(strip);
  const width = useComputed(() => size.value.width);
  /** The visible time range, or null if the user hasn't zoomed. */
  const zoom = useSignal<TimeSpan | null>(null);
  // A final check may keep retrying for minutes, so stop at the violation unless a later event is selected.
  const end = useComputed(() => {
    const { violation, endMicros } = state.run.value;
    const isLater = violation === null || (state.event.value?.atMicros ?? 0) > violation.atMicros;
    return state.isService.value && !isLater ? violation.atMicros : endMicros;
  });
  const view = useComputed(() => zoom.value ?? runUntil(state.run.value, end.value));

  useSignalEffect(() => {
    void state.run.value;
    zoom.value = null;
  });
  useSignalEffect(() => {
    const run = state.run.value;
    if (width.value <= STRIP_LEFT + STRIP_RIGHT || run.events.length === 0) return;
    const g = prepareCanvas(canvas.current!, width.value, stripHeight(run));
    paintStrip(g, { run, ...view.value, width: width.value, palette: palette.value });
  });
  useSignalEffect(() => {
    const { from, to } = view.value;
    const part = ((state.event.value?.atMicros ?? 0) - from) / (to - from);
    const element = cursor.current!;
    element.hidden = part < 0 || part > 1;
    element.style.left = `${STRIP_LEFT + part * (width.value - STRIP_LEFT - STRIP_RIGHT)}px`;
  });

  const timeAt = (x: number): Micros => {
    const { from, to } = view.value;
    return from + Math.max(0, Math.min(1, (x - STRIP_LEFT) / (width.value - STRIP_LEFT - STRIP_RIGHT))) * (to - from);
  };
  const scrub = (x: number): void => {
    const isShown = state.isShown.value;
    let position = findLastAtMost(state.run.value.events, timeAt(x), (event) => event.atMicros);
    while (position > 0 && isShown[position] !== true) position -= 1;
    state.select(position);
  };
  const onWheel = (event: WheelEvent): void => {
    event.preventDefault();
    const { from, to } = view.value;
    const { endMicros } = state.run.value;
    const at = timeAt(event.offsetX);
    const span = Math.min(endMicros, Math.max(MIN_SPAN_MICROS, (to - from) * Math.exp(event.deltaY * ZOOM_SPEED)));
    const start = Math.max(0, Math.min(endMicros - span, at - ((at - from) / (to - from)) * span));
    zoom.value = { from: start, to: start + span };
  };
  return (
    <div ref={strip} class="strip" aria-hidden="true">
      <canvas
        ref={canvas}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          scrub(event.offsetX);
        }}
        onPointerMove={(event) => {
          if (event.buttons > 0) scrub(event.offsetX);
        }}
        onWheel={onWheel}
      />
      <div ref={cursor} class="cursor" />
    </div>
  );
}
