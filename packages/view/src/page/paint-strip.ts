/** Draws the overview strip: one horizontal line per node, overlaid with faults, events and the violation. */
import type { RunOverview } from '@barksim/debugger';
import type { Micros } from '@barksim/sim-core';
import { FONT, type PageColors } from './palette.ts';
import { findLastAtMost } from './rows.ts';
import { colorOf } from './sides.ts';

export interface StripScene {
  readonly run: RunOverview;
  /** The visible time range. */
  readonly from: Micros;
  readonly to: Micros;
  readonly width: number;
  readonly palette: PageColors;
}

export const STRIP_LEFT = 76;
export const STRIP_RIGHT = 16;
const TOP = 5;
const MAX_LANE = 12;
/** Lanes thinner than this are not labeled. */
const MIN_NAMED_LANE = 6;
const MAX_LANES_HEIGHT = 60;
/** The minimum width of a fault marker, in pixels. */
const MIN_FAULT = 7;
const SIDE_ALPHA = 0.25;
/** The maximum font size, in pixels. */
const MAX_NAME = 10;
const AXIS = 18;
const TICK_SPACE = 130;

function laneHeight({ nodeNames }: RunOverview): number {
  return Math.min(MAX_LANE, MAX_LANES_HEIGHT / nodeNames.length);
}

export function stripHeight(run: RunOverview): number {
  return TOP + run.nodeNames.length * laneHeight(run) + AXIS;
}

export function paintStrip(g: CanvasRenderingContext2D, scene: StripScene): void {
  const { run, from, to, width, palette } = scene;
  const { events, nodeNames, phases, faults, splits, violation } = run;
  const lane = laneHeight(run);
  const height = stripHeight(run);
  const right = width - STRIP_RIGHT;
  const scale = (right - STRIP_LEFT) / Math.max(1, to - from);
  const xOf = (at: Micros): number => Math.max(STRIP_LEFT, Math.min(right, STRIP_LEFT + (at - from) * scale));
  const yOf = (node: number): number => TOP + (node + 0.5) * lane;
  const firstIndex = events[0]!.index;
  const timeOf = (index: number): Micros => events[Math.max(0, index - firstIndex)]!.atMicros;

  g.textBaseline = 'middle';
  for (const { atMicros, untilMicros, nodes, isPartition } of faults) {
    if (isPartition || atMicros > to || (untilMicros ?? to) < from) continue;
    const start = xOf(atMicros);
    const length = xOf(untilMicros ?? run.endMicros) - start;
    const missing = Math.max(0, MIN_FAULT - length);
    // The usual shading would be too faint for such a narrow marker.
    g.fillStyle = missing > 0 ? palette.busy : palette.fault;
    for (const node of nodes) g.fillRect(start - missing / 2, yOf(node) - lane / 2, length + missing, lane);
  }
  g.globalAlpha = SIDE_ALPHA;
  for (const [at, { since, sides }] of splits.entries()) {
    const next = splits[at + 1];
    const start = xOf(timeOf(since));
    const end = xOf(next === undefined ? run.endMicros : timeOf(next.since));
    for (const [side, nodes] of sides.entries()) {
      g.fillStyle = palette[colorOf(side)];
      for (const node of nodes) g.fillRect(start, yOf(node) - lane / 2, end - start, lane);
    }
  }
  g.globalAlpha = 1;
  g.textAlign = 'right';
  for (const [node, name] of nodeNames.entries()) {
    const y = yOf(node);
    g.fillStyle = palette.soft;
    g.font = `${Math.min(MAX_NAME, lane + 1)}px ${FONT}`;
    if (lane >= MIN_NAMED_LANE) g.fillText(name, STRIP_LEFT - 10, y, STRIP_LEFT - 14);
    g.fillStyle = palette.faint;
    g.fillRect(STRIP_LEFT, y - 0.5, right - STRIP_LEFT, 1);
    for (const [at, { since, kind }] of phases[node]!.entries()) {
      if (kind !== 'leader' && kind !== 'down') continue;
      const next = phases[node]![at + 1];
      const start = xOf(timeOf(since));
      const end = xOf(next === undefined ? run.endMicros : timeOf(next.since));
      g.fillStyle = kind === 'leader' ? palette.accent : palette.paper;
      g.fillRect(start, y - 2, end - start, 4);
    }
  }
  // The more events share a pixel column, the darker it is drawn.
  const columns = Math.ceil(right - STRIP_LEFT) + 1;
  const ids = new Map(nodeNames.map((name, id) => [name, id]));
  const counts = new Map<number, number>();
  const last = findLastAtMost(events, to, (event) => event.atMicros);
  for (let position = findLastAtMost(events, from, (event) => event.atMicros); position <= last; position += 1) {
    const { node, atMicros } = events[position]!;
    if (node === undefined || atMicros < from) continue;
    const at = ids.get(node)! * columns + Math.floor((atMicros - from) * scale);
    counts.set(at, (counts.get(at) ?? 0) + 1);
  }
  g.fillStyle = palette.ink;
  for (const [at, count] of counts) {
    g.globalAlpha = Math.min(0.6, 0.2 + count / 20);
    g.fillRect(STRIP_LEFT + (at % columns), yOf(Math.floor(at / columns)) - lane * 0.32, 1.2, lane * 0.64);
  }
  g.globalAlpha = 1;
  if (violation !== null && violation.atMicros >= from && violation.atMicros <= to) {
    g.fillStyle = palette.bad;
    g.fillRect(xOf(violation.atMicros) - 1.25, 2, 2.5, height - AXIS);
  }
  g.font = `${MAX_NAME}px ${FONT}`;
  g.fillStyle = palette.soft;
  const ticks = Math.max(1, Math.floor((right - STRIP_LEFT) / TICK_SPACE));
  // Show one more digit than is needed to tell the ticks apart.
  const digits = Math.max(0, Math.min(6, 1 + Math.ceil(Math.log10((ticks * 1_000_000) / (to - from)))));
  for (let tick = 0; tick <= ticks; tick += 1) {
    const at = from + ((to - from) * tick) / ticks;
    if (tick === 0) g.textAlign = 'left';
    else g.textAlign = tick === ticks ? 'right' : 'center';
    g.fillText(`${(at / 1_000_000).toFixed(digits)}s`, xOf(at), height - AXIS / 2 + 1);
  }
}
