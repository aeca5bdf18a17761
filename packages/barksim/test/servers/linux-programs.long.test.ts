/** Tests running Linux programs from the CLI with `--maelstrom`. */
import fs from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages run Python in the same way
import { needPython } from '../../../servers/test/python-program.ts';
import { barksim } from '../support/run-barksim.ts';

beforeEach(needPython);

it('replays a Maelstrom failure only when given its command, and picks up a fix in an imported module', async () => {
  // The server runs as a different user, who needs access to this directory.
  fs.chmodSync(workingDirectory(), 0o755);
  const node = fs.readFileSync(new URL('../../../servers/test/maelstrom/node.py', import.meta.url), 'utf8');
  writeProject({ 'main.py': 'import node', 'node.py': node });
  const command = ['/usr/bin/python3', 'main.py', 'echo', 'wrong-echo', '--maelstrom', 'echo', '--duration', '1s'];
  const [, file] = /replay (\S+)/.exec((await barksim(['run', ...command, '--seed', '1'])).stdout)!;
  expect(await barksim(['replay', file!])).toMatchObject({ status: 2, stderr: expect.stringContaining('--programs') });
  expect(await barksim(['replay', file!, '--programs', ...command])).toMatchObject({ status: 1 });
  writeProject({ 'node.py': node.replace('wrong-echo', 'fixed') });
  expect(await barksim(['replay', file!, '--programs', ...command])).toMatchObject({ status: 0 });
});
