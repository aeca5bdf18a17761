// Regenerates gallery entries: `node update.mjs NAME...`. Writes each entry's failure file, its diagram, and the
// `<!-- run -->` and `<!-- try -->` sections of its page.
// Pass `--keep` to reuse the existing failure files.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { formatMicros } from 'barksim';

const MAIN = fileURLToPath(new URL('main.js', import.meta.resolve('barksim')));
const PAGES = path.join(import.meta.dirname, '../../docs/gallery');
const ENTRIES = path.join(import.meta.dirname, 'entries');
const FAILURES = 'sim/failures';

const { values, positionals } = parseArgs({ options: { keep: { type: 'boolean' } }, allowPositionals: true });

/** Runs a barksim command and returns its output. Exit status 1 means a violation, which is expected here. */
function barksim(...args) {
  const options = { encoding: 'utf8', maxBuffer: Infinity };
  const { status, stdout, stderr } = spawnSync(process.execPath, [MAIN, ...args], options);
  const hasVerdict = status === 0 || status === 1;
  if (!hasVerdict || stdout === '') throw new Error(`barksim ${args.join(' ')} failed:\n${stdout}${stderr}`);
  return stdout;
}

function readJson(file) {
  return JSON.parse(fs.readFileSync(file, 'utf8'));
}

/** Fuzzes until a seed fails and returns the path to the failure file. */
function findFailure(...args) {
  const output = barksim('fuzz', ...args, '--bail', '--no-shrink', '--workers', '1');
  if (!fs.existsSync(FAILURES)) throw new Error(`found no failing seed:\n${output}`);
  return path.join(FAILURES, fs.readdirSync(FAILURES)[0]);
}

function saveDefect(id) {
  const file = path.resolve('failure.json');
  if (values.keep) return file;
  const found = findFailure(id, '--seeds', '1000');
  const small = JSON.parse(barksim('shrink', found, '--json')).file;
  fs.writeFileSync(file, `${JSON.stringify({ ...readJson(small), lastEvents: [] }, undefined, 2)}\n`);
  return file;
}

function saveIncident(id) {
  const [, bug] = /--bug (\S+)/.exec(barksim('gallery', id));
  barksim('run', `incident/${id}`, '--bug', bug, '--out', FAILURES);
  return path.join(FAILURES, fs.readdirSync(FAILURES)[0]);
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

for (const id of positionals) {
  const isDefect = fs.existsSync(path.join(ENTRIES, id));
  const pages = path.join(PAGES, isDefect ? 'defects' : 'incidents');
  // File paths in stories are relative to the working directory.
  process.chdir(isDefect ? path.join(ENTRIES, id) : import.meta.dirname);
  fs.rmSync('sim', { recursive: true, force: true });
  try {
    const file = isDefect ? saveDefect(id) : saveIncident(id);
    const failure = readJson(file);
    console.log(`${id}, seed ${failure.seed}, ${failure.events} events\n${describeStory(failure)}\n`);
    fs.writeFileSync(path.join(pages, 'pictures', `${id}.svg`), barksim('view', file, '--format', 'svg'));
    replacePart(path.join(pages, `${id}.md`), 'run', describeRun(id, failure));
    replacePart(path.join(pages, `${id}.md`), 'try', (isDefect ? describeDefect : describeIncident)(id, failure));
  } catch (error) {
    console.error(`${id}: ${error.message}`);
    process.exitCode = 1;
  } finally {
    fs.rmSync('sim', { recursive: true, force: true });
  }
}
