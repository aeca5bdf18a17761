/** Shows client operations as bars on a time axis. Click a bar to jump to its end, and again to jump to its start. */
import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { formatMicros } from '@barksim/sim-core';
import { FONT } from '../palette.ts';
import type { PageState } from '../state.ts';
import { TextMeasure } from '../text-measure.ts';
import { useSize } from '../use-size.ts';
import { chartAt, listBars, type OperationBar } from './chart.ts';

/** Sizes in pixels. They must match the style sheet. */
const NAMES = 124;
const TEXT = 11;
const PADDING = 14;
const MAX_LABEL = 320;

export function OperationBars({ state }: { state: PageState }): JSX.Element {
  const section = useRef<HTMLElement>(null);
  const room = useSize(section).value.width - NAMES;
  const measure = useMemo(() => new TextMeasure(`600 ${TEXT}px ${FONT}`), []);
  const bars = useComputed(() => listBars(state.run.value)).value;
  const { events } = state.run.value;
  const index = state.event.value?.index ?? 0;
  const widthOf = ({ label }: OperationBar): number => Math.min(MAX_LABEL, measure.widthOf(label)) + PADDING;
  const { rows, positions, ticks, width } = chartAt(bars, index, room, widthOf);
  const xOf = (moment: number): number => NAMES + positions.get(moment)! * Math.max(1, room / width);
  const timeOf = (moment: number): string => formatMicros(events[Math.floor(moment) - events[0]!.index]!.atMicros);
  const moments = [...positions.keys()];
  const previous = moments.findLast((moment) => moment < index + 1);
  const next = moments.find((moment) => moment >= index)!;
  const cursor = ((previous === undefined ? NAMES : xOf(previous)) + xOf(next)) / 2;

  function drawBar(bar: OperationBar): JSX.Element {
    const { call, label, from, to, start, end, outcome, result, isConflicting } = bar;
    const ending = end === undefined ? 'no reply' : `${outcome} at ${timeOf(end)}${result ? `: ${result}` : ''}`;
    return (
      <button
        key={from}
        type="button"
        class={isConflicting ? `${outcome} conflicting` : outcome}
        style={`left: ${xOf(from)}px; width: ${xOf(to) - xOf(from)}px`}
        title={`${call}\ncalled at ${timeOf(start)}\n${ending}${isConflicting ? '\npart of the violation' : ''}`}
        onClick={() => state.goTo(end === undefined || end === index ? start : end)}
      >
        {label}
      </button>
    );
  }

  return (
    <section ref={section} class="operations" aria-label="Operations">
      <div class="cursor" style={`left: ${cursor}px`} />
      <div>
        {rows.map((row, at) => (
          <p key={at}>
            <b>{row[0]!.client}</b>
            {row.map(drawBar)}
          </p>
        ))}
      </div>
      <p class="axis">
        <b>{`Operations: ${rows.flat().length} of ${bars.length.toLocaleString('en')}`}</b>
        {ticks.map((moment) => (
          <span key={moment} style={`left: ${xOf(moment)}px`}>
            {timeOf(moment)}
          </span>
        ))}
      </p>
    </section>
  );
}
