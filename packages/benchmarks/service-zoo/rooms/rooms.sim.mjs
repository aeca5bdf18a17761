import assert from 'node:assert/strict';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { nodeProcess } from 'barksim';
import * as rows from '../lib/rows.mjs';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';

function join() {
  const headers = { connection: 'upgrade', upgrade: 'echo', session: 'guest' };
  return new Promise((resolve, reject) => {
    http
      .get('http://rooms/lobby', { headers, signal: AbortSignal.timeout(3000) })
      .on('upgrade', (_response, socket) => resolve(socket))
      .on('response', (response) => reject(new Error(`status ${response.resume().statusCode}`)))
      .on('error', reject);
  });
}

/** Returns the echo, which is incomplete if the server stops. */
async function say(message) {
  const socket = await join();
  socket.setTimeout(3000, () => socket.destroy(new Error('no echo')));
  return text(socket.end(message));
}

export const [bug, control] = withControl('rooms', 'rooms/rooms.mjs', (rooms) => ({
  nodes: { database: nodeProcess('lib/database.mjs', SAVES_FILES), rooms: nodeProcess(rooms) },
  setup: () => rows.put('sessions/guest', 'Guest'),
  workload: { say: async ({ id, attempt }) => assert.ok(id.startsWith(await attempt(() => say(id)))) },
  finalCheck: async () => assert.equal(await say('goodbye'), 'goodbye'),
}));
