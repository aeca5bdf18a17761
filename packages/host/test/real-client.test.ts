import type { AnyProgram, Host } from '@barksim/sim-core';
import { expect, it, onTestFinished } from 'vitest';
import { startClient, type RealClient } from '../src/index.ts';
import { localCluster, temporaryDirectory } from './fixtures.ts';

/** Completes each operation in a later event, with the outcome given by the operation's type. */
const program: AnyProgram = {
  kind: 'client',
  messageTypes: [],
  timerTypes: ['call', 'ok', 'fail', 'unknown', 'throw', 'hang'],
  start: () => ({ id: 0 }),
  onMessage() {},
  onTimer(state, timer, host: Host) {
    if (timer.type === 'call') {
      state.id = host.history.invoke(timer.operation);
      host.after(0, timer.operation);
    } else if (timer.type === 'throw') throw new Error('broken');
    else if (timer.type !== 'hang') host.history[timer.type as 'ok' | 'fail' | 'unknown'](state.id, timer.text);
  },
};

async function start(): Promise<RealClient> {
  const cluster = await localCluster(1);
  const client = await startClient({
    program,
    options: null,
    cluster,
    name: 'n1',
    directory: temporaryDirectory(),
    log() {},
  });
  onTestFinished(async () => void (await client.node.stop()));
  return client;
}

it('gives each of several calls its own outcome', async () => {
  const client = await start();
  const calls = ['ok', 'fail', 'unknown', 'ok'].map((type, at) =>
    client.call({ type, text: `text ${at}` }).catch(String),
  );
  expect(await Promise.all(calls)).toEqual([
    'text 0',
    'Error: text 1: the operation did not take effect',
    'Error: text 2: the operation may still take effect',
    'text 3',
  ]);
});

it('rejects the current call and all later ones with the exception that stopped the node', async () => {
  const client = await start();
  await expect(client.call({ type: 'throw' })).rejects.toThrow('broken');
  await expect(client.call({ type: 'ok' })).rejects.toThrow('broken');
});

it('rejects a call if the node is stopped', async () => {
  const client = await start();
  const outcome = client.call({ type: 'hang' }).catch(String);
  await client.node.stop();
  expect(await outcome).toContain('n1 has stopped');
});
