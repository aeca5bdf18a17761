/** The campaigns whose speed is guarded. They run as whole commands, as a user types them. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { runTimed } from '../timed-command.ts';

export interface Campaign {
  readonly scenario: string;
  readonly seeds: number;
  /** The project that has the scenario, unless it is built in. Each checkout runs its own version of it. */
  readonly project?: string;
  /**
   * The commit that `npm run bench` compares with. It does not follow `main`, so small losses add up until they fail.
   * Move it forward to keep a gain, or to accept a loss, and say which in the commit message.
   */
  readonly baseline: string;
}

export const CAMPAIGNS: readonly Campaign[] = [
  { scenario: 'raft/bench', seeds: 1_000, baseline: '2b6ed5ae' },
  { scenario: 'raft/swarm', seeds: 300, baseline: '2b6ed5ae' },
  { scenario: 'barkfs/swarm', seeds: 100, baseline: 'e82ed654' },
  { scenario: 'counter', seeds: 20, project: 'examples/counter', baseline: 'e82ed654' },
];

export interface Cost {
  readonly events: number;
  readonly processorSeconds: number;
}

/** A checkout cannot be built, or cannot run a campaign. */
export class CheckoutError extends Error {}

/** Runs a campaign with one worker, in a new folder without saved failures. Throws unless all seeds pass. */
export function runCampaign(checkout: string, { scenario, seeds, project }: Omit<Campaign, 'baseline'>): Cost {
  if (project !== undefined && !fs.existsSync(path.join(checkout, project)))
    throw new CheckoutError(`there is no ${project}`);
  const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-bench-'));
  try {
    if (project !== undefined) {
      const filter = (file: string): boolean => !['failures', 'node_modules'].includes(path.basename(file));
      fs.cpSync(path.join(checkout, project), cwd, { recursive: true, filter });
      fs.mkdirSync(path.join(cwd, 'node_modules'));
      fs.symlinkSync(path.join(checkout, 'packages', 'barksim'), path.join(cwd, 'node_modules', 'barksim'), 'junction');
    }
    const args = ['fuzz', scenario, '--seeds', String(seeds), '--workers', '1'];
    const { status, stdout, stderr, processorSeconds } = runTimed(checkout, [...args, '--json'], { cwd });
    if (status !== 0 || Number.isNaN(processorSeconds))
      throw new CheckoutError(`\`barksim ${args.join(' ')}\` ended with status ${status}\n${stderr}`.trim());
    return { events: (JSON.parse(stdout) as { events: number }).events, processorSeconds };
  } finally {
    fs.rmSync(cwd, { recursive: true });
  }
}
