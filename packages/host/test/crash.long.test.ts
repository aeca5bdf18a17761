/** Kills a real process under load. Set `BARKSIM_KILLS=200` for a longer run. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { FOLLOWS_CAPTURE, mergeCaptures, QUIET_LINK, runSeed } from '@barksim/sim-core';
import type { AnyProgram, CapturedBoot, RunReport, Scenario } from '@barksim/sim-core';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { localCluster, openDisk, startTestNode, temporaryDirectory } from './fixtures.ts';
import { BLOCK_BYTES, store } from './programs/store.mjs';

const KILLS = Number(process.env['BARKSIM_KILLS'] ?? 4);

/** Returns the writes that were acknowledged to the client. */
async function killUnderLoad(directory: string, captured?: string): Promise<{ number: number; index: number }[]> {
  const capture = captured === undefined ? undefined : { directory: captured, scenario: 'store' };
  const shared = { cluster: await localCluster(2), capture };
  const client = await startTestNode({ ...shared, name: 'n1', program: store });
  const { acknowledged } = client.state;
  let number = 0;
  const put = (count: number): void => {
    for (let i = 0; i < count; i += 1) client.input({ type: 'put', number: number++ });
  };
  const loads = await fc.sample(fc.noBias(fc.integer({ min: 1, max: 20 })), { seed: 1, numRuns: KILLS });
  for (const loadMillis of loads) {
    const server = fork(new URL('programs/store-process.mjs', import.meta.url), [
      JSON.stringify({ ...shared, name: 'n2', directory }),
    ]);
    await once(server, 'message');
    const before = acknowledged.length;
    // Messages are lost until the client reconnects. Back off, so that a slow machine doesn't lose many more.
    for (let pauseMillis = 5; acknowledged.length === before; pauseMillis *= 1.2) {
      put(5);
      await sleep(pauseMillis);
    }
    put(300);
    await sleep(loadMillis);
    server.kill('SIGKILL');
    await once(server, 'exit');
  }
  await client.stop();
  return acknowledged;
}

test('every acknowledged write survives kill -9 at random moments', async () => {
  const directory = temporaryDirectory();
  const acknowledged = await killUnderLoad(directory);
  const disk = openDisk(directory);
  for (const { number, index } of acknowledged) {
    expect(disk.log('numbers').get(index)).toBe(number);
    expect(
      Buffer.alloc(BLOCK_BYTES, `${number},`).equals(disk.file('blocks').read(index * BLOCK_BYTES, BLOCK_BYTES)),
    ).toBe(true);
  }
  expect(disk.cell('last').read()).toBeGreaterThanOrEqual(acknowledged.at(-1)!.index);
  await disk.close();
});

test('the simulator replays a capture with kills exactly, and detects a changed program', async () => {
  const captured = temporaryDirectory();
  const acknowledged = await killUnderLoad(temporaryDirectory(), captured);
  const read = (name: string): CapturedBoot => {
    const lines = fs.readFileSync(path.join(captured, name), 'utf8').split('\n').slice(0, -1);
    const [header, ...entries] = lines.map((line) => JSON.parse(line));
    return { header, entries: entries.flat() };
  };
  const boots = [[read('n1.1.jsonl')], Array.from({ length: KILLS }, (_, boot) => read(`n2.${boot + 1}.jsonl`))];
  const { untilMicros, omittedCount, ...plan } = mergeCaptures(boots);
  let clientState: unknown;
  const replay = (program: AnyProgram): RunReport => {
    const build: Scenario['build'] = () => ({
      nodes: ['n1', 'n2'].map((name) => ({ name, program, options: {} })),
      network: { defaults: QUIET_LINK },
      disk: { syncMinMicros: 1, syncMaxMicros: 1 },
      observer: (view) => ({ afterEvent() {}, atTheEnd: () => (clientState = view.stateOf(0)), save() {}, load() {} }),
    });
    return runSeed({ name: 'store', build } as Scenario, '0', { plan: { settings: {}, ...plan }, untilMicros });
  };
  expect([omittedCount, replay(store).violations]).toEqual([0, []]);
  expect(clientState).toEqual({ acknowledged });
  const changed = replay({ ...store, onTimer: (_, put, host) => host.send(1, { ...put, number: -1 }) });
  expect(changed.violations).toMatchObject([
    { property: FOLLOWS_CAPTURE, seen: 'that message with different contents' },
  ]);
});
