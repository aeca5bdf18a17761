// @ts-check
/** The recorded results of the cases, and the page that shows them. */
import fs from 'node:fs';
import path from 'node:path';
import { DATABASE_CLIENTS } from '../../applications/databases.mjs';
import { PUBLISHED } from '../../applications/published.mjs';
import { STACKS } from '../../applications/stacks.mjs';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';
import { APPLICATIONS } from './folders.mjs';

/** @import { Case } from '../../applications/case.mjs' */
/** @import { Result } from './run-case.mjs' */
/** @typedef {Record<string, Result>} Results by the name of the case */

export const CASES = [...PUBLISHED, ...STACKS, ...DATABASE_CLIENTS];
export const PAGE_FILE = path.join(WORKSPACE_ROOT, 'docs', 'reference', 'applications.md');
const RESULTS_FILE = path.join(APPLICATIONS, 'results.json');

const INTRODUCTION = `# Applications that run in the simulation

Look up here whether a package that you use has run with [\`nodeProcess\`](../guides/node-services.md), and what a seed
costs. \`npm run test:applications -- --write\` generates this page from [the cases](../../applications/README.md).

Each case is an unchanged service and a client that asks it about once a second, for 10 virtual seconds. It runs on
Node.js 24, with the packed barksim. A case passes if all of these hold:

- The client gets the right answer from real processes, and in a simulation without faults.
- Two runs of a seed have the same fingerprint. Up to four seeds run twice, in one thread.
- No seed with crashes, pauses, partitions, reset connections and slow links has a false alarm.

A case uses only a few features of its packages. Others may need something that
[is not possible](node-support.md#what-is-not-possible).

| column | meaning |
|---|---|
| answered | seeds with faults in which the client got the right answer |
| first | processor milliseconds of the first run, which compiles the modules |
| seed | processor milliseconds of the median seed, with the client and all restarts, but without real servers |
| memory | the most resident memory, in MB |
| growth | kB that the heap grows with each seed of the second half. This includes code that V8 still compiles |
`;

const DATABASES = `These cases and postgraphile use a real database, and have the default faults. Their times and memory leave
out the processes of the server.

- The drivers and ORMs make concurrent transfers. After each commit, each balance must follow from the transfers.
- The queues on PostgreSQL commit an order together with its job. No job may be lost, or given to two workers.
- graphile-worker often gives no right answer. It caches the failure of its first query for tasks, and then runs no job
  until its restart, also in plain Node.js. After late faults, the 3 s before its retry also outlast the run.
- BullMQ runs a job after its three children. Its Redis syncs each write.
- A command in the table creates the schema, as the option \`migrate\` of the server.
- No case runs \`prisma migrate deploy\`, because its native engine is not on npm. It has run once by hand, with the engine
  in WebAssembly of Prisma 6.19. So has \`node-pg-migrate up\`.
`;

/** @returns {Results} */
export function readResults() {
  return JSON.parse(fs.readFileSync(RESULTS_FILE, 'utf8'));
}

/**
 * Replaces the recorded results of these cases, and generates the page.
 *
 * @param {Results} results
 */
export function writeResults(results) {
  const known = { ...readResults(), ...results };
  /** @type {Results} */
  const all = {};
  for (const { name } of CASES) {
    const result = known[name];
    if (result !== undefined) all[name] = { ...result, problems: result.problems.map(summaryOf) };
  }
  fs.writeFileSync(RESULTS_FILE, `${JSON.stringify(all, undefined, 2)}\n`);
  fs.writeFileSync(PAGE_FILE, formatPage(all));
}

/** @param {string} problem */
function summaryOf(problem) {
  return problem.replace(/\n.*/s, '').replaceAll(WORKSPACE_ROOT, '');
}

/** @param {Result | undefined} result */
function describeVerdict(result) {
  if (result === undefined) return 'not run';
  return result.problems.length === 0 ? 'passes' : '**fails**';
}

/**
 * @param {readonly Case[]} cases
 * @param {Results} results
 */
function formatTable(cases, results) {
  const versions = JSON.parse(fs.readFileSync(path.join(APPLICATIONS, 'package.json'), 'utf8')).dependencies;
  const rows = cases.map((each) => {
    const { name, packages = [], shows } = each;
    const { figures: f } = results[name] ?? {};
    const names = [...packages.map((id) => `${id} ${versions[id]}`), f?.server].filter(Boolean);
    const subject = [names.join(', '), shows].filter(Boolean).join(': ');
    const cells = f
      ? [`${f.answeredSeeds} of ${f.seeds}`, f.firstMillis, f.medianMillis, f.peakMegabytes, f.growthKilobytes]
      : ['', '', '', '', ''];
    return `| ${[name, subject, describeVerdict(results[name]), ...cells].join(' | ')} |`;
  });
  const header = '| case | what runs | result | answered | first | seed | memory | growth |';
  return [header, '|---|---|---|--:|--:|--:|--:|--:|', ...rows].join('\n');
}

/**
 * @param {Case} each
 * @param {Result | undefined} result
 */
function formatRemarks({ name, defects = [] }, result) {
  const { defectSeeds = 0, seeds = 0 } = result?.figures ?? {};
  const descriptions = defects.map(({ description }) => description).join(' ');
  return [
    ...(result?.problems.slice(0, 1).map((problem) => `- **${name}** fails: \`\` ${problem} \`\``) ?? []),
    ...(defectSeeds === 0
      ? []
      : [`- **${name}** shows a true defect in ${defectSeeds} of ${seeds} seeds.\n  ${descriptions}`]),
  ];
}

/** @param {Results} results */
export function formatPage(results) {
  const passed = CASES.filter(({ name }) => results[name]?.problems.length === 0);
  return `${INTRODUCTION}
${passed.length} of ${CASES.length} cases pass. The times depend on the machine and on its load.
The results on PostgreSQL and Redis are older than some default faults. Their programs have no timeouts, and may fail today
if a connection goes silent, as \`pg\` does in 1 of 40 seeds.

## Published applications

${formatTable(PUBLISHED, results)}

## Stacks

${formatTable(STACKS, results)}

## Clients of databases

${DATABASES}
${formatTable(DATABASE_CLIENTS, results)}

## Remarks

${CASES.flatMap((each) => formatRemarks(each, results[each.name])).join('\n')}
`;
}
