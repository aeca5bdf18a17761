import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const quotesOf = async (host) => (await request('GET', `http://${host}/quotes`)).body;

export const [bug, control] = withControl('ticker', 'ticker/ticker.mjs', (ticker) => ({
  nodes: { market: nodeProcess('ticker/market.mjs', SAVES_FILES), ticker: nodeProcess(ticker) },
  workload: {
    trade: ({ random }) =>
      request('POST', 'http://market/trades', { symbol: `S${random.int(0, 99)}`, price: random.int(50, 150) }),
    read: () => quotesOf('ticker'),
  },
  async finalCheck() {
    assert.deepEqual(await quotesOf('ticker'), await quotesOf('market'), 'the ticker shows other quotes');
  },
}));
