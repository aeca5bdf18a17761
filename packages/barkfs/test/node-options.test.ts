import { expect, it } from 'vitest';
import { SetupError } from 'barksim/host';
import { masterOptionsOf } from '../src/cluster/node-options.ts';

it.each([
  [{ chunkByte: 1 }, "unknown option 'chunkByte' of cluster.json; did you mean chunkBytes"],
  [{ replicationGoal: -1 }, '`replicationGoal` of cluster.json is -1; expected an integer >= 0'],
  [{ racks: null }, '`racks` of cluster.json is null; expected a list'],
])('rejects the options %o', (options, message) => {
  const read = () => masterOptionsOf({ nodes: [], options } as never);
  expect(read).toThrow(message);
  expect(read).toThrow(SetupError);
});
