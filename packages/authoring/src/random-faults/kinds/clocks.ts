/** Generators for clock faults. */
import { formatDuration, MILLISECOND, MINUTE, SECOND, type Micros } from '@barksim/sim-core';
import { drawNodes, hasFeature, type FaultDrawing } from './drawing.ts';
import type { Generators } from './generator.ts';

const LONGEST_STEP: Micros = 30 * SECOND;

export const CLOCKS: Generators = {
  'clock-drift': {
    frequency: 'often',
    drawFields(drawing) {
      const bound = drawing.random.pick([20_000, 450_000]);
      return { nodes: drawNodes(drawing), driftPpm: drawing.random.int(-bound, bound) };
    },
  },
  'clock-freeze': { drawFields: (drawing) => ({ nodes: drawNodes(drawing), clock: drawClock(drawing) }) },
  'clock-jitter': {
    drawFields(drawing) {
      const clock = drawClock(drawing);
      // Jitter as large as a timeout would make the monotonic clock useless.
      const amplitudeMicros = drawing.random.pick(clock === 'wall' ? [1, 20, 200] : [1, 5, 20]) * MILLISECOND;
      const nodes = drawNodes(drawing);
      const intervalMicros = drawing.random.pick([1, 50]) * MILLISECOND;
      return { nodes, amplitudeMicros, intervalMicros, clock };
    },
  },
  'clock-step': {
    frequency: 'often',
    drawFields(drawing) {
      const nodes = drawNodes(drawing);
      const isHour = hasFeature(drawing.cluster, 'long-timeouts') && drawing.random.chance(300_000);
      const stepMicros = isHour ? -60 * MINUTE : drawing.random.int(-30 * SECOND, 30 * SECOND);
      return { nodes, stepMicros };
    },
  },
  'clock-correction': {
    frequency: 'often',
    isDrawnOnce: true,
    draw({ random, cluster: { servers, dateReaders = servers, endMicros }, at }) {
      if (dateReaders.length === 0) return [];
      // A backward step delays stored deadlines even in a correct program, so it must be short enough to wait out.
      const longestMillis = Math.ceil(Math.min(LONGEST_STEP, endMicros / 3) / MILLISECOND);
      // Prefer the largest step, because it exposes most of the bugs that a smaller one would.
      const millis = random.chance(600_000) ? longestMillis : random.int(Math.ceil(longestMillis / 10), longestMillis);
      const stepMicros = random.pick([-1, 1]) * millis * MILLISECOND;
      return [{ kind: 'clock-correction', nodes: [random.pick(dateReaders)], stepMicros, at }];
    },
  },
  'clock-slew': {
    drawFields: (drawing) => ({ nodes: drawNodes(drawing), slewMicros: drawing.random.int(-SECOND, SECOND) }),
  },
  'leap-second': {
    drawFields(drawing) {
      const style = drawing.random.pick(['repeated', 'smeared'] as const);
      const second = drawing.random.pick(['inserted', 'inserted', 'deleted'] as const);
      return { nodes: drawNodes(drawing), style, second };
    },
  },
  'start-date': {
    frequency: 'often',
    isDrawnOnce: true,
    draw({ random, cluster: { dateChanges = [], endMicros } }) {
      if (dateChanges.length === 0) return [];
      const ofOffsets = dateChanges.filter(({ changesOffset }) => changesOffset);
      const { millis, name } = random.pick(ofOffsets.length > 0 && random.chance(400_000) ? ofOffsets : dateChanges);
      const leadMillis = random.int(1, Math.ceil(endMicros / MILLISECOND));
      const reason = `${formatDuration(leadMillis * MILLISECOND)} before ${name}`;
      return [{ kind: 'start-date', dateMillis: Math.max(0, millis - leadMillis), reason, at: 0 }];
    },
  },
};

function drawClock({ random, cluster }: FaultDrawing): 'both' | 'wall' | 'monotonic' {
  const clock = random.pick(['both', 'both', 'wall', 'monotonic'] as const);
  return cluster.trustsMonotonicClocks ? 'wall' : clock;
}
