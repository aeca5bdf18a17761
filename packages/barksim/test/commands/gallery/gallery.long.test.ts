import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { workingDirectory } from '../../../../../testing/test-kit.ts';
import { installPackages } from '../../support/install-packages.ts';
import { barksim } from '../../support/run-barksim.ts';

it('shows an incident with its source, its story and the control', async () => {
  const { stdout } = await barksim(['gallery', 'rethinkdb-2016']);
  expect(stdout).toMatch(
    /^A removed RethinkDB server .*\nhttps:.*Violated: an election has one winner\n.*Fault \(duplication\)/s,
  );
  expect(stdout).toMatch(/Control: without the bug forgets-leaving\. The same run passes\.\n$/);
});

it("shows each node's note once when several nodes boot together", async () => {
  const { stdout } = await barksim(['gallery', 'nats-2025']);
  expect(stdout.match(/starts and finds/g)).toHaveLength(3);
});

it.each([
  [['kafka-js'], 'kafkajs'],
  [['redis-2013', '--copy'], '--copy needs the name of a bug'],
  [['--check', '--hunt'], 'cannot be used with'],
])('explains what is wrong with %j', async (args, hint) => {
  expect(await barksim(['gallery', ...args])).toMatchObject({ status: 2, stderr: expect.stringContaining(hint) });
});

describe('in a project with only barksim installed', () => {
  const here = (file: string): string => path.join(import.meta.dirname, '../../..', file);
  const there = (file: string): string => path.join(workingDirectory(), file);
  const gallery = (...args: string[]) => barksim(['gallery', ...args]);

  beforeEach(() => {
    installPackages();
    // The published package has no `src`, so it takes the entries from its bundle.
    const { existsSync } = fs;
    vi.spyOn(fs, 'existsSync').mockImplementation((file) => file !== here('src') && existsSync(file));
  });

  it("shows a defect's saved report and labels it as saved", async () => {
    expect((await gallery('kafkajs')).stdout).toMatch(/This is a saved report.*What happened.*gallery kafkajs --copy/s);
  });

  it('checks the outages and reports what it skipped', async () => {
    expect(await gallery('--check')).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/12 ok, 0 failed\nNot run: \d+ bugs/),
    });
  });

  it('runs a copy once its packages are installed, and detects a broken control', async () => {
    expect((await gallery('steno', '--copy')).stdout).toContain('npm install --prefix barksim-gallery/steno');
    expect((await gallery('steno', '--check')).status).toBe(2);
    fs.symlinkSync(here('../gallery/node_modules/steno'), there('node_modules/steno'));
    expect((await gallery('steno', '--hunt')).stdout).toMatch(/seed \d+ fails \(\d+ seeds? in .*\), control passes/);

    const file = there('barksim-gallery/steno/entry.sim.ts');
    const source = fs.readFileSync(file, 'utf8');
    fs.writeFileSync(file, source.replace('flush: true', 'flush: false'));
    expect(await gallery('steno', '--check')).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('control fails too'),
    });
    fs.writeFileSync(file, source.replace('lib/index.js', 'index.js'));
    expect(await gallery('steno', '--check')).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('cannot patch steno/index.js'),
    });
  });
});
