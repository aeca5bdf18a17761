import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesIn, SLOW, workingDirectory } from '../../../../testing/test-kit.ts';
import { barksim } from '../support/run-barksim.ts';

/** Expects exit status 2, one line on standard error, and no other output or file. Returns the message. */
async function refusal(args: readonly string[]): Promise<string> {
  const before = filesIn('.');
  const { status, stdout, stderr } = await barksim(args);
  expect(stderr).toMatch(/^barksim: [^\n]+\n$/);
  expect({ status, stdout, files: filesIn('.') }).toEqual({ status: 2, stdout: '', files: before });
  return stderr.slice('barksim: '.length, -1);
}

describe('a usage error prints one line', () => {
  const cases: [string[], RegExp][] = [
    [[], /^missing command: expected one of init, record, list, .*, gallery; see /],
    [['-v'], /^unexpected -v: expected a command, --help or --version$/],
    [['fuz'], /^unknown command "fuz"; did you mean fuzz\?$/],
    [['frobnicate'], /^unknown command "frobnicate": expected one of init, record, list, /],
    [['run'], /^missing scenario; usage: `barksim run <scenario\.\.>`$/],
    [['replay'], /^missing file; usage: `barksim replay <file>`$/],
    [['run', 'raft/swarm', 'extra'], /^unexpected argument "extra": expected one scenario, or only program files$/],
    [['run', 'raft/swarm', '--sed', '5'], /^unknown option --sed for run; did you mean --seed\?$/],
    [['fuzz', 'raft/swarm', '--sedes=5'], /^unknown option --sedes for fuzz; did you mean --seeds\?$/],
    [['run', 'raft/swarm', '--frobnicate'], /^unknown option --frobnicate for run; see `barksim run --help`$/],
    [['run', 'raft/swarm', '--seed'], /^--seed needs a value; see /],
    [['run', 'raft/swarm', '--seed', ''], /^invalid --seed "": expected any string or number$/],
    [['run', 'raft/swarm', '--seed', '1', '--seed', '2'], /^--seed was given 2 times, but can only be used once$/],
    [['run', 'raft/swarm', '--seed', '0..20'], /for a range, use `barksim fuzz --seeds 0\.\.20`$/],
    [['run', 'raft/swarm', '--seed', 'nofaults'], /^invalid --seed "nofaults": expected no-faults/],
    [['run', 'raft/swarm', '--seeds', '3'], /^--seeds only works with fuzz\b/],
    [['fuzz', 'raft/swarm', '--seed', '3'], /^--seed only works with run, /],
    [['explore', 'raft/swarm', '--time', '3s'], /^--time only works with .*; see `barksim explore --help`$/],
    [['run', 'raft/swarm', '--duration', '5s'], /with --until$/],
    [['fuzz', 'raft/swarm', '-n', '3'], /^unknown option -n for fuzz; /],
    [['fuzz', 'raft/swarm', '--bail=yes'], /^invalid --bail "yes": expected true, false or no value$/],
    [['run', 'raft/swarm', '--json=1'], /^invalid --json "1": /],
    [['run', 'raft/swarm', '--no-seed'], /^unknown option --no-seed: --seed takes a value$/],
    [['run', 'raft/swarm', '--trace', ''], /^invalid --trace "": expected a path$/],
    [['run', 'raft/swarm', '--trace', 'keep.ts'], /^invalid --trace "keep.ts": expected a \.jsonl file/],
    [['check', 'FILE', '--out', 'main.go'], /^invalid --out "main.go": expected a \.html file/],
    [['run', 'raft/swarm', '--out='], /^invalid --out "": expected a path$/],
    [['run', 'raft/swam'], /^unknown scenario "raft\/swam"; did you mean raft\/swarm\?$/],
    [['run', 'swarm'], /^unknown scenario "swarm"; did you mean raft\/swarm or barkfs\/swarm\?$/],
    [['fuzz', 'paxos'], /^unknown scenario "paxos"; expected a name from `barksim list`, or a file such as \S+$/],
    [['run', 'raft/swarm', '--bug', 'R99'], /^unknown bug "R99" for raft\/swarm; did you mean R9 or /],
    [
      ['run', 'raft/swarm', '--bug', 'Z99'],
      /^unknown bug "Z99" for raft\/swarm; run `barksim list --built-in` to see all bugs$/,
    ],
    [['run', 'barkfs/tour', '--bug', 'R1'], /^unknown bug "R1": barkfs\/tour has no known bugs/],
    [['run', 'barkfs/tour', '--liveness'], /^--liveness cannot be used with barkfs\/tour: /],
    [['run', 'raft/swarm', '--until', '60'], /^invalid --until "60": expected a duration such as 500ms, 60s or 2m$/],
    [['run', 'raft/swarm', '--until', '-5s'], /^invalid --until "-5s": expected a duration/],
    [['run', 'raft/swarm', '--until', '0s'], /^invalid --until "0s": expected a duration/],
    [['fuzz', 'raft/swarm', '--time', 'soon'], /^invalid --time "soon": expected a duration/],
    [
      ['fuzz', 'raft/swarm', '--seeds', 'many'],
      /^invalid --seeds "many": expected a number of seeds such as 2000, or a range such as 100\.\.199$/,
    ],
    [['fuzz', 'raft/swarm', '--seeds', '-5'], /^invalid --seeds "-5": expected a number/],
    [['fuzz', 'raft/swarm', '--seeds', '1.5'], /^invalid --seeds "1\.5": expected a number/],
    [['fuzz', 'raft/swarm', '--seeds', '0'], /^invalid --seeds "0": expected 1 to \d+ seeds$/],
    [
      ['fuzz', 'raft/swarm', '--seeds', '5..3'],
      /^invalid --seeds "5\.\.3": expected a range that ends after it starts/,
    ],
    [['fuzz', 'raft/swarm', '--seeds', '5..'], /^invalid --seeds "5\.\.": expected a number/],
    [
      ['fuzz', 'raft/swarm', '--seeds', '0..9999999999'],
      /^invalid --seeds "0\.\.9999999999": expected 1 to \d+ seeds$/,
    ],
    [['fuzz', 'raft/swarm', '--seed-time', 'long'], /^invalid --seed-time "long": expected a duration/],
    [['fuzz', 'raft/swarm', '--seed-time', '1ms'], /^invalid --seed-time "1ms": expected 100ms or more$/],
    [['fuzz', 'raft/swarm', '--workers', '0'], /^invalid --workers "0": expected an integer from 1 to 256$/],
    [['fuzz', 'raft/swarm', '--workers', 'all'], /^invalid --workers "all": expected an integer/],
    [['view', 'FILE', '--format', 'pdf'], /^invalid --format "pdf": expected one of html, jsonl, mermaid, svg, /],
    [['view', 'failure.json', '--seed', '1'], /^--seed cannot be used with a failure file: /],
    [
      ['view', 'raft/steady', '--until', '1s', '--format', 'svg'],
      /^--format svg needs a violation, but raft\/steady, seed 0 did not fail/,
    ],
    [['view', 'FILE', '--all'], /^--all cannot be used with HTML output: add --format$/],
    [['view', 'FILE', '--format', 'svg', '--open'], /^--open needs a file: add --out /],
    [['fuzz', 'raft/swarm', '--verify', '--verify-every', '0'], /^invalid --verify-every "0": expected an integer/],
    [['fuzz', 'raft/swarm', '--verify-every', '2'], /^--verify-every needs --verify; see /],
    [['fuzz', 'raft/swarm', '--env', 'A=1'], /^--env is only for program files: /],
    [['fuzz', 'a.js', 'b.js', '--faults', 'crsh'], /^unknown --faults kind "crsh"; did you mean crash\?$/],
    [['fuzz', 'a.js', 'b.sim.js'], /^unexpected argument "b.sim.js": expected one scenario, or only program files$/],
    [['replay', 'FILE', '--inspect-brk', '--trace', 'x'], /^--inspect-brk cannot be used with --trace; see /],
    [['replay', 'FILE', 'extra'], /^unexpected argument "extra"; usage: `barksim replay <file>` \[options\]$/],
    [['debug', '--dap', '--seed', '1'], /^--dap cannot be used with --seed; see /],
    [['debug', '--dap', 'raft/swarm'], /^--dap takes no target/],
    [['debug', 'raft/swarm', '--scenario', 'a.sim.ts'], /^--scenario needs a failure file or a folder captured from/],
    [['debug', '--install-extension=no-such-editor'], /^cannot run no-such-editor: pass --install-extension=COMMAND/],
    [['view', 'FILE', '--out', 'a.png'], /expected a \.html file, because the output format is html$/],
    [['view', 'FILE', '--format', 'svg', '--out', 'a.html'], /expected a \.svg file/],
    [['view', 'a.json', '--seed-time', '1s'], /^--seed-time cannot be used with HTML output/],
    [
      ['init', '--example', '--cluster', 'kv'],
      /^expected only one of --cluster, --data, --devcontainer and --example$/,
    ],
    [['record'], /^missing command; usage: `barksim record/],
    [['run', 'absent.js'], /^cannot load absent\.js: no such file; expected a scenario, or .* api=server\.js$/],
    [['run', 'a.js', 'b.js', '--nodes', '100'], /^--nodes is only for --maelstrom and --lab$/],
    [['run', 'a.js', 'b.js', '--nodes', '101'], /^invalid --nodes "101": expected an integer from 1 to 100$/],
    [['run', 'a.js', 'b.js', '--env', '=1'], /^invalid --env "=1": expected NAME=VALUE$/],
    [['run', './kv', '--maelstrom', 'echo', '--stub', 'a'], /^--stub cannot be used with --maelstrom$/],
    [['run', './kv', '--maelstrom', 'ecko'], /^unknown --maelstrom workload "ecko"; did you mean echo\?$/],
    [['run', './kv --fast', '--maelstrom', 'echo'], /^cannot run "\.\/kv": expected an executable file/],
    [['fuzz', 'raft/swarm', '--reporter', 'json='], /^invalid --reporter json=: expected a file after =$/],
    [['debug'], /^missing target; usage: /],
    [['learn', 'hint', '--seed', '1'], /^--seed is only for demonstrations/],
    [['debug', 'raft/swam'], /^unknown scenario "raft\/swam"; did you mean raft\/swarm\?$/],
    [['debug', 'absent.json'], /absent\.json/],
    [['replay', 'absent.json'], /absent\.json/],
    [['replay', '0'], /^cannot read 0: no such file.*`barksim run` and `barksim fuzz` save a \.json failure file$/],
    [['replay', 'absent.html'], /^cannot read absent\.html: no such file/],
    [['shrink', 'no-faults'], /^cannot read no-faults: no such file.* save a \.json failure file$/],
    [['replay', '.'], /directory/],
  ];
  it.each(cases)('barksim %j', async (args, expected) => {
    const { status, stdout, stderr } = await barksim(args);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(/^barksim: [^\n]+\n$/);
    expect(stderr.slice('barksim: '.length, -1)).toMatch(expected);
  });
});

describe('an unwritable output path is refused before the run', () => {
  it('if part of the --out path is a file', async () => {
    fs.writeFileSync(path.join(workingDirectory(), 'taken'), '');
    for (const command of ['run', 'fuzz']) {
      expect(await refusal([command, 'raft/swarm', '--out', 'taken/failures'])).toBe(
        '--out: cannot write to the directory taken/failures: part of the path is a file',
      );
    }
  });

  it.skipIf(process.platform !== 'linux')('if --out is on a file system that forbids new files', async () => {
    expect(await refusal(['fuzz', 'raft/swarm', '--out', '/proc/barksim'])).toMatch(
      /^--out: cannot write to the directory \/proc\/barksim: /,
    );
  });

  it('if --trace is in a missing directory, or is a directory', async () => {
    fs.mkdirSync(path.join(workingDirectory(), 'folder'));
    expect(await refusal(['run', 'raft/swarm', '--trace', 'absent/run.jsonl'])).toBe(
      '--trace: cannot write absent/run.jsonl: no such file or directory',
    );
    expect(await refusal(['run', 'raft/swarm', '--trace', 'folder'])).toBe(
      '--trace: cannot write folder: it is a directory',
    );
  });
});

describe('replay and debug refuse', () => {
  const files: [string, string, RegExp][] = [
    ['an empty file', '', /given\.json.*empty/],
    ['a text file', 'seed\n8812\n', /given\.json.*JSON/],
    ['a file in another format', '{"format":"jepsen"}', /given\.json.*"jepsen".*"barksim-failure"/],
    ['a file from a newer barksim', '{"format":"barksim-failure","version":7}', /given\.json.*newer/],
    ['a file without a scenario', '{"format":"barksim-failure","version":1}', /given\.json.*scenario/],
  ];
  it.each(files)('%s', async (_what, content, expected) => {
    fs.writeFileSync(path.join(workingDirectory(), 'given.json'), content);
    expect(await refusal(['replay', 'given.json'])).toMatch(expected);
    expect(await refusal(['debug', 'given.json'])).toMatch(expected);
  });

  it('a failure file with an invalid plan', SLOW, async () => {
    const run = await barksim(['run', 'raft/figure-8', '--bug', 'R1', '--json']);
    const failure = JSON.parse(fs.readFileSync(path.join(workingDirectory(), JSON.parse(run.stdout).file), 'utf8'));
    const { settings, faults } = failure.plan;
    const plans: [object, RegExp][] = [
      [{ settings: {}, faults }, /TypeError: /],
      [{ settings, faults: [{ kind: 'crash', at: 1, nodes: [99] }] }, /99.*expected 0 to 3/],
      [{ settings, faults: [{ kind: 'crash', at: 1, nodes: ['boss'] }] }, /'boss'.*expected .*leader, /],
      [{ settings, faults: [{ kind: 'crash', at: 9, until: 3, nodes: [0] }] }, /until.* 3.*expected at least 9 /],
    ];
    for (const [plan, expected] of plans) {
      fs.writeFileSync(path.join(workingDirectory(), 'given.json'), JSON.stringify({ ...failure, plan }));
      for (const command of ['replay', 'debug']) {
        const message = await refusal([command, 'given.json']);
        expect(message).toContain('given.json');
        expect(message).toMatch(expected);
      }
    }
  });

  it('a failure file with an unknown scenario or bug', async () => {
    const run = await barksim(['run', 'raft/steady', '--bug', 'E3', '--json']);
    const { file } = JSON.parse(run.stdout);
    const content = JSON.parse(fs.readFileSync(path.join(workingDirectory(), file), 'utf8'));
    const given = path.join(workingDirectory(), 'given.json');
    fs.writeFileSync(given, JSON.stringify({ ...content, scenario: 'raft/stedy' }));
    expect(await refusal(['replay', 'given.json'])).toBe(
      'cannot run given.json: unknown scenario "raft/stedy"; did you mean raft/steady?',
    );
    fs.writeFileSync(given, JSON.stringify({ ...content, options: { ...content.options, bug: 'Z9' } }));
    expect(await refusal(['replay', 'given.json'])).toMatch(
      /^cannot run given\.json: unknown bug "Z9" for raft\/steady/,
    );
  });

  it('options that the failure file already sets', async () => {
    await barksim(['run', 'raft/steady', '--bug', 'E3']);
    const [file] = filesIn('barksim-failures');
    expect(await refusal(['debug', `barksim-failures/${file}`, '--seed', '3'])).toMatch(
      /^--seed cannot be used with a failure file: /,
    );
  });

  it('--inspect-brk with an event number outside the run', async () => {
    await barksim(['run', 'raft/steady', '--bug', 'E3']);
    const [file] = filesIn('barksim-failures');
    expect(await refusal(['replay', `barksim-failures/${file}`, '--inspect-brk', '0'])).toMatch(
      /^invalid --inspect-brk "0": expected an integer from 1 to \d+$/,
    );
  });
});
