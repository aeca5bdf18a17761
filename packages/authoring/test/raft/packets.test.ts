import type { WorldView } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { PacketReader } from '../../src/raft/packets.ts';
import { ViewReader, type KitDefinition } from '../../src/raft/view-reader.ts';

it('a packet can contain several messages', () => {
  const kit = { group: 'n', view: () => undefined, message: ({ json }: any) => json } as unknown as KitDefinition;
  const reader = new ViewReader(kit, { nameOf: String } as unknown as WorldView, [0, 1], () => {});
  const bytes = JSON.stringify([{ type: 'other', term: 1 }, null, { type: 'other', term: 2 }]);
  const found = new PacketReader(kit, reader).read(0, 1, { type: 'udp', bytes });
  expect(found.map(({ message }) => message.term)).toEqual([1, 2]);
});
