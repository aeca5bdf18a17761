/** A replicated register store, with every kind of disk fault on one replica. */
import { makeRegisterClientProgram, makeReplicaProgram, type RegisterRules } from '@barksim/barkfs-nodes/register';
import type { Scenario } from '@barksim/authoring';
import type { NodeSpec, Plan, WorldSpec } from '@barksim/authoring/faults';
import type { AnyProgram } from '@barksim/authoring/nodes';
import { checkCounts } from '../count-limit.ts';
import { replicaNarrator } from './narrator.ts';
import { registerDeadlines, registerObserver } from './properties.ts';
import { drawSettings, RUN_MICROS, type RegisterSettings } from './settings.ts';
import { registerShrinking } from './simplifications.ts';
import { drawFaults, registerBudget, SWARM_FAULT_KINDS } from './swarm/draw-faults.ts';
import { registerZoo } from './zoo.ts';

interface Programs {
  readonly replica: AnyProgram;
  readonly client: AnyProgram;
}

/** Programs by bug id. Runs share them. */
const made = new Map<string, Programs>();

function programsWith(bugId: string | undefined): Programs {
  const key = bugId ?? '';
  let programs = made.get(key);
  if (programs === undefined) {
    const bug = registerZoo.find(({ id }) => id === bugId);
    if (bugId !== undefined && bug === undefined) {
      throw new Error(`unknown bug '${bugId}': expected one of ${registerZoo.map(({ id }) => id).join(', ')}`);
    }
    const rules: RegisterRules | undefined = bug?.rules;
    programs = { replica: makeReplicaProgram(rules), client: makeRegisterClientProgram(rules) };
    made.set(key, programs);
  }
  return programs;
}

/** Throws if the bug is unknown. */
function build(plan: Plan, bugId?: string): WorldSpec {
  const settings: RegisterSettings = plan.settings;
  checkCounts({ replicaCount: settings.client.replicaCount, clientCount: settings.clientCount });
  const { replica, client } = programsWith(bugId);
  const nodes: NodeSpec[] = [];
  for (let place = 1; place <= settings.client.replicaCount; place += 1)
    nodes.push({ name: `r${place}`, program: replica, options: {}, narrator: replicaNarrator });
  for (let place = 1; place <= settings.clientCount; place += 1)
    nodes.push({ name: `c${place}`, program: client, options: settings.client });
  return {
    nodes,
    network: { defaults: settings.link },
    disk: settings.disk,
    budget: registerBudget(settings),
    observer: registerObserver,
    deadlines: registerDeadlines(settings),
    quietFromMicros: settings.quietFromMicros,
  };
}

export const registerSwarm: Scenario = {
  name: 'register/swarm',
  summary: 'a replicated register store that tolerates one disk with any kind of failure',
  description:
    'Two to four clients read and write registers on three or five replicas. The quorums tolerate one replica that ' +
    'loses acknowledged writes (Attiya, Bar-Noy and Dolev, 1995; Malkhi and Reiter, 1998). The disk of the first ' +
    'replica gets every kind of disk fault. The history must be linearizable, and operations must complete once ' +
    'faults have ended.',
  durationMicros: RUN_MICROS,
  bugs: registerZoo,
  expectedCoverage: [...SWARM_FAULT_KINDS.map((kind) => `fault/${kind}`), 'register/unsound'],
  draw(streams) {
    const settings = drawSettings(streams.stream('plan'));
    return { settings, faults: drawFaults(streams, settings) };
  },
  ...registerShrinking,
  build,
};
