/** Tests that a failing campaign announces its file immediately and prints a command that a teammate can run. */
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { workingDirectory } from '../../../../../testing/test-kit.ts';
import { barksim, inShell, parsed, splitLikeShell } from '../../support/run-barksim.ts';
import { readProjectFile } from '../../support/tiny-project.ts';

const CAMPAIGN = ['fuzz', 'raft/steady', '--bug', 'E3', '--seeds', '1', '--no-shrink'];
const GIT = 'git -c user.name=a -c user.email=a@example.com';

/** Commits a change to the repository in `folder`, and returns the new commit's hash. */
function commitIn(folder: string): string {
  const script = `mkdir -p ${folder} && cd ${folder} && git init -q && echo >> code && git add .`;
  return inShell(`${script} && ${GIT} commit -qm a && git rev-parse HEAD`).stdout.trim();
}

it('a failure is announced with its file, but only the final report shows its story', async () => {
  const { stdout, stderr } = await barksim(CAMPAIGN);
  const [, file] = /^Seed 0 fails: .*Saved\. To see what happened: barksim replay (\S+)/ms.exec(stderr)!;
  expect(stderr).not.toContain('What happened');
  expect(stdout.match(/What happened/g)).toHaveLength(1);
  expect(JSON.parse(readProjectFile(file!))).toHaveProperty('story');
});

it('a passing campaign prints a few lines, and adds tables only with --details', async () => {
  const campaign = ['fuzz', 'raft/steady', '--seeds', '1'];
  const { stdout } = await barksim(campaign);
  expect(stdout).toMatch(/^raft\/steady: 1 seed, no failures\n(.*\n){4} {2}\d+ nodes, \d+ checks, \d+ faults?\n/);
  expect(stdout).not.toMatch(/check +times|fingerprint|events\/s/);
  expect((await barksim([...campaign, '--details'])).stdout).toMatch(/fingerprint.*node +boots.*check +times/s);
});

describe('the commit', () => {
  it('is in the file and in every summary, with a command that works in a clone without that commit', async () => {
    commitIn('origin');
    inShell('git clone -q --depth 1 "file://$PWD/origin" teammate');
    // Create a commit that isn't on any branch, like a pull request's merge commit.
    inShell('cd origin && git checkout -q --detach');
    const hash = commitIn('origin');
    inShell('cd origin && git update-ref refs/pull/1/merge HEAD');
    const env = { GITHUB_STEP_SUMMARY: path.join(workingDirectory(), 'summary.md') };
    const reporters = ['--reporter', 'github', '--reporter', 'json=../result.json'];
    const { stdout } = await barksim([...CAMPAIGN, ...reporters], { directory: 'origin', env });
    const command = /^To reproduce on another machine:\n {2}(.*)$/m.exec(stdout)![1]!;
    expect(/^::error .*/m.exec(stdout)![0]).toContain(command);
    expect(readProjectFile('summary.md').replaceAll('&amp;', '&')).toContain(
      `before any shrinking:\n\n<pre>${command}</pre>`,
    );
    const { commit, failures } = JSON.parse(readProjectFile('result.json'));
    expect(commit).toEqual({ hash, isDirty: false });
    expect(JSON.parse(readProjectFile(`origin/${failures[0].file}`)).commit).toEqual(commit);

    const [checkout, run] = command.split(' && barksim ');
    expect(inShell(`cd teammate && ${checkout} && git rev-parse HEAD`).stdout).toBe(`${hash}\n`);
    expect((await barksim(splitLikeShell(run!), { directory: 'teammate' })).stdout).toMatch(/^Violated: /);
  });

  it('is dirty after the code changes, but not after a failure file changes', async () => {
    const commitOf = async () => parsed(await barksim([...CAMPAIGN, '--json'])).commit;
    expect(await commitOf()).toBeNull();
    const hash = commitIn('.');
    inShell('for file in barksim-failures/*.json; do echo >> "$file"; done');
    expect(await commitOf()).toEqual({ hash, isDirty: false });
    inShell('echo >> code');
    const { stdout } = await barksim(CAMPAIGN);
    expect(stdout).toContain(`at commit ${hash.slice(0, 10)} with uncommitted changes`);
    expect(stdout).not.toContain('git checkout');
  });

  it('is shown when replaying at another commit, with a checkout command if the run changed', async () => {
    const saved = commitIn('.');
    const { file } = parsed(await barksim(['run', 'raft/steady', '--bug', 'E3', '--json']));
    expect((await barksim(['replay', file])).stdout).not.toContain('saved at');
    const now = commitIn('.');
    const [before, after] = [saved, now].map((hash) => hash.slice(0, 10));
    const sentence = `The file was saved at commit ${before}, but you are at commit ${after}.`;
    expect((await barksim(['replay', file])).stdout).toMatch(new RegExp(`${sentence}\n$`));
    const failure = JSON.parse(readProjectFile(file));
    const write = (changes: object) =>
      fs.writeFileSync(path.join(workingDirectory(), 'other.json'), JSON.stringify({ ...failure, ...changes }));
    write({ fingerprint: '0'.repeat(16) });
    expect((await barksim(['replay', 'other.json'])).stdout).toContain(`git checkout ${saved}`);
    write({ commit: { hash: 'main; rm -r .', isDirty: false } });
    expect((await barksim(['replay', 'other.json'])).stderr).toContain('expected a commit hash');
  });
});
