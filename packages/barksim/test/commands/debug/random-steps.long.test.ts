import { expect, test } from 'vitest';
import { sized } from '../../../../../testing/test-kit.ts';
import { debug, DOUBLER } from './doubler.ts';

const SEQUENCES = sized(8, 100);

test.each([
  ['processes', DOUBLER, 5],
  ['the built-in Raft', ['raft/steady', '--until', '2s'], 100],
])('in %s, undoing a random sequence of steps restores the line and variables', async (_name, target, firstEvent) => {
  let state = 1;
  const below = (limit: number): number => (state = (state * 48_271) % 2_147_483_647) % limit;
  const commands: string[] = [];
  for (let sequence = 0; sequence < SEQUENCES; sequence += 1) {
    const steps = Array.from({ length: 1 + below(5) }, () => ['over', 'into', 'into', 'out'][below(4)]!);
    const back = steps.toReversed().map((step) => `back ${step}`);
    commands.push(`goto ${firstEvent + below(30)}`, `into ${1 + below(4)}`);
    commands.push('frame 0', 'locals', ...steps, ...back, 'frame 0', 'locals');
  }
  // Executes the run to its last line. The debugger fails if the fingerprint differs after any event.
  const answers = await debug(target, [...commands, 'goto end', 'back into']);
  const seen = commands.flatMap((command, at) => (command === 'frame 0' ? answers[at]! + answers[at + 1]! : []));
  expect(seen).toHaveLength(2 * SEQUENCES);
  for (let at = 0; at < seen.length; at += 2) expect(seen[at + 1]).toBe(seen[at]);
});
