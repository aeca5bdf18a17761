/**
 * Checks that the user's files stay untouched if barksim is killed or can't confine a command. The `onboarding` package
 * tests the rest.
 */
import type { ChildProcess } from 'node:child_process';
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, expect, it } from 'vitest';
import { filesIn, writeProject } from '../../../../testing/test-kit.ts';
// oxlint-disable no-restricted-imports -- test support has no entry
import {
  createHostileProject,
  expectNoChange,
  IN_API,
  missCache,
  SCENARIO,
  writeScenario,
} from '../../../onboarding/test/support/hostile-project.ts';
import { needPostgres } from '../../../servers/test/installed-servers.ts';
// oxlint-enable no-restricted-imports
import { inShell, spawnBarksim, type Ended, type SpawnOptions } from '../support/run-barksim.ts';

beforeEach((context) => {
  needPostgres(context);
  createHostileProject();
});

function spawnInApi(args: readonly string[], options: SpawnOptions): Promise<Ended> {
  return expectNoChange(() => spawnBarksim(args, { ...IN_API, ...options }));
}

/** Returns options that kill barksim as soon as it prints `text`. */
function killAt(text: string): SpawnOptions {
  return { onOutput: (child, { stdout, stderr }) => (stdout + stderr).includes(text) && child.kill('SIGKILL') };
}

function isRunning(command: string): boolean {
  return fs.readdirSync('/proc').some((pid) => {
    try {
      return fs.readFileSync(`/proc/${pid}/cmdline`, 'utf8') === `${command.replaceAll(' ', '\0')}\0`;
    } catch {
      // The entry isn't a process, or the process has exited.
      return false;
    }
  });
}

/** Polls until the condition holds, with no timeout. Node.js gets no events about another program's children. */
async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await sleep(100);
}

it('leaves nothing behind if `init` is killed during a dry run', async () => {
  missCache();
  expect(await spawnInApi(['init', '--yes', '--data', 'npm run migrate'], killAt('Running'))).toMatchObject({
    signal: 'SIGKILL',
  });
  expect(filesIn('repo/api')).not.toContain('sim');
});

it('ends a migration if barksim is killed', async () => {
  // This command line is unique, and it sleeps for longer than the test timeout.
  const command = `sleep 3600.${process.pid}`;
  writeProject({
    [SCENARIO]: `import { defineScenario } from 'barksim';
      import { postgresServer } from 'barksim/servers';
      const db = postgresServer({ migrate: { command: '${command}; true', inputs: ['migrate.js'] } });
      export default defineScenario({ name: 'service', nodes: { db } });`,
  });
  const onStart = (child: ChildProcess): void => {
    void until(() => isRunning(command) || child.exitCode !== null).then(() => child.kill('SIGKILL'));
  };
  expect(await spawnInApi(['run', 'service'], { onStart })).toMatchObject({ signal: 'SIGKILL' });
  await until(() => !isRunning(command));
});

it('leaves files untouched and stops the command if `record` is killed', async () => {
  writeScenario();
  // The test only continues once every process has closed the output pipe.
  const script = 'sh damage.sh; sleep 600; true';
  const { signal } = await spawnInApi(['record', '--', 'sh', '-c', script], killAt('damage is done'));
  expect(signal).toBe('SIGKILL');
});

it.for([
  ['ENOSYS', 'this kernel does not support Landlock'],
  ['EOPNOTSUPP', 'add `landlock` to its `lsm` boot parameter'],
  ['EPERM', 'seccomp profile'],
])('refuses to run the command and suggests a fix if Landlock returns %s', ([error, remedy]) => {
  writeScenario();
  writeProject({
    'refuse.c': `#include <errno.h>
      #include <linux/filter.h>
      #include <linux/seccomp.h>
      #include <sys/prctl.h>
      #include <unistd.h>
      int main(int count, char **words) {
        enum { LANDLOCK_CREATE_RULESET = 444 };
        struct sock_filter steps[] = {
          BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, LANDLOCK_CREATE_RULESET, 0, 1),
          BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ${error}), BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
        prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
        prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){4, steps});
        return execv(words[1], words + 1);
      }`,
  });
  const { status, stdout, stderr } = inShell(
    'cc refuse.c && cd repo/api && ../../a.out $BARKSIM record -- echo it runs',
  );
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  expect(stderr.replaceAll(/\s+/g, ' ')).toContain(remedy);
});
