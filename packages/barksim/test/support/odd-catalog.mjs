/** Faulty scenarios, to test how the command line reports them. */
import fs from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { findScenario as findReal } from '@barksim/scenarios';

/** Writes a file when the first worker thread starts, if the test asks for it. */
if (!isMainThread && process.env['TELL_START'] === '1') fs.writeFileSync('started', '');

const steady = findReal('raft/steady');

/** Nondeterministic: a module variable keeps state between runs. */
let leaked = 0;
const leaky = {
  ...steady,
  name: 'odd/leaky',
  build(plan, bug) {
    const spec = steady.build(plan, bug);
    leaked += 1;
    return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, clock: { driftPpm: leaked * 10_000 } })) };
  },
};

/** Nondeterministic: each boot draws more random numbers than the one before. */
let boots = 0;
const drifting = {
  ...steady,
  name: 'odd/drifting',
  build(plan, bug) {
    const spec = steady.build(plan, bug);
    const nodes = spec.nodes.map((node) => ({
      ...node,
      program: {
        ...node.program,
        start(host, options) {
          boots += 1;
          for (let draw = 0; draw < boots; draw++) host.random.next();
          return node.program.start(host, options);
        },
      },
    }));
    return { ...spec, nodes };
  },
};

/** Nondeterministic: depends on the time zone in which the module was loaded. */
const offsetMinutes = Math.abs(new Date(0).getTimezoneOffset());
const local = {
  ...steady,
  name: 'odd/local',
  build(plan, bug) {
    const spec = steady.build(plan, bug);
    return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, clock: { driftPpm: offsetMinutes } })) };
  },
};

const broken = {
  ...steady,
  name: 'odd/broken',
  build() {
    throw new RangeError('a cluster of size 0');
  },
};

const undecided = {
  ...steady,
  name: 'odd/undecided',
  bugs: [],
  build(plan) {
    return {
      ...steady.build(plan),
      observer: (_view, report) => ({
        afterEvent() {},
        atTheEnd: () => report.inconclusive('odd/fair', 'the search ran out of its budget'),
        save: () => null,
        load() {},
      }),
    };
  },
};

/** Taken now, because a campaign forbids the functions of `fs` during a run. */
const { writeFileSync } = fs;

/** Writes a file, then never ends. */
const endless = {
  ...steady,
  name: 'odd/endless',
  build() {
    writeFileSync('begun', '');
    for (;;);
  },
};

const stalls = isMainThread && process.env['STALLS'] === '1';

/** If the test asks for it, a node that boots in the main thread writes a file, then never ends. */
const stalling = {
  ...steady,
  name: 'odd/stalling',
  build(plan, bug) {
    const spec = steady.build(plan, bug);
    const start = () => endless.build();
    return stalls
      ? { ...spec, nodes: spec.nodes.map((node) => ({ ...node, program: { ...node.program, start } })) }
      : spec;
  },
};

/** Never ends, and has no side effects. */
const spinning = {
  ...steady,
  name: 'odd/spinning',
  build() {
    for (;;);
  },
};

/** Has a bug that violates another property than the expected one. */
const swarm = {
  ...steady,
  name: 'odd/swarm',
  bugs: steady.bugs.filter(({ id }) => id === 'E3').map((bug) => ({ ...bug, expectedProperties: ['odd/never'] })),
};

export const scenarios = [leaky, drifting, local, broken, undecided, endless, stalling, spinning, swarm];

export function findScenario(name) {
  return scenarios.find((scenario) => scenario.name === name);
}
