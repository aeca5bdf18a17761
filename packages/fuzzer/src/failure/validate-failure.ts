/**
 * Validates the fields of a failure file. Unknown fields are errors too: ignoring a misspelled field would change the
 * run.
 */
import {
  faultProblem,
  findFaultDefinition,
  HARMS,
  interventionProblem,
  ScenarioError,
  type Failure,
  type Scenario,
  ROUND_KINDS,
} from '@barksim/sim-core';
import { json, type JsonCheck } from '@barksim/sim-core/internal';

const { anything, count, fact, fields, fingerprint, listOf, oneOf, recordOf, text, textOrNull, trueOrFalse } = json;

const violation = fields(
  { property: text, expected: text, seen: text, eventIndex: count, atMicros: count, nodes: listOf(text) },
  { harm: oneOf(Object.keys(HARMS)), title: text, evidence: count, about: listOf(fact) },
);

const traceLine = fields(
  { i: count, atMicros: count, kind: text },
  { node: text, from: text, to: text, type: text, data: anything, fact },
);

const focus = fields({ eventIndex: count, node: text }, { handler: text, place: fields({ file: text, line: count }) });
const story = fields(
  {
    lines: listOf(fields({ eventIndex: count, atMicros: count, text }, { isMarked: anything })),
    nodes: listOf(fields({ name: text, text })),
  },
  { overlap: listOf(text), focus, rival: focus },
);

const nodeNumbers = listOf(count);
const core = fields({ members: nodeNumbers, clients: nodeNumbers });
const liveness = fields({
  atMicros: count,
  boundMicros: count,
  core: (value, where) => (value === null ? undefined : core(value, where)),
});

/** A world checks the fields of triggers, and of the faults that it gets. */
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
  { count, variant: count, firstNode: count, repeats: objects },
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
  interventions: listOf(interventionProblem),
  reseed: fields({ atMicros: count, seed: text }),
  inputs: listOf(fields({ node: text, atMicros: count, timer: anything })),
  schedule: listOf(listOf(anything)),
  serverRecordings: recordOf(text),
};

/** Only the scenario knows the kinds that its extension adds. */
const anyFault: JsonCheck = (value, where) => {
  const { kind } = (value ?? {}) as { readonly kind?: unknown };
  const isAdded = typeof kind === 'string' && findFaultDefinition(kind) === undefined;
  return (isAdded ? fields({ at: count }, {}, anything) : faultProblem)(value, where);
};

/** Reports put it into a command line. */
const commitHash: JsonCheck = (value, where) =>
  typeof value === 'string' && /^[\da-f]{40,64}$/.test(value)
    ? undefined
    : `${where} is not the hash of a commit; expected 40 to 64 hexadecimal digits`;

const failure = fields(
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
    lastEvents: listOf(traceLine),
  },
  {
    ruleSeed: text,
    failingSeed: fields({ seed: text }, { untilMicros: count, liveness: trueOrFalse, onlyHarm: trueOrFalse }),
    commit: fields({ hash: commitHash, isDirty: trueOrFalse }),
    foundIn: fields({ events: count }, { maxEvents: count, isTimedOut: trueOrFalse, isInterrupted: trueOrFalse }),
    isCheckListed: trueOrFalse,
    recordingsWithCredentials: listOf(text),
    withheldRecordings: listOf(text),
    starvation: anything,
    story,
  },
);

/** Returns an error message that follows the name of the file, or undefined if the content is valid. */
export function validateFailure(content: unknown): string | undefined {
  const problem = failure(content, '');
  return problem === undefined ? undefined : `is broken: ${problem}`;
}

/** Throws ScenarioError if the plan of a failure has a field or a fault that is not valid for this scenario. */
export function checkPlan(scenario: Scenario, { plan }: Failure): void {
  const faults = listOf((fault, where) => faultProblem(fault, where, scenario));
  const problem = fields({ settings: anything, faults }, { ...planFields, ...scenario.extension?.planFields })(
    plan,
    'plan',
  );
  if (problem !== undefined) throw new ScenarioError(problem, undefined);
}
