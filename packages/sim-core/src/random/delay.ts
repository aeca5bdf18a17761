/**
 * Delay distributions for links, disks and workers. Each delay is computed from 32 random bits.
 *
 * Logarithms and powers can give different results on different platforms, so the exponential and Pareto quantile
 * functions use 256-step tables with linear interpolation. Both distributions are self-similar, which lets their tails
 * reuse the same tables, shifted or scaled.
 */
import * as s from '../validation/schema.ts';
import type { Micros } from '../values/time.ts';

/** The distribution of a delay. */
export type DelayShape =
  | { readonly kind: 'constant'; readonly micros: Micros }
  /** Uniform between the minimum and maximum, inclusive. */
  | { readonly kind: 'uniform'; readonly minMicros: Micros; readonly maxMicros: Micros }
  /** `minMicros` plus an exponential delay with mean `meanMicros`, limited to `maxMicros`. */
  | {
      readonly kind: 'exponential';
      readonly minMicros: Micros;
      readonly meanMicros: Micros;
      readonly maxMicros: Micros;
    }
  /** Pareto with exponent 2 and minimum `minMicros`, limited to `maxMicros`. The mean is about twice the minimum. */
  | { readonly kind: 'heavy-tailed'; readonly minMicros: Micros; readonly maxMicros: Micros }
  /** Uniform in the fast range, or in the slow range with probability `slowPpm`. */
  | {
      readonly kind: 'bimodal';
      readonly fastMinMicros: Micros;
      readonly fastMaxMicros: Micros;
      readonly slowMinMicros: Micros;
      readonly slowMaxMicros: Micros;
      readonly slowPpm: number;
    };

const STEPS = 256;
const SCALE = 65_536;

/** -ln(1 - i/256), in units of 1/65,536. */
const EXPONENTIAL: readonly number[] = Array.from({ length: STEPS }, (_, i) =>
  Math.round(minusLogOneMinus(i / STEPS) * SCALE),
);
/** ln 256, in units of 1/65,536. The top 1/256 of the distribution is the whole distribution shifted by this. */
const EXPONENTIAL_ROUND = 363_409;

/** Pareto quantiles, (1 - i/256)^(-1/2), in units of 1/65,536. `Math.sqrt` gives the same result everywhere. */
const PARETO: readonly number[] = Array.from({ length: STEPS }, (_, i) => Math.round(SCALE / Math.sqrt(1 - i / STEPS)));
/** The square root of 256. The top 1/256 of the Pareto distribution is the whole distribution scaled by this. */
const PARETO_ROUND = 16;

/** Returns -ln(1 - x), the sum of x^k / k. */
function minusLogOneMinus(x: number): number {
  let sum = 0;
  let power = x;
  // For x = 255/256, this takes about 7,000 terms.
  for (let k = 1; power > 1e-12; k += 1) {
    sum += power / k;
    power *= x;
  }
  return sum;
}

/** Interpolates linearly between `table[index]` and the next entry. `fraction` is in units of 1/65,536. */
function interpolate(table: readonly number[], index: number, fraction: number): number {
  const low = table[index] as number;
  return low + Math.floor((((table[index + 1] as number) - low) * fraction) / SCALE);
}

/** An exponential value with mean 1, in units of 1/65,536. */
export function exponentialQuantile(bits: number): number {
  const index = bits >>> 24;
  if (index < STEPS - 1) return interpolate(EXPONENTIAL, index, (bits >>> 8) & 0xffff);
  // The distribution is memoryless, so the tail is the whole distribution, shifted.
  const rest = (bits >>> 16) & 0xff;
  const within = rest < STEPS - 1 ? interpolate(EXPONENTIAL, rest, bits & 0xffff) : (EXPONENTIAL[STEPS - 1] as number);
  return EXPONENTIAL_ROUND + within;
}

/** A Pareto value with exponent 2 and minimum 1, in units of 1/65,536. */
export function paretoQuantile(bits: number): number {
  const index = bits >>> 24;
  if (index < STEPS - 1) return interpolate(PARETO, index, (bits >>> 8) & 0xffff);
  // The tail is the whole distribution, scaled.
  const rest = (bits >>> 16) & 0xff;
  const within = rest < STEPS - 1 ? interpolate(PARETO, rest, bits & 0xffff) : (PARETO[STEPS - 1] as number);
  return PARETO_ROUND * within;
}

/** A uniform integer from `min` to `max`, inclusive. */
function uniform(bits: number, min: Micros, max: Micros): Micros {
  return min + Math.floor(((bits >>> 0) * (max - min + 1)) / 4_294_967_296);
}

export function drawDelay(shape: DelayShape, bits: number): Micros {
  switch (shape.kind) {
    case 'uniform':
      return uniform(bits, shape.minMicros, shape.maxMicros);
    case 'constant':
      return shape.micros;
    case 'exponential': {
      const delay = shape.minMicros + Math.floor((shape.meanMicros * exponentialQuantile(bits)) / SCALE);
      return delay < shape.maxMicros ? delay : shape.maxMicros;
    }
    case 'heavy-tailed': {
      const delay = Math.floor((shape.minMicros * paretoQuantile(bits)) / SCALE);
      return delay < shape.maxMicros ? delay : shape.maxMicros;
    }
    case 'bimodal': {
      // A hash of the bits chooses the mode. The bits themselves choose the value within it.
      const chooser = Math.imul(bits, 0x9e3779b1) >>> 12;
      return chooser * 1_000_000 < shape.slowPpm * 1_048_576
        ? uniform(bits, shape.slowMinMicros, shape.slowMaxMicros)
        : uniform(bits, shape.fastMinMicros, shape.fastMaxMicros);
    }
  }
}

function delayWith(entries: s.Entries): s.Schema {
  return s.fields({ kind: s.text, ...entries });
}

function rangeWith(entries: s.Entries): s.Schema {
  return s.ordered(delayWith({ minMicros: s.micros, maxMicros: s.micros, ...entries }), 'minMicros', 'maxMicros');
}

const BIMODAL = delayWith({
  fastMinMicros: s.micros,
  fastMaxMicros: s.micros,
  slowMinMicros: s.micros,
  slowMaxMicros: s.micros,
  slowPpm: s.ppm,
});
const DELAYS = new Map<DelayShape['kind'], s.Schema>([
  ['constant', delayWith({ micros: s.micros })],
  ['uniform', rangeWith({})],
  ['exponential', rangeWith({ meanMicros: s.micros })],
  ['heavy-tailed', rangeWith({})],
  ['bimodal', s.ordered(s.ordered(BIMODAL, 'fastMinMicros', 'fastMaxMicros'), 'slowMinMicros', 'slowMaxMicros')],
]);
const UNKNOWN_DELAY = s.object(
  { kind: s.oneOf([...DELAYS.keys()]) },
  { required: ['kind'], others: s.anything, expected: 'a delay, such as { "kind": "constant", "micros": 500 }' },
);

export const DELAY = s.byValue((delay) => DELAYS.get(delay?.kind) ?? UNKNOWN_DELAY);
