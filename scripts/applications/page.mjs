// @ts-check
/** All cases, and the page that lists them. It has no results, because those would go out of date. */
import fs from 'node:fs';
import path from 'node:path';
import { databaseOf } from '../../testing/applications/case.mjs';
import { DATABASE_CLIENTS } from '../../testing/applications/databases.mjs';
import { PUBLISHED } from '../../testing/applications/published.mjs';
import { STACKS } from '../../testing/applications/stacks.mjs';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';
import { APPLICATIONS } from './folders.mjs';

/** @import { Case } from '../../testing/applications/case.mjs' */

export const CASES = [...PUBLISHED, ...STACKS, ...DATABASE_CLIENTS];
export const PAGE_FILE = path.join(WORKSPACE_ROOT, 'docs', 'reference', 'applications.md');
const SERVER_NAMES = { postgres: 'PostgreSQL', mysql: 'MariaDB or MySQL', mongo: 'MongoDB', redis: 'Redis' };

const INTRODUCTION = `# Applications that run in the simulation

Look up here whether a package that you use is tested with [\`nodeProcess\`](../guides/node-services.md). This page is
generated from [the cases](../../testing/applications/README.md). \`npm run test:applications -- NAME\` runs one, and prints what a
seed costs on your machine. \`npm run nightly\` runs them with new seeds.

Each case is an unchanged service and a client that asks it about once a second, for 10 virtual seconds. It runs on
Node.js 24, with the packed barksim. A case passes if all of these hold:

- The client gets the right answer from real processes, and in a simulation without faults.
- Two runs of a seed have the same fingerprint. Up to four seeds run twice, in one thread.
- No seed with crashes, pauses, partitions, reset connections and slow links has a violation, except for the
  [known defects](#known-defects) of the application.

A case uses only a few features of its packages. Others may need something that
[is not possible](node-support.md#what-is-not-possible).
`;

const DATABASES = `These cases and postgraphile use a real database, and have the default faults.

- The drivers and ORMs make concurrent transfers. After each commit, each balance must follow from the transfers.
- The queues on PostgreSQL commit an order together with its job. No job may be lost, or given to two workers.
- graphile-worker often gives no right answer. It caches the failure of its first query for tasks, and then runs no job
  until its restart, also in plain Node.js. After late faults, the 3 s before its retry also outlast the run.
- BullMQ runs a job after its three children. Its Redis syncs each write.
- A command in the table creates the schema, as the option \`migrate\` of the server.
- No case runs \`prisma migrate deploy\`, because its native engine is not on npm. It has run once by hand, with the engine
  in WebAssembly of Prisma 6.19. So has \`node-pg-migrate up\`.
`;

/** @param {readonly Case[]} cases */
function formatTable(cases) {
  const versions = JSON.parse(fs.readFileSync(path.join(APPLICATIONS, 'package.json'), 'utf8')).dependencies;
  const rows = cases.map((each) => {
    const { name, packages = [], shows } = each;
    const database = databaseOf(each);
    const names = [
      ...packages.map((id) => `${id} ${versions[id]}`),
      ...(database ? [SERVER_NAMES[database.kind]] : []),
    ];
    return `| ${name} | ${[names.join(', '), shows].filter(Boolean).join(': ')} |`;
  });
  return ['| case | what runs |', '|---|---|', ...rows].join('\n');
}

export function formatPage() {
  const defects = CASES.flatMap((each) => (each.defects ?? []).map((one) => `- **${each.name}**: ${one.description}`));
  return `${INTRODUCTION}
## Published applications

${formatTable(PUBLISHED)}

## Stacks

${formatTable(STACKS)}

## Clients of databases

${DATABASES}
${formatTable(DATABASE_CLIENTS)}

## Known defects

${defects.join('\n')}
`;
}
