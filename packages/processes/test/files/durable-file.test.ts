import { always, defineScenario } from '@barksim/authoring';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { durableFile } from '../../src/index.ts';
import { processOf } from '../support/run-programs.ts';

const PROGRAM = `
  import fs from 'node:fs';
  const sync = () => fs.fsyncSync(fs.openSync('.', 'r'));
  fs.writeFileSync('state', 'old', { flush: true });
  sync();
  setTimeout(() => {
    fs.writeFileSync('next', 'new', { flush: true });
    fs.renameSync('next', 'state');
  }, 100);
  setTimeout(sync, 200);
  setInterval(() => {}, 50);
`;

it('shows a replaced file only once the rename is durable', async () => {
  const firstSeenMillis = new Map<string | undefined, number>();
  const scenario = defineScenario({
    name: 'files',
    nodes: { app: processOf('app', PROGRAM) },
    duration: '300ms',
    faults: [],
    checks: [
      always('reads files', ({ app }, { view }) => {
        const text = durableFile(app.disk, 'state')?.toString();
        if (!firstSeenMillis.has(text)) firstSeenMillis.set(text, view.nowMicros / 1_000);
        return durableFile(app.disk, '/app/state')?.toString() === text && durableFile(app.disk, '.') === undefined;
      }),
    ],
  });
  expect((await callFromEventLoop(() => runSeed(scenario, '0'))).violations).toEqual([]);
  expect(firstSeenMillis.get('old')).toBeLessThan(100);
  expect(firstSeenMillis.get('new')).toBeGreaterThanOrEqual(200);
});
