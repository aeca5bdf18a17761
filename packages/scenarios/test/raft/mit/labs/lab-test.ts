/** Turns an MIT lab test into a scenario. */
import { defineScenario, MILLISECOND, type Micros, type RandomStream, type Scenario } from '@barksim/authoring';
import type { Plan } from '@barksim/authoring/protocols';
import { DEFAULT_RAFT_SETTINGS, type RaftSettings } from '../../../../src/raft/settings.ts';
import { raftZoo } from '../../../../src/raft/zoo/index.ts';
import type { PlantedRaftBug } from '../../../../src/raft/zoo/planted-raft-bug.ts';
import { labCluster } from './lab-cluster.ts';
import { LabScript } from './lab-script.ts';
import type { LabSettings } from './lab-settings.ts';
import { AGREEMENT } from './property-names.ts';

/** By default, the tester is the only client, and servers take no snapshots. */
const BASE: RaftSettings = {
  ...DEFAULT_RAFT_SETTINGS,
  clientCount: 0,
  raft: { ...DEFAULT_RAFT_SETTINGS.raft, snapshotAfterEntries: 1_000_000 },
};

export interface LabTest {
  /** Name of the scenario, such as `mit/3b-count`. */
  readonly name: string;
  /** Name in the lab, such as `Count (3B)`. */
  readonly title: string;
  readonly summary: string;
  readonly description: string;
  readonly servers: number;
  readonly durationMicros: Micros;
  /** Changes to the default settings. */
  readonly settings?: Partial<Omit<RaftSettings, 'raft' | 'client'>> & {
    readonly raft?: Partial<RaftSettings['raft']>;
    readonly client?: Partial<RaftSettings['client']>;
  };
  readonly maxLogEntries?: number;
  readonly maxSnapshotChars?: number;
  /** Ids of the known bugs that this test finds. */
  readonly bugs?: readonly string[];
  readonly expectedCoverage?: readonly string[];
  /** Adds the test's steps to the script. They must end before the run does. */
  readonly write: (script: LabScript) => void;
}

export function labScenario(test: LabTest): Scenario {
  const { name, title, summary, description, durationMicros, bugs = [], expectedCoverage = [] } = test;
  const cluster = labCluster(test.servers);
  return defineScenario({
    ...cluster,
    name,
    description: `${summary}\nMIT 6.5840, ${title}. ${description}`,
    duration: durationMicros,
    bugs: raftZoo.filter(({ id }) => bugs.includes(id)).map(withAgreement),
    rules: { expectedCoverage },
    faults: { ...cluster.faults, draw: (streams) => drawScript(test, streams.stream('script')) },
  });
}

/** Also expects `AGREEMENT`, because a bug that stalls the cluster fails that check before any Raft deadline. */
function withAgreement(bug: PlantedRaftBug): PlantedRaftBug {
  return { ...bug, expectedProperties: [...bug.expectedProperties, AGREEMENT] };
}

function drawScript(test: LabTest, random: RandomStream): Plan<LabSettings> & { readonly requiresFaults: true } {
  const script = new LabScript(test.servers, random);
  script.waitBetween(900 * MILLISECOND, 1_000 * MILLISECOND);
  test.write(script);
  const { raft, client, ...others } = test.settings ?? {};
  const base: RaftSettings = {
    ...BASE,
    ...others,
    raft: { ...BASE.raft, ...raft, clusterSize: test.servers },
    client: { ...BASE.client, ...client },
  };
  return {
    settings: {
      ...script.settings(base, test.durationMicros),
      maxLogEntries: test.maxLogEntries ?? null,
      maxSnapshotChars: test.maxSnapshotChars ?? null,
    },
    faults: script.faults,
    requiresFaults: true,
  };
}
