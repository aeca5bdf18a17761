/** Generators for clock faults. */
import { formatDuration, MILLISECOND, SECOND, type Fault, type Micros, type RandomStream } from '@barksim/sim-core';
import { allNodes, drawNodes, type FaultDrawing } from './drawing.ts';
import type { Generators } from './generator.ts';

const MAX_DRIFT_PPM = 450_000;
const STOPPED_PPM = -1_000_000;
export const MAX_STEP_MICROS: Micros = 30 * SECOND;

export const CLOCKS: Generators = {
  'clock-drift': {
    frequency: 'often',
    draw(drawing) {
      const { random, cluster, at } = drawing;
      const { maxDriftPpm, endMicros } = cluster;
      if (maxDriftPpm === undefined && random.chance(180_000)) {
        const stopped = { nodes: drawNodes(drawing), driftPpm: STOPPED_PPM, clock: drawClock(drawing) };
        return [{ kind: 'clock-drift', ...stopped, at, until: drawing.until }];
      }
      if (maxDriftPpm !== undefined && random.chance(150_000)) return drawOppositeDrifts(drawing, maxDriftPpm);
      const driftPpm = drawUpTo(random, maxDriftPpm ?? MAX_DRIFT_PPM);
      // Drift takes time to add up.
      const until = random.chance(500_000) ? endMicros : drawing.until;
      return [{ kind: 'clock-drift', nodes: drawNodes(drawing), driftPpm, at, until }];
    },
  },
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
    draw(drawing) {
      const { random, cluster, at, until } = drawing;
      const stepMicros = drawUpTo(random, cluster.maxStepMicros ?? MAX_STEP_MICROS);
      // The clock is wrong from the start, is set once, or is wrong for a while.
      const window = random.pick([{ at: 0 }, { at }, { at }, { at, until }, { at, until }]);
      return [{ kind: 'clock-step', nodes: drawNodes(drawing), stepMicros, ...window }];
    },
  },
  'clock-reset': {
    frequency: 'often',
    isOptional: true,
    isDrawnOnce: true,
    // The fault has no end, because a node may reboot at the very moment when the other faults end.
    draw: ({ cluster }) => [{ kind: 'clock-reset', nodes: cluster.servers, at: 0 }],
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

/** Draws a positive or negative size. Prefers the bound, because it exposes most bugs that a smaller size would. */
function drawUpTo(random: RandomStream, bound: number): number {
  const size = random.chance(600_000) ? bound : random.int(Math.ceil(bound / 50), bound);
  return random.chance(500_000) ? size : 0 - size;
}

function drawClock({ random, cluster }: FaultDrawing): 'both' | 'wall' | 'monotonic' {
  const clock = random.pick(['both', 'both', 'wall', 'monotonic'] as const);
  return cluster.trustsMonotonicClocks ? 'wall' : clock;
}

/** Runs one clock as fast as the bound allows and the others as slowly, or the reverse. That's a lease's worst case. */
function drawOppositeDrifts({ random, cluster }: FaultDrawing, maxDriftPpm: number): Fault[] {
  const nodes = cluster.sparesClients === true ? cluster.servers : allNodes(cluster);
  const odd = random.pick(nodes);
  const driftPpm = random.pick([maxDriftPpm, -maxDriftPpm]);
  const window = { kind: 'clock-drift', at: 0, until: cluster.endMicros } as const;
  const others = nodes.filter((node) => node !== odd);
  return [
    { ...window, nodes: [odd], driftPpm },
    ...(others.length > 0 ? [{ ...window, nodes: others, driftPpm: -driftPpm }] : []),
  ];
}
