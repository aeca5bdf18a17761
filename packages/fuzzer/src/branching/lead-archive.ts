/** Records where runs broke rules and chooses where to branch next, as in Go-Explore (Ecoffet et al.). */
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

/** Describes how a run was derived. */
export interface Origin {
  /** The run's last rounds, if it had any. */
  readonly rounds: Rounds | undefined;
  /** The faults that the scenario drew for these settings and that rounds can repeat. */
  readonly ownFaults: readonly Fault[];
  readonly serverCount: number;
  /** Shared by all runs derived from one plan. Counting its tries steers the search away from fruitless settings. */
  readonly family: { readonly recipe: PlanRecipe; tries: number };
}

/** A broken rule, along with the run that broke it. */
export interface Lead extends BrokenRule, Origin {
  readonly seed: string;
  /** The run's plan, with triggers and rounds resolved to timed faults. */
  readonly plan: Plan;
  readonly eventsPerSecond: number;
  tries: number;
}

interface RuleLeads {
  /** Number of runs that broke the rule, plus the number of times one of its leads was chosen. */
  uses: number;
  readonly leads: Lead[];
}

export interface ArchivePolicy {
  readonly leadsPerRule: number;
  /** Maximum number of leads per rule from runs that derive from the same plan. */
  readonly leadsPerFamily: number;
  /** Estimates the cost of following a lead, including replaying the events before it. Cheap leads are preferred. */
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

  /** Adds up to two leads for each rule broken after `afterMicros`: the first occurrence and a random one. */
  add(report: RunReport, origin: Origin, afterMicros: Micros): void {
    const { drawn: _drawn, liveness: _liveness, ...plan } = report.plan;
    const eventsPerSecond = (report.events * SECOND) / (report.simulatedMicros + 1);
    for (const [rule, ofRule] of groupBreaks(report.brokenRules, afterMicros)) {
      const known = this.#rules.get(rule) ?? { uses: 0, leads: [] };
      this.#rules.set(rule, known);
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

  /** Picks a lead. Favors rarely broken rules, which are likely to be closer to harm, and then cheap leads. */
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
 * Groups violations by rule. Consecutive violations on different nodes are likelier to cause harm, so they form a
 * separate group.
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
    if (!groups.has(name)) groups.set(name, []);
    groups.get(name)!.push(each);
  }
  return groups;
}
