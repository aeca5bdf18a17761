/** The failure file schema. Unknown fields are errors, because ignoring a misspelled field would change the run. */
import {
  faultKindsOf,
  findFaultDefinition,
  HARMS,
  ROUND_KINDS,
  SURVIVORS,
  ScenarioError,
  type Failure,
  type Scenario,
} from '@barksim/sim-core';
import { faultSchema, INTERVENTIONS } from '@barksim/sim-core/internal';
import {
  anything,
  byValue,
  count,
  fields,
  findProblem,
  fingerprint,
  listOf,
  matching,
  oneOf,
  orNull,
  recordOf,
  text,
  textOrNull,
  trueOrFalse,
} from '@barksim/sim-core/schema';

const fact = fields({ type: text }, {}, anything);

const violation = fields(
  { property: text, expected: text, seen: text, eventIndex: count, atMicros: count, nodes: listOf(text) },
  { harm: oneOf(Object.keys(HARMS)), title: text, evidence: count, about: listOf(fact) },
);

const focus = fields({ eventIndex: count, node: text }, { handler: text, place: fields({ file: text, line: count }) });
const abbreviations = listOf(fields({ long: text, short: text }));
const parts = fields({ text }, { node: text, remarks: listOf(text), importance: anything, abbreviations });
const story = fields(
  {
    lines: listOf(
      fields({ eventIndex: count, atMicros: count, text }, { isMarked: anything, isWhole: anything, parts }),
    ),
    nodes: listOf(fields({ name: text, text })),
  },
  { overlap: listOf(text), disk: listOf(text), assumptions: listOf(text), focus, traceBack: text, rival: focus },
);

const nodeNumbers = listOf(count);
const core = fields({ members: nodeNumbers, clients: nodeNumbers });
const liveness = fields({
  atMicros: count,
  boundMicros: count,
  core: orNull(core),
});

/** Triggers and the faults they produce are validated later, by the engine. */
const objects = listOf(fields({}, {}, anything));

const rounds = fields(
  {
    nodes: listOf(count),
    kinds: listOf(oneOf(ROUND_KINDS)),
    timeoutMicros: count,
    fromMicros: count,
    untilMicros: count,
    style: count,
  },
  { count, variant: count, firstNode: count, survives: oneOf(SURVIVORS), repeats: objects },
);

const planFields = {
  triggers: objects,
  drawn: fields({ faults: objects, triggers: objects }, { rounds }),
  clientMix: fields({ readPpm: count, burstLength: count, onlyAppends: trueOrFalse }),
  onlyHarm: trueOrFalse,
  nodeCounts: anything,
  faultsEndMicros: count,
  focus: text,
  sharedSeed: text,
  drawsNoFaults: trueOrFalse,
  busyRoutes: listOf(text),
  isExplored: trueOrFalse,
  liveness,
  interventions: INTERVENTIONS,
  reseed: fields({ atMicros: count, seed: text }),
  inputs: listOf(fields({ node: text, atMicros: count, timer: anything })),
  schedule: listOf(listOf(anything)),
  serverRecordings: recordOf(text),
};

/** Accepts unknown fault kinds, which may come from the scenario's extension. `checkPlan` validates them later. */
const anyFault = byValue((fault) => {
  const isAdded = typeof fault?.kind === 'string' && findFaultDefinition(fault.kind) === undefined;
  return isAdded ? fields({ at: count }, {}, anything) : faultSchema(faultKindsOf({}));
});

/** The hash is validated strictly because reports include it in a shell command. */
const commitHash = matching(/^[\da-f]{40,64}$/, 'a commit hash, 40 to 64 hexadecimal digits');

export const COMMIT = fields({ hash: commitHash, isDirty: trueOrFalse });

export const FAILURE_FILE = fields(
  {
    format: text,
    version: count,
    scenario: text,
    seed: text,
    options: fields({ untilMicros: count, bug: textOrNull, strict: trueOrFalse }),
    nodeNames: listOf(text),
    plan: fields({ settings: anything, faults: listOf(anyFault) }, planFields, anything),
    violation,
    events: count,
    simulatedMicros: count,
    fingerprint,
  },
  {
    engine: text,
    ruleSeed: text,
    failingSeed: fields({ seed: text }, { untilMicros: count, liveness: trueOrFalse, onlyHarm: trueOrFalse }),
    commit: COMMIT,
    foundIn: fields({ events: count }, { maxEvents: count, isTimedOut: trueOrFalse, isInterrupted: trueOrFalse }),
    isCheckListed: trueOrFalse,
    recordingsWithCredentials: listOf(text),
    withheldRecordings: listOf(text),
    lastEvents: anything,
    starvation: anything,
    story,
  },
);

/** Throws ScenarioError if the failure's plan has a field or fault that isn't valid for this scenario. */
export function checkPlan(scenario: Scenario, { plan }: Failure): void {
  const faults = listOf(faultSchema(faultKindsOf(scenario)));
  const schema = fields({ settings: anything, faults }, { ...planFields, ...scenario.extension?.planFields });
  const problem = findProblem(plan, schema, { root: 'plan' });
  if (problem !== undefined) throw new ScenarioError(problem, undefined);
}
