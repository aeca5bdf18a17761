/** A scenario that replays the inputs recorded by `barkfs up --capture` and checks the BarkFS safety properties. */
import { defineScenario, group, observer, SECOND, type Scenario } from '@barksim/authoring';
import type { Plan } from '@barksim/authoring/protocols';
import {
  gatewayProgram,
  makeBarkfsOptions,
  type FileOperation,
  type GatewayInput,
  type MasterOptions,
} from '@barksim/barkfs-nodes/barkfs';
import { DEFAULT_RAFT_OPTIONS } from '@barksim/barkfs-nodes/raft';
import { chunkServerNarrator } from './narrators/chunk-server-narrator.ts';
import { masterNarrator } from './narrators/master-narrator.ts';
import { fileClientNarrator } from './narrators/words.ts';
import { makeBarkfsPrograms } from './programs.ts';
import { barkfsObserver } from './properties/barkfs-observer.ts';
import { barkfsZoo } from './zoo/index.ts';

interface CapturedSettings {
  /** Node names, in order: masters, chunk servers, then gateways. */
  readonly names: readonly string[];
  readonly options: MasterOptions;
}

const SAMPLE_OPERATIONS: readonly FileOperation[] = [
  { f: 'create', path: '/a' },
  { f: 'write', path: '/a', offset: 0, data: 'woof' },
  { f: 'read', path: '/a', offset: 0, length: 4 },
];

const { master, chunkServer } = makeBarkfsPrograms();

export const barkfsCaptured: Scenario = defineScenario({
  name: 'barkfs/captured',
  description:
    "a real cluster's nodes, for replaying `barkfs up --capture`\n" +
    "The capture supplies the nodes, their options, the gateways' operations and any process kills. All of the " +
    "swarm's safety properties are checked. Without a capture, a gateway writes a file and reads it back.",
  duration: 4 * SECOND,
  faults: {
    orderedMessages: true,
    until: null,
    draw(): Plan<CapturedSettings> {
      const barkfs = makeBarkfsOptions({ masters: [0], chunkServers: [1, 2, 3] });
      const options = { ...DEFAULT_RAFT_OPTIONS, clusterSize: 1, barkfs };
      const inputs = SAMPLE_OPERATIONS.map((operation, position) => {
        const timer: GatewayInput = { type: 'start-operation', operation };
        return { node: 'g1', atMicros: (position + 1) * SECOND, timer };
      });
      return { settings: { names: ['m1', 'cs1', 'cs2', 'cs3', 'g1'], options }, faults: [], inputs };
    },
  },
  // Client bugs don't apply to gateways, so only the masters and chunk servers are replaced.
  bugs: barkfsZoo.map((bug) => ({ ...bug, programs: () => ({ m: bug.programs().m, cs: bug.programs().cs }) })),
  rules: { expectedCoverage: ['barkfs/lease-granted'] },
  nodes({ names, options }) {
    const { barkfs } = options;
    const namesOf = (nodes: readonly number[]): string[] => nodes.map((node) => names[node]!);
    const gateways = names.slice(barkfs.masters.length + barkfs.chunkServers.length);
    return {
      m: group(master, { names: namesOf(barkfs.masters), options, narrator: masterNarrator }),
      cs: group(chunkServer, { names: namesOf(barkfs.chunkServers), options: barkfs, narrator: chunkServerNarrator }),
      g: group(gatewayProgram, { names: gateways, options: barkfs, narrator: fileClientNarrator }),
    };
  },
  // The network and disks are faster than real ones, so an operation finishes before any input that depended on it.
  network: { delay: { kind: 'uniform', minMicros: 10, maxMicros: 40 } },
  disk: { syncMinMicros: 20, syncMaxMicros: 80 },
  checks: [
    observer((view, report, { settings, faults }) =>
      barkfsObserver(view, report, settings.options.barkfs, { faults, quietFromMicros: null, cancelsOperations: true }),
    ),
  ],
});
