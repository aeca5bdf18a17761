/** Tiny scenarios for testing the commands. The `odd/…` scenarios are themselves broken. */
import { always, defineScenario, program } from 'barksim';

/** A counter that ticks ten times. After the third tick, it adds `step` instead of 1. */
const counter = (step) =>
  program({
    start(node) {
      node.after(node.random.int(1_000, 9_000), 'tick');
      return { count: 0, ticks: 0 };
    },
    on: { hello() {} },
    timers: {
      tick(state, node) {
        state.count += state.ticks < 3 ? 1 : step;
        state.ticks += 1;
        node.sendToPeers({ type: 'hello' });
        if (state.ticks < 10) node.after(node.random.int(1_000, 9_000), 'tick');
      },
    },
  });

const countsTicks = always('counts ticks', ({ n }) => n.every(({ state }) => state.count === state.ticks));
const losesNothing = always({ name: 'loses nothing', harm: 'loss' }, ({ n }) =>
  n.every(({ state }) => state.count >= 0),
);
const shared = {
  duration: '200ms',
  nodes: { n: [2, counter(1)] },
  faults: [],
  bugs: { skips: { n: counter(2) }, falls: { n: counter(-1) } },
};

export const ticks = defineScenario({ ...shared, name: 'ticks', checks: [countsTicks] });

/** Both bugs break the rule, but only `falls` goes on to do harm. */
export const harm = defineScenario({ ...shared, name: 'harm', checks: [countsTicks, losesNothing] });

/**
 * Returns a copy of `ticks` with the fields from `change` merged into each node.
 *
 * @returns {typeof ticks}
 */
export function withChangedNodes(name, change) {
  const build = (plan, bug) => {
    const spec = ticks.build(plan, bug);
    return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, ...change(node) })) };
  };
  return { ...ticks, name, build };
}

/** Nondeterministic: a module variable keeps state between runs. */
let leaked = 0;
export const leaky = withChangedNodes('odd/leaky', () => ({ clock: { driftPpm: (leaked += 1_000) } }));

/** Nondeterministic: each boot draws more random numbers than the one before. */
let boots = 0;
export const drifting = withChangedNodes('odd/drifting', (node) => ({
  program: {
    ...node.program,
    start(host, options) {
      boots += 1;
      for (let draw = 0; draw < boots; draw += 1) host.random.next();
      return node.program.start(host, options);
    },
  },
}));

/** Nondeterministic: depends on the time zone in which the module was loaded. */
const offsetMinutes = Math.abs(new Date(0).getTimezoneOffset());
export const local = withChangedNodes('odd/local', () => ({ clock: { driftPpm: 100 * offsetMinutes } }));

export const throwing = withChangedNodes('odd/throwing', () => {
  throw new RangeError('a cluster of size 0');
});

/** Imitates a crash inside barksim, whose stack trace contains no user code. */
export const broken = withChangedNodes('odd/broken', () => {
  const error = new RangeError('a cluster of size 0');
  throw Object.assign(error, { stack: error.stack?.replaceAll(/\n.*tiny\.sim.*/g, '') });
});

/** @type {typeof ticks} */
export const undecided = {
  ...ticks,
  name: 'odd/undecided',
  build: (plan) => ({
    ...ticks.build(plan),
    observer: (_view, report) => ({
      afterEvent() {},
      atTheEnd: () => report.inconclusive('odd/fair', 'the search ran out of its budget'),
      save: () => null,
      load() {},
    }),
  }),
};

/** @type {typeof ticks} */
export const spinning = {
  ...ticks,
  name: 'odd/spinning',
  build() {
    for (;;);
  },
};

/** A scenario whose bugs violate a different property than they declare. */
/** @type {typeof ticks} */
export const surprising = {
  ...ticks,
  name: 'odd/surprising',
  bugs: ticks.bugs.map((bug) => ({ ...bug, expectedProperties: ['odd/never'] })),
};
