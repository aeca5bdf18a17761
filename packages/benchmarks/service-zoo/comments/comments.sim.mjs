import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const saved = [];

async function read({ id, text }) {
  const { body } = await request('GET', `http://comments/comments/${id}`);
  assert.equal(body, text, `the comment ${id} has changed`);
}

export const [bug, control] = withControl('comments', 'comments/comments.mjs', (comments) => ({
  nodes: { database: nodeProcess('lib/database.mjs', SAVES_FILES), comments: nodeProcess(comments) },
  workload: {
    async write({ id, random }) {
      const text = random.pick(['Thank you! ', 'Schöne Grüße! ', 'ありがとうございます。']).repeat(random.int(1, 60));
      await request('PUT', `http://comments/comments/${id}`, text);
      saved.push({ id, text });
    },
    read: ({ random }) => read(random.pick(saved)),
  },
  async finalCheck() {
    for (const comment of saved) await read(comment);
  },
}));
