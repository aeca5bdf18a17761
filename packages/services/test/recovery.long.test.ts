import { defineScenario, eventually, type ScenarioOptions } from '@barksim/authoring';
import { callFromEventLoop, MINUTE, runSeed, SECOND } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { processOf } from './support/run-programs.ts';

/** Returns the message of the violation, if any. The job of the queue is due after 200 seconds. */
async function seenWith(
  polling: string,
  options: Partial<ScenarioOptions<any, any>> = {},
): Promise<string | undefined> {
  const source = `import { expose } from 'barksim/inside';
    let [runAt, isDone] = [Date.now() + 200_000, false];
    const poll = () => (isDone ||= Date.now() >= runAt);
    expose('isDone', () => isDone);
    ${polling}`;
  const checks = [eventually('done', ({ queue }) => queue.state.exposed['isDone'] === true)];
  const nodes = { queue: processOf('queue', source) };
  const scenario = defineScenario({ name: 'queue', nodes, faults: [], checks, ...options });
  return (await callFromEventLoop(() => runSeed(scenario, '1'))).violations[0]?.seen;
}

const BUSY = 'setInterval(poll, 10);';

it('gives up on a busy system after two minutes, and names the option that waits longer', async () => {
  expect(await seenWith(BUSY)).toMatch(/still so after 1[23]\ds without faults; to wait longer, set `recoversWithin`/);
  expect(await seenWith(BUSY, { recoversWithin: '4m' })).toBeUndefined();
});

it('waits longer for a quiet system, and for a busy one with a long timer', async () => {
  expect(await seenWith('setInterval(poll, 1000);')).toBeUndefined();
  expect(await seenWith(`${BUSY} setTimeout(poll, 110_000);`)).toBeUndefined();
});

it('waits for a clock that was set back, unless the scenario has declared its time to recover', async () => {
  const faults = [{ kind: 'clock-correction', nodes: [0], stepMicros: -60 * MINUTE, at: SECOND }] as const;
  const polling = 'setInterval(poll, 300); setTimeout(() => (runAt -= 150_000));';
  expect(await seenWith(polling, { faults })).toBeUndefined();
  expect(await seenWith(polling, { faults, recoversWithin: '6m' })).toContain('too slow or stuck');
});
