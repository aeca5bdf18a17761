import { expect, it } from 'vitest';
import { writeProject } from '../../../../../testing/test-kit.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';

/** Limits the search to a single election, which is quick. */
const SMALL = ['explore', 'raft/small', '--timers', '1', '--crashes', '0'];

it('reports that all states pass, along with the search bounds', async () => {
  const { status, stdout } = await barksim(SMALL);
  expect(status).toBe(0);
  expect(stdout).toMatch(
    /^raft\/small: all [\d,]+ states pass\n {2}bounds: 8 messages in flight, 1 timer, no crashes\n/,
  );
});

it('does not report a search as complete if it stopped at its limit', async () => {
  const { status, stdout } = await barksim([...SMALL, '--states', '50', '--json']);
  expect(status).toBe(4);
  expect(JSON.parse(stdout)).toMatchObject({ end: 'limit', violation: null, bounds: { timers: 1 } });
});

it.each([
  [
    ['explore', 'raft/steady'],
    2,
    'cannot explore raft/steady: observer() needs events, but the search only visits states',
  ],
  [['explore', 'raft/small', '--timers', 'many'], 2, 'invalid --timers "many"'],
])('%j is refused', async (args, status, message) => {
  const ended = await barksim(args);
  expect({ status: ended.status, stderr: ended.stderr }).toEqual({ status, stderr: expect.stringContaining(message) });
});

it('saves a violation as a failure file that replays', async () => {
  writeProject({
    'once.sim.mjs': `import { always, defineScenario, program } from 'barksim';
      const n = program({
        start: (node) => (node.after(1, 'ring'), { rings: 0 }),
        timers: { ring: (state) => void (state.rings += 1) },
      });
      const checks = [always('silent', ({ n }) => n.state.rings === 0)];
      export default defineScenario({ name: 'once', nodes: { n }, faults: [], checks });`,
  });
  const ended = await barksim(['explore', 'once', '--out', 'found', '--json']);
  const { violation, file } = parsed(ended);
  expect(file).toMatch(/once\.explored\.json$/);
  expect([ended.status, violation]).toMatchObject([1, { property: 'silent', isConfirmed: true }]);
  expect((await barksim(['replay', file])).status).toBe(1);
  expect((await barksim(['explore', 'once'])).stdout).toMatch(/^Violated: silent\n.*no shorter run has one/s);
});
