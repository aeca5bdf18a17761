import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { workingDirectory } from '../../../../../testing/test-kit.ts';
import { barksim } from '../../support/run-barksim.ts';

/** A read returns 1 after a write of 2 has completed. */
const STALE_READ = [
  '{:process 0, :type :invoke, :f :write, :value 1}',
  '{:process 0, :type :ok, :f :write, :value 1}',
  '{:process 0, :type :invoke, :f :write, :value 2}',
  '{:process 0, :type :ok, :f :write, :value 2}',
  '{:process 1, :type :invoke, :f :read, :value nil}',
  '{:process 1, :type :ok, :f :read, :value 1}',
];

let file: string;

beforeEach(() => {
  file = path.join(workingDirectory(), 'history.edn');
  fs.writeFileSync(file, STALE_READ.join('\n'));
});

describe('barksim check', () => {
  it('explains a violation and exits with status 1', async () => {
    const { status, stdout } = await barksim(['check', file]);
    expect(status).toBe(1);
    expect(stdout).toContain(`${file}: violation`);
    expect(stdout).toContain('3 operations (edn), model register');
    expect(stdout.replace(/\s+/g, ' ')).toContain(
      'read -> 1, called by client 1 at 10, returned at 12) is a stale read.',
    );
  });

  it('prints one JSON object', async () => {
    const { status, stdout, stderr } = await barksim(['check', file, '--json']);
    expect([status, stderr]).toEqual([1, '']);
    const result = JSON.parse(stdout);
    expect(result).toMatchObject({ file, model: 'register', operations: 3, verdict: 'violation', steps: 0 });
    expect(result.witness.map(({ id }: { id: number }) => id)).toEqual([0, 1, 2]);
    expect(result.wallMillis).toBeGreaterThan(0);
  });

  it('exits with status 0 if there is no violation, and shows the models that hold', async () => {
    fs.writeFileSync(file, STALE_READ.slice(0, 4).join('\n'));
    const { status, stdout } = await barksim(['check', file, '--table']);
    expect(status).toBe(0);
    expect(stdout).toMatch(/linearizable +yes/);
    expect(stdout).toMatch(/read your writes +yes/);
  });

  it('exits with status 4 if the search exceeds --max-steps', async () => {
    const writes = [1, 2, 3].map(
      (process) =>
        `{:process ${process}, :type :invoke, :f :cas, :value [0 0]}\n` +
        `{:process ${process}, :type :ok, :f :cas, :value [0 0]}`,
    );
    fs.writeFileSync(file, writes.join('\n'));
    const { status, stdout } = await barksim(['check', file, '--max-steps', '1']);
    expect(status).toBe(4);
    expect(stdout).toMatch(/unknown/);
  });

  it('writes a page with --out', async () => {
    const page = path.join(workingDirectory(), 'page.html');
    const { stderr } = await barksim(['check', file, '--out', page]);
    expect(stderr).toContain(`wrote ${page}`);
    expect(fs.readFileSync(page, 'utf8')).toMatch(/^<!doctype html>/);
  });

  it.each([
    [['no-such-file.edn'], /cannot read no-such-file.edn: no such file/],
    [['FILE', '--model', 'tree'], /"tree".*expected one of register/],
    [['FILE', '--format', 'xml'], /"xml".*expected one of jsonl/],
    [['FILE', '--max-steps', 'many'], /invalid --max-steps "many": expected an integer/],
    [['FILE', '--out', '/no/such/directory/page.html'], /--out: cannot write .*: no such file or directory/],
  ])('refuses %j', async (args, message) => {
    const { status, stdout, stderr } = await barksim(['check', ...args.map((arg) => (arg === 'FILE' ? file : arg))]);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/\n\s+at /);
  });

  it('reads standard input', async () => {
    const { status, stdout } = await barksim(['check', '-'], { input: STALE_READ.join('\n') });
    expect(status).toBe(1);
    expect(stdout).toMatch(/^-: violation\n/);
  });

  it('does not round the value of --initial', async () => {
    fs.writeFileSync(
      file,
      '{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value 9007199254740993}',
    );
    expect((await barksim(['check', file, '--initial', '9007199254740993'])).status).toBe(0);
    expect((await barksim(['check', file, '--initial', '9007199254740992'])).status).toBe(1);
  });

  it('reports the line number of a malformed operation', async () => {
    fs.appendFileSync(file, '\n{:process 1, :type :done}');
    const { stderr } = await barksim(['check', file]);
    expect(stderr).toMatch(/line 7: .*done.*expected one of :invoke, :ok, :fail, :info/);
  });
});
