/**
 * The full-screen view of a run. It handles keys and returns lines of text, without touching the terminal itself.
 *
 * It shows one row per event and one column per node. The lower pane shows the selected event or a command's output.
 */
import type { Key } from 'node:readline';
import { callFromEventLoop, counted, formatMicros, type Story } from '@barksim/sim-core';
import { findCause } from '@barksim/sim-core/internal';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import { describeProgress } from '../lines/line-debugger.ts';
import { findMainCall } from '../model/find-calls.ts';
import { describePosition, nodesIn, summaryOf, withoutLosses, type RunEvent } from '../model/run-event.ts';
import type { Palette } from '../rendering/palette.ts';
import { describeActivity, showFocusedLine } from '../session/commands/show-position.ts';
import { DebugSession, type CommandAnswer } from '../session/debug-session.ts';
import { storyModelOf } from '../story/origin-budget.ts';
import { buildStory } from '../story/build-story.ts';
import type { DebugTarget } from '../target.ts';
import { CallList } from './call-list.ts';
import { CommandPrompt } from './command-prompt.ts';
import { cut, wrap } from './fit.ts';
import { Lanes } from './lanes.ts';

export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

/** An action that the view's caller must perform. */
export type ViewRequest = 'quit' | 'other-run';

/** The events on the screen: either all of them, or only those that explain the violation. */
interface EventRows {
  readonly count: number;
  at(row: number): RunEvent;
  /** Returns the event's row, or the nearest earlier row if the event isn't listed. */
  rowOf(event: number): number;
}

/** The lines above the events: run name, violation and node names. */
const HEADER_HEIGHT = 3;
/** The number of rows taken up by the separator line and the footer. */
const OTHER_HEIGHT = 2;
const MIN_DETAILS_HEIGHT = 4;
/** Past this event index, causes are only shown when the user presses `w`, because finding them is too slow. */
const LAST_EVENT_WITH_WHY = 1_000;

const KEYS = [
  'up, down     go to the previous or next event',
  'left, right  go to the cause of this event, or to its next effect',
  'home, end    go to the first or last event',
  'tab          switch between the story (key events only) and all events',
  'c            switch between events and calls',
  'n, p         go to the next or previous request',
  '], [         go to the next or previous line of code',
  '}, {         step into a function or message handler, forward or back',
  '>, <         step out of a function, forward or back',
  "o            show the node's console output",
  'v            go to the violation',
  'w            show why this event happened',
  'space, b     scroll the lower pane',
  'r            switch between the shrunk run and the original run',
  ':            type a command, such as state n2',
  '/            search for events, such as n2 crash',
  'q            quit',
  '',
];

const SAME_KEYS: Readonly<Record<string, string>> = { k: 'up', j: 'down', pagedown: 'space', pageup: 'b' };

export class RunView {
  /** Called when an async command, such as a line step, progresses or ends. An `error` means a bug in barksim. */
  onChange: ((error?: Error) => void) | undefined;
  readonly #cursor: DebugCursor;
  readonly #session: DebugSession;
  readonly #palette: Palette;
  readonly #prompt: CommandPrompt;
  readonly #description: string;
  readonly #all: EventRows;
  /** The rows for the events that explain the violation. Undefined if the run has no violation. */
  readonly #story: EventRows | undefined;
  readonly #storyNodes: readonly string[] = [];
  /** Explains why the view opened at this position. Cleared after the first move. */
  #explanation: readonly string[];
  #rows: EventRows;
  /** Set while the screen shows calls in place of events. */
  #calls: CallList | undefined;
  #size: ScreenSize = { columns: 80, rows: 24 };
  /** The last command's output. If undefined, the lower pane shows the selected event's details. */
  #answer: readonly string[] | undefined;
  #details: { readonly event: number; readonly lines: readonly string[] } | undefined;
  /** The lower pane's scroll offset, in lines. */
  #scrolled = 0;
  /** The progress message, while an async command such as a line step is running. */
  #progress: string | undefined;

  /** `description` is the title shown on the first line. */
  constructor(target: DebugTarget, description: string, hasColor: boolean) {
    // Leave room for indented output.
    const session = new DebugSession(target, hasColor, () => this.#size.columns - 4);
    const { cursor } = session;
    this.#cursor = cursor;
    this.#session = session;
    session.lines.onProgress = (progress) => {
      if (this.#progress === undefined) return;
      this.#progress = describeProgress(progress);
      this.onChange?.();
    };
    this.#palette = session.style.palette;
    this.#prompt = new CommandPrompt(session);
    this.#description = description;
    const { model } = cursor;
    const { violation } = model;
    this.#all = { count: cursor.end + 1, at: (row) => model.eventAt(row), rowOf: (event) => event };
    let builtStory: Story | undefined;
    if (violation !== undefined) {
      const { story, chosenEvents } = buildStory(storyModelOf(model, target), target);
      const events = chosenEvents();
      builtStory = story;
      const rowOf = (event: number): number => Math.max(0, events.filter(({ index }) => index <= event).length - 1);
      this.#story = { count: events.length, at: (row) => events[row]!, rowOf };
      this.#storyNodes = nodesIn(events, violation.nodes, model.nodes.names);
    }
    this.#explanation = session.moveToFocus('press v', target.story ?? builtStory);
    this.#rows = this.#story ?? this.#all;
    this.#reveal(cursor.position);
    // Find the source line in the background, so that keys work right away.
    this.#redrawAfter(session.enterHandler());
  }

  readonly #actions: Readonly<Record<string, () => ViewRequest | void>> = {
    up: () => this.#moveBy(-1),
    down: () => this.#moveBy(1),
    home: () => this.#moveBy(-Infinity),
    end: () => this.#moveBy(Infinity),
    left: () => this.#follow('parent'),
    right: () => this.#follow('child'),
    tab: () => (this.#calls === undefined ? this.#toggleStory() : this.#toggleCalls()),
    c: () => this.#toggleCalls(),
    n: () => this.#goTo(this.#cursor.findCall('next')),
    p: () => this.#goTo(this.#cursor.findCall('previous')),
    ']': () => this.#execute('over'),
    '[': () => this.#execute('back over'),
    '}': () => this.#execute('into'),
    '{': () => this.#execute('back into'),
    '>': () => this.#execute('out'),
    '<': () => this.#execute('back out'),
    o: () => this.#execute(`output ${this.#calls?.selected.node ?? ''}`),
    v: () => this.#goTo(this.#cursor.timeline.violation?.eventIndex),
    w: () => this.#execute('why'),
    space: () => void (this.#scrolled += this.#detailsHeight - 1),
    b: () => void (this.#scrolled -= this.#detailsHeight - 1),
    r: () => 'other-run',
    ':': () => this.#prompt.open(),
    '/': () => this.#prompt.open('next '),
    '?': () => this.#show([...KEYS, ...this.#session.execute('help').lines]),
    q: () => 'quit',
  };

  press(key: Key): ViewRequest | void {
    const { ctrl, sequence = '', name = sequence } = key;
    if (this.#progress !== undefined) {
      if (name === 'escape' || (ctrl && name === 'c')) this.#session.lines.cancel();
      return undefined;
    }
    if (ctrl && (name === 'c' || name === 'd')) return 'quit';
    return this.#prompt.isOpen ? this.#type(key) : this.#actions[SAME_KEYS[name] ?? name]?.();
  }

  #moveBy(rows: number): void {
    if (this.#calls === undefined) return this.#select(this.#rows.rowOf(this.#cursor.position) + rows);
    this.#calls.moveBy(rows);
    this.#showCall(this.#calls);
  }

  /** Moves to the cause (`parent`) or first effect (`child`) of the selected event or call. */
  #follow(direction: 'parent' | 'child'): void {
    const { timeline, model, position } = this.#cursor;
    if (this.#calls === undefined)
      return this.#goTo(direction === 'parent' ? findCause(timeline, position)?.index : model.findEffect(position));
    this.#calls.follow(direction);
    this.#showCall(this.#calls);
  }

  #showCall({ selected }: CallList): void {
    this.#cursor.moveTo(selected.start.eventIndex);
    this.#show(undefined);
  }

  #toggleStory(): void {
    this.#rows = this.#rows === this.#all ? (this.#story ?? this.#all) : this.#all;
    this.#moveBy(0);
  }

  #toggleCalls(): void {
    const { position, model } = this.#cursor;
    if (model.activity.calls.length === 0) return this.#show(this.#session.execute('calls').lines);
    this.#calls = this.#calls === undefined ? new CallList(model.activity, position) : undefined;
    this.#goTo(position);
  }

  #type(key: Key): ViewRequest | undefined {
    const { command, candidates = [] } = this.#prompt.press(key);
    if (candidates.length > 0) this.#show([candidates.join('  ')]);
    return command === undefined || command === '' ? undefined : this.#execute(command);
  }

  #execute(command: string): ViewRequest | undefined {
    const { position, focus, stop } = this.#cursor;
    const answer = this.#session.execute(command);
    if (answer.later !== undefined) {
      this.#progress = `${command} ...`;
      this.#redrawAfter(this.#showLater(answer.later));
      return undefined;
    }
    const isAtSameLine = this.#cursor.focus === focus && this.#cursor.stop === stop;
    if (this.#cursor.position === position && isAtSameLine) this.#show(answer.lines);
    else this.#goTo(this.#cursor.position);
    return answer.isEnd ? 'quit' : undefined;
  }

  #redrawAfter(work: Promise<unknown> | undefined): void {
    work?.then(
      () => this.onChange?.(),
      (error) => this.onChange?.(error),
    );
  }

  /** Shows an async command's output, followed by the local variables if it moved to a new source line. */
  async #showLater(later: Promise<CommandAnswer>): Promise<void> {
    const before = this.#cursor.stop;
    const { lines } = await later;
    const { position, stop } = this.#cursor;
    const locals = stop === undefined || stop === before ? undefined : await this.#session.execute('locals').later;
    await callFromEventLoop(() => this.#reveal(position));
    this.#calls = undefined;
    this.#explanation = [];
    this.#show([...lines, ...(locals?.lines ?? [])]);
    this.#progress = undefined;
  }

  close(): Promise<void> {
    return this.#session.lines.close();
  }

  #show(lines: readonly string[] | undefined): void {
    this.#answer = lines;
    this.#scrolled = 0;
  }

  #select(row: number): void {
    const last = this.#rows.count - 1;
    this.#cursor.moveTo(this.#rows.at(Math.max(0, Math.min(row, last))).index);
    this.#calls?.selectAt(this.#cursor.position);
    this.#explanation = [];
    this.#show(undefined);
  }

  #goTo(event: number | undefined): void {
    if (event === undefined) return;
    this.#reveal(event);
    this.#select(this.#rows.rowOf(event));
  }

  /** Switches to showing all events if `event` isn't in the story. */
  #reveal(event: number): void {
    if (this.#rows.at(this.#rows.rowOf(event))?.index !== event) this.#rows = this.#all;
  }

  get #detailsHeight(): number {
    const free = this.#size.rows - HEADER_HEIGHT - OTHER_HEIGHT;
    return Math.max(MIN_DETAILS_HEIGHT, free - (this.#calls ?? this.#rows).count, Math.floor(0.45 * free));
  }

  /** Returns a line of text for each row of the screen. */
  draw(size: ScreenSize): string[] {
    this.#size = size;
    const { columns, rows } = size;
    const detailsHeight = this.#detailsHeight;
    const height = Math.max(1, rows - HEADER_HEIGHT - OTHER_HEIGHT - detailsHeight);
    const table = this.#calls?.draw(height, columns, this.#palette) ?? this.#drawEvents(height);
    const lines = [...this.#drawHeader(), ...toHeight(table, height + 1), ...this.#drawDetails(detailsHeight)];
    return [...toHeight(lines, rows - 1), this.#drawFooter()].map((line) => cut(line, columns));
  }

  #drawHeader(): string[] {
    const { strong, error, faint } = this.#palette;
    const { timeline, position, eventCount } = this.#cursor;
    const { violation } = timeline;
    const eventMode = this.#rows === this.#all ? 'all events' : 'story';
    const what = this.#calls === undefined ? eventMode : 'calls';
    return [
      `${strong(this.#description)}  ${faint(`${what}, event ${describePosition(position, eventCount)}`)}`,
      violation === undefined ? 'No property was violated in this run.' : error(`✗ ${violation.seen}`),
    ];
  }

  #drawEvents(height: number): string[] {
    const { nodes } = this.#cursor.vocabulary;
    const { strong, faint, error } = this.#palette;
    const numberWidth = String(this.#cursor.end).length + 2;
    const shown = this.#rows === this.#story ? this.#storyNodes : nodes;
    const lanes = new Lanes(shown, this.#palette, this.#size.columns - numberWidth - 2);
    const selected = this.#rows.rowOf(this.#cursor.position);
    const first = Math.max(0, Math.min(selected - (height >> 1), this.#rows.count - height));
    const lines = [' '.repeat(numberWidth + 1) + strong(lanes.heading)];
    for (let row = first; row < Math.min(first + height, this.#rows.count); row += 1) {
      const event = this.#rows.at(row);
      const isViolation = event.index === this.#cursor.timeline.violation?.eventIndex;
      const number = `#${event.index}`.padStart(numberWidth - 1);
      const text = `${isViolation ? '✗ ' : ''}${summaryOf(event)}`;
      let paint = event.isMinor ? faint : undefined;
      if (row === selected) paint = strong;
      if (isViolation) paint = error;
      lines.push(
        `${row === selected ? strong('›') : ' '}${faint(number)} ${lanes.draw(event)} ${paint?.(text) ?? text}`,
      );
    }
    return lines;
  }

  #drawDetails(height: number): string[] {
    const style = { palette: this.#palette, width: this.#size.columns };
    const lines = this.#answer ?? [
      ...this.#explanation,
      ...showFocusedLine(this.#cursor, style),
      ...this.#describeEvent(),
    ];
    const all = lines.flatMap((line) => wrap(line, this.#size.columns));
    this.#scrolled = Math.max(0, Math.min(this.#scrolled, all.length - height));
    const hidden = Math.max(0, all.length - this.#scrolled - height);
    const { position, event } = this.#cursor;
    const title = `── #${position}  ${formatMicros(event.atMicros)} `;
    const more = hidden === 0 ? '' : ` space: ${counted(hidden, 'more line')} ──`;
    const separator = title.padEnd(this.#size.columns - more.length, '─') + more;
    return [this.#palette.faint(separator), ...all.slice(this.#scrolled, this.#scrolled + height)];
  }

  #describeEvent(): readonly string[] {
    const { position, timeline, model } = this.#cursor;
    if (this.#calls !== undefined) return this.#session.execute(`call ${this.#calls.selected.id}`).lines;
    if (this.#details?.event === position) return this.#details.lines;
    const { node, sentences, losses } = this.#rows.at(this.#rows.rowOf(position));
    const { violation } = timeline;
    const hasCall = findMainCall(model.activity, position) !== undefined;
    const processCommands = hasCall ? ['call', 'why'] : ['why', 'message', 'state'];
    const commands = timeline.hasCheckpoints ? ['changed', 'why', 'state'] : processCommands;
    const style = { palette: this.#palette, width: this.#size.columns };
    const answerTo = (command: string): readonly string[] =>
      command === 'why' && position > LAST_EVENT_WITH_WHY && timeline.hasCheckpoints
        ? [this.#palette.faint('w: why this event happened')]
        : this.#session.execute(command).lines;
    const lines = [
      ...sentences.map((sentence) => this.#palette.strong(withoutLosses(sentence))),
      ...losses.map(({ name, to }) => `lost: ${name} to ${to}`),
      ...(violation?.eventIndex === position ? [`expected: ${violation.expected}`, `seen: ${violation.seen}`] : []),
      ...describeActivity(this.#cursor, style),
      ...(node === undefined ? [] : commands.flatMap(answerTo)),
    ];
    this.#details = { event: position, lines };
    return lines;
  }

  #drawFooter(): string {
    if (this.#prompt.isOpen) return `:${this.#prompt.text}█`;
    const { faint } = this.#palette;
    if (this.#progress !== undefined) return faint(this.#progress);
    if ((this.#cursor.stop ?? this.#cursor.focus?.place) !== undefined)
      return faint('[ ] line  { } into  < > out  ↑↓ event  : command  ? help  q quit');
    if (this.#calls !== undefined)
      return faint('↑↓ call  ← its request  → its calls  o console  c events  ? help  q quit');
    const other = this.#story === undefined ? '' : `  tab ${this.#rows === this.#all ? 'story' : 'all events'}`;
    const more = this.#cursor.model.activity.calls.length === 0 ? ': command' : 'c calls';
    return faint(`↑↓ event  ← cause  → effect${other}  ${more}  ? help  q quit`);
  }
}

/** Cuts off lines, or adds empty ones. */
function toHeight(lines: readonly string[], height: number): string[] {
  return Array.from({ length: height }, (_, row) => lines[row] ?? '');
}
