// The gallery's steps in `npm run rewrite`, for either `defects` or `incidents`. It renews each failure file that no
// longer replays exactly, and updates the diagrams and the `<!-- run -->` and `<!-- try -->` sections of the pages.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatMicros } from 'barksim';

const MAIN = fileURLToPath(new URL('main.js', import.meta.resolve('barksim')));
const PAGES = path.join(import.meta.dirname, '../../docs/gallery');
const ENTRIES = path.join(import.meta.dirname, 'entries');
const MAX_SEEDS = 2_000;

/** Runs a barksim command and returns its output. Throws after a usage error or a harness error. */
function barksim(...args) {
  const options = { encoding: 'utf8', maxBuffer: Infinity };
  const { status, stdout, stderr } = spawnSync(process.execPath, [MAIN, ...args], options);
  const hasVerdict = [0, 1, 4].includes(status);
  if (!hasVerdict || stdout === '') throw new Error(`barksim ${args.join(' ')} failed:\n${stdout}${stderr}`);
  return stdout;
}

function resultOf(...args) {
  return JSON.parse(barksim(...args, '--json'));
}

function readJson(file) {
  return JSON.parse(fs.readFileSync(file, 'utf8'));
}

/** Fuzzes until a seed violates `property`, or any property for a new entry. Returns the failure file. */
function findFailure(id, property, folder) {
  console.log(`searching for ${id}`);
  for (let first = 0; first < MAX_SEEDS;) {
    const options = ['--bail', '--no-shrink', '--workers=1', `--out=${path.join(folder, String(first))}`];
    const { failures } = resultOf('fuzz', id, `--seeds=${first}..${MAX_SEEDS}`, ...options);
    const found = failures.find((failure) => failure.property === (property ?? failure.property));
    if (found !== undefined) return found.file;
    first = Number(failures[0]?.seed) + 1;
  }
  throw new Error('not found again. To give up, remove the entry and its page');
}

/** Throws unless the entry's run fails with the bug, and passes without it. */
function checkEntry(id) {
  const [{ isGood, text }] = resultOf('gallery', id, '--check').entries;
  if (!isGood) throw new Error(text);
}

/** Unlike `replay`, the check also fails if a server's saved replies are out of date. */
function passesCheck(id) {
  return spawnSync(process.execPath, [MAIN, 'gallery', id, '--check']).status === 0;
}

/** Whether the file still has the same run. */
function replaysExactly(file, folder) {
  const { saved, fingerprint, violations } = resultOf('replay', file, `--out=${folder}`);
  return fingerprint === saved.fingerprint && violations.length > 0;
}

/** Returns a defect's failure file, after renewing it if necessary. */
function renewDefect(id, folder) {
  const file = path.resolve('failure.json');
  const old = fs.existsSync(file) ? readJson(file) : undefined;
  const shrink = (large) => resultOf('shrink', large, `--out=${folder}`).file;
  if (old !== undefined && replaysExactly(file, folder) && passesCheck(id)) {
    // This updates the story.
    barksim('replay', file, '--renew');
    return file;
  }
  const small = (old && shrink(file)) ?? shrink(findFailure(id, old?.violation.property, folder));
  fs.copyFileSync(small, file);
  checkEntry(id);
  return file;
}

/** Returns an incident's failure file. Its faults are scripted, so there is nothing to search for. */
function runIncident(id, folder) {
  checkEntry(id);
  const [, bug] = /--bug (\S+)/.exec(barksim('gallery', id));
  barksim('run', `incident/${id}`, `--bug=${bug}`, `--out=${folder}`);
  return path.join(folder, fs.readdirSync(folder)[0]);
}

function replacePart(file, name, text) {
  const part = new RegExp(`<!-- ${name} -->.*<!-- /${name} -->`, 's');
  const page = fs.readFileSync(file, 'utf8');
  if (!part.test(page)) throw new Error(`${file} is missing a <!-- ${name} --> or <!-- /${name} --> marker`);
  fs.writeFileSync(
    file,
    page.replace(part, () => `<!-- ${name} -->\n${text}\n<!-- /${name} -->`),
  );
}

function describeStory({ story, violation }) {
  const lines = story.lines.map(
    ({ eventIndex, atMicros, text }) =>
      `${`#${eventIndex}`.padStart(6)} ${formatMicros(atMicros).padStart(11)}  ${text}`,
  );
  return [...lines, '', `expected: ${violation.expected}`, `seen: ${violation.seen}`].join('\n');
}

/** Describes each kind of fault in the run, using the summaries from the fault reference. */
function describeFaults({ plan }) {
  const kinds = [...new Set(plan.faults.map(({ kind }) => kind))];
  const reference = fs.readFileSync(path.join(PAGES, '../reference/faults.md'), 'utf8').split('\n');
  const summaryOf = (kind) => reference.find((line) => line.startsWith(`| \`${kind}\` |`)).split(' | ')[1];
  return kinds.map((kind) => `With the \`${kind}\` fault, ${summaryOf(kind)}.\n\n`).join('');
}

function describeRun(id, failure) {
  return `This diagram shows the failure in [barksim](../../../README.md), which simulates machines, networks and
disks. Time flows from top to bottom. Each vertical line is a machine (a *node*), arrows are messages, and diamonds are
injected faults.

![Timeline of the run. A text version follows.](pictures/${id}.svg)

${describeFaults(failure)}<details><summary>The run as text</summary>

\`\`\`text
${describeStory(failure)}
\`\`\`

</details>`;
}

function describeDefect(id) {
  return `\`\`\`sh
npx barksim gallery ${id}
\`\`\`

The diagram above shows the shortest failing run that barksim found. The same run passes once the fix is applied, and
\`npx barksim gallery --check\` verifies both results.

[Scenario source](../../../packages/gallery/entries/${id}) · [All entries](../README.md)`;
}

function describeIncident(id, { scenario, options }) {
  return `\`\`\`sh
npx barksim gallery ${id}
npx barksim debug ${scenario} --bug ${options.bug}
\`\`\`

The first command runs the scenario twice with the same faults, once with the bug and once without. The second lets you
step through the failing run.

[Scenario source](../../../packages/scenarios/src/incidents/${id}.ts) · [All entries](../README.md)`;
}

const wanted = process.argv[2];
if (!['defects', 'incidents'].includes(wanted)) throw new Error('usage: rewrite.mjs defects|incidents');

for (const { id } of resultOf('gallery').entries) {
  const isDefect = fs.existsSync(path.join(ENTRIES, id));
  const section = isDefect ? 'defects' : 'incidents';
  if (section !== wanted) continue;
  const pages = path.join(PAGES, section);
  // File paths in stories are relative to the working directory.
  process.chdir(isDefect ? path.join(ENTRIES, id) : import.meta.dirname);
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-gallery-'));
  try {
    const file = isDefect ? renewDefect(id, folder) : runIncident(id, folder);
    const failure = readJson(file);
    console.log(`${id}, seed ${failure.seed}, ${failure.events} events`);
    fs.writeFileSync(path.join(pages, 'pictures', `${id}.svg`), barksim('view', file, '--format', 'svg'));
    replacePart(path.join(pages, `${id}.md`), 'run', describeRun(id, failure));
    replacePart(path.join(pages, `${id}.md`), 'try', (isDefect ? describeDefect : describeIncident)(id, failure));
  } catch (error) {
    console.error(`${id}: ${error.message}`);
    process.exitCode = 1;
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}
