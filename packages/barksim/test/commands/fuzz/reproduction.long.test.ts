/** Extracts the seeds and commands from real reports and runs them. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { filesIn, searchSeeds, workingDirectory } from '../../../../../testing/test-kit.ts';
import { installPackages } from '../../support/install-packages.ts';
import { barksim, splitLikeShell } from '../../support/run-barksim.ts';

/**
 * A scenario that fails only with the bug, only after its normal end, and only for one seed in a few dozen. Its shrunk
 * run uses a different seed, which passes without the shrunk plan.
 */
const SCENARIO = `
  import { defineScenario, program } from 'barksim';
  const counter = (isForgetful) => program({
    start(node) {
      const boots = (node.disk.cell('boots').read() ?? 0) + 1;
      node.disk.cell('boots').write(boots);
      node.disk.sync();
      node.after('100ms', 'tick');
      return { boots };
    },
    on: { hello() {} },
    timers: {
      tick({ boots }, node) {
        node.sendToPeers({ type: 'hello' });
        if (isForgetful && boots > 1 && node.clock.wall() > 1_100_000 && node.random.chance(100_000))
          throw new Error('forgot');
        node.after('100ms', 'tick');
      },
    },
  });
  export default defineScenario({
    name: 'rare', nodes: { counter: [2, counter(false)] }, faults: ['crash'], duration: '1s',
    bugs: { 'very forgetful': { counter: counter(true) } }, rules: { disable: ['checks/exist'] },
  });`;

const read = (name: string): string => fs.readFileSync(path.join(workingDirectory(), name), 'utf8');

function unescaped(text: string): string {
  const replacements = {
    '&lt;': '\n',
    '&gt;': '>',
    '&quot;': '"',
    '&apos;': "'",
    '&#39;': "'",
    '%0A': '\n',
    '<': '\n',
  };
  return Object.entries(replacements).reduce((result, [from, to]) => result.replaceAll(from, to), text);
}

/** Returns the arguments of all commands in a report. */
function commandsIn(report: string): string[] {
  const command = /barksim ((?:run|replay|debug|fuzz) .*?)(?:, then type .*|",".*)?$/gm;
  return [...new Set(Array.from(unescaped(report).matchAll(command), ([, args]) => args!))];
}

/** Returns the seeds in a report, each with the options printed next to it. */
function seedsIn(report: string): string[] {
  const named = report.replaceAll(/\n {12}(?=\S)/g, ' ').matchAll(/(?:, |from )seed (\d+)(?: with (--[\w -]+))?/g);
  return [...new Set(Array.from(named, ([, seed, options = '']) => `${seed} ${options}`))];
}

async function expectToReproduce(commands: readonly string[], property: string): Promise<void> {
  expect(commands).not.toEqual([]);
  for (const args of commands) {
    const { stdout } = await barksim(splitLikeShell(args));
    expect(`${args}\n${stdout}`).toMatch(new RegExp(`^(Violated:|VIOLATION of) ${property}`, 'm'));
    if (args.startsWith('replay'))
      expect(`${args}\n${stdout}`).toContain('same violation, same event, same fingerprint');
  }
}

beforeEach(() => installPackages());

describe('every seed and command in a report reproduces its failure', () => {
  it.each([
    ['that the configuration does not match', 'elsewhere.mjs', 'elsewhere.mjs'],
    ['in the project', 'rare.sim.mjs', 'rare'],
  ])('for a shrunk failure of a scenario %s', async (_name, file, scenario) => {
    fs.writeFileSync(path.join(workingDirectory(), file), SCENARIO);
    const bug = "--bug 'very forgetful'";
    const reporters = '--reporter json=out/report.json --reporter junit=out/report.xml --reporter github';
    async function fuzz(seed: string) {
      fs.rmSync(path.join(workingDirectory(), 'out'), { recursive: true, force: true });
      const ended = await barksim(
        splitLikeShell(`fuzz ${scenario} ${bug} --until 1500ms --seeds ${seed}..${seed} --out out ${reporters}`),
      );
      const [failure] = JSON.parse(read('out/report.json')).failures;
      return { ...ended, shrunk: failure && JSON.parse(read(failure.smallFile)) };
    }
    const { stdout, shrunk } = await searchSeeds(
      fuzz,
      (found) => found.shrunk?.seed !== found.shrunk?.failingSeed.seed,
    );
    const { failingSeed } = shrunk;

    const page = read(`out/${filesIn('out').find((name) => name.endsWith('.html'))!}`).split('<script')[0]!;
    const replay = commandsIn(stdout).find((args) => args.startsWith('replay'))!;
    const later: string[] = [];
    for (const command of ['replay', 'debug', 'view --format svg'])
      later.push((await barksim(splitLikeShell(replay.replace('replay', command)))).stdout);
    const reports = [stdout, read('out/report.json'), read('out/report.xml'), page, ...later].join('\n');
    const seeds = seedsIn(reports);
    expect(seeds).toEqual([`${failingSeed.seed} --until 1500ms`]);
    const runs = seeds.map((each) => `run ${scenario} ${bug} --seed ${each}`);
    await expectToReproduce([...commandsIn(reports), ...runs], 'node/no-exception');
  });

  it('for a failure in the liveness phase', async () => {
    const argsOf = (seed: string): string => `raft/swarm --bug E3 --seed ${seed} --liveness`;
    const { seed, stdout } = await searchSeeds(
      async (tried) => ({ seed: tried, ...(await barksim(['run', ...argsOf(tried).split(' ')])) }),
      ({ status }) => status === 1,
    );
    const [, property] = /^Violated: (\S+)/.exec(stdout)!;
    expect(seedsIn(stdout)).toEqual([`${seed} --liveness`]);
    await expectToReproduce([...commandsIn(stdout), `debug ${argsOf(seed)}`], property!);
  });

  it('for programs without a scenario', async () => {
    fs.writeFileSync(path.join(workingDirectory(), 'my job.mjs'), JOB);
    const options = ['--env', 'LIMIT=1 %', '--faults', 'crash', '--duration', '2s', '--bail', '--no-shrink'];
    const { stdout } = await barksim(['fuzz', 'job=my job.mjs', ...options, '--reporter', 'github']);
    const commands = commandsIn(stdout).map((args) => args.replaceAll('%25', '%'));
    // The `run` command appears twice: escaped in the annotation, and unescaped at the end of the log.
    expect(commands.map((args) => args.split(' ')[0])).toEqual(['replay', 'run', 'run']);
    await expectToReproduce(commands, 'process/no-crash');
  });
});

/** A program that fails when it is restarted. */
const JOB = `
  import fs from 'node:fs';
  if (process.env.LIMIT === '1 %' && fs.existsSync('started')) throw new Error('started twice');
  fs.writeFileSync('started', '');
  fs.fsyncSync(fs.openSync('.', 'r'));
  setInterval(() => {}, 1_000);`;
