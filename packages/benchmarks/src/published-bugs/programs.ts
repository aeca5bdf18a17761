/** Installs pinned versions of the programs under test, outside of the repository. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The install folder. As root we use /opt, because servers then run as `nobody` and can't read /root. */
export const CACHE = path.join(
  process.getuid?.() === 0 ? '/opt' : path.join(os.homedir(), '.cache'),
  'barksim-published-bugs',
);

const GO_RAFT = fileURLToPath(new URL('../../../../examples/go-raft', import.meta.url));
const MAVEN_COPY = 'mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy -DoutputDirectory=.';
const ZOOKEEPER_JARS = [
  'org.apache.zookeeper:zookeeper:3.8.0',
  'org.apache.zookeeper:zookeeper-jute:3.8.0',
  'commons-io:commons-io:2.11.0',
  'io.dropwizard.metrics:metrics-core:4.1.12.1',
  'org.slf4j:slf4j-api:1.7.30',
  'org.slf4j:slf4j-simple:1.7.30',
  'org.xerial.snappy:snappy-java:1.1.7.7',
];

/** The shell commands that install each program into an empty working directory. */
const RECIPES = {
  'zookeeper-3.8.0': ZOOKEEPER_JARS.map((jar) => `${MAVEN_COPY} -Dartifact=${jar}`),
  'nats-2.12.1': ['GOBIN="$PWD" go install -tags enable_antithesis_sdk github.com/nats-io/nats-server/v2@v2.12.1'],
  'etcd-3.4.16': [
    'micromamba create --yes --quiet --always-copy --prefix "$PWD/env" --channel conda-forge etcd=3.4.16',
    'ln -s env/bin',
  ],
  // Debian 12's package.
  'etcd-3.4.23': [
    'curl -fsSLo etcd.deb http://deb.debian.org/debian/pool/main/e/etcd/etcd-server_3.4.23-4+b4_amd64.deb',
    'echo 3a9445d4560ad6de1c375756b2a17d97713df44cbd20a658c871fe108af7ef5d etcd.deb | sha256sum --check',
    'dpkg --extract etcd.deb .',
    'ln -s usr/bin',
  ],
  'go-raft': ['go build -C "$GO_RAFT" -buildvcs=false -o "$PWD"'],
};

export type Program = keyof typeof RECIPES;

/** Installs a program if it is missing. `go-raft` is always rebuilt, because its source may have changed. */
export function install(program: Program): void {
  const folder = path.join(CACHE, program);
  const receipt = path.join(folder, 'installed-by.txt');
  const recipe = RECIPES[program].join('\n');
  const isInstalled = fs.existsSync(receipt) && fs.readFileSync(receipt, 'utf8') === recipe;
  if (isInstalled && program !== 'go-raft') return;
  if (!isInstalled) {
    console.log(`Installing ${folder}`);
    fs.rmSync(folder, { recursive: true, force: true });
    fs.mkdirSync(folder, { recursive: true });
  }
  for (const line of RECIPES[program]) runShell(line, folder);
  fs.writeFileSync(receipt, recipe);
}

/** Runs a shell command and throws if it fails. */
export function runShell(line: string, cwd: string): void {
  const env = { ...process.env, GO_RAFT };
  const { status, stdout, stderr } = spawnSync('sh', ['-c', line], { cwd, env, encoding: 'utf8' });
  if (status !== 0) throw new Error(`\`${line}\` failed:\n${stdout}${stderr}`);
}
