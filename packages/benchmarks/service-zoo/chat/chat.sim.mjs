import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { nodeProcess } from 'barksim';
import { redisServer } from 'barksim/servers';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const say = (text) => request('POST', 'http://chat/messages', { text });
const read = async () => (await request('GET', 'http://chat/messages')).body.map(({ text }) => text);

export const [bug, control] = withControl('chat', 'chat/chat.mjs', (chat) => ({
  nodes: { redis: redisServer(), chat: nodeProcess(chat) },
  workload: { say: ({ id }) => say(id), read },
  // A message may be lost while a connection is down, but delivery must resume afterward.
  async finalCheck() {
    await say('goodbye');
    await sleep(100);
    assert.ok((await read()).includes('goodbye'), 'a new message does not arrive');
  },
}));
