/** Draws one lane per node, along with the visible events and the messages between lanes. */
import type { NetworkSplit, NodePhase, RunOverview } from '@barksim/debugger';
import type { PageColors } from './palette.ts';
import { grown, LABEL_HEIGHT, placeLabels, type Box, type Segment } from './place-labels.ts';
import { findLastAtMost, type Row } from './rows.ts';
import { isFault } from './service/activity.ts';
import { colorOf, isCut, letterOf, sideOf } from './sides.ts';
import type { TransactionLane } from './transaction-lanes.ts';

export interface LaneScene {
  readonly run: RunOverview;
  readonly rows: readonly Row[];
  /** The selected event's position in `run.events`. */
  readonly selected: number;
  /** Indexes of the events that are highlighted as the report's `look at`. */
  readonly marked: readonly number[];
  readonly transactions: readonly TransactionLane[];
  /** Horizontal position of each lane. Node lanes come first, followed by transaction lanes. */
  readonly lanes: readonly number[];
  readonly laneWidths: readonly number[];
  readonly width: number;
  readonly height: number;
  readonly scrollTop: number;
  readonly palette: PageColors;
  /** Distance from the top of a row to its event's dot, in pixels. */
  readonly anchor: number;
  readonly font: string;
  /** Whether to hide routine packet losses, and labels that show nothing but the packet type. */
  readonly hidesPackets: boolean;
  /** Whether the run is shown as requests and replies. If so, labels that are longer than their arrows are omitted. */
  readonly isAboutCalls: boolean;
}

/** The number of off-screen rows to draw in each direction, because their arrows may cross the visible area. */
const MARGIN_ROWS = 40;
const DOT = 4;
const SELECTED_DOT = 6;
/** Half the width of the shaded band that marks a fault. */
const SHADE = 10;
/** Lanes narrower than this show only events, messages and the partition color. */
const MIN_LANE = 10;
const ARROW = 7;
const BAR = 7;
const MAX_LABEL = 220;
const LABEL_PADDING = 3;
const SIDE_ALPHA = 0.07;
/** The width of the zigzag line between partition sides. Each stroke is twice this tall. */
const ZIGZAG = 3;
/** How far a lost message's arrow extends, as a fraction of the distance to the receiver. */
const LOST_FRACTION = 0.55;

export function paintLanes(g: CanvasRenderingContext2D, scene: LaneScene): void {
  const { run, rows, scrollTop, height } = scene;
  if (rows.length === 0) return;
  const top = findLastAtMost(rows, scrollTop, (row) => row.top);
  const bottom = findLastAtMost(rows, scrollTop + height, (row) => row.top);
  const painter = new LanePainter(g, scene);
  for (const [at, split] of run.splits.entries()) painter.paintSplit(split, run.splits[at + 1]);
  painter.paintFaults();
  for (const node of run.nodeNames.keys()) if (scene.laneWidths[node]! >= MIN_LANE) painter.paintPhases(node);
  for (const [at, { steps }] of scene.transactions.entries())
    painter.paintTransaction(run.nodeNames.length + at, steps);
  const near = rows.slice(Math.max(0, top - MARGIN_ROWS), bottom + 1 + MARGIN_ROWS).filter(({ isGap }) => !isGap);
  for (const row of near) painter.paintMessages(row);
  for (const row of near) painter.paintEvent(row);
  painter.paintLabels();
}

interface Label extends Segment {
  readonly text: string;
  readonly color: string;
}

class LanePainter {
  readonly #g: CanvasRenderingContext2D;
  readonly #scene: LaneScene;
  readonly #firstIndex: number;
  readonly #violation: number | undefined;
  /** Indexes of the events that deliver the request or reply of a call that was hit by a fault. */
  readonly #faultedArrivals: ReadonlySet<number | undefined>;
  readonly #labels: Label[] = [];
  /** Labels for lost messages. They are placed last, in whatever space is left. */
  readonly #lossLabels: Label[] = [];
  /** Shapes that labels should not cover. */
  readonly #arrows: Segment[] = [];
  readonly #dots: Box[] = [];
  readonly #bars: Box[] = [];

  constructor(g: CanvasRenderingContext2D, scene: LaneScene) {
    this.#g = g;
    this.#scene = scene;
    this.#firstIndex = scene.run.events[0]!.index;
    this.#violation = scene.run.violation?.eventIndex;
    const faulted = scene.run.activity.calls.filter(({ fault, file }) => fault !== undefined && file === undefined);
    this.#faultedArrivals = new Set(faulted.flatMap(({ arrival, end }) => [arrival?.eventIndex, end?.eventIndex]));
  }

  #rowOf(position: number): Row {
    const { rows } = this.#scene;
    return rows[findLastAtMost(rows, position, (row) => row.first)]!;
  }

  #yOfRow({ top, height, isGap }: Row): number {
    return top - this.#scene.scrollTop + (isGap ? height / 2 : this.#scene.anchor);
  }

  #laneOf(node: string): number {
    return this.#scene.lanes[this.#scene.run.nodeNames.indexOf(node)]!;
  }

  #yOf(position: number): number {
    return this.#yOfRow(this.#rowOf(position));
  }

  /** Marks each partition side with its color and letter, and draws a zigzag between disconnected neighbors. */
  paintSplit(split: NetworkSplit, next: NetworkSplit | undefined): void {
    const { run, lanes, laneWidths, palette, height, font } = this.#scene;
    const yAt = (index: number): number => this.#yOf(Math.max(0, index - this.#firstIndex));
    const start = yAt(split.since);
    const from = Math.max(0, start);
    const to = Math.min(height, next === undefined ? this.#yOf(run.events.length - 1) + 3 * DOT : yAt(next.since));
    if (to <= from) return;
    const g = this.#g;
    for (const [node, x] of lanes.slice(0, run.nodeNames.length).entries()) {
      const side = sideOf(split, node);
      const neighbor = sideOf(split, node - 1);
      if (side < 0) continue;
      const step = laneWidths[node]!;
      const left = x - step / 2;
      g.fillStyle = palette[colorOf(side)];
      g.globalAlpha = SIDE_ALPHA;
      g.fillRect(left, from, step, to - from);
      g.globalAlpha = 1;
      g.fillRect(left, start, step, 1.5);
      if (step < MIN_LANE) continue;
      if (side !== neighbor && to - from >= LABEL_HEIGHT) {
        g.font = `700 ${font}`;
        g.textAlign = 'left';
        g.textBaseline = 'top';
        g.fillText(letterOf(side), left + Math.min(2 * ZIGZAG, step / 8), from + 4);
      }
      if (!isCut(split, side, neighbor) && !isCut(split, neighbor, side)) continue;
      g.beginPath();
      for (let y = from, turn = 1; y <= to; y += 2 * ZIGZAG, turn = -turn) g.lineTo(left + (turn * ZIGZAG) / 2, y);
      g.strokeStyle = palette.soft;
      g.lineWidth = 1.2;
      g.stroke();
    }
  }

  /** Shades the lanes of nodes that are affected by a fault other than a partition. */
  paintFaults(): void {
    const { run, lanes, laneWidths, palette, height } = this.#scene;
    const { events, faults } = run;
    const end = this.#yOf(events.length - 1);
    this.#g.fillStyle = palette.fault;
    // Use a single path so that overlapping faults don't look darker.
    this.#g.beginPath();
    for (const { kind, atMicros, untilMicros, nodes, isPartition } of faults) {
      if (isPartition) continue;
      // An instantaneous call fault is already marked by a ring around its event.
      if (kind === 'call-fault' && untilMicros === atMicros) continue;
      const from = this.#yOf(findLastAtMost(events, atMicros, (event) => event.atMicros));
      const isOpen = untilMicros === null || untilMicros > run.endMicros;
      const to = isOpen ? end + DOT : this.#yOf(findLastAtMost(events, untilMicros, (event) => event.atMicros));
      if (to < 0 || from > height) continue;
      for (const node of nodes)
        if (laneWidths[node]! >= MIN_LANE) this.#g.rect(lanes[node]! - SHADE, from, 2 * SHADE, Math.max(3, to - from));
    }
    this.#g.fill();
  }

  /** Draws a node's lane. States such as leader or down differ in line style as well as color, for accessibility. */
  paintPhases(node: number): void {
    const { run, lanes, height } = this.#scene;
    const phases = run.phases[node]!;
    const x = lanes[node]!;
    const end = this.#yOf(run.events.length - 1) + DOT;
    for (const [at, { since, kind }] of phases.entries()) {
      const next = phases[at + 1];
      const from = since <= this.#firstIndex ? -20 : this.#yOf(since - this.#firstIndex);
      const to = next === undefined ? end : this.#yOf(Math.max(0, next.since - this.#firstIndex));
      if (to < 0 || from > height) continue;
      this.#paintPhase(kind, x, Math.max(from, -20), Math.min(to, height + 20));
    }
  }

  #paintPhase(kind: NodePhase['kind'], x: number, from: number, to: number): void {
    const { palette } = this.#scene;
    const g = this.#g;
    if (kind === 'leader' || kind === 'candidate')
      this.#bars.push({ left: x - BAR / 2, top: from, right: x + BAR / 2, bottom: to });
    switch (kind) {
      case 'leader':
        g.fillStyle = palette.accent;
        g.fillRect(x - BAR / 2, from, BAR, to - from);
        break;
      case 'candidate':
        g.fillStyle = palette.paper;
        g.fillRect(x - BAR / 2, from, BAR, to - from);
        this.#line(x - BAR / 2 + 0.75, from, x - BAR / 2 + 0.75, to, palette.busy, 1.5);
        this.#line(x + BAR / 2 - 0.75, from, x + BAR / 2 - 0.75, to, palette.busy, 1.5);
        break;
      case 'paused':
        this.#line(x, from, x, to, palette.soft, 1.5, [6, 5]);
        break;
      case 'down':
        this.#line(x, from, x, to, palette.bad, 1.5, [1, 6]);
        break;
      case 'up':
        this.#line(x, from, x, to, palette.line, 1.5);
    }
  }

  /** Draws a transaction's lane. While it waits for a lock, the line is dashed, as it is for a paused node. */
  paintTransaction(lane: number, steps: TransactionLane['steps']): void {
    const { lanes, palette } = this.#scene;
    const x = lanes[lane]!;
    for (const [at, { position, waits }] of steps.entries()) {
      const y = this.#yOf(position);
      const next = steps[at + 1];
      if (next !== undefined && waits) this.#paintPhase('paused', x, y, this.#yOf(next.position));
      else if (next !== undefined) this.#line(x, y, x, this.#yOf(next.position), palette.soft, 3);
      this.#g.fillStyle = palette.ink;
      this.#g.fillRect(x - DOT, y - DOT, 2 * DOT, 2 * DOT);
    }
  }

  paintMessages(row: Row): void {
    const { run, palette } = this.#scene;
    const event = run.events[row.first]!;
    const { arrival, cause, losses, routineLosses } = event;
    const y = this.#yOfRow(row);
    const isSelected = row.first === this.#scene.selected;
    const isViolation = event.index === this.#violation;
    if (arrival !== undefined && arrival.from !== arrival.to && cause !== undefined && cause >= this.#firstIndex) {
      const sentAt = this.#yOf(this.#findOrigin(arrival.from, cause - this.#firstIndex));
      const hasFault = this.#faultedArrivals.has(event.index);
      let color = isSelected ? palette.accent : palette.soft;
      if (isViolation) color = palette.bad;
      else if (hasFault) color = palette.busy;
      const x1 = this.#laneOf(arrival.from);
      const x2 = this.#laneOf(arrival.to);
      const arrow = this.#arrow(x1, Math.min(sentAt, y), x2, y, color, isSelected || isViolation || hasFault ? 2 : 1.1);
      if (!this.#scene.hidesPackets || arrival.name !== event.type)
        this.#labels.push({ ...arrow, text: arrival.name, color });
    }
    for (const { from, to, name } of isViolation && !this.#scene.isAboutCalls ? run.lastSent : []) {
      const x1 = this.#laneOf(from);
      const x2 = this.#laneOf(to);
      const arrow = this.#arrow(x1, y, x2, y + LABEL_HEIGHT, palette.bad, 1.5, [5, 3]);
      this.#labels.push({ ...arrow, text: name, color: palette.bad });
    }
    for (const { from, to, name } of this.#scene.hidesPackets ? losses : [...losses, ...routineLosses]) {
      const start = this.#laneOf(from);
      const x = start + (this.#laneOf(to) - start) * LOST_FRACTION;
      if (x === start) continue;
      const arrow = { from: { x: start, y }, to: { x, y: y + 10 } };
      this.#arrows.push(arrow);
      this.#reserve(x, y + 10, DOT + 1);
      this.#lossLabels.push({ ...arrow, text: name, color: palette.bad });
      this.#line(start, y, x, y + 10, palette.bad, 1.2, [4, 3]);
      this.#line(x - 4, y + 6, x + 4, y + 14, palette.bad, 1.8);
      this.#line(x - 4, y + 14, x + 4, y + 6, palette.bad, 1.8);
    }
  }

  /** Finds the event where an arrow starts. If that is a disk sync with no row, uses the event that began the sync. */
  #findOrigin(from: string, sentIn: number): number {
    const { events } = this.#scene.run;
    for (let position = sentIn; position > 0;) {
      if (!this.#rowOf(position).isGap) return position;
      const { cause, node, kind } = events[position]!;
      if (kind !== 'sync' || node !== from || cause === undefined || cause < this.#firstIndex) break;
      position = cause - this.#firstIndex;
    }
    return sentIn;
  }

  paintEvent(row: Row): void {
    const { run, palette, selected } = this.#scene;
    const event = run.events[row.first]!;
    const { node, index } = event;
    if (node === undefined) return;
    const isSelected = row.first === selected;
    const g = this.#g;
    g.beginPath();
    g.arc(this.#laneOf(node), this.#yOfRow(row), isSelected ? SELECTED_DOT : DOT, 0, 2 * Math.PI);
    const color = isSelected ? palette.accent : palette.ink;
    g.fillStyle = index === this.#violation ? palette.bad : color;
    g.fill();
    g.strokeStyle = palette.paper;
    g.lineWidth = 1.5;
    g.stroke();
    const isMarked = this.#scene.marked.includes(index);
    this.#reserve(this.#laneOf(node), this.#yOfRow(row), isMarked || isFault(event) ? SHADE : DOT + 2);
    if (!isMarked && !isFault(event)) return;
    g.beginPath();
    g.arc(this.#laneOf(node), this.#yOfRow(row), SHADE - 1, 0, 2 * Math.PI);
    g.strokeStyle = isMarked ? palette.accent : palette.busy;
    g.lineWidth = 2;
    g.stroke();
  }

  /** Draws the arrow labels, skipping any that don't fit. */
  paintLabels(): void {
    const { palette, font, lanes, laneWidths, width, height, isAboutCalls } = this.#scene;
    const g = this.#g;
    g.font = font;
    g.textAlign = 'left';
    g.textBaseline = 'middle';
    const measure = (text: string): number => g.measureText(text).width;
    const labels = [...this.#labels, ...this.#lossLabels]
      .filter(({ from, to }) => Math.max(from.y, to.y) > -height && Math.min(from.y, to.y) < 2 * height)
      .map((label) => ({ ...label, text: shorten(label.text, MAX_LABEL, measure) }))
      .map((label) => ({ ...label, width: measure(label.text) + 2 * LABEL_PADDING }))
      .filter(({ from, to, width: needed }) => !isAboutCalls || needed < Math.abs(from.x - to.x) - 2 * SHADE);
    const room = {
      left: lanes[0]! - laneWidths[0]! / 2,
      right: width,
      arrows: this.#arrows,
      taken: this.#dots,
      avoided: this.#bars,
    };
    for (const [at, box] of placeLabels(labels, room).entries()) {
      if (box === undefined) continue;
      g.fillStyle = palette.paper;
      g.beginPath();
      g.roundRect(box.left, box.top, box.right - box.left, LABEL_HEIGHT, LABEL_PADDING);
      g.fill();
      g.fillStyle = labels[at]!.color;
      g.fillText(labels[at]!.text, box.left + LABEL_PADDING, box.top + LABEL_HEIGHT / 2 + 0.5);
    }
  }

  #reserve(x: number, y: number, radius: number): void {
    this.#dots.push(grown({ left: x, top: y, right: x, bottom: y }, radius));
  }

  #arrow(x1: number, y1: number, x2: number, y2: number, color: string, width: number, dash: number[] = []): Segment {
    const angle = Math.atan2(y2 - y1, x2 - x1);
    const x = x2 - Math.cos(angle) * (DOT + 1);
    const y = y2 - Math.sin(angle) * (DOT + 1);
    this.#line(x1, y1, x, y, color, width, dash);
    const g = this.#g;
    g.beginPath();
    g.moveTo(x, y);
    for (const side of [-0.42, 0.42]) g.lineTo(x - ARROW * Math.cos(angle + side), y - ARROW * Math.sin(angle + side));
    g.fillStyle = color;
    g.fill();
    const arrow = { from: { x: x1, y: y1 }, to: { x: x2, y: y2 } };
    this.#arrows.push(arrow);
    this.#reserve(x - (Math.cos(angle) * ARROW) / 2, y - (Math.sin(angle) * ARROW) / 2, ARROW / 2);
    return arrow;
  }

  #line(x1: number, y1: number, x2: number, y2: number, color: string, width: number, dash: number[] = []): void {
    const g = this.#g;
    g.beginPath();
    g.setLineDash(dash);
    g.moveTo(x1, y1);
    g.lineTo(x2, y2);
    g.strokeStyle = color;
    g.lineWidth = width;
    g.stroke();
    g.setLineDash([]);
  }
}

function shorten(text: string, room: number, measure: (text: string) => number): string {
  if (measure(text) <= room) return text;
  let length = text.length;
  while (length > 1 && measure(`${text.slice(0, length)}…`) > room) length -= 1;
  return `${text.slice(0, length).trimEnd()}…`;
}
