import crypto from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { rememberHash } from '../src/guest/password-hashes.ts';
import { runPrograms } from './support/run-programs.ts';

it('computes a hash once for equal inputs, and gives each caller a copy', () => {
  const compute = vi.fn<() => number[]>(() => [7]);
  rememberHash([Buffer.of(1), { cost: 1 }], compute).fill(0);
  expect(rememberHash([Buffer.of(1), { cost: 1 }], compute)).toEqual([7]);
  expect(compute).toHaveBeenCalledOnce();
});

it('tells similar inputs apart', () => {
  const keys = [1, 2].map((byte) => crypto.createSecretKey(Buffer.of(byte)));
  const inputs = [1, '1', [1], Buffer.of(1), { cost: 1 }, { cost: 2 }, [['cost', 1]], ...keys];
  expect(inputs.map((input, at) => rememberHash([input], () => at))).toEqual([...inputs.keys()]);
});

it('produces the same results and clock readings in a second, cached run', async () => {
  const main = `
    import { scryptSync } from 'node:crypto';
    import bcrypt from 'bcrypt';
    const stored = await bcrypt.hash('word', 4);
    console.log(await bcrypt.compare('word', stored), await bcrypt.compare('other', stored));
    console.log(scryptSync('word', 'salt', 4, { N: 2 }).toString('hex'));
    console.log(performance.now());`;
  const run = async () => (await runPrograms({ main })).output['main'];
  const first = await run();
  const derived = crypto.scryptSync('word', 'salt', 4, { N: 2 }).toString('hex');
  expect(first).toEqual(['true false', derived, expect.any(String)]);
  expect(await run()).toEqual(first);
});
