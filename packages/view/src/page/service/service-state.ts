/** The state of the panes of a service. The selected event decides what each of them selects. */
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
  /** An event can have several calls and places. These are the ones that the reader has chosen in it. */
  readonly #choice = signal<{ index: number; call?: RunCall | undefined; place?: SourcePlace | undefined }>({
    index: -1,
  });
  /** Whether only the tabs of the panes are shown, which leaves more room for the events. */
  readonly isFolded = signal(true);
  readonly items = computed(() => listItems(this.#page.tab.value.source));
  /** The items that match the search. */
  readonly found = computed(() => searchItems(this.items.value, this.#page.words.value));
  /** The panes that have items. Empty unless the run is precomputed. */
  readonly panes = computed(() =>
    this.#page.tab.value.source.precomputed === undefined
      ? []
      : PANES.filter((pane) => this.items.value[pane].length > 0),
  );
  /** The chosen pane, unless only others have something to show. */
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
  /** A fault can take effect long after its call has started. */
  readonly #faultedCall = computed(() => {
    const event = this.#page.event.value;
    return event && this.callsInProgress.value.find((call) => isHitIn(event, call));
  });
  readonly #markedPlace = computed(
    () => this.#page.marks.value.find(({ eventIndex }) => eventIndex === this.#index.value)?.place,
  );
  /** The line of the user's code at the selected event. */
  readonly place = computed((): SourcePlace | undefined => {
    const index = this.#index.value;
    const call = this.call.value;
    // The line of another call would seem to belong to the selected one.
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
  /** The files that a crash in the selected event has changed. */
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
    const next =
      position >= 0
        ? calls[position + direction]
        : direction === 1
          ? calls.find(({ start }) => start.eventIndex >= index)
          : calls.findLast(({ start }) => start.eventIndex <= index);
    if (next === undefined) return;
    this.showPane('calls');
    this.selectCall(next);
  }

  /** Selects the next event at a line of the source, or else the first one. */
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
