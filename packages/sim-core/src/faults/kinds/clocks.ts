/** Faults of clocks. Each node has a wall clock and a monotonic clock, and a fault affects one or both. */
import type { ClockChoice } from '../../clock/sim-clock.ts';
import { NODES_FIELD, type FaultField, type FaultWindow } from '../../values/fault-data.ts';
import { formatDuration, formatMicros, SECOND, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { choice, type NodesFault } from '../fault-fields.ts';

export interface WithClock {
  /** Default: both. */
  readonly clock?: ClockChoice;
}

const CLOCK_FIELD: FaultField = {
  name: 'clock',
  type: 'choice',
  choices: ['both', 'wall', 'monotonic'],
  default: 'both',
  description: 'affected clock of each node',
  details: 'timers use the monotonic clock',
};

/** Adds to the node's own drift. The time gained or lost remains after the fault. */
export interface ClockDriftFault extends NodesFault, WithClock {
  readonly kind: 'clock-drift';
  readonly driftPpm: number;
}

const clockDrift: FaultDefinition<ClockDriftFault> = {
  kind: 'clock-drift',
  family: 'clocks',
  summary: 'clocks run fast or slow, and pending timers with them',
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
    const speed = `${Math.abs(driftPpm) / 10_000} % ${driftPpm < 0 ? 'slower' : 'faster'}`;
    const clocks = clock === 'both' ? 'clocks' : `${clock} clock`;
    const end = until === undefined ? 'permanently' : `until ${formatMicros(until)}`;
    return `the ${clocks} of ${namesOf(nodes)} ${clock === 'both' ? 'run' : 'runs'} ${speed}, ${end}`;
  },
  takesEffectImmediately: true,
  applyToClock(fault, clock) {
    clock.addDrift(fault.driftPpm, fault.clock ?? 'both');
  },
};

/** Programs keep running and handle messages. After the fault, the clocks stay behind. */
export interface ClockFreezeFault extends NodesFault, WithClock {
  readonly kind: 'clock-freeze';
}

const clockFreeze: FaultDefinition<ClockFreezeFault> = {
  kind: 'clock-freeze',
  family: 'clocks',
  summary: 'clocks stand still; timers do not fire while the monotonic clock is frozen',
  source:
    'virtual machines whose clock source stops under a busy or migrated host (VMware, Timekeeping in Virtual Machines)',
  fields: [NODES_FIELD, CLOCK_FIELD],
  takesEffectImmediately: true,
  // Without timers, a node sends no heartbeats and retries nothing.
  impairs: ({ nodes, clock }) => (clock === 'wall' ? [] : nodes),
  applyToClock(fault, clock) {
    clock.addFreeze(fault.clock ?? 'both');
  },
};

/** See `ClockJitter` for the model. A monotonic clock never runs backward, and timers are not affected. */
export interface ClockJitterFault extends NodesFault, WithClock {
  readonly kind: 'clock-jitter';
  readonly amplitudeMicros: Micros;
  /** Default: 1,000. */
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
      description: 'time from one random error to the next',
      details: 'at least twice the amplitude for a monotonic clock',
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

/** Keeps clock readings below 2^53, so that they stay exact. */
const CENTURY: Micros = 3_155_760_000_000_000;

const clockStep: FaultDefinition<ClockStepFault> = {
  kind: 'clock-step',
  family: 'clocks',
  summary: 'wall clocks jump, and jump back at the end',
  source: 'Jepsen: clock bumps; a time server that corrects a clock at once',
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

/** A `clock-step` that swarms draw without an end. */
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
  inWords: ({ nodes, stepMicros }, namesOf) =>
    `the wall clock of ${namesOf(nodes)} is set ${stepMicros < 0 ? 'back' : 'forward'} by ${formatDuration(Math.abs(stepMicros))}`,
  applyToClock: (fault, clock) => clock.addWallStep(fault.stepMicros),
};

/** A time daemon corrects clocks in this way where a step would do harm. At the end, the clocks jump back. */
export interface ClockSlewFault extends NodesFault {
  readonly kind: 'clock-slew';
  readonly slewMicros: Micros;
  /** Default: 500. */
  readonly ratePpm?: number;
}

/** The limit of adjtime and ntpd. */
const DEFAULT_RATE_PPM = 500;

const clockSlew: FaultDefinition<ClockSlewFault> = {
  kind: 'clock-slew',
  family: 'clocks',
  summary: 'wall clocks gain or lose time gradually, up to a total',
  source: 'ntpd, adjtime(3): 500 parts per million; chronyd: up to 100,000 (maxslewrate)',
  fields: [
    NODES_FIELD,
    {
      name: 'slewMicros',
      type: 'signed-micros',
      min: -3_600_000_000,
      max: 3_600_000_000,
      description: 'total time that the wall clocks gain',
      details: 'negative: lose',
    },
    { name: 'ratePpm', type: 'ppm', min: 1, max: 500_000, default: DEFAULT_RATE_PPM, description: 'rate of the slew' },
  ],
  takesEffectImmediately: true,
  inWords: ({ nodes, slewMicros }, namesOf) =>
    `the wall clock of ${namesOf(nodes)} runs ${slewMicros < 0 ? 'slow' : 'fast'} by up to ${formatDuration(Math.abs(slewMicros))} in all, so timers are ${slewMicros < 0 ? 'early' : 'late'} by the date`,
  applyToClock(fault, clock) {
    clock.addWallSlew(fault.at, fault.slewMicros, fault.ratePpm ?? DEFAULT_RATE_PPM);
  },
};

/** At the end, the wall clocks return to the time without the leap second. */
export interface LeapSecondFault extends NodesFault {
  readonly kind: 'leap-second';
  /** Default: repeated. */
  readonly style?: 'repeated' | 'smeared';
  /** Default: inserted. */
  readonly second?: 'inserted' | 'deleted';
  /** Default: 12. */
  readonly smearPpm?: number;
}

/** Google's smear takes 24 hours: 11.6 parts per million. */
const DEFAULT_SMEAR_PPM = 12;

const leapSecond: FaultDefinition<LeapSecondFault> = {
  kind: 'leap-second',
  family: 'clocks',
  summary: 'wall clocks repeat or skip a second, in one step or smeared',
  source:
    'leap seconds of June 2012 (Linux timers) and January 2017 (Cloudflare DNS: time ran backwards); Google: leap smear',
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

/** The year 2200. Later dates have no exact number of microseconds. */
export const LATEST_START_MILLIS = 7_258_118_400_000;

/**
 * Chooses the date at which a run starts. Nodes boot before the first fault, so the scenario reads the date from the plan
 * when it builds them. As a fault, the date is part of stories and failure files, and the shrinker can remove it.
 */
const startDate: FaultDefinition<StartDateFault> = {
  kind: 'start-date',
  family: 'clocks',
  summary: 'the run starts shortly before midnight, the end of a month or a year, or a change of summer time',
  source: 'Microsoft Azure on February 29, 2012; node-cron #509 (a job stops at a change of summer time)',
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
    // oxlint-disable-next-line no-restricted-globals -- reads no clock
    const date = new Date(dateMillis).toISOString();
    return `the run starts at ${date}${reason === undefined ? '' : `, ${reason}`}`;
  },
  begin: (_fault, _nodes, world) => world.sometimes('effect/start-date'),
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
