/** The page's state. Components read its signals and change it through its methods. */
import { batch, computed, effect, signal } from '@preact/signals';
import type { BranchChange, EventDetails, OverviewEvent, RunOverview } from '@barksim/debugger';
import type { Focus } from '@barksim/sim-core';
import type { DifferentRun, OpenRun } from '../simulator/simulator.ts';
import { findFirstHolding } from './grids/holdings.ts';
import { hasReplicas } from './grids/logs.ts';
import type { PageContent, ShownRun } from './page-content.ts';
import { chooseEvents, wordsOf, type Level } from './rows.ts';
import { eventsOf } from './service/activity.ts';
import { ServiceState } from './service/service-state.ts';
import type { SimulatorClient } from './simulator-client.ts';

export interface Tab {
  readonly title: string;
  /** The number of events up to the violation, matching the report, or the total for a passing run. */
  readonly events: number;
  /** The saved run that this tab replays or was branched from. */
  readonly source: ShownRun;
  /** The run's data. Undefined until the simulator has replayed the run. */
  readonly open: OpenRun | undefined;
  /** Set instead of `open` if the seed fails to reproduce the saved run. */
  readonly different?: DifferentRun | undefined;
  readonly isBranch: boolean;
  /** For a rerun with one change (a branch), a one-line summary of its outcome. */
  readonly sentence?: string;
}

export class PageState {
  readonly tabs = signal<readonly Tab[]>([]);
  readonly activeTab = signal(0);
  readonly level = signal<Level>('story');
  readonly query = signal('');
  /** Positions of events that the user has revealed, even though the current filter would hide them. */
  readonly opened = signal<ReadonlySet<number>>(new Set());
  /** The selected event's position in `run.events`. */
  readonly selected = signal(0);
  readonly details = signal<EventDetails | undefined>(undefined);
  readonly problem = signal('');
  readonly isBusy = signal(false);
  readonly tab = computed(() => this.tabs.value[this.activeTab.value]!);
  readonly run = computed(() => this.tab.value.open?.run ?? EMPTY_RUN);
  readonly event = computed((): OverviewEvent | undefined => this.run.value.events[this.selected.value]);
  readonly words = computed(() => wordsOf(this.query.value));
  readonly service: ServiceState = new ServiceState(this);
  /** Whether the run has processes that make calls or write to the console. */
  readonly isService = computed(() => {
    const { calls, output } = this.service.items.value;
    return calls.length + output.length > 0;
  });
  /** Whether any node, either a state machine or a process, has a Raft-style term and log. */
  readonly hasLogs = computed(() => hasReplicas(this.run.value));
  /** The report's `look at` event. Prefers the saved one, since a browser can't look up source lines. */
  readonly focus = computed((): Focus | undefined => {
    const { source, open, isBranch } = this.tab.value;
    const saved = isBranch ? undefined : source.saved.story;
    return open && (saved?.focus ?? open.focus);
  });
  /** The events to highlight. */
  readonly marked = computed(() => (this.focus.value === undefined ? [] : [this.focus.value.eventIndex]));
  /** Whether the page is laid out for a service's requests and queries, rather than for a protocol such as Raft. */
  readonly isAboutCalls = computed(() => this.isService.value && !this.hasLogs.value);
  readonly #found = computed(() => eventsOf(this.service.found.value));
  readonly isShown = computed(() =>
    chooseEvents(this.run.value, {
      level: this.level.value,
      query: this.query.value,
      found: this.#found.value,
      opened: this.opened.value,
      marked: this.marked.value,
    }),
  );
  readonly summary: string;
  readonly canBranch: boolean;
  readonly #simulator: SimulatorClient;

  constructor({ summary, runs }: PageContent, simulator: SimulatorClient) {
    this.summary = summary;
    this.canBranch = simulator.canBranch;
    this.#simulator = simulator;
    this.tabs.value = runs.map((source) => ({
      title: source.title,
      events: source.saved.violation?.eventIndex ?? source.saved.events,
      source,
      open: undefined,
      different: source.different,
      isBranch: false,
    }));
    effect(() => void this.#loadDetails());
  }

  async #loadDetails(): Promise<void> {
    const { open } = this.tab.value;
    const event = this.event.value;
    if (open === undefined || event === undefined) return;
    const details = await this.#simulator.describe(open.id, event.index);
    // The selection may have changed while we were waiting.
    if (this.event.peek() === event) this.details.value = details;
  }

  /** Opens a run at event `index`. Defaults to the report's `look at`, then the violation, then an early event. */
  async openTab(position: number, index?: number): Promise<void> {
    const tab = this.tabs.value[position]!;
    const result = tab.open ?? tab.different ?? (await this.#wait(this.#simulator.open(tab.source.saved)));
    if (result === undefined) return;
    const opened = 'run' in result ? { ...tab, open: result } : { ...tab, different: result };
    this.tabs.value = this.tabs.value.with(position, opened);
    const { open } = opened;
    if (open === undefined) {
      this.activeTab.value = position;
      return;
    }
    batch(() => {
      this.activeTab.value = position;
      this.opened.value = new Set();
      this.details.value = undefined;
      const wanted = index ?? this.focus.value?.eventIndex ?? open.run.violation?.eventIndex;
      const firstRow = this.isShown.value.indexOf(true, positionOf(open.run, findFirstHolding(open.run)));
      this.select(wanted === undefined ? Math.max(0, firstRow) : positionOf(open.run, wanted));
    });
  }

  /** Replays the active run with one change and opens the result in a new tab. */
  async branch(change: BranchChange): Promise<void> {
    const { open, source } = this.tab.value;
    if (open === undefined) return;
    const branch = await this.#wait(this.#simulator.branch(open.id, change));
    if (branch === undefined) return;
    const { firstDifference, run } = branch;
    const title = capitalized(branch.description);
    const sentence = capitalized(branch.sentence);
    const events = run.violation?.eventIndex ?? run.events.at(-1)!.index;
    const tab: Tab = { title, events, source, open: branch, isBranch: true, sentence };
    this.tabs.value = [...this.tabs.value, tab];
    await this.openTab(this.tabs.value.length - 1, run.violation?.eventIndex ?? firstDifference);
  }

  /** Downloads the active run as a failure file. */
  async save(): Promise<void> {
    const { open } = this.tab.value;
    const file = open && (await this.#wait(this.#simulator.save(open.id)));
    if (file === undefined) return;
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([file.text], { type: 'application/json' }));
    link.download = file.name;
    link.click();
    URL.revokeObjectURL(link.href);
  }

  /** Marks the page as busy until the simulator replies. On failure, shows the error and returns undefined. */
  async #wait<Result>(work: Promise<Result>): Promise<Result | undefined> {
    this.problem.value = '';
    this.isBusy.value = true;
    try {
      return await work;
    } catch (error) {
      this.problem.value = `Simulator error: ${(error as Error).message}`;
      return undefined;
    } finally {
      this.isBusy.value = false;
    }
  }

  /** Selects an event, revealing it if it is hidden. */
  select(position: number): void {
    batch(() => {
      this.selected.value = position;
      if (this.isShown.value[position] !== true) this.opened.value = new Set([...this.opened.value, position]);
    });
  }

  /** Selects the event with the given index, if the page includes it. */
  goTo(index: number | undefined): void {
    if (index !== undefined && index >= this.run.value.events[0]!.index) this.select(positionOf(this.run.value, index));
  }

  /** Selects the next or previous event. */
  step(direction: 1 | -1, skipsHidden: boolean): void {
    const isShown = this.isShown.value;
    let position = this.selected.value + direction;
    while (skipsHidden && isShown[position] === false) position += direction;
    if (isShown[position] !== undefined) this.select(position);
  }

  setLevel(level: Level): void {
    batch(() => {
      this.level.value = level;
      this.opened.value = new Set();
      this.select(this.selected.value);
    });
  }

  search(query: string): void {
    batch(() => {
      this.query.value = query;
      this.opened.value = new Set();
    });
  }

  /** Selects the next event that matches the search, wrapping around after the last match. */
  selectMatch(): void {
    this.opened.value = new Set();
    const isShown = this.isShown.value;
    const next = isShown.indexOf(true, this.selected.value + 1);
    if (isShown.includes(true)) this.select(next >= 0 ? next : isShown.indexOf(true));
  }

  openGap(first: number, last: number): void {
    const opened = new Set(this.opened.value);
    for (let position = first; position <= last; position += 1) opened.add(position);
    this.opened.value = opened;
  }

  goToCause(): void {
    this.goTo(this.event.value?.cause);
  }

  /** Selects the first event that the selected one caused. */
  goToEffect(): void {
    const event = this.event.value;
    this.goTo(this.run.value.events.find(({ cause }) => cause !== undefined && cause === event?.index)?.index);
  }

  goToFocus(): void {
    this.goTo((this.focus.value ?? this.run.value.violation)?.eventIndex);
  }

  goToViolation(): void {
    this.goTo(this.run.value.violation?.eventIndex);
  }
}

const EMPTY_RUN: RunOverview = {
  nodeNames: [],
  storyNodes: [],
  events: [],
  phases: [],
  replicas: [],
  holdings: [],
  operations: [],
  faults: [],
  splits: [],
  lastSent: [],
  activity: { calls: [], output: [], crashes: [], exits: [] },
  violation: null,
  endMicros: 0,
};

function positionOf({ events }: RunOverview, index: number): number {
  return Math.max(0, Math.min(events.length - 1, index - (events[0]?.index ?? 0)));
}

function capitalized(text: string): string {
  return text[0]!.toUpperCase() + text.slice(1);
}
