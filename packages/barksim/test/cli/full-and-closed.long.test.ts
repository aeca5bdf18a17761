import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesIn, workingDirectory } from '../../../../testing/test-kit.ts';
import { inShell, spawnBarksim } from '../support/run-barksim.ts';
import { writeTinyProject } from '../support/tiny-project.ts';

/** A shell prefix that makes file writes fail, as if the disk were full. */
const FULL_DISK = 'ulimit -f 0; ';

describe.skipIf(process.platform !== 'linux')('running out of space on standard output', () => {
  it.each([
    'run raft/steady',
    'run raft/steady --bug E3',
    'list --json',
    '--help',
    'debug raft/steady --until 10ms < /dev/null',
  ])('gives exit status 3 and one message: %s', (args) => {
    const { status, stderr } = inShell(`$BARKSIM ${args} > /dev/full`);
    expect(status).toBe(3);
    expect(stderr).toMatch(
      /^barksim: standard output is incomplete: no space left on device; the exit status would have been [01]\n$/,
    );
  });

  it('gives exit status 3 if part of the text was written', () => {
    expect(inShell('ulimit -f 1; $BARKSIM list --json > list.json').status).toBe(3);
    expect(fs.statSync(path.join(workingDirectory(), 'list.json')).size).toBeGreaterThan(0);
  });

  it('does not change a usage error', () => {
    expect(inShell('$BARKSIM run raft/stedy > /dev/full 2> /dev/full').status).toBe(2);
  });
});

it.skipIf(process.platform === 'win32')('a deleted working directory is a usage error', () => {
  expect(inShell('mkdir gone; cd gone; rmdir ../gone; $BARKSIM list')).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/^barksim: the current directory no longer exists.*\n$/),
  });
});

describe.skipIf(process.platform === 'win32')('a reader that stops early', () => {
  it('causes exit status 3 without a message', () => {
    // The output is larger than the buffer of a pipe, so it doesn't matter how soon the reader starts.
    const ended = inShell('$BARKSIM list --json | head -c 10; exit ${PIPESTATUS[0]}');
    expect(ended).toMatchObject({ status: 3, stdout: '{"scenario', stderr: '' });
  });

  it('is not an error if it was reading the trace', () => {
    const ended = inShell('mkfifo pipe; head -n 3 pipe & $BARKSIM run raft/steady --trace pipe > /dev/null');
    expect(ended).toMatchObject({ status: 0, stderr: '' });
    expect(ended.stdout.trimEnd().split('\n')).toHaveLength(3);
    expect(filesIn('.')).toEqual(['pipe']);
  });

  it('ends a debug session', () => {
    expect(inShell('yes step | $BARKSIM debug raft/steady | true; exit ${PIPESTATUS[1]}')).toMatchObject({
      status: 3,
      stderr: '',
    });
  });

  it('does not stop a campaign from writing every failure file', () => {
    writeTinyProject();
    const ended = inShell(
      '$BARKSIM fuzz ticks --bug skips --seeds 20 --no-shrink --workers 1 2>&1 | true; exit ${PIPESTATUS[0]}',
    );
    expect(ended).toMatchObject({ status: 3, stdout: '', stderr: '' });
    expect(filesIn('barksim-failures')).toHaveLength(20);
  });
});

describe.skipIf(process.platform === 'win32')('on a full disk', () => {
  it.each(['run raft/steady --bug E3', 'fuzz raft/steady --bug E3 --seeds 1 --no-shrink'])(
    'a violation is reported without a failure file: %s',
    (args) => {
      const { status, stdout, stderr } = inShell(`${FULL_DISK}$BARKSIM ${args}`);
      expect(status).toBe(1);
      expect(stdout).toMatch(/^Violated: raft\//);
      expect(stdout).toMatch(/Replay: .* run raft\/steady --seed 0 --bug E3/);
      expect(stderr).toMatch(/^barksim: cannot write the failure file for seed 0: /m);
      expect(filesIn('barksim-failures')).toEqual([]);
    },
  );

  it('a run is reported without a trace', () => {
    const pass = inShell(`${FULL_DISK}$BARKSIM run raft/steady --trace run.jsonl`);
    expect(pass).toMatchObject({
      status: 3,
      stdout: expect.stringMatching(/^Pass/),
      stderr: expect.stringMatching(/^barksim: cannot write the trace run\.jsonl: /),
    });
    const violation = inShell(`${FULL_DISK}$BARKSIM run raft/steady --bug E3 --trace run.jsonl`);
    expect(violation).toMatchObject({ status: 1, stdout: expect.stringMatching(/^Violated:/) });
    expect(filesIn('.')).toEqual(['barksim-failures']);
  });

  it('check prints its result and keeps the old page', () => {
    fs.writeFileSync(path.join(workingDirectory(), 'page.html'), 'old');
    fs.writeFileSync(
      path.join(workingDirectory(), 'history.edn'),
      '{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n',
    );
    const { status, stdout, stderr } = inShell(`${FULL_DISK}$BARKSIM check history.edn --out page.html`);
    expect(status).toBe(3);
    expect(stdout).toMatch(/^history\.edn: ok/);
    expect(stderr).toMatch(/^barksim: cannot write the page page\.html: /);
    expect(fs.readFileSync(path.join(workingDirectory(), 'page.html'), 'utf8')).toBe('old');
    expect(filesIn('.')).toEqual(['history.edn', 'page.html']);
  });
});

describe('an uncaught error', () => {
  it("in the user's code gives exit status 2, not 1", async () => {
    fs.writeFileSync(
      path.join(workingDirectory(), 'late.mjs'),
      "process.once('beforeExit', () => { throw new RangeError('too late'); });",
    );
    const { status, stderr } = await spawnBarksim(['list'], { env: { NODE_OPTIONS: '--import=./late.mjs' } });
    expect(status).toBe(2);
    expect(stderr).toMatch(/^barksim: uncaught error in your code: RangeError: too late\n/);
  });
});
