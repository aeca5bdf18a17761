import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { expect, it } from 'vitest';
import { toHostBinary, toHostPackage } from '../../src/addons/host-binaries.ts';
import { runPrograms } from '../support/run-programs.ts';

const BCRYPT = path.dirname(createRequire(import.meta.url).resolve('bcrypt'));

const FILES = {
  'node_modules/reader/index.js': `const { Reader } = require('./reader.node');
    Reader.prototype.own = 1; exports.read = () => new Reader();`,
  'node_modules/reader/reader.node': 'not a binary',
};

it('derives addon salts from the seed', async () => {
  const main = `
    import argon2 from '@node-rs/argon2';
    import bcrypt from 'bcrypt';
    console.log(await bcrypt.hash('word', 4));
    console.log(await argon2.hash('word', { memoryCost: 8, timeCost: 1 }));`;
  const hashes = async (seed: string) => (await runPrograms({ main }, { seed })).output['main']!;
  const first = await hashes('1');
  expect(await hashes('1')).toEqual(first);
  expect(new Set([...first, ...(await hashes('2'))]).size).toBe(4);
});

it('loads a package with an unknown addon, but refuses calls to it by name', async () => {
  const main = `import { read } from 'reader'; console.log('loaded');
    try { read(); } catch (error) { console.log(error.message); }`;
  const { output } = await runPrograms({ main }, { files: FILES });
  expect(output['main']![0]).toBe('loaded');
  expect(output['main']!.at(-1)).toMatch(/^Reader from the native addon reader, called by the package reader: /);
  expect(output['main']!.at(-1)).toMatch(/addons: { 'reader': 'run' }.*`substitutes` option$/);
});

it('hides an addon if the scenario says so', async () => {
  const main = `await import('reader').catch((error) => console.log(error.code));`;
  const { output } = await runPrograms({ main }, { files: FILES, addons: { reader: 'hide' } });
  expect(output['main']).toEqual(['ERR_DLOPEN_FAILED']);
});

it('runs an addon that the scenario allows', async () => {
  const binary = fs.readFileSync(toHostBinary(path.join(BCRYPT, 'prebuilds/linux-x64/bcrypt.glibc.node')));
  const main = `console.log(require('./own.node').get_rounds('$2b$05$abcdefghijklmnopqrstuu'));`;
  const { output } = await runPrograms({ main }, { files: { 'own.node': binary }, addons: { 'own.node': 'run' } });
  expect(output['main']).toEqual(['5']);
});

it('finds the binaries for the real machine', () => {
  const mac = { platform: 'darwin', arch: 'arm64' } as const;
  expect(toHostPackage('@scope/hash-linux-x64-gnu', mac)).toBe('@scope/hash-darwin-arm64');
  expect(toHostPackage('@img/sharp-linux-x64/sharp.node', mac)).toBe('@img/sharp-darwin-arm64/sharp.node');
  expect(toHostPackage('@scope/linux-x64-gnu', mac)).toBe('@scope/darwin-arm64');
  expect(toHostPackage('./tool-linux-x64', mac)).toBe('./tool-linux-x64');
  expect(toHostBinary(path.join(BCRYPT, 'prebuilds/linux-x64/bcrypt.glibc.node'), mac)).toBe(
    path.join(BCRYPT, 'prebuilds/darwin-arm64/bcrypt.node'),
  );
});
