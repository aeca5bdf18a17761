/** Defects of published packages. After `ulimit -f 8`, the first one also shows with real files. */
import { expect, it } from 'vitest';
import { sampled, skipUnlessLongRun } from '../../../test-kit.ts';
import { assertDurable } from '../src/index.ts';

const check = (store: string): Promise<void> =>
  assertDurable(new URL(`stores/${store}.js`, import.meta.url), { allowsLostWrites: true });

it.each(sampled(['write-file-atomic', 'atomically'], 1))(
  '%s replaces a good file by a truncated one on a nearly full disk, and reports success',
  { timeout: 0 },
  async (store) => {
    await expect(check(store)).rejects.toThrow(
      / {4}writes only 8192 bytes\n(?! {4}).* {2}write\(1\) is accepted\n.*The value is corrupt\.$/s,
    );
  },
);

it('fast-write-atomic writes a part twice after a short write', { timeout: 0 }, async () => {
  await expect(check('fast-write-atomic')).rejects.toThrow(
    / {4}writes only 8192 bytes\n {2}write \S+, 9024 bytes\n.* {2}write\(1\) is accepted\n.*The value is corrupt\.$/s,
  );
});

it('NeDB loses a document that it has accepted after a failed one', { timeout: 0 }, async (context) => {
  skipUnlessLongRun(context);
  await expect(check('nedb')).rejects.toThrow(
    / {2}write\(1\) fails: .*ENOSPC.* {2}write\(2\) is accepted\n.*The value is lost, although it was accepted\.$/s,
  );
});

it('a store that repeats short writes has none of these defects', { timeout: 0 }, async () => {
  await expect(check('write-whole-file')).resolves.toBeUndefined();
});
