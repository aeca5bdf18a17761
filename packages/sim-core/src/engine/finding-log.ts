/** Keeps the first occurrence of each finding of a run, and decides which of them fail it. */
import type { NodeId } from '../values/ids.ts';
import {
  coversTitle,
  rankOf,
  severityOf,
  titleOf,
  titleOfFinding,
  type FindingPolicy,
  type Remark,
  type RuleFinding,
  type Severities,
} from '../properties/findings.ts';
import { IGNORED, type BrokenRule, type Harm, type Harms } from '../properties/harm.ts';
import type { Violation } from '../properties/observer.ts';
import type { EventPosition } from '../trace/trace-line.ts';
import type { WorldSpec } from './world-spec.ts';
import type { World } from './world.ts';

export interface FindingOptions extends FindingPolicy {
  /** See `Plan.focus`. */
  readonly focus?: string | undefined;
  /** The title of a finding after which nothing is of interest. */
  readonly endsAt?: string | undefined;
  readonly severities?: Severities | undefined;
}

export class FindingLog {
  /** By title. */
  readonly remarks = new Map<string, Remark>();
  /** Empty unless the run checks only harm. */
  readonly brokenRules: BrokenRule[] = [];
  /** By title, in the order in which they were found. */
  readonly #failing = new Map<string, { readonly violation: Violation; readonly error: unknown }>();
  /** By event index. */
  readonly #fingerprints = new Map<number, string>();
  readonly #world: World;
  readonly #options: FindingOptions;
  readonly #harms: Harms;
  readonly #onlyHarm: WorldSpec['onlyHarm'];
  /** The `seen` of the last report, by blamed node and broken rule. */
  readonly #lastIgnored = new Map<string, string>();

  constructor(
    world: World,
    { harms = {}, onlyHarm }: Pick<WorldSpec, 'harms' | 'onlyHarm'>,
    options: FindingOptions = {},
  ) {
    this.#world = world;
    this.#options = options;
    this.#harms = harms;
    this.#onlyHarm = onlyHarm;
  }

  /** Returns undefined if the property is a rule. */
  harmOf(property: string): Harm | undefined {
    return Object.hasOwn(this.#harms, property) ? this.#harms[property] : undefined;
  }

  /** Whether the run checks the property. `node` is set for an assertion in a program. */
  isChecked(property: string, node: NodeId = -1): boolean {
    const onlyHarm = this.#onlyHarm;
    return onlyHarm === undefined || this.harmOf(property) !== undefined || onlyHarm.clients.includes(node);
  }

  /** Records a broken rule in a run that checks only harm. Coverage has only the first, which may cause the others. */
  ignore(rule: string, seen: string, node: NodeId | undefined): void {
    const { eventCount, nowMicros, queue } = this.#world;
    if (this.brokenRules.length === 0) this.#world.sometimes(IGNORED + rule);
    // An invariant that stays false is reported again after each event.
    const key = `${node} ${rule}`;
    if (seen === this.#lastIgnored.get(key)) return;
    this.#lastIgnored.set(key, seen);
    this.brokenRules.push({ rule, node: node ?? queue.node, eventIndex: eventCount, atMicros: nowMicros });
  }

  /** All violations of the run: that of `focus`, then that of a check of the scenario, then the others by severity. */
  get violations(): Violation[] {
    const { firstViolation } = this.#world;
    const ofRules = [...this.#failing.values()].map(({ violation }) => violation);
    const all = firstViolation === null || ofRules.includes(firstViolation) ? ofRules : [firstViolation, ...ofRules];
    const { focus, severities } = this.#options;
    const placeOf = (violation: Violation): number =>
      titleOf(violation) === focus ? -1 : rankOf(severityOf(violation.property, severities));
    return all.sort((left, right) => placeOf(left) - placeOf(right));
  }

  /** Returns what the program has thrown, if that has caused the violation. */
  errorOf(violation: Violation): unknown {
    return this.#failing.get(titleOf(violation))?.error;
  }

  /** Returns the position of the current event, and keeps its fingerprint. A violation may be dated back to it. */
  markEvent(): EventPosition {
    const { eventCount, nowMicros, fingerprint } = this.#world;
    if (!this.#fingerprints.has(eventCount)) this.#fingerprints.set(eventCount, fingerprint.toString());
    return { eventIndex: eventCount, atMicros: nowMicros };
  }

  /** The fingerprints at the events of the violations, by event index, as far as these are marked. */
  get fingerprints(): Record<number, string> {
    const indexes = this.violations.map(({ eventIndex }) => eventIndex);
    return Object.fromEntries([...this.#fingerprints].filter(([index]) => indexes.includes(index)));
  }

  has(title: string): boolean {
    return this.#failing.has(title) || this.remarks.has(this.#entryFor(title));
  }

  /** Whether a finding with this title has failed the run. */
  hasFailed(title: string): boolean {
    return this.#failing.has(title);
  }

  /** Returns the title without credentials. */
  titleOf(finding: Pick<RuleFinding, 'rule' | 'subject'>): string {
    return this.#world.secrets.mask(titleOfFinding(finding));
  }

  /** `node` is undefined for a missed deadline. */
  add(finding: RuleFinding, node: NodeId | undefined, at: EventPosition): void {
    const world = this.#world;
    const { rule: property, expected, isWarning = false, endsRun, error, about } = finding;
    if (!this.#counts(finding)) return;
    const title = this.titleOf(finding);
    if (endsRun !== undefined) world.firstViolation ??= this.#failing.get(title)?.violation ?? null;
    if (this.#failing.has(title) || (endsRun !== 'at once' && this.accepts(this.#entryFor(title), finding.seen)))
      return;
    if (isWarning && this.remarks.has(title)) return;
    const seen = world.secrets.mask(finding.seen);
    if (isWarning && this.#options.failOnWarnings !== true)
      return void this.remarks.set(title, { kind: 'warning', title, seen });
    const nodes = node === undefined ? [] : [node];
    const violation = { property, title, expected, seen, ...at, nodes, ...(about && { about }) };
    this.#failing.set(title, { violation, error });
    this.markEvent();
    world.tracer?.within('violation', { type: property, data: { expected, seen } });
    if (endsRun === 'at once' || title === this.#options.endsAt) world.firstViolation ??= violation;
  }

  /** Built-in rules are no harm. A run cannot go on after some of them, so these count in any case. */
  #counts({ endsRun }: RuleFinding): boolean {
    return this.#onlyHarm === undefined || endsRun !== undefined;
  }

  /** Whether the finding is neither a mere warning nor accepted. */
  wouldFail(finding: RuleFinding): boolean {
    const { accept = {}, failOnWarnings } = this.#options;
    if (!this.#counts(finding) || (finding.isWarning === true && failOnWarnings !== true)) return false;
    return !Object.hasOwn(accept, this.#entryFor(this.titleOf(finding)));
  }

  /** Returns whether `accept` has exactly this title, and records the occurrence if so. */
  accepts(title: string, seen: string): boolean {
    if (!Object.hasOwn(this.#options.accept ?? {}, title)) return false;
    if (!this.remarks.has(title))
      this.remarks.set(title, { kind: 'accepted', title, seen: this.#world.secrets.mask(seen) });
    return true;
  }

  /** Returns the entry of `accept` that covers the title of a built-in rule, or else the title. */
  #entryFor(title: string): string {
    const entries = Object.keys(this.#options.accept ?? {});
    if (entries.includes(title)) return title;
    // An entry may have a word that only this machine masks.
    const isMaskedAs = (entry: string): boolean =>
      title.includes('*') && withSingleStars(this.#world.secrets.mask(entry)) === withSingleStars(title);
    return entries.find((entry) => coversTitle(entry, title) || isMaskedAs(entry)) ?? title;
  }
}

function withSingleStars(title: string): string {
  return title.replaceAll(/\*+/g, '*');
}
