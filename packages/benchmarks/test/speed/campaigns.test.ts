import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../../testing/test-kit.ts';
import { runCampaign, WARM_UP_SEEDS } from '../../src/speed/campaigns.ts';

const WARM_UP = { scenario: 'shop', seeds: WARM_UP_SEEDS };
const UNTESTED = { verdict: 'incomplete', events: 7, error: null };

/** Creates a checkout whose CLI prints `report` and exits with status 4. */
function inconclusiveCheckout(report: object): string {
  const checkout = temporaryFolder('checkout-');
  const folder = path.join(checkout, 'packages', 'barksim');
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ bin: { barksim: 'main.js' } }));
  fs.writeFileSync(path.join(folder, 'main.js'), `console.log('${JSON.stringify(report)}'); process.exitCode = 4;`);
  return checkout;
}

it('a warm-up may leave a fault untested', async () => {
  expect(await runCampaign(inconclusiveCheckout(UNTESTED), WARM_UP)).toMatchObject({ events: 7 });
});

it.each([
  ['a full campaign that leaves a fault untested', UNTESTED, { seeds: WARM_UP_SEEDS + 1 }],
  ['a seed that no longer exposes its bug', UNTESTED, { seeds: 1, failing: { bug: 'forgets', seed: 3 } }],
  ['a warm-up that times out', { verdict: 'timeout', error: { seed: '0' } }, {}],
])('%s is an error', async (_name, report, changes) => {
  await expect(runCampaign(inconclusiveCheckout(report), { ...WARM_UP, ...changes })).rejects.toThrow('with status 4');
});
