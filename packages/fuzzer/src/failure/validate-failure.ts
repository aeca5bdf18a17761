/**
 * Validates the fields of a failure file. Unknown fields are errors too: ignoring a misspelled field would change the
 * run.
 */
import { faultProblem, interventionProblem } from '@barksim/sim-core';
import {
  anything,
  count,
  fact,
  fields,
  fingerprint,
  listOf,
  recordOf,
  text,
  textOrNull,
  trueOrFalse,
} from './checks.ts';

const violation = fields(
  { property: text, expected: text, seen: text, eventIndex: count, atMicros: count, nodes: listOf(text) },
  { title: text, evidence: count, about: listOf(fact) },
);

const traceLine = fields(
  { i: count, atMicros: count, kind: text },
  { node: text, from: text, to: text, type: text, data: anything, fact },
);

const story = fields({
  lines: listOf(fields({ eventIndex: count, atMicros: count, text })),
  nodes: listOf(fields({ name: text, text })),
});

const nodeNumbers = listOf(count);
const core = fields({ members: nodeNumbers, clients: nodeNumbers });
const liveness = fields({
  atMicros: count,
  boundMicros: count,
  core: (value, where) => (value === null ? undefined : core(value, where)),
});

const step = fields({ name: text, number: count, client: count, atMicros: count, seed: count });
const workload = fields({ ports: anything, stepLimitMicros: count, steps: listOf(step) });

const failure = fields(
  {
    format: text,
    version: count,
    scenario: text,
    seed: text,
    options: fields({ untilMicros: count, bug: textOrNull, strict: trueOrFalse }),
    nodeNames: listOf(text),
    plan: fields(
      { settings: anything, faults: listOf(faultProblem) },
      {
        nodeCounts: anything,
        faultsEndMicros: count,
        workload,
        focus: text,
        usualCalls: recordOf(count),
        usualRoutes: recordOf(listOf(text)),
        drawsNoFaults: trueOrFalse,
        isExplored: trueOrFalse,
        liveness,
        interventions: listOf(interventionProblem),
        reseed: fields({ atMicros: count, seed: text }),
        inputs: listOf(fields({ node: text, atMicros: count, timer: anything })),
        schedule: listOf(listOf(anything)),
        tapes: recordOf(text),
      },
    ),
    violation,
    events: count,
    simulatedMicros: count,
    fingerprint,
    lastEvents: listOf(traceLine),
  },
  {
    failingSeed: fields({ seed: text }, { untilMicros: count, liveness: trueOrFalse }),
    foundIn: fields({ events: count }, { maxEvents: count, isTimedOut: trueOrFalse }),
    tapesWithCredentials: listOf(text),
    starvation: anything,
    story,
  },
);

/** Returns an error message that follows the name of the file, or undefined if the content is valid. */
export function validateFailure(content: unknown): string | undefined {
  const problem = failure(content, '');
  return problem === undefined ? undefined : `is broken: ${problem}`;
}
