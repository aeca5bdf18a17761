/** Clock faults. Each node has a wall clock and a monotonic clock, and a fault can affect either or both. */
import type { ClockChoice } from '../../clock/sim-clock.ts';
import { NODES_FIELD, type FaultField, type FaultWindow } from '../../values/fault-data.ts';
import { formatDuration, SECOND, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { choice, type NodesFault } from '../fault-fields.ts';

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

/** Adds to a node's normal clock drift. Any time gained or lost persists after the fault ends. */
export interface ClockDriftFault extends NodesFault, WithClock {
  readonly kind: 'clock-drift';
  readonly driftPpm: number;
}

const clockDrift: FaultDefinition<ClockDriftFault> = {
  kind: 'clock-drift',
  family: 'clocks',
  summary: 'clocks run fast or slow, which also affects pending timers',
  source: 'Jepsen: clock-skew nemesis; quartz drifts by up to 200 parts per million (Spanner, OSDI 2012)',
  fields: [
    NODES_FIELD,
    {
      name: 'driftPpm',
      type: 'signed-ppm',
      min: -500_000,
      max: 500_000,
      description: 'change in clock speed',
      details: 'negative: slower',
    },
    CLOCK_FIELD,
  ],
  inWords({ nodes, driftPpm, clock = 'both', until }, namesOf) {
    const speed = `${Math.abs(driftPpm) / 10_000}% ${driftPpm < 0 ? 'slower' : 'faster'}`;
    const clocks = clock === 'both' ? 'clocks' : `${clock} clock`;
    const end = until === undefined ? ', permanently' : '';
    return `the ${clocks} on ${namesOf(nodes)} ${clock === 'both' ? 'run' : 'runs'} ${speed}${end}`;
  },
  takesEffectImmediately: true,
  applyToClock(fault, clock) {
    clock.addDrift(fault.driftPpm, fault.clock ?? 'both');
  },
};

/** Stops clocks while programs keep handling messages. The clocks don't catch up when the fault ends. */
export interface ClockFreezeFault extends NodesFault, WithClock {
  readonly kind: 'clock-freeze';
}

const clockFreeze: FaultDefinition<ClockFreezeFault> = {
  kind: 'clock-freeze',
  family: 'clocks',
  summary: "clocks stop, and timers don't fire while the monotonic clock is frozen",
  source: 'VM clocks that stop during host overload or migration (VMware, Timekeeping in Virtual Machines)',
  fields: [NODES_FIELD, CLOCK_FIELD],
  takesEffectImmediately: true,
  // Without timers, a node can't send heartbeats or retry.
  impairs: ({ nodes, clock }) => (clock === 'wall' ? [] : nodes),
  applyToClock(fault, clock) {
    clock.addFreeze(fault.clock ?? 'both');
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

const clockStep: FaultDefinition<ClockStepFault> = {
  kind: 'clock-step',
  family: 'clocks',
  summary: 'wall clocks jump, then jump back when the fault ends',
  source: 'Jepsen: clock bumps; time servers that correct a clock in a single step',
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
  applyToClock(fault, clock) {
    clock.addWallStep(fault.stepMicros);
  },
};

/** Makes wall clocks jump. Unlike `clock-step`, it's generated without an end time, so the clocks don't jump back. */
export interface ClockCorrectionFault extends NodesFault {
  readonly kind: 'clock-correction';
  readonly stepMicros: Micros;
}

const clockCorrection: FaultDefinition<ClockCorrectionFault> = {
  kind: 'clock-correction',
  family: 'clocks',
  summary: 'wall clocks jump forward or back, and keep the new time',
  source: 'ntpd steps a clock that is off by more than 128 ms (RFC 5905, section 11.3)',
  fields: clockStep.fields,
  needs: 'dates',
  takesEffectImmediately: true,
  inWords({ nodes, stepMicros }, namesOf) {
    const direction = stepMicros < 0 ? 'back' : 'forward';
    return `the wall clock on ${namesOf(nodes)} is set ${direction} by ${formatDuration(Math.abs(stepMicros))}`;
  },
  applyToClock: (fault, clock) => clock.addWallStep(fault.stepMicros),
};

/** Adjusts wall clocks gradually, as time daemons do to avoid a jump. The clocks jump back when the fault ends. */
export interface ClockSlewFault extends NodesFault {
  readonly kind: 'clock-slew';
  readonly slewMicros: Micros;
  /** How fast the clock is adjusted, in parts per million. Default: 500. */
  readonly ratePpm?: number;
}

/** The maximum slew rate of adjtime and ntpd. */
const DEFAULT_RATE_PPM = 500;

const clockSlew: FaultDefinition<ClockSlewFault> = {
  kind: 'clock-slew',
  family: 'clocks',
  summary: 'wall clocks gradually gain or lose a set amount of time',
  source: 'ntpd, adjtime(3): 500 parts per million; chronyd: up to 100,000 (maxslewrate)',
  fields: [
    NODES_FIELD,
    {
      name: 'slewMicros',
      type: 'signed-micros',
      min: -3_600_000_000,
      max: 3_600_000_000,
      description: 'total time that the wall clocks gain',
      details: 'negative: they lose time',
    },
    { name: 'ratePpm', type: 'ppm', min: 1, max: 500_000, default: DEFAULT_RATE_PPM, description: 'slew rate' },
  ],
  takesEffectImmediately: true,
  inWords({ nodes, slewMicros }, namesOf) {
    const isSlow = slewMicros < 0;
    const change = `gradually ${isSlow ? 'loses' : 'gains'} up to ${formatDuration(Math.abs(slewMicros))}`;
    return `the wall clock on ${namesOf(nodes)} ${change}, so timers appear to fire ${isSlow ? 'early' : 'late'}`;
  },
  applyToClock(fault, clock) {
    clock.addWallSlew(fault.at, fault.slewMicros, fault.ratePpm ?? DEFAULT_RATE_PPM);
  },
};

/** Inserts or deletes a leap second. The change is undone when the fault ends. */
export interface LeapSecondFault extends NodesFault {
  readonly kind: 'leap-second';
  /** Whether the clock jumps by a second or is adjusted gradually. Default: repeated. */
  readonly style?: 'repeated' | 'smeared';
  /** Whether the leap second is inserted or deleted. Default: inserted. */
  readonly second?: 'inserted' | 'deleted';
  /** The rate at which a smeared leap second is applied, in parts per million. Default: 12. */
  readonly smearPpm?: number;
}

/** Google smears a leap second over 24 hours, which works out to 11.6 parts per million. */
const DEFAULT_SMEAR_PPM = 12;

const leapSecond: FaultDefinition<LeapSecondFault> = {
  kind: 'leap-second',
  family: 'clocks',
  summary: 'wall clocks repeat or skip a second, either in one step or smeared over time',
  source: "leap seconds in June 2012 (Linux timers) and January 2017 (Cloudflare DNS); Google's leap smear",
  fields: [
    NODES_FIELD,
    choice('style', ['repeated', 'smeared'], 'repeated', 'whether the clocks change in one step or gradually'),
    choice('second', ['inserted', 'deleted'], 'inserted', 'whether the clocks repeat a second or skip it'),
    {
      name: 'smearPpm',
      type: 'ppm',
      min: 1,
      max: 500_000,
      default: DEFAULT_SMEAR_PPM,
      description: 'how much slower smeared clocks run',
      details: 'faster for a deleted second',
    },
  ],
  takesEffectImmediately: true,
  applyToClock(fault, clock) {
    const micros = fault.second === 'deleted' ? SECOND : -SECOND;
    if (fault.style === 'smeared') clock.addWallSlew(fault.at, micros, fault.smearPpm ?? DEFAULT_SMEAR_PPM);
    else clock.addWallStep(micros);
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

export const CLOCK_KINDS = [
  clockDrift,
  clockFreeze,
  clockJitter,
  clockStep,
  clockCorrection,
  clockSlew,
  leapSecond,
  startDate,
];
