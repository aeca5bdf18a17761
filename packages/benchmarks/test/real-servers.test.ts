import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { Comparison } from '../src/real-servers/comparison.ts';
import { ownSeconds, treeSeconds } from '../src/tree-time.ts';

it('comparing two runs reports which server recording differs, even if the fingerprints match', () => {
  const comparison = new Comparison();
  const add = (seed: number, recording: string) =>
    comparison.add({
      seed,
      digests: { fingerprint: 'f', 'server recording of db': recording },
      verdict: 'pass',
      virtualSeconds: 1,
    });
  expect([add(1, 'a'), add(2, 'b'), add(2, 'c'), add(1, 'a')]).toEqual([
    undefined,
    undefined,
    ['server recording of db'],
    [],
  ]);
  expect(comparison.mismatches).toEqual([2]);
});

it.runIf(process.platform === 'linux')("a process's CPU time matches Node's figure, and counts toward its tree", () => {
  const nodeSeconds = () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;
  const before = nodeSeconds();
  const own = ownSeconds(process.pid);
  // Linux rounds both user and system time down to 10 ms.
  expect(own).toBeGreaterThan(before - 0.03);
  expect(own).toBeLessThanOrEqual(Math.min(nodeSeconds(), treeSeconds()));
});

it.runIf(process.platform === 'linux')("a running child's CPU time counts toward the tree", async () => {
  const othersSeconds = () => treeSeconds() - ownSeconds(process.pid);
  const before = othersSeconds();
  const program = 'while (process.cpuUsage().user < 100_000); console.log(); process.stdin.resume();';
  const child = spawn(process.execPath, ['-e', program]);
  onTestFinished(() => void child.kill());
  await once(child.stdout, 'data');
  expect(othersSeconds() - before).toBeGreaterThan(0.05);
});
