import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { binding, findSymbol } from '../src/node-internals/private-parts.ts';

/** Members with an underscore, native bindings, symbols that are found by their description, and internal modules. */
const PRIVATE = /[\w)\]?!]\._[a-z]|\(\w+, '_[a-z]|\bbinding[(<]|\bfindSymbol\b|\bdescription ===|node:internal/;

it('uses private parts of Node.js only in the folders bindings and node-internals', () => {
  const files = ['src', '../sim-core/src'].flatMap((root) =>
    fs.readdirSync(root, { recursive: true, encoding: 'utf8' }).map((name) => path.join(root, name)),
  );
  const outside = files.filter((file) => file.endsWith('.ts') && !/^src.(?:bindings|node-internals)\b/.test(file));
  expect(outside.filter((file) => PRIVATE.test(fs.readFileSync(file, 'utf8')))).toEqual([]);
});

it('names a private part that this version of Node.js lacks', () => {
  expect(() => binding('fs', 'gone')).toThrow(/lacks \(gone of the binding fs\): use an earlier release of Node.js/);
  expect(() => findSymbol({}, 'gone')).toThrow("lacks (the symbol 'gone')");
  // In a child process, because no process could start here any longer.
  const script = `
    import { checkRuntime } from './dist/index.js';
    import { assumeMembers } from './dist/node-internals/private-parts.js';
    assumeMembers('net.Server', {}, '_gone');
    checkRuntime();`;
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' });
  expect(stderr).toContain('lacks (_gone of net.Server)');
});
