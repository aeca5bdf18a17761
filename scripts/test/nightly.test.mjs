import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';
import { jobsOf } from '../nightly/jobs.mjs';
import { runTree } from '../nightly/process-tree.mjs';
import { MINUTE_MILLIS, runJobs, statusOf } from '../nightly/schedule.mjs';

/** @import { Job, Step } from '../nightly/schedule.mjs' */

/** Returns a step for the fake machine in `night`. Its command line holds its duration and outcome. */
const step = (minutes = 1, outcome = 'passed') => ({ name: `${minutes} min`, line: `${minutes} ${outcome}` });
/** @type {(name: string, steps: Step[]) => Job} */
const job = (name, steps) => ({ name, steps: () => steps });
/** @type {(name?: string, each?: Step) => Job} */
const search = (name = 'search', each = step()) => ({ ...job(name, [each]), repeats: true });

/**
 * Runs the jobs in virtual time.
 *
 * @param {number} minutes
 * @param {Job[]} jobs
 */
async function night(minutes, ...jobs) {
  let nowMillis = 0;
  /** @type {string[]} */
  const started = [];
  const runs = await runJobs(jobs, minutes * MINUTE_MILLIS, {
    nowMillis: () => nowMillis,
    async run(_, { name, line }, limitMillis) {
      started.push(name);
      const millis = Number.parseFloat(line) * MINUTE_MILLIS;
      nowMillis += Math.min(millis, limitMillis);
      if (millis > limitMillis) return 'stopped';
      return line.endsWith('failed') ? 'failed' : 'passed';
    },
  });
  expect(nowMillis).toBeLessThanOrEqual(minutes * MINUTE_MILLIS);
  const results = runs.map(({ verdict, usedMillis }) => `${verdict} in ${usedMillis / MINUTE_MILLIS}`);
  return { runs, results, started };
}

describe('a nightly run', () => {
  it('splits the remaining time evenly between the searches', async () => {
    const { results } = await night(62, search('a'), job('b', [step(2)]), search('c', step(3)));
    expect(results).toEqual(['passed in 30', 'passed in 2', 'passed in 30']);
  });

  it('reports how far a job got before time ran out', async () => {
    const { runs } = await night(2.5, job('a', [step(), step(), step(), step()]));
    expect(runs).toMatchObject([{ verdict: 'cut short', passed: 2, size: 4, stopped: ['1 min'] }]);
  });

  it('passes a search only after a whole round', async () => {
    expect((await night(1, search('a', step(2)))).results).toEqual(['cut short in 1']);
    expect((await night(3, search('a', step(2)))).results).toEqual(['passed in 3']);
  });

  it('does not pass a job that it has not started', async () => {
    expect((await night(0, search())).results).toEqual(['cut short in 0']);
  });

  it.each([
    [0, 'some steps have passed', [step(), step(20)]],
    [1, 'a step has failed', [step(), step(1, 'failed')]],
    [3, 'something is missing', [step(), { ...step(), needs: [step(1, 'failed')] }]],
    [4, 'no step has ended in time', [step(20)]],
  ])('has the exit status %i if %s', async (status, _, steps) => {
    expect(statusOf((await night(10, job('a', steps))).runs)).toBe(status);
  });

  it('gives one step at most a quarter of its time', async () => {
    const { results } = await night(40, job('slow', [step(50)]), search(), search(), search(), search());
    expect(results.slice(0, 2)).toEqual(['cut short in 10', 'passed in 8']);
  });

  it('fails a step that hangs for an hour', async () => {
    expect((await night(180, job('a', [step(Infinity), step()]))).results).toEqual(['FAILED in 61']);
  });

  it('ends a search that fails, and runs the other steps of a job', async () => {
    const { results } = await night(60, search('a', step(1, 'failed')), job('b', [step(1, 'failed'), step()]));
    expect(results).toEqual(['FAILED in 1', 'FAILED in 2']);
  });

  it('tries a failing install only once, reports it, and runs the other steps', async () => {
    const mongo = { ...step(1, 'failed'), name: 'MongoDB' };
    const { runs, started } = await night(
      60,
      search('all', { ...step(2), needs: [mongo] }),
      job('some', [{ ...step(3), needs: [mongo] }, step(4)]),
      job('wants', [{ ...step(5), wants: [mongo] }]),
    );
    expect(runs.map(({ verdict }) => verdict)).toEqual(['cannot run', 'incomplete', 'incomplete']);
    for (const { missing } of runs) expect([...missing]).toEqual(['MongoDB']);
    expect(started.toSorted()).toEqual(['4 min', '5 min', 'get MongoDB']);
  });

  it('skips installing what is already there', async () => {
    const needs = [{ ...step(), isPresent: () => true }];
    expect((await night(60, job('a', [{ ...step(2), needs }]))).started).toEqual(['2 min']);
  });
});

describe('the jobs', () => {
  /** @type {(name: string, seed: number, round?: number) => Promise<string[]>} */
  async function stepsOf(name, seed, round = 0) {
    const steps = await jobsOf(seed)
      .find((each) => each.name === name)
      ?.steps(round);
    return (steps ?? []).map((each) => each.name);
  }

  it('have new seeds in each round and each nightly run', async () => {
    expect(await stepsOf('fuzz-raft', 7)).toEqual(['raft/swarm 70000000..70000499']);
    expect(await stepsOf('fuzz-raft', 7, 1)).toEqual(['raft/swarm 70000500..70000999']);
    expect(await stepsOf('fuzz-raft', 8)).toEqual(['raft/swarm 80000000..80000499']);
  });

  it('start at a different step in each nightly run', async () => {
    const [first, ...others] = await stepsOf('long-tests', 7);
    expect(await stepsOf('long-tests', 8)).toEqual([...others, first]);
  });

  it('match the list in the workflow', () => {
    const workflow = fs.readFileSync(path.join(WORKSPACE_ROOT, '.github/workflows/nightly.yml'), 'utf8');
    expect(workflow.match(/(?<=^ +- )[\w-]+$/gm)).toEqual(jobsOf(0).map(({ name }) => name));
  });
});

describe.runIf(process.platform === 'linux')('no process survives', () => {
  /** Starts a process in a session of its own, and waits until it has printed its id. */
  const ESCAPE = `setsid sh -c 'echo $$; exec sleep 1000' & until [ -s log ]; do sleep 0.01; done`;

  /** @type {(line: string, signal: AbortSignal) => { status: Promise<number | undefined>, isAlive: () => boolean }} */
  function start(line, signal) {
    const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-nightly-'));
    onTestFinished(() => fs.rmSync(cwd, { recursive: true }));
    const logFile = path.join(cwd, 'log');
    function isAlive() {
      const stat = `/proc/${Number.parseInt(fs.readFileSync(logFile, 'utf8'))}/stat`;
      return fs.existsSync(stat) && !fs.readFileSync(stat, 'utf8').includes(') Z ');
    }
    return { status: runTree(line, { cwd, env: process.env, logFile, signal }), isAlive };
  }

  it('a step that ends', async () => {
    const { status, isAlive } = start(`${ESCAPE}; exit 5`, new AbortController().signal);
    expect(await status).toBe(5);
    expect(isAlive()).toBe(false);
  });

  it('a step that is stopped, even without its environment', async () => {
    const stop = new AbortController();
    const { status, isAlive } = start(`env -i ${ESCAPE}; sleep 1000`, stop.signal);
    await vi.waitUntil(isAlive, { timeout: 600_000 });
    stop.abort();
    expect(await status).toBeUndefined();
    expect(isAlive()).toBe(false);
  });
});
