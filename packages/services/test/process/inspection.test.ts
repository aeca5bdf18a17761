/** Processes in the debugger. */
import { summarizePacket, summarizeText } from '@barksim/wire';
import { encodeMessage } from '@barksim/wire/postgres';
import { beforeAll, describe, expect, it } from 'vitest';
import { callFromEventLoop, Timeline, type TraceLine } from '@barksim/sim-core';
import { shownState, type NodeInspector, type World } from '@barksim/sim-core/internal';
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

  it('shows the connections, timers and files of a process', async () => {
    const request = await callFromEventLoop(() =>
      timeline.findNext(0, ({ node, type }) => node === 'shop' && type === 'data'),
    );
    const [state, files] = await inspect(request!, ({ nodes }) => [
      shownState(nodes[0]!),
      inspector.filesOf(nodes[0]!.disk.save()),
    ]);
    expect(state).toMatchObject({
      env: { NODE_ENV: 'production' },
      listening: [80],
      connections: [{ from: expect.stringMatching(/^customer:\d+$/), received: 'POST /orders  {"item":7}' }],
      timers: expect.arrayContaining(['interval of 300 ms', 'timeout of 1000 ms']),
    });
    expect(files).toEqual([{ path: '/app/orders.json', bytes: new TextEncoder().encode('[]'), durable: undefined }]);
  });
});

it('an HTTP message is summarized by its start line and its body', () => {
  expect(summarizeText('GET /a HTTP/1.1\r\nhost: b\r\n\r\n')).toBe('GET /a');
  const chunked = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n';
  expect(summarizeText(`${chunked}3\r\n{"a\r\n4\r\n":1}\r\n0\r\n\r\n`)).toBe('200 OK  {"a":1}');
  expect(summarizeText(`${chunked}ff\r\n{"a`)).toBe('200 OK  {"a');
  expect(summarizeText('PING\r\n')).toBe('PING\r\n');
});

it('packets of PostgreSQL and Redis are summarized as statements and results', () => {
  expect(summarizePacket(encodeMessage('Q', 'select 1\0'), 'server')).toBe('select 1');
  expect(summarizePacket(encodeMessage('C', 'UPDATE 2\0') + encodeMessage('Z', 'I'), 'client')).toBe('UPDATE 2');
  expect(summarizePacket('*2\r\n$4\r\nauth\r\n$3\r\nkey\r\n*1\r\n$4\r\nPING\r\n', 'server')).toBe('AUTH ***; PING');
  expect(summarizePacket('*2\r\n:1\r\n$-1\r\n', 'client')).toBe('[1, nil]');
  expect(summarizePacket('\0\0\x01\x02', 'client')).toBe('(4 bytes, not text)');
});
