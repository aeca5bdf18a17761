/** Generators for disk faults. */
import { MILLISECOND, SECOND, type Fault, type Micros, type Target } from '@barksim/sim-core';
import { drawServer, drawServerId, drawServers, hasFeature, type FaultDrawing } from './drawing.ts';
import type { Generators } from './generator.ts';

export const DISKS: Generators = {
  'slow-disk': {
    frequency: 'often',
    drawFields(drawing) {
      const nodes = drawServers(drawing);
      return { nodes, extraMicros: drawing.random.int(5 * MILLISECOND, 300 * MILLISECOND) };
    },
  },
  'stalled-disk': { drawFields: (drawing) => ({ nodes: drawServers(drawing) }) },
  'sync-fails': {
    drawFields(drawing) {
      const cache = drawing.random.pick(['kept', 'reverted'] as const);
      const nodes = [drawServerId(drawing)];
      const ppm = drawing.random.pick([20_000, 300_000, 1_000_000]);
      return { nodes, ppm, cache, ...endBeforeRestarts(drawing) };
    },
  },
  'disk-full': {
    drawFields(drawing) {
      const { cluster, random } = drawing;
      const nodes = drawServers(drawing);
      const restarts = mustRestart(drawing, nodes) || (cluster.allowsKills === true && random.chance(500_000));
      const window = endBeforeRestarts(drawing);
      // Records that are appended between the error and the restart can end up behind a partial one.
      const restart = restarts && {
        fullMicros: Math.ceil(((window.until - window.at) * random.int(25, 100)) / 100),
        restarts,
      };
      const fields = { nodes, ...window, ...restart };
      if (!hasFeature(cluster, 'partial-writes') || random.chance(500_000)) return fields;
      // Leave a little space, so that a write can partially succeed. We don't know how much the program stores.
      return { ...fields, capacityBytes: random.int(1, 2 ** random.int(10, 18)) };
    },
  },
  'disk-errors': { drawFields: drawErrors },
  'misdirected-read': { drawFields: drawMisdirection },
  'misdirected-write': { drawFields: drawMisdirection },
  'sync-lies': { draw: drawLyingSyncs },
  'bit-rot': {
    drawFields(drawing) {
      const node = drawServer(drawing);
      // A Linux program's files have no sectors to lose.
      const hasSectors = drawing.cluster.nodeKinds?.some(({ isBlackBox }) => isBlackBox === true) !== true;
      if (!hasSectors || drawing.random.chance(600_000)) return { node };
      return { node, failsReads: true, ...endBeforeRestarts(drawing) };
    },
  },
  'rollback-disk': {
    draw(drawing) {
      const { at, until } = drawing;
      const nodes = [drawServerId(drawing)];
      return [
        { kind: 'rollback-disk', nodes, at, until: Math.max(until - 1, at + 1) },
        { kind: 'crash', nodes, at: at + Math.floor((until - at) / 2), until },
      ];
    },
  },
  'wipe-disk': { drawFields: (drawing) => ({ nodes: [drawServerId(drawing)] }) },
};

function drawErrors(drawing: FaultDrawing) {
  const operation = drawing.random.pick(['read', 'write'] as const);
  const ppm = drawing.random.pick(operation === 'read' ? [5_000, 100_000] : [5_000, 100_000, 1_000_000]);
  const nodes = drawServers(drawing);
  const restarts = mustRestart(drawing, nodes);
  return { nodes, operation, ppm, ...endBeforeRestarts(drawing), ...(restarts && { restarts }) };
}

/** As after a `call-fault`, a Linux program needs a restart after a disk error, because it may stop serving. */
function mustRestart({ cluster }: FaultDrawing, targets: readonly Target[]): boolean {
  const nodes = targets.flatMap((target) => (typeof target === 'number' ? target : cluster.servers));
  return cluster.allowsKills === true && nodes.some((node) => cluster.nodeKinds?.[node]!.isBlackBox === true);
}

function drawMisdirection(drawing: FaultDrawing) {
  return { nodes: [drawServerId(drawing)], ppm: drawing.random.pick([5_000, 50_000]) };
}

/** Lying syncs only matter if power is lost, so this adds up to two power losses. */
function drawLyingSyncs(drawing: FaultDrawing): Fault[] {
  const { random, at, until } = drawing;
  const nodes = drawServers(drawing);
  const losses: Fault[] = [];
  const count = random.int(0, 2);
  for (let i = 0; i < count && until - at > 2; i += 1) {
    const from = random.int(at + 1, until - 1);
    losses.push({ kind: 'crash', nodes, at: from, until: Math.min(from + random.int(1, 300 * MILLISECOND), until) });
  }
  return [{ kind: 'sync-lies', nodes, at, until }, ...losses];
}

/**
 * Shifts the fault so that it ends at least a second before `endMicros`. By default, a program that exits on a disk
 * error restarts a second later, so it's running again by `endMicros`. Does nothing if the run is too short.
 */
function endBeforeRestarts({ at, until, cluster }: FaultDrawing): { at: Micros; until: Micros } {
  const latest = cluster.endMicros - SECOND;
  const length = Math.min(until - at, Math.floor(latest / 2));
  if (length <= 0) return { at, until };
  const start = Math.min(at, latest - length);
  return { at: start, until: start + length };
}
