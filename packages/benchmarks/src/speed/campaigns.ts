/** The campaigns that we check for performance regressions. Each is timed end to end through the CLI. */
import fs from 'node:fs';
import path from 'node:path';
import { fuzz, seedRange, type FuzzResult } from '../fuzz-command.ts';
import { copyProject, THIS_CHECKOUT, withTemporaryFolder } from '../project-copy.ts';

export interface Campaign {
  readonly scenario: string;
  readonly seeds: number;
  /** The project that defines the scenario, relative to the repository root. Omitted for built-in scenarios. */
  readonly project?: string;
  /**
   * A known bug and a seed that exposes it. If set, only that seed runs, to measure how long its report takes. Both
   * commits must execute the same run, so if that run changes, choose a new seed and a new baseline together.
   */
  readonly failing?: { readonly bug: string; readonly seed: number };
  /**
   * The commit that `npm run bench` compares against. It is pinned so that small slowdowns add up and eventually fail.
   * Move it forward to lock in a speedup or to accept a slowdown, and say which in the commit message.
   */
  readonly baseline: string;
}

export const CAMPAIGNS: readonly Campaign[] = [
  { scenario: 'raft/bench', seeds: 1_000, baseline: '5b55f662' },
  { scenario: 'raft/swarm', seeds: 300, baseline: '391bdcb1' },
  { scenario: 'barkfs/swarm', seeds: 100, baseline: 'e82ed654' },
  { scenario: 'counter', seeds: 20, project: 'examples/counter', baseline: 'e82ed654' },
  { scenario: 'chain', seeds: 200, project: 'examples/protocols', baseline: '391bdcb1' },
  { scenario: 'multi-paxos', seeds: 200, project: 'examples/protocols', baseline: '2c9bd466' },
  { scenario: 'udp', seeds: 10, project: 'examples/async-raft', baseline: '2c9bd466' },
  { scenario: 'gossip', seeds: 10, project: 'packages/benchmarks/large-cluster', baseline: '391bdcb1' },
  {
    scenario: 'sharding',
    seeds: 1,
    project: 'examples/protocols',
    failing: { bug: 'forgets-requests', seed: 25 },
    baseline: '5b55f662',
  },
];

/** The size of the untimed campaign that fills the caches. */
export const WARM_UP_SEEDS = 5;

export type Cost = Pick<FuzzResult, 'events' | 'processorSeconds'>;

/** Runs a campaign with one worker, in a new folder without saved failures. Throws if the verdict is unexpected. */
export function runCampaign(checkout: string, campaign: Omit<Campaign, 'baseline'>): Promise<Cost> {
  const { scenario, seeds, project, failing } = campaign;
  const extent = failing === undefined ? [`--seeds=${seeds}`] : [`--bug=${failing.bug}`, seedRange(failing.seed, 1)];
  function isExpected({ status }: FuzzResult): boolean {
    if (failing !== undefined) return status === 1;
    // Status 4 means that something went untested, which is normal for a warm-up with only a few seeds.
    return status === 0 || (status === 4 && seeds <= WARM_UP_SEEDS);
  }
  return withTemporaryFolder(async (cwd) => {
    if (project !== undefined) {
      const owner = fs.existsSync(path.join(checkout, project)) ? checkout : THIS_CHECKOUT;
      copyProject(path.join(owner, project), cwd, checkout);
    }
    const result = await fuzz([scenario, ...extent, '--workers=1'], { cwd, checkout, isExpected });
    // A report's cost isn't proportional to the number of events, so count the whole command as one event.
    return failing === undefined ? result : { ...result, events: 1 };
  });
}
