/**
 * Stores the points at which runs violated an internal invariant, and picks which one to explore next, as in Go-Explore
 * (Ecoffet et al.). The search then *branches*: it replays the run to about that point, and continues with different
 * faults.
 */
import {
  SECOND,
  type BrokenRule,
  type Fault,
  type Micros,
  type Plan,
  type RandomStream,
  type Rounds,
  type RunReport,
} from '@barksim/sim-core';
import type { PlanRecipe } from './plan-recipe.ts';

/** The details that a branch inherits from the run it branches from. */
export interface Origin {
  /** The run's latest settings for injecting a series of partitions and node faults (see `Rounds`), if it had any. */
  readonly rounds: Rounds | undefined;
  /** The original plan's faults that a branch may inject again. */
  readonly ownFaults: readonly Fault[];
  readonly serverCount: number;
  /**
   * Shared by all runs derived from one plan. `tries` counts how often the search has branched from any of them. The
   * higher it gets, the less often they are picked.
   */
  readonly family: { readonly recipe: PlanRecipe; tries: number };
}

/** A point that the search can branch from: an internal invariant violation, and the run in which it occurred. */
export interface Lead extends BrokenRule, Origin {
  readonly seed: string;
  /** The run's plan. Faults that started in response to events are listed with the times at which they fired. */
  readonly plan: Plan;
  readonly eventsPerSecond: number;
  tries: number;
}

interface RuleLeads {
  /** Number of runs that violated this invariant, plus the number of times the search branched from one of them. */
  uses: number;
  readonly leads: Lead[];
}

export interface ArchivePolicy {
  readonly leadsPerRule: number;
  /** For each invariant, the most violations that the archive keeps from runs derived from the same original plan. */
  readonly leadsPerFamily: number;
  /** Estimates the cost of replaying a run up to this violation and exploring from there. Lower costs are preferred. */
  readonly costOf: (lead: Lead) => number;
}

const RECENT_EVENTS = 300;

export class LeadArchive {
  readonly #random: RandomStream;
  readonly #currentPolicy: () => ArchivePolicy;
  readonly #rules = new Map<string, RuleLeads>();

  constructor(random: RandomStream, currentPolicy: () => ArchivePolicy) {
    this.#random = random;
    this.#currentPolicy = currentPolicy;
  }

  get isEmpty(): boolean {
    return this.#rules.size === 0;
  }

  /** For each invariant violated after `afterMicros`, stores the first violation and a randomly chosen one. */
  add(report: RunReport, origin: Origin, afterMicros: Micros): void {
    const { drawn: _drawn, liveness: _liveness, ...plan } = report.plan;
    const eventsPerSecond = (report.events * SECOND) / (report.simulatedMicros + 1);
    for (const [rule, ofRule] of groupBreaks(report.brokenRules, afterMicros)) {
      const known = this.#rules.getOrInsert(rule, { uses: 0, leads: [] });
      known.uses += 1;
      for (const each of new Set([ofRule[0]!, this.#random.pick(ofRule)]))
        this.#keep(known.leads, { ...each, ...origin, seed: report.seed, plan, eventsPerSecond, tries: 0 });
    }
  }

  #keep(leads: Lead[], lead: Lead): void {
    const { leadsPerRule, leadsPerFamily, costOf } = this.#currentPolicy();
    const relatives = leads.filter(({ family }) => family === lead.family);
    let position = leads.length;
    if (relatives.length >= leadsPerFamily) position = leads.indexOf(this.#random.pick(relatives));
    else if (leads.length >= leadsPerRule) position = this.#random.int(0, leads.length - 1);
    const rival = leads[position];
    if (rival === undefined || costOf(lead) < costOf(rival)) leads[position] = lead;
  }

  /** Picks a violation to branch from. Favors rarely violated invariants, then violations that are cheap to replay. */
  choose(): Lead {
    const rule = this.#pickCheap([...this.#rules.values()], ({ uses }) => uses);
    const lead = this.#pickCheap(rule.leads, this.#currentPolicy().costOf);
    rule.uses += 1;
    lead.tries += 1;
    lead.family.tries += 1;
    return lead;
  }

  /** Picks an item with a probability inversely proportional to its cost. */
  #pickCheap<Item>(items: readonly Item[], cost: (item: Item) => number): Item {
    const total = items.reduce((sum, item) => sum + 1 / cost(item), 0);
    let left = (total * this.#random.int(0, 999_999)) / 1_000_000;
    return items.find((item) => (left -= 1 / cost(item)) < 0) ?? items[0]!;
  }
}

/**
 * Groups violations by invariant. A violation that closely follows one on another node is more likely to affect users,
 * so those get their own group.
 */
function groupBreaks(breaks: readonly BrokenRule[], afterMicros: Micros): Map<string, BrokenRule[]> {
  const groups = new Map<string, BrokenRule[]>();
  const latest = new Map<string, BrokenRule>();
  for (const each of breaks) {
    const previous = latest.get(each.rule) ?? each;
    latest.set(each.rule, each);
    if (each.atMicros <= afterMicros) continue;
    const isShared = previous.node !== each.node && each.eventIndex - previous.eventIndex < RECENT_EVENTS;
    const name = isShared ? `${each.rule}, by several nodes` : each.rule;
    groups.getOrInsert(name, []).push(each);
  }
  return groups;
}
