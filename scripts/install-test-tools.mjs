// @ts-check
/**
 * `npm run install-test-tools`: installs the programs that some tests need. `--arm64` adds the tools for
 * `npm run test:arm64`, and `--emulators` those for `npm run compare-platforms -- --on arm64`. Exits with 3 if apt-get
 * can't install one of them.
 *
 * MongoDB, Go, code-server and actionlint come from conda-forge through micromamba. Failing to install those is only a
 * warning.
 */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
// oxlint-disable-next-line eslint/no-restricted-imports -- the script must look where the tests look
import { findBrowser } from '../packages/view/test/support/find-browser.mjs';
// oxlint-disable-next-line eslint/no-restricted-imports -- the same
import { CODE_SERVER_PREFIX, findCodeServer } from '../packages/barksim/test/support/find-code-server.mjs';
// oxlint-disable-next-line eslint/no-restricted-imports -- the same
import { findGo, GO_PREFIX } from '../testing/find-go.mjs';
// oxlint-disable-next-line eslint/no-restricted-imports -- the same
import { ACTIONLINT_PREFIX, findActionlint } from '../testing/actionlint.mjs';

const POSTGRES_PROGRAMS = ['postgres', ...[15, 16, 17, 18].map((major) => `/usr/lib/postgresql/${major}/bin/postgres`)];

const TOOLS = [
  // Without a font, the page has no text.
  { name: 'Chromium', packages: ['chromium', 'fonts-liberation'], isPresent: () => findBrowser() !== undefined },
  { name: 'strace', packages: ['strace'], isPresent: () => hasVersion('strace', /version/) },
  {
    name: 'a C compiler',
    packages: ['gcc', 'libc6-dev'],
    isPresent: () => spawnSync('cc', ['-E', '-'], { input: '#include <errno.h>' }).status === 0,
  },
  {
    name: 'PostgreSQL 15 to 18',
    packages: ['postgresql'],
    isPresent: () => POSTGRES_PROGRAMS.some((program) => hasVersion(program, /\) 1[5-8]/)),
  },
  { name: 'Redis 7 or 8', packages: ['redis-server'], isPresent: () => hasVersion('redis-server', /v=[78]\./) },
  {
    name: 'MariaDB or MySQL',
    packages: ['mariadb-server-core', 'mariadb-client-core'],
    isPresent: () => ['mariadbd', 'mysqld'].some((program) => hasVersion(program, /Ver /)),
  },
  { name: 'mysqldump', packages: ['mariadb-client'], isPresent: () => hasVersion('mysqldump', /\d/) },
  { name: 'SQLite', packages: ['sqlite3'], isPresent: () => hasVersion('sqlite3', /^3\./) },
  {
    name: "SQLite's headers",
    packages: ['libsqlite3-dev'],
    isPresent: () => spawnSync('cc', ['-E', '-'], { input: '#include <sqlite3.h>' }).status === 0,
  },
  { name: 'Python', packages: ['python3'], isPresent: () => hasVersion('/usr/bin/python3', /Python 3/) },
  { name: 'etcd', packages: ['etcd-server'], isPresent: () => hasVersion('etcd', /Version: 3\./) },
  { name: 'NATS', packages: ['nats-server'], isPresent: () => hasVersion('nats-server', /v2\./) },
];

if (process.arch === 'x64')
  TOOLS.push({ name: 'Wine', packages: ['wine', 'wine64'], isPresent: () => hasVersion('wine', /^wine-/) });

if (process.argv.includes('--emulators')) {
  const packages = ['qemu-user', 'libstdc++6-arm64-cross', 'libatomic1-arm64-cross'];
  TOOLS.push({ name: 'an emulator for arm64 programs', packages, isPresent: () => hasVersion('qemu-aarch64', /\d/) });
}

if (process.argv.includes('--arm64')) {
  TOOLS.push({
    name: 'an emulator and a compiler for arm64',
    packages: ['qemu-system-arm', 'gcc-aarch64-linux-gnu', 'libc6-dev-arm64-cross', 'cpio'],
    isPresent: () => ['qemu-system-aarch64', 'aarch64-linux-gnu-gcc', 'cpio'].every((name) => hasVersion(name, /\d/)),
  });
}

/** Where barksim looks for MongoDB. Under root, servers run as `nobody`, who can't read root's home folder. */
const MONGODB_PREFIX = path.join(process.getuid?.() === 0 ? '/opt' : path.join(os.homedir(), '.barksim'), 'mongodb');

const CONDA_TOOLS = [
  {
    name: 'MongoDB',
    package: 'mongodb',
    prefix: MONGODB_PREFIX,
    isPresent: () => ['mongod', `${MONGODB_PREFIX}/bin/mongod`].some((program) => hasVersion(program, /version v\d/)),
  },
  { name: 'Go', package: 'go-nocgo>=1.27', prefix: GO_PREFIX, isPresent: () => findGo() !== undefined },
  {
    name: 'code-server',
    package: 'code-server',
    prefix: CODE_SERVER_PREFIX,
    isPresent: () => findCodeServer() !== undefined,
  },
  {
    name: 'actionlint',
    package: 'actionlint',
    prefix: ACTIONLINT_PREFIX,
    isPresent: () => findActionlint() !== undefined,
  },
];

/** Debian starts these services on install, but barksim only needs their binaries. */
const SERVICES = ['postgresql', 'redis-server', 'etcd', 'nats-server'];

/**
 * @param {string} program
 * @param {RegExp} pattern
 */
function hasVersion(program, pattern) {
  // Only root has this folder on its PATH.
  const env = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin` };
  return pattern.test(spawnSync(program, ['--version'], { env, encoding: 'utf8' }).stdout ?? '');
}

/** @param {string[]} args */
function runAsRoot(...args) {
  const line = ['env', 'DEBIAN_FRONTEND=noninteractive', ...args];
  const [program, ...rest] = process.getuid?.() === 0 ? line : ['sudo', ...line];
  return spawnSync(program, rest, { stdio: ['ignore', 'ignore', 'inherit'] }).status === 0;
}

/** @param {string[]} packages */
function install(packages) {
  const listServices = () => SERVICES.filter((name) => fs.existsSync(`/etc/init.d/${name}`));
  // Leave existing services running, because the user may depend on them.
  const earlier = listServices();
  if (runAsRoot('apt-get', 'update')) runAsRoot('apt-get', 'install', '--yes', '--no-install-recommends', ...packages);
  for (const service of listServices().filter((name) => !earlier.includes(name))) {
    runAsRoot('service', service, 'stop');
    runAsRoot('update-rc.d', service, 'disable');
  }
}

const listMissing = () => TOOLS.filter(({ isPresent }) => !isPresent());
const packages = listMissing().flatMap((tool) => tool.packages);
if (packages.length > 0) install(packages);
const missing = listMissing();
if (missing.length === 0) {
  console.log(`Installed: ${TOOLS.map(({ name }) => name).join(', ')}.`);
} else {
  console.error(
    `apt-get couldn't install ${missing.map(({ name }) => name).join(', ')}. Try your system's package manager. ` +
      'If Chrome is installed somewhere unusual, set CHROMIUM to its path.',
  );
  process.exitCode = 3;
}

for (const { name, package: condaPackage, prefix, isPresent } of CONDA_TOOLS) {
  const options = ['--yes', '--quiet', '--prefix', prefix, '--channel', 'conda-forge'];
  // micromamba would overwrite an existing folder.
  if (!isPresent() && !fs.existsSync(prefix))
    spawnSync('micromamba', ['create', ...options, condaPackage], { stdio: ['ignore', 'ignore', 'inherit'] });
  if (isPresent()) console.log(`Installed: ${name}.`);
  else console.error(`No ${name}, so its tests will be skipped. Install micromamba, remove ${prefix}, and retry.`);
}
