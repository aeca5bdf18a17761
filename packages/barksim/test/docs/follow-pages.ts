/**
 * Follows README.md, docs/start and docs/guides as a reader would. It writes each page's files, applies its diffs and
 * runs its commands in order, then type-checks all the files.
 *
 * | block | what happens |
 * |---|---|
 * | `ts FILE`, `js FILE`, `yaml FILE`, `json FILE`, `sql FILE` | writes the file |
 * | `diff FILE` | replaces the `-` lines with the `+` lines |
 * | `sh` | runs each line, which must succeed; a line that ends with `&` runs until the end of the page |
 * | `console` | runs the line after `$`, which must print the rest of the block; types what follows a prompt `(42)` |
 * | `screen` | runs the line after `$` on a terminal, which must show the rest of the block |
 * | `text`, `shell` | nothing: a picture, an excerpt, or commands that need the reader's own project |
 *
 * If a `console` block ends with a `…` line, only the start is compared, because the rest depends on the machine.
 *
 * A failure file name such as `shop.seed-4.json` must use the seed from the latest report. Outside the nightly run, a
 * guide's search starts at the next seed that the guide mentions. Other pages always search from seed 0.
 *
 * `npm run rewrite` updates the output on the pages, but never a verdict (see `verdictOf`).
 */
import { spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import {
  filesIn,
  IS_NIGHTLY,
  isUpdatingSnapshots,
  linkPackages,
  workingDirectory,
  writeProject,
} from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages skip in the same way
import { needEtcd, needPostgres } from '../../../servers/test/installed-servers.ts';
import { needGo } from '../../../../testing/need-go.ts';
import { installPackages, VITEST_CONFIG } from '../support/install-packages.ts';
import { barksim, type Ended as EndedCommand } from '../support/run-barksim.ts';
import { typeErrors } from '../support/type-errors.ts';

const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));
const BLOCK = /^```(\w+)(?: (\S+))?\n(.*?)^```$/gms;
const FAKE_TERMINAL = fileURLToPath(new URL('fake-terminal.mjs', import.meta.url));
/** The debugger writes each line of its screen between these escape codes. */
// oxlint-disable-next-line eslint/no-control-regex -- escape codes are control characters
const DRAWN_LINE = /\u001B\[\d+;1H(.*?)\u001B\[K/g;
const PROMPT = /^\(\d+\) (.*\n)/gm;
const SEED_OF_FILE = /(?<=failures\/[\w-]+\.seed-)[\w-]+/g;
/** Matches a seed in a failure file's name, or in the command that repeats a failing run. */
const FAILING_SEED = new RegExp(`${SEED_OF_FILE.source}|(?<=barksim run [\\w-]+ --seed )\\d+`, 'g');
/**
 * Matches paths to the built-in nodes' sources. The test links barksim, so they point into this repository, whereas a
 * reader's would point into the installed package.
 */
const LINKED_SOURCE = /, at\s+\.\.\/[^:]*?\/packages\//g;
const PAGES = [
  'README.md',
  ...['docs/start', 'docs/guides'].flatMap((folder) =>
    fs.readdirSync(path.join(ROOT, folder)).map((name) => `${folder}/${name}`),
  ),
];

interface Ended {
  readonly status: number | null;
  readonly output: string;
}

/** Runs a command that starts or stops a real process. */
function runInShell(line: string): Ended {
  const env = { PATH: [path.dirname(process.execPath), process.env['PATH']].join(path.delimiter) };
  const options = { cwd: workingDirectory(), env };
  if (line.endsWith(' &')) {
    const child = spawn('sh', ['-c', `exec ${line.slice(0, -2)}`], { ...options, stdio: 'ignore' });
    onTestFinished(() => void child.kill('SIGKILL'));
    return { status: 0, output: '' };
  }
  const ended = spawnSync('sh', ['-c', line], { ...options, encoding: 'utf8' });
  return { status: ended.status, output: ended.stdout || ended.stderr };
}

function buildGo(): Ended {
  const { status, stderr } = spawnSync('go', ['build'], { cwd: workingDirectory(), encoding: 'utf8' });
  return { status, output: stderr };
}

/** The seed of the most recently reported failure. */
let lastSeed: string | undefined;
/** Whether searches on the current page start at seed 0. */
let searchesFully = true;

/** Makes a piece of a page refer to the latest failing seed. */
function withLastSeed(text: string): string {
  return text.replace(FAILING_SEED, (seed) => lastSeed ?? seed);
}

/** These campaigns only show that a fix works, and their runs are expensive. */
const PASSING_CAMPAIGN = /^npx barksim fuzz (?:orders|etcd|settings|my-raft|seats|shop|directory) --seeds \d+/;

/** Cuts a passing campaign down to a quarter of its seeds and trials, except in the nightly run. */
function withinBudget(line: string): string {
  return PASSING_CAMPAIGN.test(line) && !IS_NIGHTLY ? `${line} --shard 1/4 --out shards/1` : line;
}

/** Limits the seeds for a page's tests. They need nine to cover every fault, and must include the last failing seed. */
function testBudget(): Record<string, string> {
  return IS_NIGHTLY ? {} : { BARKSIM_SEEDS: String(Math.max(9, (Number(lastSeed) || 0) + 1)) };
}

/** Starts a search at the first seed mentioned in `text`. If that seed passes on this build, the search continues. */
function fromNamedSeed(line: string, text: string): string {
  const [, seed] = /(?<!-)seed[ -](\d+|no-faults)/.exec(text) ?? [];
  return Number(seed) > 0 && line.includes(' --bail') && !searchesFully ? `${line} --seeds ${seed}..999` : line;
}

/** Caches searches by the contents of `src` and `sim`, because several pages start with the same one. */
const searches = new Map<string, { ended: EndedCommand; failures: Record<string, string> }>();

function readFolder(folder: string): Record<string, string> {
  const files = filesIn(folder).flatMap((name) => (path.extname(name) === '' ? [] : `${folder}/${name}`));
  return Object.fromEntries(files.map((file) => [file, fs.readFileSync(path.join(workingDirectory(), file), 'utf8')]));
}

async function runBarksim(args: readonly string[], input: string): Promise<EndedCommand> {
  const options = { input, commandName: 'npx barksim' };
  if (!args.includes('--bail')) return barksim(args, options);
  const version = JSON.stringify([args, ['src', 'sim', 'sim/failures'].map(readFolder)]);
  const search = searches.get(version) ?? { ended: await barksim(args, options), failures: readFolder('sim/failures') };
  searches.set(version, search);
  writeProject(search.failures);
  return search.ended;
}

async function run(line: string, input = '', nodeOptions: readonly string[] = []): Promise<Ended> {
  if (/^npm (install|init) /.test(line)) return { status: 0, output: '' };
  if (line === 'go build') return buildGo();
  if (/^(node|kill) /.test(line)) return runInShell(line);
  const words = Array.from(line.replace(/ +#.*/, '').matchAll(/'(.*?)'|\S+/g), ([word, quoted]) => quoted ?? word);
  const [runner, program, ...args] = words as [string, string, ...string[]];
  expect(runner, `${line}: a page can run only npx, npm install, npm init, go build, node and kill`).toBe('npx');
  const env = { PATH: process.env['PATH'], NO_COLOR: '1', ...testBudget() };
  const options = { cwd: workingDirectory(), env, input, encoding: 'utf8' } as const;
  if (program === 'vitest') args.push('--config', VITEST_CONFIG);
  // `--verify` replaces global functions before anything else is loaded.
  const needsProcess = program !== 'barksim' || nodeOptions.length > 0 || args.includes('--verify');
  const ended = needsProcess
    ? spawnSync(process.execPath, [...nodeOptions, path.join('node_modules/.bin', program), ...args], options)
    : await runBarksim(args, input);
  lastSeed = /^Replay: .*/m.exec(ended.stdout)?.[0].match(SEED_OF_FILE)?.[0] ?? lastSeed;
  return { status: ended.status, output: ended.stdout || ended.stderr };
}

/** Changes a file as a reader would. */
function applyDiff(file: string, diff: string): void {
  const lines = diff.trimEnd().split('\n');
  const side = (other: string): string =>
    lines
      .filter((line) => !line.startsWith(other))
      .map((line) => line.slice(1))
      .join('\n');
  const text = fs.readFileSync(file, 'utf8');
  expect(text.split(side('+')), `${file} has the lines to change exactly once`).toHaveLength(2);
  fs.writeFileSync(
    file,
    text.replace(side('+'), () => side('-')),
  );
}

/** Returns the machine-independent part of the output, such as a failure report or an error's first line. */
function excerpt(output: string): string {
  const [report = output] = /^Violated: .*?^Replay: .*?\n|^Nondeterminism: .*/ms.exec(output) ?? [];
  return report
    .replace(LINKED_SOURCE, ', at node_modules/barksim/bundle/sources/')
    .replace(/(?:^ {4}at .*\n)+/m, '')
    .replace(/, [\d.]+ m?s$/m, '')
    .replace(/, in [\d.]+m?s: .*$/m, '');
}

/** Executes a block and returns what the page should show for it. `rest` is the page from this block onward. */
async function followBlock(block: string, rest: string): Promise<string> {
  const [, language, file, content = ''] = new RegExp(BLOCK).exec(block)!;
  if (file !== undefined) {
    if (language === 'diff') applyDiff(path.join(workingDirectory(), file), content);
    else writeProject({ [file]: content });
    return block;
  }
  if (language === 'sh') {
    const ended = [];
    for (const line of content.trimEnd().split('\n')) ended.push({ line, ...(await run(withinBudget(line))) });
    expect(ended.filter(({ status }) => status !== 0)).toEqual([]);
    return block;
  }
  if (language === 'screen') {
    const [command] = content.split('\n') as [string];
    const { output } = await run(command.slice(2), '', ['--import', FAKE_TERMINAL]);
    const lines = Array.from(output.matchAll(DRAWN_LINE), ([, line]) => `${line!.trimEnd()}\n`);
    return `\`\`\`screen\n${command}\n${lines.join('')}\`\`\``;
  }
  if (language === 'console') {
    const [command] = content.split('\n') as [string];
    const typed = Array.from(content.matchAll(PROMPT), ([, line]) => line).join('');
    const shown = `${command}\n${excerpt((await run(fromNamedSeed(command.slice(2), rest), typed)).output)}`;
    const start = shown.split('\n').slice(0, content.trimEnd().split('\n').length - 1);
    return `\`\`\`console\n${content.endsWith('\n…\n') ? [...start, '…\n'].join('\n') : shown}\`\`\``;
  }
  expect(['text', 'shell'], `a block that the test cannot follow:\n${block}`).toContain(language);
  return block;
}

/**
 * Returns what a rewrite must not change in a block, apart from numbers: the first line of output, and any errors. A
 * block that ends with `…` has been cut down to its point, so all of it counts.
 */
function verdictOf(block: string): string {
  const [_fence, _command, ...output] = block.split(/\n+/);
  const isVerdict = (line: string, index: number): boolean => index === 0 || /^error: /i.test(line);
  const lines = output.includes('…') ? output : output.filter(isVerdict);
  return lines.join(' ').replaceAll(/\d[\d,.]*/g, 'N');
}

/** These pages assume the buggy shop from the services guide. */
const FAILURES_PAGE = 'docs/guides/failures.md';
const DEBUGGING_PAGE = 'docs/guides/debugging.md';

function copyShop(): void {
  writeFilesOf('docs/guides/node-services.md', ['src/shop.ts', 'sim/bank.ts', 'sim/shop.sim.ts']);
}

function writeFilesOf(page: string, files: readonly string[]): void {
  const guide = fs.readFileSync(path.join(ROOT, page), 'utf8');
  for (const [, language, file, content] of guide.matchAll(BLOCK))
    if (language !== 'diff' && file !== undefined && files.includes(file)) writeProject({ [file]: content! });
}

/** This page assumes that the reader copied the example protocols. */
const EXAMPLES_PAGE = 'docs/start/examples.md';

function copyProtocols(): void {
  const files = path.join(ROOT, 'examples/protocols/sim');
  for (const file of fs.readdirSync(files).filter((name) => name.endsWith('.sim.ts')))
    writeProject({ [`sim/${file}`]: fs.readFileSync(path.join(files, file), 'utf8') });
}

/** This page assumes that the reader copied the example Raft and the CI guide's workflow. */
const RAFT_PAGE = 'docs/guides/fuzz-your-raft.md';

function copyRaft(): void {
  writeProject({ 'src/raft.mjs': fs.readFileSync(path.join(ROOT, 'examples/raft/raft.mjs'), 'utf8') });
  writeFilesOf('docs/guides/ci.md', ['.github/workflows/fuzz.yml']);
}

/** This page assumes that the reader copied the PostgreSQL shop. */
const DATABASES_PAGE = 'docs/guides/databases.md';

function copyExample(name: string, packages: readonly string[]): void {
  const isSource = (file: string): boolean => !/node_modules|failures/.test(path.relative(ROOT, file));
  fs.cpSync(path.join(ROOT, 'examples', name), workingDirectory(), { recursive: true, filter: isSource });
  linkPackages(packages);
}

/** This page assumes that the reader copied the example monorepo. Its reports depend on the recording date. */
const SERVICE_PAGE = 'docs/guides/your-service.md';

function copyTeams(): void {
  copyExample('teams', ['pg']);
  fs.symlinkSync('../packages', path.join(workingDirectory(), 'node_modules/@teams'));
}

/** This page assumes that the reader copied the Go store. Its first violation depends on the build. */
const GO_PAGE = 'docs/guides/raft-in-go.md';

function copyGoRaft(): void {
  copyExample('go-raft', []);
  // The server runs as a different user, who needs access to this directory.
  fs.chmodSync(workingDirectory(), 0o755);
}

async function tryGoPage(text: string): Promise<void> {
  const failure = {
    status: 1,
    output: expect.stringMatching(/loses unsynced writes: [\d,]+ bytes of raft.db/),
  };
  expect(await run(fromNamedSeed('npx barksim fuzz cluster --bail --no-shrink', text))).toEqual(failure);
  expect(await run(`npx barksim replay sim/failures/cluster.seed-${lastSeed}.json`)).toEqual(failure);
}

/** Runs the front page's commands that aren't in executable blocks. */
async function tryFrontPage(text: string): Promise<void> {
  // `npm run barksim` runs the same CLI. Drop `--open` so that the test doesn't launch a browser.
  const found = text.matchAll(/^npm run -s barksim -- (.+?)(?: --open)?$/gm);
  const [search, ...others] = Array.from(found, ([, command]) => command);
  // `.ci/run` runs the demo, which checks what this search finds.
  expect(fs.readFileSync(path.join(ROOT, 'scripts/demo.mjs'), 'utf8')).toContain(`barksim(\`${search} --out `);
  // These commands are for a clone, which doesn't have the page's scenario.
  fs.rmSync(path.join(workingDirectory(), 'sim'), { recursive: true });
  const ended = [];
  for (const command of others) ended.push(await run(`npx barksim ${command}`, 'quit\n'));
  expect(ended).toEqual([
    { status: 1, output: expect.stringMatching(/^Violated: /m) },
    { status: 0, output: expect.stringContaining('raft/figure-8') },
    { status: 0, output: expect.stringContaining('.html') },
  ]);
  // The Go guide's test runs this scenario.
  const [scenario] = /^```js .*?^```$/ms.exec(text)!;
  expect(fs.readFileSync(path.join(ROOT, GO_PAGE), 'utf8')).toContain(scenario);
}

/** Each topic has its own test file so that they run in parallel. Pages that match no topic fall under `others`. */
const TOPICS = {
  databases: /databases|your-service/,
  clusters: /etcd|raft-in-go/,
  raft: /README|raft/,
  services: /quick-start|node-services|failures|debugging|durability/,
  others: /./,
};

export function testPages(topic: keyof typeof TOPICS): void {
  const pages = PAGES.filter((name) => Object.values(TOPICS).find((pattern) => pattern.test(name)) === TOPICS[topic]);
  it.for(pages)('each block of %s works as written', async (name, context) => {
    if (name === DATABASES_PAGE || name === SERVICE_PAGE) needPostgres(context);
    if (name === 'docs/guides/etcd.md') needEtcd(context);
    if (name === GO_PAGE) needGo(context);
    installPackages();
    fs.writeFileSync(path.join(workingDirectory(), 'package.json'), '{"devDependencies":{"barksim":"*","vitest":"*"}}');
    lastSeed = undefined;
    searchesFully = IS_NIGHTLY || isUpdatingSnapshots(context) || !name.startsWith('docs/guides/');
    if (name === FAILURES_PAGE || name === DEBUGGING_PAGE) copyShop();
    if (name === EXAMPLES_PAGE) copyProtocols();
    if (name === RAFT_PAGE) copyRaft();
    if (name === DATABASES_PAGE) copyExample('orders', ['drizzle-orm', 'pg', '@types/pg']);
    if (name === SERVICE_PAGE) copyTeams();
    if (name === 'docs/guides/scenario-by-hand.md') linkPackages(['better-sqlite3'], '../processes');
    if (name === GO_PAGE) copyGoRaft();
    const page = path.join(ROOT, name);
    const text = fs.readFileSync(page, 'utf8');
    if (name === DEBUGGING_PAGE) await run(fromNamedSeed('npx barksim fuzz shop --bail', text));
    let followed = '';
    let position = 0;
    for (const block of text.matchAll(BLOCK)) {
      // The page finds its bug before it adds the Raft kit.
      if (name === GO_PAGE && block[0].startsWith('```go')) await tryGoPage(text);
      followed += withLastSeed(text.slice(position, block.index));
      const written = withLastSeed(block[0]);
      const shown = await followBlock(written, text.slice(block.index));
      if (verdictOf(shown) !== verdictOf(written))
        throw new Error(`the verdict of \`${written.split('\n')[1]}\` is now "${verdictOf(shown)}"\n${shown}`);
      followed += shown;
      position = block.index + block[0].length;
    }
    followed += withLastSeed(text.slice(position));
    // This seed depends on etcd's build, so only a rewrite changes it.
    if (isUpdatingSnapshots(context)) followed = followed.replace(/(?<=the search stops at seed )\d+/, () => lastSeed!);
    // Fingerprints depend on the server's build.
    await expect(
      name === DATABASES_PAGE ? followed.replaceAll(/, fingerprint \w+/g, '') : followed,
    ).toMatchFileSnapshot(page);
    if (name === 'README.md') await tryFrontPage(text);
    if (name === SERVICE_PAGE)
      expect((await run('npx barksim fuzz service --bail --no-shrink')).output).toContain(
        'Violated: every team has a member',
      );
    if (name === DATABASES_PAGE) expect(typeErrors()).toBe('');
    // Express is installed without its types.
    if (text.includes('\n```ts ') || name === EXAMPLES_PAGE) expect(typeErrors({ noImplicitAny: false })).toBe('');
  });
}
