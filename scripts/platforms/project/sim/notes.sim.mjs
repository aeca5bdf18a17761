import assert from 'node:assert/strict';
import { defineScenario, nodeProcess } from 'barksim';

const confirmed = [];

export default defineScenario({
  name: 'notes',
  nodes: { notes: nodeProcess('./src/notes.mjs') },
  workload: {
    async put({ id }) {
      if ((await fetch(`http://notes/${id}`, { method: 'PUT' })).ok) confirmed.push(id);
    },
  },
  async finalCheck() {
    for (const id of confirmed) {
      const response = await fetch(`http://notes/${id}`);
      assert.ok(response.ok, await response.text());
    }
  },
});
