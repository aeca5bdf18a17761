import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { filesIn, SLOW, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import { barksim, failureFilesIn, parsed, spawnBarksim } from '../support/run-barksim.ts';
import { FAILING, readProjectFile, writeTinyProject } from '../support/tiny-project.ts';

beforeEach(writeTinyProject);

describe('exit status 0', () => {
  it('if a run passes', async () => {
    const ended = await barksim(['run', 'ticks', '--seed', '7']);
    expect(ended).toMatchObject({ status: 0, stderr: '' });
    expect(ended.stdout).toMatch(/^Pass {2}ticks, seed 7\n {2}[\d,]+ events in [\d.]+s of virtual time/);
    expect(filesIn('.')).toEqual(['tiny.sim.mjs']);
  });

  it('if no seed in a campaign fails', async () => {
    const ended = await barksim(['fuzz', 'ticks', '--seeds', '2']);
    expect(ended.status).toBe(0);
    expect(ended.stdout).toMatch(/^ticks: 2 seeds, no failures\n/);
    expect(filesIn('.')).toEqual(['tiny.sim.mjs']);
  });

  it('if a failure no longer occurs with the saved seed or any other', SLOW, async () => {
    await barksim(['run', 'ticks', '--bug', 'skips']);
    const file = onlyFailureFile();
    edit(file, (content) => ({ ...content, options: { ...content.options, bug: null } }));
    const replay = await barksim(['replay', file]);
    expect(replay.status).toBe(0);
    expect(replay.stdout.replaceAll(/\s+/g, ' ')).toMatch(
      /^Not reproduced in [\d,]+ similar runs: no violation of "counts ticks"\..*ran\stwice/s,
    );
  });

  it('for help, which prints the same as --help', async () => {
    for (const command of [[], ['fuzz']]) {
      const { stdout } = await barksim([...command, '--help']);
      expect(await barksim(['help', ...command])).toMatchObject({ status: 0, stdout, stderr: '' });
    }
  });

  it('for --help, --version and list', async () => {
    for (const args of [['--help'], ['run', '--help'], ['--version'], ['list']]) {
      expect(await barksim(args)).toMatchObject({ status: 0, stderr: '' });
    }
    expect((await barksim(['--help'])).stdout).toContain('Exit status: 0 pass, 1 violation, 2 usage');
  });
});

/** Returns the path of the failure file after a run. */
function onlyFailureFile(): string {
  const [name, ...others] = filesIn('barksim-failures');
  expect(others).toEqual([]);
  return path.join(workingDirectory(), 'barksim-failures', name!);
}

function edit(file: string, change: (content: any) => object): void {
  fs.writeFileSync(file, JSON.stringify(change(JSON.parse(fs.readFileSync(file, 'utf8')))));
}

it.for([
  ['exits', 'process.exit(0)', { status: 2, stderr: expect.stringContaining('called process.exit(0)') }],
  ['resets the exit code', 'process.on("exit", () => (process.exitCode = 0))', { status: 1 }],
  ['exits from a listener', 'process.on("exit", () => process.exit(0))', { status: 1 }],
  ['exits without listeners', 'process.reallyExit(0)', { status: 2 }],
  ['resets it late', 'process.on("beforeExit", () => process.on("exit", () => (process.exitCode = 0)))', { status: 1 }],
  ['resets it in a reaction', 'process.on("exit", async () => (process.exitCode = await 0))', { status: 1 }],
  ['replaces process.exit', 'process.exit = () => {}; setInterval(() => {}, 1000)', { status: 1 }],
  ['leaves a timer running', 'setInterval(() => {}, 1000)', { status: 1 }],
] as const)("a failing run doesn't pass or hang if its scenario file %s", SLOW, async ([, code, expected]) => {
  writeProject({ 'tiny.sim.mjs': `${readProjectFile('tiny.sim.mjs')}\n${code};` });
  expect(await spawnBarksim(['run', ...FAILING])).toMatchObject(expected);
});

it.for([
  ['throws', "process.nextTick(() => { throw new Error('port in use'); })", /port in use\.\s+Every worker thread/],
  ['exits', 'process.exit(0)', /process\.exit\(0\)[^]*Every\s+worker\s+thread/],
  ['catches an exit', 'try { process.exit(0) } catch {}', /process\.exit\(0\)/],
] as const)('a scenario file that %s in a worker thread is a usage error', SLOW, async ([, statement, message]) => {
  const code = `
    import { isMainThread } from 'node:worker_threads';
    if (!isMainThread) ${statement};`;
  writeProject({ 'tiny.sim.mjs': readProjectFile('tiny.sim.mjs') + code });
  const stderr = expect.stringMatching(message);
  expect(await spawnBarksim(['fuzz', 'ticks', '--seeds', '2'])).toMatchObject({ status: 2, stderr });
});

it(
  "a scenario file sees the original variables in every thread and process, and not another file's",
  SLOW,
  async () => {
    const check = `
    if (process.env.GIVEN !== 'yes' || process.env.ADDED) throw new Error('the variables have changed');
    delete process.env.GIVEN;
    process.env.ADDED = 'yes';`;
    writeProject({ 'a.sim.mjs': "process.env.GIVEN = 'no';", 'tiny.sim.mjs': readProjectFile('tiny.sim.mjs') + check });
    const ended = await spawnBarksim(['fuzz', 'ticks', '--seeds', '2', '--verify'], { env: { GIVEN: 'yes' } });
    expect(ended).toMatchObject({ status: 0 });
  },
);

describe('exit status 1', () => {
  it('if a run violates a property; its failure file reproduces the violation', async () => {
    const ended = await barksim(['run', 'raft/steady', '--bug', 'E3', '--seed', 'abc def']);
    expect(ended).toMatchObject({ status: 1, stderr: '' });
    for (const part of ['Violated: raft/', 'expected  ', 'seen      ', 'at        event ', 'nodes     n', 'Replay: ']) {
      expect(ended.stdout).toContain(part);
    }
    const [file] = filesIn('barksim-failures');
    expect(file).toMatch(/^raft-steady\.seed-abc_def\.bug-E3\.[0-9a-f]{8}\.json$/);
    const replay = await barksim(['replay', `barksim-failures/${file}`]);
    expect(replay).toMatchObject({ status: 1, stderr: '' });
    expect(replay.stdout).toContain('Reproduced: same violation, same event, same fingerprint.');
  });

  it('if a saved failure now occurs at a different event', async () => {
    await barksim(['run', 'ticks', '--bug', 'skips']);
    const file = onlyFailureFile();
    edit(file, (content) => ({ ...content, seed: '1', options: { ...content.options, untilMicros: 200_000 } }));
    const replay = await barksim(['replay', file]);
    expect(replay.status).toBe(1);
    expect(replay.stdout).toMatch(/\nReproduced: the same property fails, at event [\d,]+ instead of [\d,]+\.\s/);
  });

  it('if a seed in a campaign fails; every failing seed gets a failure file', SLOW, async () => {
    const ended = await barksim([
      'fuzz',
      'ticks',
      '--bug',
      'skips',
      '--seeds',
      '100..104',
      '--no-shrink',
      '--out',
      'found here',
    ]);
    expect(ended.status).toBe(1);
    expect(ended.stdout).toContain('5 of 5 seeds failed');
    expect(ended.stdout).toMatch(/Replay: .* replay 'found here\/ticks\.seed-100\.bug-skips\.json'/);
    expect(failureFilesIn('found here')).toEqual(
      [100, 101, 102, 103, 104].map((seed) => `ticks.seed-${seed}.bug-skips.json`),
    );
  });
});

describe('exit status 2', () => {
  it.each(['run', 'fuzz', 'debug'])("if the scenario's own build() throws in `%s`", async (command) => {
    expect(await barksim([command, 'odd/throwing'])).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/^barksim: RangeError: a cluster of size 0 \(at tiny\.sim\.mjs:\d+\)\n$/),
    });
  });

  type Mistake = [handler: string, options: string, message: RegExp];

  it.each<Mistake>([
    ['return { ...state }', '', /for 'tick', event 1 at [\d.]+s: a handler returned a new state, .* in place/],
    ['return (async () => typo)()', '', /a handler returned a promise/],
    ['state.counter = new (class Counter {})()', '', /state\.counter is a Counter: expected plain data/],
    ['Date.now()', '', /Date\.now was called during a run/],
    ["node.send(undefined, { type: 'ping' })", '', /message sent to undefined: expected a node id/],
    ['node.send(0, undefined)', '', /the message is undefined: expected an object/],
    ["node.send(0, { type: 'pign' })", '', /unknown message type 'pign', .*; there is a handler for 'ping'/],
    ['', "recoversWithin: 'soon'", /`recoversWithin` .*is "soon"; expected a duration/],
    ['', "checks: [progress({ timeout: '5s' })]", /mjs: unknown option 'timeout' in progress\(\); expected within/],
    ['', 'invariants: []', /unknown option 'invariants'/],
    ...[
      'observer(() => ({ afterEvent: () => typo, save() {}, load() {} }))',
      'observer(() => ({ afterEvent() {}, atTheEnd: () => typo, save() {}, load() {} }))',
      "always({ name: 'holds', applies: () => typo }, () => true)",
      "eventually({ name: 'holds', applies: () => typo }, () => true)",
    ].map((check): Mistake => ['', `checks: [${check}]`, /ReferenceError: typo .*mistake\.sim\.mjs:\d+/]),
  ])('for the mistake %s%s', async (handler, options, message) => {
    writeProject({
      'mistake.sim.mjs': `import { always, defineScenario, eventually, observer, program, progress } from 'barksim';
        const server = program({
          start: (node) => ({ timer: node.after('1ms', 'tick') }),
          timers: { tick(state, node) { ${handler} } },
          on: { ping() {} },
        });
        export default defineScenario({ name: 'mistake', nodes: { server }, faults: [], ${options} });`,
    });
    const refused = { status: 2, stdout: '', stderr: expect.stringMatching(message) };
    expect(await barksim(['run', 'mistake', '--strict'])).toMatchObject(refused);
    expect(await barksim(['fuzz', 'mistake', '--seeds', '1'])).toMatchObject(refused);
  });
});

describe('exit status 3', () => {
  it.each(['run', 'fuzz'])("if barksim's own code crashes in a check during `%s`", async (command) => {
    writeProject({
      'crash.sim.mjs': `import { defineScenario, observer, program } from 'barksim';
        // nameOf crashes without a node, and no line of this file is on its stack.
        const check = observer((view) => ({ afterEvent() {}, atTheEnd: view.nameOf, save() {}, load() {} }));
        const server = program({ start: () => ({}) });
        export default defineScenario({ name: 'crash', nodes: { server }, faults: [], checks: [check] });`,
    });
    expect((await barksim([command, 'crash'])).status).toBe(3);
  });

  it('if a seed cannot run', async () => {
    const run = await barksim(['run', 'odd/broken', '--json']);
    expect(run.status).toBe(3);
    expect(run.stderr).toMatch(/^barksim: cannot run odd\/broken, seed 0: RangeError: a cluster of size 0\n/);
    expect(parsed(run)).toMatchObject({ verdict: 'error', error: 'RangeError: a cluster of size 0', violations: [] });
    const fuzz = await barksim(['fuzz', 'odd/broken', '--seeds', '5']);
    expect(fuzz.status).toBe(3);
    expect(fuzz.stdout).toContain('Harness error: seed no-faults could not run, so the campaign stopped');
    expect(fuzz.stdout).toContain('Reproduce: barksim run odd/broken --seed no-faults');
  });

  it('if a second run of a seed differs; the message names the first event that differs', async () => {
    for (const args of [
      ['run', 'odd/leaky', '--bug', 'skips'],
      ['run', 'odd/leaky', '--strict'],
      ['fuzz', 'odd/leaky', '--bug', 'skips', '--seeds', '2'],
    ]) {
      const ended = await barksim(args);
      expect(ended.status).toBe(3);
      expect(ended.stderr).toMatch(/^Nondeterminism: .*seed \d.* event \d+/m);
    }
  });

  it('if the run differs when the debugger repeats it; the message names the event', async () => {
    const { status, stderr } = await barksim(['debug', 'odd/drifting'], { input: 'step\n' });
    expect(status).toBe(3);
    expect(stderr).toMatch(/^barksim: event \d+ .* a module-level variable .* `barksim fuzz --verify` .*\n$/);
  });

  it('if two replays of a failure file differ', async () => {
    await barksim(['run', 'odd/leaky', '--bug', 'skips']);
    const file = onlyFailureFile();
    edit(file, (content) => ({ ...content, fingerprint: '0123456789abcdef' }));
    const replay = await barksim(['replay', file]);
    expect(replay.status).toBe(3);
    expect(replay.stdout).toContain('Nondeterministic: two replays of the same file differ.');
    expect(replay.stderr).toMatch(/^Nondeterminism: /);
    const saved = path.resolve(workingDirectory(), file);
    edit(file, (content) => ({ ...content, options: { ...content.options, bug: null } }));
    fs.renameSync(saved, saved.replace('.json', '.small.json'));
    expect(await barksim(['fuzz', 'odd/leaky', '--seeds', '1'])).toMatchObject({
      status: 3,
      stderr: expect.stringMatching(/^barksim: .* two replays of \S+\.small\.json differ\. .*\n$/),
    });
  });
});

describe('exit status 4', () => {
  it('if no property is violated, but a check could not be decided', async () => {
    const run = await barksim(['run', 'odd/undecided']);
    expect(run.status).toBe(4);
    expect(run.stdout).toContain('odd/fair: the search ran out of its budget');
    const fuzz = await barksim(['fuzz', 'odd/undecided', '--seeds', '1', '--json']);
    expect(fuzz.status).toBe(4);
    expect(parsed(fuzz).undecided).toHaveLength(1);
  });
});

it('a campaign that is cut short before its first event asks for more time, not for a client', async () => {
  writeProject({
    'late.sim.mjs': `import { defineScenario, program } from 'barksim';
      const client = program({ start: (node) => ({ timer: node.after('1s', 'tick') }), timers: { tick() {} } });
      export default defineScenario({ name: 'late', nodes: { client }, faults: [] });`,
  });
  const { status, stdout } = await barksim(['fuzz', 'late', '--seeds', '1', '--until', '1ms']);
  expect(status).toBe(4);
  expect(stdout).toMatch(/let\s+it\s+run\s+longer/);
});

it('a run that is cut short lists the checks it skipped and exits with 4', async () => {
  const { status, stdout } = await barksim(['run', 'raft/steady', '--until', '10ms']);
  expect(stdout).toMatch(/^Inconclusive[^]*skipped these checks: 'raft\//);
  expect(status).toBe(4);
});
