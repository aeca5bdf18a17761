import { checkPrefixes, keyValue, type Operation } from '@barksim/checkers';
import { runSeed, type Observer, type Scenario, type WorldView } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sized } from '../../../../testing/test-kit.ts';
import { raftCrashStorm } from '../../src/raft/repeated-faults.ts';
import { raftSwarm } from '../../src/raft/swarm.ts';

/** Replaces the observer with one that passes the complete history to `onHistory` at the end of the run. */
function recordHistory(scenario: Scenario, onHistory: (operations: Operation[]) => void): Scenario {
  const record = (view: WorldView): Observer => ({
    afterEvent: () => undefined,
    atTheEnd: () =>
      onHistory(
        view.history.operations.map(({ id, client, operation, outcome, result, invokedOrder, returnedOrder }) => ({
          ...operation,
          id,
          client,
          result,
          invokedOrder,
          returnedOrder: outcome === 'ok' ? returnedOrder : Infinity,
        })),
      ),
    save: () => undefined,
    load: () => undefined,
  });
  return { ...scenario, build: (plan, bugId) => ({ ...scenario.build(plan, bugId), observer: record }) };
}

describe('the linearizability checker, which does not use the Raft log', () => {
  it.each([raftSwarm, raftCrashStorm])('accepts the histories of $name', (scenario) => {
    for (let seed = 0; seed < sized(5, 25); seed += 1) {
      const histories: Operation[][] = [];
      runSeed(
        recordHistory(scenario, (operations) => histories.push(operations)),
        `history ${seed}`,
      );
      expect(histories).toHaveLength(1);
      expect(histories[0]!.length).toBeGreaterThan(20);
      expect(checkPrefixes(histories[0]!, keyValue()).verdict, `seed 'history ${seed}'`).toBe('ok');
    }
  });
});
