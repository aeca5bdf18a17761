import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const PROGRAM = fileURLToPath(new URL('programs/count-blocks.mjs', import.meta.url));

it('an event executes no more code at the end of a run than at its start', () => {
  const blocksPerEvent = JSON.parse(execFileSync(process.execPath, [PROGRAM], { encoding: 'utf8' })) as number[];
  expect(blocksPerEvent[0]).toBeGreaterThan(20);
  expect(blocksPerEvent.at(-1)! / blocksPerEvent[0]!).toBeLessThan(1.2);
});
