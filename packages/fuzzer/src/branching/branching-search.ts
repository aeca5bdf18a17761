/**
 * Searches for a user-visible failure, such as data loss, starting from a run that violated an internal invariant. Such
 * violations don't stop a run here. The search saves each one as a `Lead` and branches from it: a branch has the same
 * faults up to some point, followed by new ones. Branches are replayed from the start, so this also works for Node.js
 * processes, whose state can't be saved and restored.
 *
 * The search is deterministic, given the scenario and the first run.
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
import { timesOf } from '@barksim/sim-core/internal';
import { SEEDS } from '../seed-options.ts';
import { applyChange, groupOf } from '../simpler-plan.ts';
import { LeadArchive, type Lead } from './lead-archive.ts';
import { drawFromRecipe, type PlanRecipe } from './plan-recipe.ts';
import { difficultyOf, NARROW, WIDE, type RunKind, type Stage } from './stages.ts';

/** Executes one of the search's runs. It may add run options of its own, such as `bug`. */
export type RunForHarm = (seed: string, options: Pick<RunOptions, 'plan' | 'untilMicros' | 'maxEvents'>) => RunReport;

/** Possible mutation rates: the fraction of a parent plan's random choices that a mutant replaces. */
const MUTATION_PPMS = [20_000, 50_000, 50_000, 150_000];
/** Choices for how many mutated plans to generate at once. Only the one with the lowest `difficultyOf` is run. */
const MUTANT_COUNTS = [1, 3, 8];
/**
 * Event limit for a newly generated plan, since busier runs take longer without testing any more faults. One run in
 * five is exempt, as are scenarios with liveness deadlines.
 */
const DRAWN_EVENTS = 2_500;
/** A mutated plan runs for this many events past the point where the original plan violated an invariant. */
const MUTANT_EVENTS = 1_000;
/** How long the parent run's faults continue past the branch point, so that they overlap with the new faults. */
const HANDOVER_MICROS = 21;

/**
 * Number of runs in the search's first stage, which reuses the failing seed where possible. Later runs try other seeds
 * too, because the seed also determines the client operations, and those may never make the bug visible.
 */
export const RUNS_WITH_SAME_SEED = 100;

/** A point in an earlier run to branch from. `repeats` lists faults from that run that may be injected again. */
interface Attempt extends Lead {
  readonly repeats: readonly Fault[];
}

export class BranchingSearch {
  runs = 0;
  events = 0;
  /** The first run that failed without user-visible harm (see `HARMS`), for example by throwing an exception. */
  otherFailure: RunReport | undefined;
  /** Why the first inconclusive run had no verdict, for example because a check crashed. */
  inconclusive: readonly string[] = [];
  readonly #scenario: Scenario;
  readonly #seed: string;
  readonly #run: RunForHarm;
  readonly #random: RandomStream;
  readonly #archive: LeadArchive;
  readonly #spent: Record<RunKind, number>;
  /** Event limit per run, so that one message storm can't use up the search's whole budget. */
  readonly #maxEvents: number;
  /** Whether the scenario has liveness deadlines. If so, runs must not stop early, or those would go unchecked. */
  readonly #hasDeadlines: boolean;
  /** The kinds of faults that the scenario has drawn so far. */
  readonly #drawnKinds = new Set<string>();
  #lastDrawn: number;

  /**
   * `first` is the run to start from. It must have used `onlyHarm`, so that invariant violations didn't stop it. Pass a
   * different `name` to get a different search from the same run.
   */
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

  /**
   * Whether there is an invariant violation to branch from. If not, the search can only try new seeds. Always false if
   * the scenario doesn't let the fuzzer add faults to a plan (see `roundScopeOf`).
   */
  get hasLeads(): boolean {
    return !this.#archive.isEmpty;
  }

  get #stage(): Stage {
    return this.runs < RUNS_WITH_SAME_SEED ? NARROW : WIDE;
  }

  get #keepsSeed(): boolean {
    return this.hasLeads && this.#stage === NARROW;
  }

  /** Tries one more plan. If it causes user-visible harm, reruns it in full and returns the report. */
  step(): RunReport | undefined {
    const runKind = this.#chooseKind();
    const report = this.#runKind(runKind);
    this.runs += 1;
    this.events += report.events;
    this.#spent[runKind] += report.events;
    const isFirstFailure = report.verdict === 'violation' && this.otherFailure === undefined;
    const isFirstInconclusive = report.verdict === 'inconclusive' && this.inconclusive.length === 0;
    if (!hasHarm(report) && !isFirstFailure && !isFirstInconclusive) return undefined;
    // Replay in full, since the end-of-run checks may have failed only because the run was cut short.
    const replay = this.#run(report.seed, { plan: report.plan });
    if (hasHarm(replay)) return replay;
    if (replay.verdict === 'violation') this.otherFailure ??= replay;
    else if (isFirstInconclusive) this.inconclusive = replay.inconclusive;
    return undefined;
  }

  /** Returns the kind of run that is furthest below its share of the event budget. */
  #chooseKind(): RunKind {
    if (!this.hasLeads) return 'draw';
    const { shares } = this.#stage;
    const usedShare = (runKind: RunKind): number => this.#spent[runKind] / shares[runKind]!;
    return (Object.keys(shares) as RunKind[]).sort((left, right) => usedShare(left) - usedShare(right))[0]!;
  }

  #runKind(runKind: RunKind): RunReport {
    if (runKind === 'draw') return this.#draw();
    const lead = this.#archive.choose();
    return runKind === 'mutant' ? this.#mutate(lead) : this.#follow(lead, runKind);
  }

  /** Runs a newly generated plan, since other settings or faults may expose a failure that branching can't reach. */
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

  #follow(chosen: Lead, runKind: RunKind): RunReport {
    const random = this.#random;
    const drawn = { ...chosen, repeats: this.#drawRepeats(chosen) };
    const lead = runKind === 'restart' ? this.#simplify(drawn) : drawn;
    const { faultsEndMicros: _end, ...usual } = lead.plan;
    const hasWorkload = this.#scenario.extension?.work !== undefined;
    const scope = this.#scenario.roundScopeOf!(hasWorkload ? lead.plan : usual)!;
    const survives = random.pick(this.#scenario.survivorsOf?.(lead.plan, scope) ?? ['nothing' as const]);
    const rounds: Rounds = {
      ...scope,
      ...(runKind === 'restart' ? this.#drawRestart(scope) : this.#drawBranch(lead, scope)),
      style: lead.rounds !== undefined && random.chance(400_000) ? lead.rounds.style : random.next() >>> 0,
      variant: this.runs,
      repeats: lead.repeats,
      ...(survives !== 'nothing' && { survives }),
    };
    const written = lead.plan.faults.slice(0, this.#writtenCount);
    const faults = [...written, ...cutFaults(lead.plan.faults.slice(written.length), rounds, random.chance(200_000))];
    if (this.#stage === WIDE) faults.push(...this.#drawStaleMessages(rounds));
    const outlasts = (fault: Fault): boolean => timesOf(fault).at(-1)! > rounds.untilMicros;
    // Clients read back their writes once the faults end, so end them as early as possible.
    const endsEarly = !hasWorkload && !faults.some(outlasts);
    const plan = { ...lead.plan, faults, rounds, ...(endsEarly && { faultsEndMicros: rounds.untilMicros }) };
    const untilMicros = rounds.untilMicros + this.#stage.quietTimeouts * scope.timeoutMicros;
    const maxEvents = (runKind === 'branch' ? lead.eventIndex : 0) + random.pick(this.#stage.branchEvents);
    const seed = runKind === 'branch' || this.#keepsSeed ? lead.seed : this.#drawSeed();
    const report = this.#run(seed, {
      plan,
      maxEvents: this.#maxEvents,
      ...(endsEarly && !this.#hasDeadlines && { untilMicros, maxEvents }),
    });
    const origin = { rounds, ownFaults: lead.ownFaults, serverCount: scope.nodes.length, family: lead.family };
    this.#archive.add(report, origin, rounds.fromMicros);
    return report;
  }

  /**
   * Picks when a branch's new faults start (at or just before the invariant violation), and how many times they
   * repartition the cluster.
   */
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

  /** May return a fault that delays or replays messages, so that they arrive after the leader has changed. */
  #drawStaleMessages({ nodes, fromMicros, untilMicros, timeoutMicros }: Rounds): Fault[] {
    const random = this.#random;
    const times = { at: fromMicros + 1, until: untilMicros };
    const spreadMicros = Math.ceil(random.pick([0.3, 2]) * timeoutMicros);
    const faults = random.pick<Fault[]>([
      [],
      [{ kind: 'duplication', from: nodes, to: nodes, ppm: 300_000, afterMicros: 1, spreadMicros, ...times }],
      [{ kind: 'late-delivery', nodes, ppm: 100_000, changes: random.int(1, 2), ...times }],
    ]);
    return faults.filter(({ kind }) => this.#drawnKinds.has(kind));
  }

  /** Picks up to two faults to inject again, favoring those that probably led to the invariant violation. */
  #drawRepeats({ ownFaults, rounds, atMicros, node }: Lead): readonly Fault[] {
    const random = this.#random;
    if (rounds?.repeats !== undefined && random.chance(600_000)) return rounds.repeats as Fault[];
    if (ownFaults.length === 0) return [];
    const earlier = ownFaults.filter(({ at }) => at <= atMicros);
    const lasting = earlier.filter((fault) => atMicros <= timesOf(fault).at(-1)!);
    const onNode = earlier.filter((fault) => targetsOf(fault).includes(node)).slice(-3);
    return [random.pick([...lasting, ...onNode, random.pick(ownFaults)]), random.pick(ownFaults)];
  }

  /** Applies a random subset of the scenario's simplifications, favoring the ones that remove nodes. */
  #simplify(lead: Attempt): Attempt {
    const random = this.#random;
    if (this.#writtenCount > 0 || random.chance(300_000)) return lead;
    const otherPpm = random.pick([0, 100_000, 300_000]);
    // Keep only one fault, since a smaller cluster may not tolerate two kinds of damage.
    let plan: Plan = { ...lead.plan, faults: lead.repeats.slice(0, 1) };
    let size = this.#sizeOf(plan);
    for (const change of (this.#scenario.simplifications ?? []).filter(() => random.chance(600_000))) {
      const simpler = applyChange(this.#scenario, { plan, atMicros: 0 }, change);
      if (simpler === undefined) continue;
      const next = this.#sizeOf(simpler);
      // Harm requires clients, and enough servers to form two different majorities.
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

/** Merges the search's run options (`branch`) into the user's (`given`), keeping the earlier end time. */
export function branchOptions(given: RunOptions, branch: RunOptions): RunOptions {
  const untilMicros = Math.min(given.untilMicros ?? Infinity, branch.untilMicros ?? Infinity);
  return { ...given, ...branch, ...(untilMicros < Infinity && { untilMicros }) };
}

export function hasHarm({ violations }: RunReport): boolean {
  return violations[0]?.harm !== undefined;
}

/** Whether a branch may inject this fault again. Repeated clock faults could exceed the skew that leases allow for. */
function isRepeatable(fault: Fault, { kinds }: RoundScope): boolean {
  const definition = findFaultDefinition(fault.kind);
  if (definition === undefined || definition.needsItsEnd === true || kinds.includes(fault.kind)) return false;
  return definition.family !== 'clocks' && definition.family !== 'partitions';
}

/**
 * Drops the faults that start after `fromMicros`, and shortens the rest to end at about that time. If `mayLast` is set,
 * they can continue until `untilMicros`.
 */
function cutFaults(faults: readonly Fault[], { fromMicros, untilMicros }: Rounds, mayLast: boolean): Fault[] {
  return faults.flatMap((fault) => {
    const { family, needsItsEnd = false } = findFaultDefinition(fault.kind) ?? {};
    if (fault.at > fromMicros) return [];
    // A deploy spreads its steps over its duration, so it can't be shortened. A call fault can.
    const isGradual = needsItsEnd && fault.kind !== 'call-fault';
    const until = mayLast || family === 'clocks' || needsItsEnd ? untilMicros : fromMicros + HANDOVER_MICROS;
    if (isGradual || (timesOf(fault)[1] ?? 0) <= until) return fault;
    const { healSpreadMicros: _spread, ...atOnce } = fault as Fault & { healSpreadMicros?: Micros };
    return { ...atOnce, until } as Fault;
  });
}
