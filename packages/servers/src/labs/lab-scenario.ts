/** Fuzzes an unmodified solution to the Raft lab of MIT's 6.5840 (formerly 6.824). */
import { defineScenario, MILLISECOND, SECOND, type Micros, type Scenario } from '@barksim/authoring';
import { raftKit, type RaftView } from '@barksim/authoring/raft';
import { wasmNode, type WasmState } from '@barksim/processes/wasm';
import { ScenarioError, type RandomStream } from '@barksim/sim-core';
import { buildLab } from './build-lab.ts';
import { guessMethods, readCheckout } from './lab-checkout.ts';
import {
  appliesNewCommand,
  correctSnapshots,
  electsLeader,
  inOrder,
  oneAcceptor,
  sameCommands,
  savesSnapshots,
  type Exposed,
} from './lab-checks.ts';
import { labFaults, type Settings } from './lab-faults.ts';
import { labStory } from './lab-story.ts';

/** The lab's parts: elections, log replication, persistence and snapshots. Each includes the earlier ones. */
export const LAB_PARTS = ['A', 'B', 'C', 'D'] as const;

export interface LabOptions {
  readonly name: string;
  /** The repository, its `src` folder or Raft's folder. */
  readonly folder: string;
  readonly part: (typeof LAB_PARTS)[number];
  /** Default: three, and sometimes five. */
  readonly nodeCount?: number | undefined;
  /** How long to inject faults. Default: 6 s. */
  readonly faultsMicros?: Micros | undefined;
  /** Each server's environment variables. Default: none. */
  readonly env?: Readonly<Record<string, string>>;
  /** Called before compiling, which takes a few seconds. */
  readonly onBuild?: () => void;
}

const DEFAULT_FAULTS_MICROS: Micros = 6 * SECOND;
/** A typical election timeout, given that the lab allows ten heartbeats per second. */
const ELECTION_TIMEOUT = '400ms';
/** The message type for a call whose method we didn't guess. */
const OTHER_METHOD = 'rpc';
const START_DATE = new Date('2025-01-01T00:00:00Z');

/** Throws ScenarioError if the folder has no lab, Go is missing or too old, or the code doesn't compile. */
export function labScenario(options: LabOptions): Scenario {
  const { name, folder, part, nodeCount, faultsMicros, env = {}, onBuild = () => {} } = options;
  const checkout = readCheckout(folder);
  const file = buildLab(checkout, onBuild);
  const allMethods = guessMethods(checkout);
  const methods = allMethods.filter((name) => /^[A-Z]/.test(name));
  const messageTypes = [...methods, OTHER_METHOD].flatMap((method) => [method, `${method}Reply`]);
  const until = faultsMicros ?? DEFAULT_FAULTS_MICROS;
  const hasCommands = part >= 'B';
  const hasCrashes = part >= 'C';
  const hasSnapshots = part >= 'D';
  const hasView = methods.includes('BarksimView');
  if (!hasView && allMethods.some((name) => name.toLowerCase() === 'barksimview'))
    throw new ScenarioError(`the view in ${checkout.root} is misspelled: expected a method named BarksimView`);
  const view = hasCommands ? {} : { view: readElectionView };
  const fixed = {
    startMillis: START_DATE.getTime(),
    faultsEndMillis: Math.floor(until / MILLISECOND),
    methods,
  };
  const settings = (random: RandomStream): Settings => ({
    count: nodeCount ?? random.pick([3, 3, 3, 5]),
    callTimeoutMillis: random.pick([100, 1_000, 3_000]),
    pauseMillis: hasCommands ? random.pick([50, 100, 300, 1_000, 2_000]) : 0,
    snapshotInterval: hasSnapshots ? random.pick([0, 3, 10]) : 0,
    slackMillis: random.pick([0, 25, 25, 25, 25, 25, 25, 25]),
  });
  const scenario = defineScenario({
    name,
    settings,
    nodes: ({ count, ...drawn }) => ({
      n: [count, wasmNode(file, { messageTypes, env, options: { ...fixed, ...drawn } })],
    }),
    startDate: START_DATE,
    faults: labFaults({ until, hasCrashes, hasFixedCount: nodeCount !== undefined }),
    duration: until,
    recoversWithin: '30s',
    checks: [
      raftKit({ group: 'n', ...view, viewLags: true, termOf, electionTimeout: ELECTION_TIMEOUT, ...labStory(hasView) }),
      ...(hasCommands ? [sameCommands, inOrder, oneAcceptor, appliesNewCommand] : [electsLeader]),
      ...(hasSnapshots ? [correctSnapshots, savesSnapshots] : []),
    ],
  });
  // The lab rules out all other faults, so there's no point in listing them.
  return Object.assign(scenario, { describeUntried: () => undefined });
}

/** Leaves out the log, whose rules could never be tested without commands. */
function readElectionView({ exposed: { raft } }: WasmState<Exposed>): RaftView | undefined {
  return raft && { term: raft.term, role: raft.role, ...(raft.votedFor !== undefined && { votedFor: raft.votedFor }) };
}

function termOf(entry: { readonly Term?: number; readonly term?: number; readonly Command?: unknown }): number {
  const term = entry.Term ?? entry.term;
  const isDummy = term === 0 && entry.Command === null;
  if (term !== undefined && !isDummy) return term;
  const expected = isDummy ? 'a log without its dummy entry' : 'a field named Term';
  throw new ScenarioError(`BarksimView() returned the log entry ${JSON.stringify(entry)}: expected ${expected}`);
}
