import assert from 'node:assert/strict';
import { expect, it } from 'vitest';
import { StateTable } from '../src/state-table.ts';

it('finds exactly the states that were added', () => {
  const table = new StateTable(3);
  const added = new Map<string, number>();
  for (let number = 0; number < 10_000; number += 1) {
    // Many of these states are duplicates.
    const state = Int32Array.of(number % 97, (number * 31) % 89, (number >> 3) % 7);
    const isNew = !added.has(state.join());
    assert.equal(table.add(state), isNew);
    if (isNew) added.set(state.join(), table.count - 1);
  }
  const read = new Int32Array(3);
  for (const [text, number] of added) {
    table.read(number, read);
    assert.equal(read.join(), text);
    assert.equal(table.find(read), number);
  }
  expect(table.find(Int32Array.of(-1, 0, 0))).toBe(-1);
});
