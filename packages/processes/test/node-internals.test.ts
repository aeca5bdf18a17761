import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { binding, findSymbol } from '../src/node-internals/private-parts.ts';

/** Matches underscore-prefixed members, native bindings, symbols looked up by description, and internal modules. */
const PRIVATE = /[\w)\]?!]\._[a-z]|\(\w+, '_[a-z]|\bbinding[(<]|\bfindSymbol\b|\bdescription ===|node:internal/;

it('uses Node.js internals only in the bindings and node-internals folders', () => {
  const files = ['src', '../sim-core/src'].flatMap((root) =>
    fs.readdirSync(root, { recursive: true, encoding: 'utf8' }).map((name) => path.join(root, name)),
  );
  const outside = files.filter((file) => file.endsWith('.ts') && !/^src.(?:bindings|node-internals)\b/.test(file));
  expect(outside.filter((file) => PRIVATE.test(fs.readFileSync(file, 'utf8')))).toEqual([]);
});

it('reports which internal API is missing from this Node.js version', SLOW, () => {
  expect(() => binding('fs', 'gone')).toThrow(
    /missing from version \S+ \(gone in the fs binding\): use an earlier release of Node.js/,
  );
  expect(() => findSymbol({}, 'gone')).toThrow(/missing from version \S+ \(the symbol 'gone'\)/);
  // Use a child process, because this would stop any later simulated process from starting in this one.
  const script = `
    import { checkRuntime } from './dist/index.js';
    import { assumeMembers } from './dist/node-internals/private-parts.js';
    assumeMembers('net.Server', {}, '_gone');
    checkRuntime();`;
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' });
  expect(stderr).toMatch(/missing from version \S+ \(net\.Server\._gone\)/);
});
