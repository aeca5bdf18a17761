import fs from 'node:fs';
import path from 'node:path';
import { readFailureFile } from '@barksim/fuzzer';
import type { Host, Scenario } from '@barksim/sim-core';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { filesIn, SLOW, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import { assertHolds, type SimulationOptions } from '../../src/test-runners/assert-holds.ts';
import { dice } from '../support/dice.ts';
import { barksim, parsed } from '../support/run-barksim.ts';

const failures = (): string => path.join(workingDirectory(), 'sim/failures');

/** A scenario that fails whenever the die shows a six, without needing the `bug` option. */
function diceWithBug(onRoll: (host: Host) => void = () => {}): Scenario {
  return dice({
    onRoll(roll, host) {
      onRoll(host);
      host.probe.always(roll !== 6, 'dice/no-six', 'a roll below 6', 'a roll of 6');
    },
  });
}

/** A scenario with the same check, which always passes. */
const fixedDice = dice({ onRoll: (_roll, host) => host.probe.always(true, 'dice/no-six', 'a roll below 6', '') });

/** Runs a test and returns its error message, or an empty string if it passes. */
async function run(scenario: Scenario, options: SimulationOptions = {}): Promise<string> {
  try {
    await assertHolds(scenario, { seeds: 1, failures: failures(), shrink: { maxEvents: 200 }, ...options });
    return '';
  } catch (error) {
    return (error as Error).message;
  }
}

/** Finds the bug and returns the file that becomes its regression test. */
async function findBug(): Promise<string> {
  expect(await run(diceWithBug(), { seeds: 50 })).toContain(
    '\nThis file is now a regression test. Commit it with the fix.',
  );
  const name = filesIn('sim/failures').find((file) => file.endsWith('.small.json'));
  return path.join(failures(), name!);
}

function edit(file: string, change: (failure: any) => void): void {
  const failure: unknown = JSON.parse(fs.readFileSync(file, 'utf8'));
  change(failure);
  fs.writeFileSync(file, JSON.stringify(failure));
}

afterEach(() => vi.unstubAllEnvs());

describe('a saved failure', () => {
  it('fails the test before any seed runs, until the bug is fixed', async () => {
    const file = await findBug();
    const message = await run(diceWithBug());
    expect(message).toMatch(/^dice still fails when replaying .*\.small\.json\n\nViolated: dice\/no-six\n/);
    expect(message).toMatch(/\nReplay: run this test again\nDebug: {2}npx barksim debug .*\.small\.json'?$/);
    expect(message).toContain(file);
    expect(await run(fixedDice)).toBe('');
  });

  it('does not count as fixed if a check is undecided, unless that is allowed', SLOW, async () => {
    const file = await findBug();
    const undecided = dice({
      onRoll: (_roll, host) => host.probe.always(true, 'dice/no-six', 'a roll below 6', ''),
      observer: (_view, report) => ({
        afterEvent: () => report.inconclusive('dice/fair', 'no budget'),
        save: () => null,
        load() {},
      }),
    });
    expect(await run(undecided)).toContain(`whether ${file} still fails, because a check is undecided: dice/fair`);
    expect(await run(undecided, { allowsUndecided: true })).toBe('');
  });

  it('counts as fixed if its check only runs on failure and no longer runs', SLOW, async () => {
    const failing = dice({
      onRoll: (roll, host) => void (roll === 6 && host.probe.always(false, 'dice/no-six', '', 'a six')),
    });
    expect(await run(failing, { seeds: 50 })).toContain('Violated: dice/no-six');
    expect(await run(dice())).toBe('');
  });

  it('still finds the bug after the program starts drawing different random numbers', async () => {
    await findBug();
    expect(await run(diceWithBug((host) => host.random.next()))).toMatch(/^dice still fails when replaying /);
  });

  it('only warns if it passes on another engine version, until it is renewed', SLOW, async () => {
    const file = await findBug();
    const saved = fs.readFileSync(file, 'utf8');
    edit(file, (failure) => (failure.engine = 'older'));
    const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    onTestFinished(() => write.mockRestore());
    expect(await run(fixedDice)).toBe('');
    expect(write).toHaveBeenCalledWith(expect.stringMatching(/another version of barksim.*BARKSIM_RENEW=1/));
    vi.stubEnv('BARKSIM_RENEW', '1');
    expect(await run(fixedDice)).toBe('');
    expect(fs.readFileSync(file, 'utf8')).toBe(saved);
    expect(write).toHaveBeenLastCalledWith(expect.stringContaining('as current'));
  });

  it('is skipped for other scenarios, known bugs and BARKSIM_SEED', async () => {
    await findBug();
    expect(await run({ ...diceWithBug(), name: 'other' })).not.toContain('still fails');
    expect(await run(dice(), { bug: 'loaded', violates: 'dice/fair' })).toBe('');
    vi.stubEnv('BARKSIM_SEED', '0');
    expect(await run(diceWithBug())).not.toContain('still fails');
  });

  it('is opened with the package manager that runs the tests', async () => {
    vi.stubEnv('npm_config_user_agent', 'yarn/4.0.0 npm/?');
    expect(await run(dice(), { bug: 'loaded' })).toContain('\nDebug:  yarn barksim debug ');
  });

  it('is not replayed if it came from a known bug', async () => {
    expect(await run(dice(), { bug: 'loaded' })).toMatch(/\nDebug: {2}npx barksim debug .*\.small\.json'?$/);
    expect(await run(dice())).toBe('');
  });

  it('is refused in one line if its file is broken or outdated', async () => {
    const file = await findBug();
    const build = (): never => {
      throw new RangeError('a cluster of size 0');
    };
    const outdated = (reason: string): string =>
      `${file} is outdated: dice cannot run its plan (${reason}). Correct the plan, or delete the file.`;
    expect(await run({ ...dice(), build })).toBe(outdated('RangeError: a cluster of size 0'));
    edit(file, (failure) => (failure.plan.interventions = [{ on: 'player timer throw #1', action: 'now' }]));
    expect(await run(dice())).toBe(outdated("unknown timer 'throw' in plan.interventions: expected one of roll"));
    edit(file, (failure) => {
      failure.nodeNames = ['players'];
      failure.plan.faults = [{ kind: 'pause', at: 1, until: 2, nodes: [0] }];
    });
    expect(await run(diceWithBug())).toContain("unknown node 'players' in nodeNames; did you mean player?");
    edit(file, (failure) => (failure.plan.faults = [{ kind: 'crash', at: 1, until: 2, nodes: [0], loss: 'x' }]));
    expect(await run(dice())).toMatch(/^\S.*Restore the file, or delete it\.$/);
    fs.writeFileSync(file, '<<<<<<< HEAD');
    expect(await run(dice())).toMatch(
      / is not a failure file: it is not JSON \(.*\)\. Restore the file, or delete it\.$/,
    );
  });
});

describe('a campaign', () => {
  const PLAYER = `
import { always, defineScenario, program, type Node } from 'barksim';

const player = program({
  start(node: Node) {
    node.after('1ms', 'roll');
    return { last: 0 };
  },
  timers: {
    roll(state, node) {
      state.last = node.random.int(1, 6);
      node.after('1ms', 'roll');
    },
  },
});

export default defineScenario({
  name: 'dice',
  duration: '60ms',
  nodes: { player },
  faults: [],
  checks: [always('no six', ({ player }) => player.state.last <= 5 || 'a six')],
});
`;

  it('replays saved failures first and reports the unfixed ones', SLOW, async () => {
    const file = path.join(workingDirectory(), 'sim/dice.sim.ts');
    fs.writeFileSync(path.join(workingDirectory(), 'package.json'), '{}');
    fs.mkdirSync(path.dirname(file));
    fs.writeFileSync(file, PLAYER);
    const first = parsed(await barksim(['fuzz', 'dice', '--seeds', '1', '--json']));
    expect(first).toMatchObject({ saved: [], failures: [{ property: 'no six' }] });
    const { smallFile } = first.failures[0];

    const again = await barksim(['fuzz', 'dice', '--seeds', '1']);
    expect(again.status).toBe(1);
    expect(again.stdout).toContain(` replay ${smallFile}\n\nSaved failures: 1 of 1 failed\n  no six  ${smallFile}\n`);

    fs.writeFileSync(file, PLAYER.replace('int(1, 6)', 'int(1, 5)'));
    const fixed = await barksim(['fuzz', 'dice', '--seeds', '1']);
    expect(fixed).toMatchObject({ status: 0, stdout: expect.stringMatching(/^Saved failures: 1 not reproduced\n\n/) });

    fs.writeFileSync(path.join(workingDirectory(), smallFile), '');
    expect(await barksim(['fuzz', 'dice'])).toMatchObject({
      status: 2,
      stderr: `barksim: ${smallFile} is not a failure file: it is empty. Restore the file, or delete it.\n`,
    });
  });

  it('warns that it skips unshrunk failures, and says how to keep one', SLOW, async () => {
    fs.writeFileSync(path.join(workingDirectory(), 'package.json'), '{}');
    fs.mkdirSync(path.join(workingDirectory(), 'sim'));
    fs.writeFileSync(path.join(workingDirectory(), 'sim/dice.sim.ts'), PLAYER);
    const fuzz = ['fuzz', 'dice', '--seeds', '1', '--no-shrink', '--json'];
    const first = await barksim(fuzz);
    expect(first.stderr).not.toContain('skipped');
    const { file } = parsed(first).failures[0];
    fs.writeFileSync(path.join(failures(), 'notes.json'), '{}');

    const { stderr } = await barksim(fuzz);
    expect(stderr).toMatch(
      /^barksim: skipped 1 saved failure in sim.failures, because only shrunk ones .*\nThe fault-free/s,
    );
    expect(stderr).toContain(` shrink ${file}\n`);

    await barksim(['shrink', file]);
    const afterShrinking = await barksim(fuzz);
    expect(afterShrinking.stderr).not.toContain('skipped');
    expect(parsed(afterShrinking).saved).toMatchObject([{ property: 'no six' }]);
  });

  describe('after the scenario changes', () => {
    const FUZZ = ['--seeds', '1', '--json'];
    const FIXED = PLAYER.replace('int(1, 6)', 'int(1, 5)');

    /** Saves a failure, replaces the scenario with `source`, and returns the shrunk file. */
    async function failAndChangeTo(source: string): Promise<string> {
      const file = path.join(workingDirectory(), 'dice.sim.ts');
      fs.writeFileSync(path.join(workingDirectory(), 'package.json'), '{}');
      fs.writeFileSync(file, PLAYER);
      const { smallFile } = parsed(await barksim(['fuzz', 'dice', ...FUZZ])).failures[0];
      fs.writeFileSync(file, source);
      return smallFile;
    }

    it('warns about saved failures only if their scenario no longer exists', SLOW, async () => {
      const file = await failAndChangeTo(FIXED.replace("'dice'", "'cubes'"));
      const { stderr } = await barksim(['fuzz', 'cubes', ...FUZZ]);
      expect(stderr).toContain("skipped 1 saved failure whose scenario isn't in `barksim list`");
      expect(stderr).toContain(file);
      fs.writeFileSync(path.join(workingDirectory(), 'other.sim.ts'), FIXED);
      expect((await barksim(['fuzz', 'cubes', ...FUZZ])).stderr).not.toContain('skipped');
    });

    it('warns once about scenarios in other directories, until the config includes them', SLOW, async () => {
      writeProject({
        'package.json': {},
        'dice.sim.ts': FIXED,
        'other/a.sim.ts': PLAYER.replace("'dice'", "'a'"),
        'other/b.sim.ts': PLAYER.replace("'dice'", "'b'"),
      });
      for (const file of ['other/a.sim.ts', 'other/b.sim.ts']) await barksim(['fuzz', file, ...FUZZ]);
      const { stderr } = await barksim(['fuzz', 'dice', ...FUZZ]);
      expect(stderr).toMatch(/skipped 2 saved failures .* add it to `scenarios` in barksim\.config\.ts/);
      writeProject({ 'barksim.config.ts': "export default { scenarios: '**/*.sim.ts' };" });
      expect((await barksim(['fuzz', 'dice', ...FUZZ])).stderr).not.toContain('skipped');
    });

    it('calls a passing file from another engine version outdated, until it is renewed', SLOW, async () => {
      const file = path.resolve(workingDirectory(), await failAndChangeTo(FIXED));
      edit(file, (failure) => delete failure.engine);
      const outdated = { status: 4, stdout: expect.stringContaining('another version of barksim') };
      for (const command of ['replay', 'shrink']) expect(await barksim([command, file])).toMatchObject(outdated);
      expect(await barksim(['fuzz', 'dice', ...FUZZ])).toMatchObject({ status: 0, stderr: outdated.stdout });
      const annotated = await barksim(['fuzz', 'dice', '--seeds', '1', '--reporter', 'github']);
      expect(annotated.stdout).toContain('::warning title=dice%3A outdated file::');
      expect((await barksim(['fuzz', 'dice', ...FUZZ], { env: { BARKSIM_RENEW: 'yes' } })).status).toBe(2);
      const refused = { status: 4, stdout: expect.stringContaining('Not renewed') };
      expect(await barksim(['replay', file, '--renew'])).toMatchObject(refused);
      await barksim(['fuzz', 'dice', ...FUZZ], { env: { BARKSIM_RENEW: '1' } });
      expect((await barksim(['replay', file])).status).toBe(0);
    });

    it.for(['replay', 'fuzz'])('%s adds a file if only a similar run fails', SLOW, async (command) => {
      const otherBug = PLAYER.replace('int(1, 6)', 'int(7, 7)').replace('a six', 'a seven');
      const file = path.resolve(workingDirectory(), await failAndChangeTo(otherBug));
      edit(file, (failure) => (failure.options.untilMicros = 1));
      edit(file, (failure) => (failure.engine = 'older'));
      const before = readFailureFile(file);
      await barksim(command === 'replay' ? ['replay', file, '--renew'] : ['fuzz', 'dice', ...FUZZ]);
      expect(readFailureFile(file)).toEqual(before);
      expect(fs.readdirSync(path.dirname(file)).filter((name) => name.endsWith('.small.json'))).toHaveLength(2);
    });

    it('only changes the engine version when it renews a file', SLOW, async () => {
      const file = path.resolve(workingDirectory(), await failAndChangeTo(PLAYER.replace('a six', 'another bug')));
      const before = readFailureFile(file);
      edit(file, (failure) => delete failure.engine);
      expect((await barksim(['replay', file, '--renew'])).stdout).toContain('Renewed');
      expect(readFailureFile(file)).toEqual(before);
    });

    it('does not let a report or a trace overwrite the file', SLOW, async () => {
      const file = await failAndChangeTo(FIXED);
      const refused = { status: 2, stderr: expect.stringContaining('it is a saved failure') };
      expect(await barksim(['fuzz', 'dice', '--reporter', `json=${file}`])).toMatchObject(refused);
      fs.copyFileSync(path.resolve(workingDirectory(), file), path.join(workingDirectory(), 'copy.jsonl'));
      expect(await barksim(['replay', file, '--trace', 'copy.jsonl'])).toMatchObject(refused);
    });

    it('reports that another check fails instead', SLOW, async () => {
      const file = await failAndChangeTo(PLAYER.replace('no six', 'under six'));
      const different = { status: 1, stdout: expect.stringContaining('under six instead of no six') };
      for (const command of ['replay', 'shrink']) expect(await barksim([command, file])).toMatchObject(different);
    });

    it('does not mistake a removed check for a fix', SLOW, async () => {
      const file = await failAndChangeTo(PLAYER.replace('no six', 'no seven').replace('<= 5', '<= 6'));
      for (const command of ['replay', 'shrink'])
        expect(await barksim([command, file])).toMatchObject({
          status: 2,
          stdout: expect.stringMatching(/^Not checked: no six /),
        });
      expect(await barksim(['fuzz', 'dice', ...FUZZ])).toMatchObject({
        status: 2,
        stderr: expect.stringContaining("no longer checks 'no six'"),
      });
      fs.writeFileSync(path.join(workingDirectory(), 'dice.sim.ts'), FIXED);
      expect(await barksim(['replay', file])).toMatchObject({
        status: 0,
        stdout: expect.not.stringContaining('Removing'),
      });
    });

    it('says that it cannot tell a fix from a removal if runs do not list the check', SLOW, async () => {
      const file = path.resolve(workingDirectory(), await failAndChangeTo(FIXED));
      fs.writeFileSync(file, JSON.stringify({ ...JSON.parse(fs.readFileSync(file, 'utf8')), isCheckListed: false }));
      expect((await barksim(['replay', file])).stdout).toMatch(/^Not reproduced .*sure that the assertion/s);
    });
  });

  it('reports the seed in which a check turns out to be invalid, with a command to reproduce it', SLOW, async () => {
    fs.writeFileSync(path.join(workingDirectory(), 'package.json'), '{}');
    fs.mkdirSync(path.join(workingDirectory(), 'sim'));
    const rarelyInvalid = PLAYER.replace('int(1, 6)', 'int(1, 500)').replace("<= 5 || 'a six'", '!== 6 || 0');
    fs.writeFileSync(path.join(workingDirectory(), 'sim/dice.sim.ts'), rarelyInvalid);
    const problem = "the check 'no six' returned 0";
    const { status, stderr } = await barksim(['fuzz', 'dice']);
    expect(status).toBe(2);
    expect(stderr).toMatch(/^barksim: dice cannot run seed (\d+): .*\n.*Reproduce: .* run dice --seed \1\n$/m);
    expect(stderr).toContain(problem);
    expect((await barksim(['run', 'dice', '--seed', /--seed (\d+)/.exec(stderr)![1]!])).stderr).toContain(problem);
  });
});
