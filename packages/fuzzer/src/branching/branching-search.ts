/**
 * Searches onward from a run that has broken a rule. In all runs, rules report without stopping them. The search keeps
 * the runs that break rules, and branches from them: a branch has the same faults up to some time, and rounds after it.
 * A branch repeats the run from its start, so this works for processes too.
 *
 * The runs depend only on the first one and the scenario.
 */
import {
  findFaultDefinition,
  nodeNamesOf,
  SeededStreams,
  targetsOf,
  type Fault,
  type Micros,
  type Plan,
  type RandomStream,
  type Rounds,
  type RoundScope,
  type RunOptions,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { SEEDS } from '../seed-options.ts';
import { applyChange, groupOf } from '../simpler-plan.ts';
import { LeadArchive, type Lead } from './lead-archive.ts';
import { drawFromRecipe, type PlanRecipe } from './plan-recipe.ts';
import { difficultyOf, NARROW, WIDE, type Sort, type Stage } from './stages.ts';

/** Runs a plan for the search, and adds options such as the bug. */
export type RunForHarm = (seed: string, options: Pick<RunOptions, 'plan' | 'untilMicros' | 'maxEvents'>) => RunReport;

/** A mutant replaces one of these shares of its parent's random choices. */
const MUTATION_PPMS = [20_000, 50_000, 50_000, 150_000];
/** The search draws one of these numbers of mutants, and runs the one with the easiest cluster. */
const MUTANT_COUNTS = [1, 3, 8];
/** A busy run has no more faults than a quiet one, so most newly drawn plans are cut short too. */
const DRAWN_EVENTS = 2_500;
/** A mutant ends this many events after the point at which its parent has broken the rule. */
const MUTANT_EVENTS = 1_000;
/** Earlier faults outlast the start of a branch by this time, in which a round starts its own. */
const HANDOVER_MICROS = 21;

/**
 * The length of the narrow stage. Its runs keep the first one's seed, if the search has any leads. Later ones try others
 * too, because a seed also fixes the clients' operations, which may never show the harm.
 */
export const RUNS_WITH_SAME_SEED = 100;

/** A lead, with the faults that its next rounds may repeat. */
interface Attempt extends Lead {
  readonly repeats: readonly Fault[];
}

export class BranchingSearch {
  runs = 0;
  events = 0;
  /** The first run that has failed without harm, for example by an exception or by a client's assertion. */
  otherFailure: RunReport | undefined;
  /** The reasons of the first run that had no verdict, for example because a check has crashed. */
  inconclusive: readonly string[] = [];
  readonly #scenario: Scenario;
  readonly #seed: string;
  readonly #run: RunForHarm;
  readonly #random: RandomStream;
  readonly #archive: LeadArchive;
  readonly #spent: Record<Sort, number>;
  /** A broken rule may start a storm of messages, which must not use up the search's budget. */
  readonly #maxEvents: number;
  /** Whether some harm is a missed deadline, which a run that is cut short would never reach. */
  readonly #hasDeadlines: boolean;
  /** The kinds of faults that the scenario has drawn so far. */
  readonly #drawnKinds = new Set<string>();
  #lastDrawn: number;

  /** `first` is a run with `onlyHarm`. Another `name` gives another search from the same run. */
  constructor(scenario: Scenario, first: RunReport, run: RunForHarm, name = '') {
    this.#scenario = scenario;
    this.#seed = first.seed;
    this.#run = run;
    this.#random = new SeededStreams(first.seed).stream(`harm/${name}`);
    this.#archive = new LeadArchive(this.#random, () => this.#stage);
    this.#spent = { branch: 0, restart: 0, draw: first.events, mutant: 0 };
    this.#hasDeadlines = (scenario.build(first.plan).deadlines ?? []).length > 0;
    this.#maxEvents = Math.max(100_000, 2 * first.events);
    this.#lastDrawn = this.#random.int(0, SEEDS - 1);
    this.#addDrawn(first, { seed: first.seed, onlyHarm: false, mutations: [] });
  }

  /** False if the first run has broken no rule, or if the scenario allows no rounds. Only new seeds are left then. */
  get hasLeads(): boolean {
    return !this.#archive.isEmpty;
  }

  get #stage(): Stage {
    return this.runs < RUNS_WITH_SAME_SEED ? NARROW : WIDE;
  }

  get #keepsSeed(): boolean {
    return this.hasLeads && this.#stage === NARROW;
  }

  /** Tries one more plan. Returns the replay of its run if that does harm. Throws what `run` throws. */
  step(): RunReport | undefined {
    const sort = this.#chooseSort();
    const report = this.#runSort(sort);
    this.runs += 1;
    this.events += report.events;
    this.#spent[sort] += report.events;
    const isFirstFailure = report.verdict === 'violation' && this.otherFailure === undefined;
    const isFirstDoubt = report.verdict === 'inconclusive' && this.inconclusive.length === 0;
    if (!hasHarm(report) && !isFirstFailure && !isFirstDoubt) return undefined;
    // The checks at the end may have failed only because the run was cut short.
    const replay = this.#run(report.seed, { plan: report.plan });
    if (hasHarm(replay)) return replay;
    if (replay.verdict === 'violation') this.otherFailure ??= replay;
    else if (isFirstDoubt) this.inconclusive = replay.inconclusive;
    return undefined;
  }

  /** Returns the sort that is furthest behind its share. */
  #chooseSort(): Sort {
    if (!this.hasLeads) return 'draw';
    const { shares } = this.#stage;
    const usedShare = (sort: Sort): number => this.#spent[sort] / shares[sort]!;
    return (Object.keys(shares) as Sort[]).sort((left, right) => usedShare(left) - usedShare(right))[0]!;
  }

  #runSort(sort: Sort): RunReport {
    if (sort === 'draw') return this.#draw();
    const lead = this.#archive.choose();
    return sort === 'mutant' ? this.#mutate(lead) : this.#follow(lead, sort);
  }

  /** Triggers find some harm that rounds miss, and some harm needs other settings. */
  #draw(): RunReport {
    this.#lastDrawn = (this.#lastDrawn + 1) % SEEDS;
    const seed = String(this.#lastDrawn);
    const recipe = { seed, onlyHarm: true, mutations: [] };
    const plan = drawFromRecipe(this.#scenario, recipe);
    const maxEvents = this.#hasDeadlines || this.#random.chance(200_000) ? this.#maxEvents : DRAWN_EVENTS;
    const report = this.#run(this.#keepsSeed ? this.#seed : seed, { plan, maxEvents });
    if (this.hasLeads) this.#addDrawn(report, recipe);
    return report;
  }

  #mutate(lead: Lead): RunReport {
    const random = this.#random;
    const parent = lead.family.recipe;
    const ppm = random.pick(MUTATION_PPMS);
    const mutants = Array.from({ length: random.pick(MUTANT_COUNTS) }, () => {
      const recipe = { ...parent, mutations: [...parent.mutations, { seed: this.#drawSeed(), ppm }] };
      const plan = drawFromRecipe(this.#scenario, recipe);
      return { recipe, plan, difficulty: difficultyOf(this.#sizeOf(plan).servers) };
    });
    const { recipe, plan } = mutants.sort((left, right) => left.difficulty - right.difficulty)[0]!;
    const seed = random.chance(500_000) ? lead.seed : this.#drawSeed();
    const maxEvents = this.#hasDeadlines ? this.#maxEvents : lead.eventIndex + MUTANT_EVENTS;
    const report = this.#run(seed, { plan, maxEvents });
    this.#addDrawn(report, recipe);
    return report;
  }

  #drawSeed(): string {
    return String(this.#random.int(0, SEEDS - 1));
  }

  #addDrawn(report: RunReport, recipe: PlanRecipe): void {
    const { plan, faultsFired } = report;
    const scope = this.#scenario.roundScopeOf?.(plan);
    if (scope === undefined) return;
    const drawn = plan.faults.slice(this.#writtenCount, plan.drawn?.faults.length);
    for (const { kind } of drawn) this.#drawnKinds.add(kind);
    const ownFaults = drawn.filter((fault) => faultsFired.includes(fault) && isRepeatable(fault, scope));
    this.#archive.add(
      report,
      { rounds: plan.drawn?.rounds, ownFaults, serverCount: scope.nodes.length, family: { recipe, tries: 0 } },
      -1,
    );
  }

  get #writtenCount(): number {
    return this.#scenario.declaredFaults?.written.length ?? 0;
  }

  #follow(chosen: Lead, sort: Sort): RunReport {
    const random = this.#random;
    const drawn = { ...chosen, repeats: this.#drawRepeats(chosen) };
    const lead = sort === 'restart' ? this.#simplify(drawn) : drawn;
    const { faultsEndMicros: _end, ...usual } = lead.plan;
    const hasWorkload = this.#scenario.extension?.work !== undefined;
    const scope = this.#scenario.roundScopeOf!(hasWorkload ? lead.plan : usual)!;
    const rounds: Rounds = {
      ...scope,
      ...(sort === 'restart' ? this.#drawRestart(scope) : this.#drawBranch(lead, scope)),
      style: lead.rounds !== undefined && random.chance(400_000) ? lead.rounds.style : random.next() >>> 0,
      variant: this.runs,
      repeats: lead.repeats,
    };
    const written = lead.plan.faults.slice(0, this.#writtenCount);
    const faults = [...written, ...cutFaults(lead.plan.faults.slice(written.length), rounds, random.chance(200_000))];
    if (this.#stage === WIDE) faults.push(...this.#drawStaleMessages(rounds));
    const outlasts = (fault: Fault): boolean => (endOf(fault) ?? fault.at) > rounds.untilMicros;
    // Clients read their writes back when the faults end, so the sooner the better.
    const endsEarly = !hasWorkload && !faults.some(outlasts);
    const plan = { ...lead.plan, faults, rounds, ...(endsEarly && { faultsEndMicros: rounds.untilMicros }) };
    const untilMicros = rounds.untilMicros + this.#stage.quietTimeouts * scope.timeoutMicros;
    const maxEvents = (sort === 'branch' ? lead.eventIndex : 0) + random.pick(this.#stage.branchEvents);
    const seed = sort === 'branch' || this.#keepsSeed ? lead.seed : this.#drawSeed();
    const report = this.#run(seed, {
      plan,
      maxEvents: this.#maxEvents,
      ...(endsEarly && !this.#hasDeadlines && { untilMicros, maxEvents }),
    });
    const origin = { rounds, ownFaults: lead.ownFaults, serverCount: scope.nodes.length, family: lead.family };
    this.#archive.add(report, origin, rounds.fromMicros);
    return report;
  }

  /** Starts at the broken rule, or shortly before. Many branches have few rounds, and then only let the harm show. */
  #drawBranch({ atMicros, node }: Lead, scope: RoundScope): Partial<Rounds> {
    const random = this.#random;
    const { nodes, timeoutMicros } = scope;
    const { backTimeouts, timeoutsPerRound } = this.#stage;
    const backMicros = random.int(0, Math.floor(random.pick(backTimeouts) * timeoutMicros));
    const latestMicros = Math.min(atMicros, scope.untilMicros - timeoutMicros);
    const fromMicros = Math.max(scope.fromMicros, latestMicros - backMicros);
    const count = random.pick(backMicros === 0 ? [1, 2, 3, 6] : [3, 6, 12]);
    return {
      fromMicros,
      untilMicros: Math.min(
        scope.untilMicros,
        fromMicros + (1 + Math.min(count, 5)) * timeoutsPerRound * timeoutMicros,
      ),
      count,
      firstNode: nodes.includes(node) && backMicros === 0 ? node : random.pick(nodes),
    };
  }

  #drawRestart({ fromMicros, untilMicros, timeoutMicros }: RoundScope): Partial<Rounds> {
    return { untilMicros: Math.min(untilMicros, fromMicros + this.#random.pick([8, 16]) * timeoutMicros) };
  }

  /** Returns at most one fault that lasts through all rounds, so that messages from one round arrive in a later one. */
  #drawStaleMessages({ nodes, fromMicros, untilMicros, timeoutMicros }: Rounds): Fault[] {
    const random = this.#random;
    const times = { at: fromMicros + 1, until: untilMicros };
    const spreadMicros = Math.ceil(random.pick([0.3, 2]) * timeoutMicros);
    const faults = random.pick<Fault[]>([
      [],
      [{ kind: 'replay', from: nodes, to: nodes, ppm: 300_000, afterMicros: 1, spreadMicros, ...times }],
      [{ kind: 'late-delivery', nodes, ppm: 100_000, changes: random.int(1, 2), ...times }],
    ]);
    return faults.filter(({ kind }) => this.#drawnKinds.has(kind));
  }

  /** Returns up to two of the scenario's faults. The first one is likely to have helped break the rule. */
  #drawRepeats({ ownFaults, rounds, atMicros, node }: Lead): readonly Fault[] {
    const random = this.#random;
    if (rounds?.repeats !== undefined && random.chance(600_000)) return rounds.repeats as Fault[];
    if (ownFaults.length === 0) return [];
    const earlier = ownFaults.filter(({ at }) => at <= atMicros);
    const lasting = earlier.filter((fault) => atMicros <= (endOf(fault) ?? fault.at));
    const onNode = earlier.filter((fault) => targetsOf(fault).includes(node)).slice(-3);
    return [random.pick([...lasting, ...onNode, random.pick(ownFaults)]), random.pick(ownFaults)];
  }

  /** Applies some of the shrinker's simplifications, above all those that remove nodes. */
  #simplify(lead: Attempt): Attempt {
    const random = this.#random;
    if (this.#writtenCount > 0 || random.chance(300_000)) return lead;
    const otherPpm = random.pick([0, 100_000, 300_000]);
    // The scenario may not survive two kinds of damage in a smaller cluster.
    let plan: Plan = { ...lead.plan, faults: lead.repeats.slice(0, 1) };
    let size = this.#sizeOf(plan);
    for (const change of (this.#scenario.simplifications ?? []).filter(() => random.chance(600_000))) {
      const simpler = applyChange(this.#scenario, { plan, atMicros: 0 }, change);
      if (simpler === undefined) continue;
      const next = this.#sizeOf(simpler);
      // Harm needs clients, and two majorities that differ.
      if (next.groups < size.groups || next.servers < Math.min(3, size.servers)) continue;
      if (next.nodes === size.nodes && !random.chance(otherPpm)) continue;
      // A program or check may rely on the declared number of nodes, so only the scenario's settings may change it.
      if (simpler.nodeCounts !== plan.nodeCounts) continue;
      plan = simpler;
      size = next;
    }
    return { ...lead, plan: { ...plan, faults: [] }, ownFaults: plan.faults, repeats: plan.faults };
  }

  #sizeOf(plan: Plan): Record<'nodes' | 'groups' | 'servers', number> {
    const names = nodeNamesOf(this.#scenario, plan);
    const servers = this.#scenario.roundScopeOf!(plan)?.nodes.length ?? 0;
    return { nodes: names.length, groups: new Set(names.map(groupOf)).size, servers };
  }
}

/** Returns the options of one run of a search. It ends no later than the user has asked. */
export function branchOptions(given: RunOptions, branch: RunOptions): RunOptions {
  const untilMicros = Math.min(given.untilMicros ?? Infinity, branch.untilMicros ?? Infinity);
  return { ...given, ...branch, ...(untilMicros < Infinity && { untilMicros }) };
}

export function hasHarm({ violations }: RunReport): boolean {
  return violations[0]?.harm !== undefined;
}

function endOf(fault: Fault): Micros | undefined {
  return 'until' in fault ? fault.until : undefined;
}

/** Settings may depend on the clocks' faults, as a lease does on their drift, so there must be no further ones. */
function isRepeatable(fault: Fault, { kinds }: RoundScope): boolean {
  const definition = findFaultDefinition(fault.kind);
  if (definition === undefined || definition.needsItsEnd === true || kinds.includes(fault.kind)) return false;
  return definition.family !== 'clocks' && definition.family !== 'partitions';
}

/** Returns the faults that start before the rounds. They end at the first round, or with `mayLast` at the last one. */
function cutFaults(faults: readonly Fault[], { fromMicros, untilMicros }: Rounds, mayLast: boolean): Fault[] {
  return faults.flatMap((fault) => {
    const { family, needsItsEnd = false } = findFaultDefinition(fault.kind) ?? {};
    if (fault.at > fromMicros) return [];
    // A deploy spreads its steps over its duration, but a fault at a call only waits for that call.
    const isGradual = needsItsEnd && fault.kind !== 'call-fault';
    const until = mayLast || family === 'clocks' || needsItsEnd ? untilMicros : fromMicros + HANDOVER_MICROS;
    if (isGradual || (endOf(fault) ?? 0) <= until) return fault;
    const { healSpreadMicros: _spread, ...atOnce } = fault as Fault & { healSpreadMicros?: Micros };
    return { ...atOnce, until } as Fault;
  });
}
