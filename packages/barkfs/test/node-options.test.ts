import { expect, it } from 'vitest';
import { SetupError } from 'barksim/host';
import { masterOptionsOf } from '../src/cluster/node-options.ts';

it.each([
  [{ chunkByte: 1 }, "unknown option 'chunkByte' in cluster.json; did you mean chunkBytes"],
  [{ replicationGoal: -1 }, '`replicationGoal` in cluster.json is -1; expected an integer >= 0'],
  [{ racks: null }, '`racks` in cluster.json is null; expected a list'],
])('rejects the options %o', (options, message) => {
  const read = () => masterOptionsOf({ nodes: [], options } as never);
  expect(read).toThrow(message);
  expect(read).toThrow(SetupError);
});
