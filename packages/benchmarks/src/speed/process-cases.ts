/** Measures ordinary Node programs as simulated processes. All times are processor time. */
import { defineScenario } from '@barksim/authoring';
import { nodeProcess, type ProcessOptions } from '@barksim/services';
import { callFromEventLoop, runSeed, SECOND, type Micros, type RunReport, type Scenario } from '@barksim/sim-core';
import { processorSeconds } from '../stopwatch.ts';

export type ServerKind = 'http' | 'express' | 'ws';

export interface ProcessFigures {
  readonly requestsPerSecond: number;
  readonly startMillis: number;
  readonly expressStartMillis: number;
}

const program = (file: string, options?: ProcessOptions) => nodeProcess(new URL(file, import.meta.url), options);

/** A server, and a client that makes this many requests. */
function requests(kind: ServerKind, count: number, duration: Micros): Scenario {
  const env = { REQUESTS: String(count) };
  const waitFor = ['server:80'];
  return defineScenario({
    name: `benchmark/${kind}`,
    nodes: {
      server: program(`../../test/programs/${kind}-server.mjs`),
      client: program(`../../test/programs/${kind === 'ws' ? 'ws' : 'http'}-client.mjs`, { env, waitFor }),
    },
    faults: [],
    duration,
  });
}

/** Servers that do nothing but start. */
function starts(kind: ServerKind, count: number): Scenario {
  const nodes = { server: [count, program(`../../test/programs/${kind}-server.mjs`)] as const };
  return defineScenario({ name: `benchmark/start-${kind}`, nodes, faults: [], duration: 1 });
}

/** Throws if the run fails, because it would not have done its work. */
async function runOnce(scenario: Scenario, seed: string): Promise<RunReport> {
  const report = await callFromEventLoop(() => runSeed(scenario, seed));
  const [violation] = report.violations;
  if (violation !== undefined) throw new Error(`${scenario.name}, seed ${seed}: ${violation.seen}`);
  return report;
}

/** Returns the seconds of processor time for a run. The runs before are not measured. */
async function secondsPerRun(scenario: Scenario, runs: number, warmUps: number): Promise<number> {
  for (let run = 0; run < warmUps; run += 1) await runOnce(scenario, String(run));
  const start = processorSeconds();
  for (let run = 0; run < runs; run += 1) await runOnce(scenario, String(run));
  return (processorSeconds() - start) / runs;
}

/** Returns the size of the heap after each of these numbers of runs, in MiB. */
export async function measureHeap(
  kind: ServerKind,
  runs: readonly number[],
  collectGarbage: () => void,
): Promise<number[]> {
  // Short, so that connections are still open at the end.
  const scenario = requests(kind, 5, SECOND);
  const heapMiB: number[] = [];
  for (let run = 1; run <= runs.at(-1)!; run += 1) {
    await runOnce(scenario, String(run));
    if (!runs.includes(run)) continue;
    collectGarbage();
    heapMiB.push(process.memoryUsage().heapUsed / 2 ** 20);
  }
  return heapMiB;
}

/** `scale` makes the measurement shorter, for tests. */
export async function measureProcesses(scale: number): Promise<ProcessFigures> {
  const times = (count: number): number => Math.ceil(count * scale);
  const requestCount = times(1_000);
  const processes = 10;
  const requestSeconds = await secondsPerRun(requests('http', requestCount, 60 * SECOND), times(10), times(5));
  const startSeconds = await secondsPerRun(starts('http', processes), times(20), times(5));
  const expressSeconds = await secondsPerRun(starts('express', processes), times(20), times(5));
  return {
    requestsPerSecond: requestCount / requestSeconds,
    startMillis: (startSeconds * 1_000) / processes,
    expressStartMillis: (expressSeconds * 1_000) / processes,
  };
}
