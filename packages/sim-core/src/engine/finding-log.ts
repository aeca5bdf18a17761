/** Records the first occurrence of each finding in a run and decides which findings fail the run. */
import type { Fingerprint } from '../fingerprint/fingerprint.ts';
import type { NodeId } from '../values/ids.ts';
import type { Micros } from '../values/time.ts';
import {
  findAcceptEntry,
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
import type { Violation, ViolationEvents } from '../properties/observer.ts';
import type { Tally } from '../properties/tested.ts';
import type { Secrets } from '../trace/secrets.ts';
import type { Tracer } from '../trace/tracer.ts';
import type { EventPosition } from '../trace/trace-line.ts';
import type { WorldSpec } from './world-spec.ts';

/** The parts of `World` that say where in the run a finding occurred. */
export interface RunProgress {
  readonly eventCount: number;
  readonly nowMicros: Micros;
  readonly queue: { readonly node: NodeId };
  readonly fingerprint: Fingerprint;
  readonly tracer: Tracer | null;
}

export interface FindingOptions extends FindingPolicy {
  /** The title of the finding to list first, if the run has several. */
  readonly focus?: string | undefined;
  /** The run stops as soon as a finding with this title occurs. */
  readonly endsAt?: string | undefined;
  readonly severities?: Severities | undefined;
}

export class FindingLog {
  /** The violation that stopped the run, if any. See `violations` for the full list. */
  firstViolation: Violation | null = null;
  /** The properties that couldn't be checked, each with the reason. */
  readonly inconclusive: string[] = [];
  /** Warnings, and findings that the scenario's `accept` option allows, by title. */
  readonly remarks = new Map<string, Remark>();
  /** The internal invariant violations that were recorded but didn't fail the run, because `onlyHarm` is set. */
  readonly brokenRules: BrokenRule[] = [];
  /** The findings that fail the run, keyed by title in order of discovery. */
  readonly #failing = new Map<string, { readonly violation: Violation; readonly error: unknown }>();
  /** The fingerprints saved by `markEvent`, by event index. */
  readonly #fingerprints = new Map<number, string>();
  readonly #run: RunProgress;
  readonly #secrets: Secrets;
  readonly #tally: Tally;
  readonly #options: FindingOptions;
  readonly #harms: Harms;
  readonly #onlyHarm: boolean;
  readonly #clients: readonly NodeId[];
  /** The last violation message for each node and invariant, used to skip repeats. */
  readonly #lastIgnored = new Map<string, string>();

  constructor(
    run: RunProgress,
    { secrets, tally }: { readonly secrets: Secrets; readonly tally: Tally },
    { harms = {}, onlyHarm = false, clients = [] }: Pick<WorldSpec, 'harms' | 'onlyHarm' | 'clients'>,
    options: FindingOptions = {},
  ) {
    this.#run = run;
    this.#secrets = secrets;
    this.#tally = tally;
    this.#options = options;
    this.#harms = harms;
    this.#onlyHarm = onlyHarm;
    this.#clients = clients;
  }

  /** Returns how violating the property affects users, such as data loss, or undefined for an internal invariant. */
  harmOf(property: string): Harm | undefined {
    return Object.hasOwn(this.#harms, property) ? this.#harms[property] : undefined;
  }

  /** Whether the run checks the property. `node` is set for an assertion in a program. */
  isChecked(property: string, node: NodeId = -1): boolean {
    return !this.#onlyHarm || this.harmOf(property) !== undefined || this.#clients.includes(node);
  }

  /** Records a violation and stops the run, unless the scenario's `accept` option lists the property. */
  violation(
    property: string,
    expected: string,
    seen: string,
    nodes: readonly NodeId[],
    { at = this.#position(), evidence, about, title }: ViolationEvents & Pick<Violation, 'title'> = {},
  ): void {
    if (this.firstViolation !== null || this.accepts(property, seen)) return;
    const texts = this.#secrets.mask({ expected, seen });
    const harm = this.harmOf(property);
    this.firstViolation = {
      property,
      ...(title !== undefined && { title }),
      ...(harm && { harm }),
      ...texts,
      ...at,
      nodes,
      ...(evidence !== undefined && { evidence }),
      ...(about && { about }),
    };
    this.#run.tracer?.within('violation', { type: property, data: texts });
  }

  /** Marks the run as inconclusive, because `property` could not be checked. */
  giveUp(property: string, reason: string): void {
    this.inconclusive.push(`${property}: ${this.#secrets.mask(reason)}`);
  }

  /** Records an invariant violation without failing the run. Coverage only lists the run's first such violation. */
  ignore(rule: string, seen: string, node: NodeId | undefined): void {
    const { eventCount, nowMicros, queue } = this.#run;
    if (this.brokenRules.length === 0) this.#tally.sometimes(IGNORED + rule);
    // An invariant that stays false is reported again after each event.
    const key = `${node} ${rule}`;
    if (seen === this.#lastIgnored.get(key)) return;
    this.#lastIgnored.set(key, seen);
    this.brokenRules.push({ rule, node: node ?? queue.node, eventIndex: eventCount, atMicros: nowMicros });
  }

  /** All violations in the run, most severe first. The one named by the `focus` option always comes first. */
  get violations(): Violation[] {
    const { firstViolation } = this;
    const ofRules = [...this.#failing.values()].map(({ violation }) => violation);
    const all = firstViolation === null || ofRules.includes(firstViolation) ? ofRules : [firstViolation, ...ofRules];
    const { focus, severities } = this.#options;
    const placeOf = (violation: Violation): number =>
      titleOf(violation) === focus ? -1 : rankOf(severityOf(violation.property, severities));
    return all.sort((left, right) => placeOf(left) - placeOf(right));
  }

  /** Returns the exception that caused the violation, if any. */
  errorOf(violation: Violation): unknown {
    return this.#failing.get(titleOf(violation))?.error;
  }

  /** Saves the current event's fingerprint and returns its position, so that a violation can be backdated to it. */
  markEvent(): EventPosition {
    const { eventCount, fingerprint } = this.#run;
    if (!this.#fingerprints.has(eventCount)) this.#fingerprints.set(eventCount, fingerprint.toString());
    return this.#position();
  }

  #position(): EventPosition {
    return { eventIndex: this.#run.eventCount, atMicros: this.#run.nowMicros };
  }

  /** The fingerprints that `markEvent` saved, keyed by event index. Only includes events with a violation. */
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

  /** Returns the finding's title with credentials masked. */
  titleOf(finding: Pick<RuleFinding, 'rule' | 'subject'>): string {
    return this.#secrets.mask(titleOfFinding(finding));
  }

  /** Records a finding. `node` is undefined for a missed deadline. */
  add(finding: RuleFinding, node: NodeId | undefined, at: EventPosition): void {
    const { rule: property, expected, isWarning = false, endsRun, error, about } = finding;
    if (!this.#counts(finding)) return;
    const title = this.titleOf(finding);
    if (endsRun !== undefined) this.firstViolation ??= this.#failing.get(title)?.violation ?? null;
    if (this.#failing.has(title)) return;
    const isAccepted = endsRun !== 'immediately' && this.accepts(this.#entryFor(title), finding.seen);
    if (isAccepted) return;
    if (isWarning && this.remarks.has(title)) return;
    const seen = this.#secrets.mask(finding.seen);
    if (isWarning && this.#options.failOnWarnings !== true)
      return void this.remarks.set(title, { kind: 'warning', title, seen });
    const nodes = node === undefined ? [] : [node];
    const violation = { property, title, expected, seen, ...at, nodes, ...(about && { about }) };
    this.#failing.set(title, { violation, error });
    this.markEvent();
    this.#run.tracer?.within('violation', { type: property, data: { expected, seen } });
    if (endsRun === 'immediately' || title === this.#options.endsAt) this.firstViolation ??= violation;
  }

  /** Whether to record the finding. With `onlyHarm`, only findings that can end the run are recorded. */
  #counts({ endsRun }: RuleFinding): boolean {
    return !this.#onlyHarm || endsRun !== undefined;
  }

  /** Whether the finding would fail the run, rather than being ignored, accepted or just a warning. */
  wouldFail(finding: RuleFinding): boolean {
    const { accept = {}, failOnWarnings } = this.#options;
    if (!this.#counts(finding) || (finding.isWarning === true && failOnWarnings !== true)) return false;
    return !Object.hasOwn(accept, this.#entryFor(this.titleOf(finding)));
  }

  /** Returns whether `accept` lists this exact title, and records the occurrence if so. */
  accepts(title: string, seen: string): boolean {
    if (!Object.hasOwn(this.#options.accept ?? {}, title)) return false;
    if (!this.remarks.has(title)) this.remarks.set(title, { kind: 'accepted', title, seen: this.#secrets.mask(seen) });
    return true;
  }

  /** Returns the `accept` entry that matches a finding's title, or the title itself if none does. */
  #entryFor(title: string): string {
    return findAcceptEntry(this.#options, title, this.#secrets.mask) ?? title;
  }
}
