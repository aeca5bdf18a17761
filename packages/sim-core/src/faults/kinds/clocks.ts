/** Clock faults. Each node has a wall clock and a monotonic clock, and a fault can affect either or both. */
import { FROZEN_PPM } from '../../clock/piecewise-clock.ts';
import type { ClockChoice } from '../../clock/sim-clock.ts';
import { NODES_FIELD, type FaultField, type FaultWindow } from '../../values/fault-data.ts';
import { formatDuration, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import type { NodesFault } from '../fault-fields.ts';

export interface WithClock {
  /** The clocks that the fault affects. Default: both. */
  readonly clock?: ClockChoice;
}

const CLOCK_FIELD: FaultField = {
  name: 'clock',
  type: 'choice',
  choices: ['both', 'wall', 'monotonic'],
  default: 'both',
  description: 'which clock is affected',
  details: 'timers use the monotonic clock',
};

/**
 * Adds to a node's normal clock drift. Any time gained or lost persists after the fault ends. A drift of -1,000,000
 * stops the clocks while the program keeps handling messages.
 */
export interface ClockDriftFault extends NodesFault, WithClock {
  readonly kind: 'clock-drift';
  readonly driftPpm: number;
}

const clockDrift: FaultDefinition<ClockDriftFault> = {
  kind: 'clock-drift',
  family: 'clocks',
  summary: 'clocks run fast or slow, or stop, which also affects pending timers',
  source: 'chrony.conf(5): `maxslewrate` is 83,333 ppm; quartz drifts by up to 200 ppm (Spanner, OSDI 2012)',
  fields: [
    NODES_FIELD,
    {
      name: 'driftPpm',
      type: 'signed-ppm',
      min: FROZEN_PPM,
      max: 500_000,
      description: 'change in clock speed',
      details: 'negative: slower; -1000000: stopped, as in an overloaded virtual machine',
    },
    CLOCK_FIELD,
  ],
  inWords({ nodes, driftPpm, clock = 'both', until }, namesOf) {
    const clocks = clock === 'both' ? 'clocks' : `${clock} clock`;
    const ending = clock === 'both' ? '' : 's';
    const speed = `${Math.abs(driftPpm) / 10_000}% ${driftPpm < 0 ? 'slower' : 'faster'}`;
    const change = driftPpm === FROZEN_PPM ? `stop${ending}` : `run${ending} ${speed}`;
    return `the ${clocks} on ${namesOf(nodes)} ${change}${until === undefined ? ', permanently' : ''}`;
  },
  takesEffectImmediately: true,
  // Without timers, a node can't send heartbeats or retry.
  impairs: ({ nodes, driftPpm, clock }) => (driftPpm === FROZEN_PPM && clock !== 'wall' ? nodes : []),
  applyToClock(fault, clock) {
    if (fault.driftPpm === FROZEN_PPM) clock.addFreeze(fault.clock ?? 'both');
    else clock.addDrift(fault.driftPpm, fault.clock ?? 'both');
  },
};

/** Adds noise to clock readings (see `ClockJitter`). Monotonic clocks never go backward, and timers are unaffected. */
export interface ClockJitterFault extends NodesFault, WithClock {
  readonly kind: 'clock-jitter';
  readonly amplitudeMicros: Micros;
  /** How often the clock's error takes a new random value, in microseconds. Default: 1,000. */
  readonly intervalMicros?: Micros;
}

const DEFAULT_INTERVAL: Micros = 1_000;

const clockJitter: FaultDefinition<ClockJitterFault> = {
  kind: 'clock-jitter',
  family: 'clocks',
  summary: 'clock readings have a bounded error that varies over time',
  source: 'time stamp counters that differ between processors, and noisy time servers (RFC 5905, section 4: jitter)',
  fields: [
    NODES_FIELD,
    { name: 'amplitudeMicros', type: 'micros', max: 10_000_000, description: 'maximum error' },
    {
      name: 'intervalMicros',
      type: 'micros',
      min: 1,
      max: 100_000_000,
      default: DEFAULT_INTERVAL,
      description: 'time between random changes in the error',
      details: 'for a monotonic clock, raised to at least twice `amplitudeMicros` so that time never goes backward',
    },
    CLOCK_FIELD,
  ],
  takesEffectImmediately: true,
  applyToClock(fault, clock, node, world) {
    const key = (): number => world.streams.stream(`clock-jitter/${node.name}`).next();
    clock.addJitter(fault.amplitudeMicros, fault.intervalMicros ?? DEFAULT_INTERVAL, fault.clock ?? 'both', key);
  },
};

export interface ClockStepFault extends NodesFault {
  readonly kind: 'clock-step';
  readonly stepMicros: Micros;
}

/** The largest allowed clock jump. It keeps readings below 2^53, so that they stay exact. */
const CENTURY: Micros = 3_155_760_000_000_000;

/**
 * Returns how far random faults may have set back a wall clock at this time. A state machine's starts at 0, and no real
 * clock shows a negative time. Half is left for drift.
 */
export function maxSetbackAt(atMicros: Micros): Micros {
  return Math.floor(atMicros / 2);
}

const clockStep: FaultDefinition<ClockStepFault> = {
  kind: 'clock-step',
  family: 'clocks',
  summary: 'wall clocks jump forward or back, and stay off by that much until the fault ends',
  source: 'ntpd steps a clock that is off by more than 128 ms (RFC 5905, section 11.3); leap seconds',
  fields: [
    NODES_FIELD,
    {
      name: 'stepMicros',
      type: 'signed-micros',
      min: -CENTURY,
      max: CENTURY,
      description: 'size of the jump',
      details: 'negative: backward',
    },
  ],
  takesEffectImmediately: true,
  inWords({ nodes, stepMicros }, namesOf) {
    const direction = stepMicros < 0 ? 'back' : 'forward';
    return `the wall clock on ${namesOf(nodes)} is set ${direction} by ${formatDuration(Math.abs(stepMicros))}`;
  },
  applyToClock(fault, clock) {
    clock.addWallStep(fault.stepMicros);
  },
};

/** Restarts the monotonic clock whenever a node boots after a power loss, as Linux does with `CLOCK_MONOTONIC`. */
export interface ClockResetFault extends NodesFault {
  readonly kind: 'clock-reset';
}

const clockReset: FaultDefinition<ClockResetFault> = {
  kind: 'clock-reset',
  family: 'clocks',
  summary: 'monotonic clocks start over when their machines reboot after a power loss',
  source: 'clock_gettime(2): on Linux, `CLOCK_MONOTONIC` counts from the last boot',
  fields: [NODES_FIELD],
  inWords: ({ nodes }, namesOf) => `the monotonic clock on ${namesOf(nodes)} will start over at each reboot`,
  applyToClock(_fault, clock) {
    clock.resetsAtBoot = true;
  },
};

export interface StartDateFault extends FaultWindow {
  readonly kind: 'start-date';
  readonly dateMillis: number;
  readonly reason?: string;
}

/** The year 2200. Much later dates can't be represented exactly in microseconds. */
export const LATEST_START_MILLIS = 7_258_118_400_000;

/**
 * Sets the date on which a run starts. The scenario applies the date itself, because nodes boot before any fault
 * begins. It is modeled as a fault so that reports show it and the shrinker can remove it.
 */
const startDate: FaultDefinition<StartDateFault> = {
  kind: 'start-date',
  family: 'clocks',
  summary: 'the run starts shortly before midnight, the end of a month or year, or a daylight saving time change',
  source: 'Microsoft Azure on February 29, 2012; node-cron #509 (a job stops at a daylight saving time change)',
  fields: [
    {
      name: 'dateMillis',
      type: 'count',
      max: LATEST_START_MILLIS,
      description: 'the date that processes see at the start of the run, in milliseconds since 1970',
    },
    { name: 'reason', type: 'text', default: null, description: 'what is special about the date, for reports' },
  ],
  needs: 'dates',
  inWords({ dateMillis, reason }) {
    // oxlint-disable-next-line no-restricted-globals -- only formats a date
    const date = new Date(dateMillis).toISOString();
    return `the run starts at ${date}${reason === undefined ? '' : `, ${reason}`}`;
  },
  begin: (_fault, _nodes, world) => world.results.tally.sometimes('effect/start-date'),
};

export const CLOCK_KINDS = [clockDrift, clockJitter, clockStep, clockReset, startDate];
