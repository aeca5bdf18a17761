/** Tests how the debugger shows processes. */
import { beforeAll, describe, expect, it } from 'vitest';
import { callFromEventLoop, Timeline, type NodeInspector, type TraceLine } from '@barksim/sim-core';
import { shownState, type World } from '@barksim/sim-core/internal';
import { scenarioOf } from '../support/run-programs.ts';

const SHOP = `
  import { writeFile } from 'node:fs/promises';
  import { createServer } from 'node:http';
  import { setTimeout as sleep } from 'node:timers/promises';

  setInterval(() => {}, 300);
  await writeFile('orders.json', '[]');
  createServer(async (request, response) => {
    await sleep(1_000);
    response.writeHead(200).end('{"ok":true}');
  }).listen(80);
`;
const CUSTOMER = `
  import { setTimeout as sleep } from 'node:timers/promises';
  await sleep(2_000);
  await fetch('http://shop/orders', { method: 'POST', body: '{"item":7}' });
`;

describe('a run with processes', () => {
  let timeline: Timeline;
  let inspector: Required<NodeInspector>;
  const isReply = ({ node, type }: TraceLine): boolean => node === 'customer' && type === 'data';

  /** Calls `look` with the world after an event. */
  const inspect = <Result>(index: number, look: (world: World) => Result): Promise<Result> =>
    callFromEventLoop(() => {
      const world = timeline.worldAt(index);
      const result = look(world);
      world.dispose();
      return result;
    });

  beforeAll(async () => {
    timeline = await callFromEventLoop(() => new Timeline(scenarioOf({ shop: SHOP, customer: CUSTOMER }), '1'));
    inspector = await inspect(0, ({ nodes }) => nodes[0]!.nodeKind.inspector as Required<NodeInspector>);
  });

  it('says which requests and timers led to an event', async () => {
    const origins = await callFromEventLoop(() => {
      const found: string[] = [];
      let index = timeline.findNext(0, isReply);
      while (index !== undefined && index > 0) {
        const { header, cause } = timeline.eventAt(index);
        const payload = header.data as { readonly type: string };
        if (!inspector.isRoutine(payload)) found.push(`${header.node} ${inspector.describe(payload)}`.trim());
        index = cause?.index;
      }
      return found;
    });
    expect(origins).toEqual(['customer 200 OK  {"ok":true}', 'shop', 'shop POST /orders  {"item":7}', 'customer']);
  });

  it("shows a process's connections, timers and files", async () => {
    const request = await callFromEventLoop(() =>
      timeline.findNext(0, ({ node, type }) => node === 'shop' && type === 'data'),
    );
    const [state, files] = await inspect(request!, ({ nodes }) => [
      shownState(nodes[0]!),
      inspector.filesOf(nodes[0]!.disk.save()),
    ]);
    expect(state).toMatchObject({
      env: { HOME: '/app' },
      listening: [80],
      connections: [{ from: expect.stringMatching(/^customer:\d+$/), received: 'POST /orders  {"item":7}' }],
      timers: expect.arrayContaining(['interval of 300 ms', 'timeout of 1000 ms']),
    });
    expect(files).toEqual([{ path: '/app/orders.json', bytes: new TextEncoder().encode('[]'), durable: undefined }]);
  });
});
