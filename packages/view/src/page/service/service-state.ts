/** The state of the tabs below a service's event list. Each tab's selection follows the selected event. */
import { batch, computed, signal } from '@preact/signals';
import type { RunCall } from '@barksim/debugger';
import type { SourcePlace } from '@barksim/sim-core';
import type { PageState } from '../state.ts';
import { callsAt, callsInProgress, isHitIn, listItems, placeOf, searchItems, type PaneItems } from './activity.ts';

export type Pane = keyof PaneItems;

const PANES: readonly Pane[] = ['calls', 'output', 'source', 'crashes', 'exposed'];

export class ServiceState {
  readonly #page: PageState;
  readonly #chosenPane = signal<Pane>('calls');
  /** The call and source location that the user picked, since an event can have several of each. */
  readonly #choice = signal<{ index: number; call?: RunCall | undefined; place?: SourcePlace | undefined }>({
    index: -1,
  });
  /** Whether the panes are collapsed to their tabs, which leaves more room for the events. */
  readonly isFolded = signal(true);
  readonly items = computed(() => listItems(this.#page.tab.value.source));
  /** The items that match the search. */
  readonly found = computed(() => searchItems(this.items.value, this.#page.words.value));
  /** The panes that have items. Empty if the browser executes the run itself instead of showing recorded events. */
  readonly panes = computed(() =>
    this.#page.tab.value.source.precomputed === undefined
      ? []
      : PANES.filter((pane) => this.items.value[pane].length > 0),
  );
  /** The visible pane. If the pane that the user chose has no matches, falls back to one that does. */
  readonly pane = computed((): Pane | undefined => {
    const panes = this.panes.value;
    const candidates = [...panes.filter((pane) => pane === this.#chosenPane.value), ...panes];
    return candidates.find((pane) => this.found.value[pane].length > 0) ?? candidates[0];
  });
  readonly #index = computed(() => this.#page.event.value?.index);
  readonly #chosen = computed(() => (this.#choice.value.index === this.#index.value ? this.#choice.value : undefined));
  readonly call = computed((): RunCall | undefined => {
    const event = this.#page.event.value;
    const heading = event?.story ?? event?.sentences;
    const calls = [this.found, this.items].flatMap(({ value }) => callsAt(value.calls, event?.index, heading));
    return calls.find((call) => call === this.#chosen.value?.call) ?? this.#faultedCall.value ?? calls[0];
  });
  readonly callsInProgress = computed(() => callsInProgress(this.#page.run.value, this.#index.value ?? 0));
  /** The call that a fault hits in the selected event. It may have started much earlier. */
  readonly #faultedCall = computed(() => {
    const event = this.#page.event.value;
    return event && this.callsInProgress.value.find((call) => isHitIn(event, call));
  });
  readonly #markedPlace = computed(() =>
    this.#page.marked.value.includes(this.#index.value!) ? this.#page.focus.value!.place : undefined,
  );
  /** The source location to show for the selected event. */
  readonly place = computed((): SourcePlace | undefined => {
    const index = this.#index.value;
    const call = this.call.value;
    // Never fall back to another call's location, because it would appear to belong to the selected call.
    const others =
      call === undefined
        ? this.#page.tab.value.source.precomputed?.places
        : this.items.value.output.flatMap(({ eventIndex, place }) =>
            place === undefined ? [] : { eventIndex, ...place },
          );
    return (
      this.#chosen.value?.place ??
      (this.#chosen.value?.call === undefined ? this.#markedPlace.value : undefined) ??
      (call && placeOf(call, this.#page.run.value)) ??
      others?.find(({ eventIndex }) => eventIndex === index)
    );
  });
  /** The files changed by a crash in the selected event. */
  readonly damagedFiles = computed(() =>
    this.items.value.crashes
      .filter(({ eventIndex }) => eventIndex === this.#index.value)
      .flatMap(({ files }) => files.filter(({ before, after }) => before !== after)),
  );

  constructor(page: PageState) {
    this.#page = page;
  }

  showPane(pane: Pane): void {
    this.#chosenPane.value = pane;
    this.isFolded.value = false;
  }

  select(index: number, choice: { readonly call?: RunCall; readonly place?: SourcePlace | undefined } = {}): void {
    batch(() => {
      this.#choice.value = { index, ...choice };
      this.#page.goTo(index);
    });
  }

  selectCall(call: RunCall): void {
    this.select(call.start.eventIndex, { call });
  }

  /** Selects the next or previous call that matches the search. */
  stepCall(direction: 1 | -1): void {
    const { calls } = this.found.value;
    const index = this.#index.value ?? 0;
    const position = this.call.value === undefined ? -1 : calls.indexOf(this.call.value);
    let next: RunCall | undefined;
    if (position >= 0) next = calls[position + direction];
    else if (direction === 1) next = calls.find(({ start }) => start.eventIndex >= index);
    else next = calls.findLast(({ start }) => start.eventIndex <= index);
    if (next === undefined) return;
    this.showPane('calls');
    this.selectCall(next);
  }

  /** Selects the next event at a source line, wrapping around after the last one. */
  selectPlace(place: SourcePlace): void {
    const isThere = (other?: SourcePlace): boolean => other?.file === place.file && other.line === place.line;
    const visits = this.#page.tab.value.source.precomputed!.places.filter(isThere);
    const visit = visits.find(({ eventIndex }) => eventIndex > this.#index.value!) ?? visits[0];
    if (visit === undefined) return;
    const call = callsAt(this.items.value.calls, visit.eventIndex).find((each) =>
      [each.place, ...(each.callers ?? [])].some(isThere),
    );
    this.select(visit.eventIndex, { place, ...(call !== undefined && { call }) });
  }
}
