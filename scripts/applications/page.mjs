// @ts-check
/** Collects the cases and generates the page that lists them. The page omits results, which would go stale. */
import fs from 'node:fs';
import path from 'node:path';
import { databaseOf } from '../../applications/case.mjs';
import { DATABASE_CLIENTS } from '../../applications/databases.mjs';
import { PUBLISHED } from '../../applications/published.mjs';
import { STACKS } from '../../applications/stacks.mjs';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';
import { APPLICATIONS } from './folders.mjs';

/** @import { Case } from '../../applications/case.mjs' */

export const CASES = [...PUBLISHED, ...STACKS, ...DATABASE_CLIENTS];
export const PAGE_FILE = path.join(WORKSPACE_ROOT, 'docs', 'reference', 'applications.md');
const SERVER_NAMES = { postgres: 'PostgreSQL', mysql: 'MariaDB or MySQL', mongo: 'MongoDB', redis: 'Redis' };

const INTRODUCTION = `# Applications that run in the simulation

Use this page to see whether we test a package of yours with [\`nodeProcess\`](../guides/node-services.md). It's
generated from [our test cases](../../applications/README.md). \`npm run test:applications -- NAME\` runs one
case and prints how long a seed takes on your machine. \`npm run nightly\` runs them with new seeds.

Each case is an unmodified service, plus a client that calls it about once a second for 10 virtual seconds. It runs on
Node.js 26 against the barksim tarball, and passes if all of these hold:

- The client gets the correct response, both from real processes and in a simulation without faults.
- Running a seed twice gives the same fingerprint. This is checked for up to four seeds, in one thread.
- Crashes, pauses, partitions, connection resets and slow links cause no violations, apart from the application's
  [known defects](#known-defects).

A case only exercises a few of a package's features. Others may rely on something that
[barksim can't simulate](node-support.md#what-is-not-possible).
`;

const DATABASES = `These cases, like postgraphile above, use a real database and the default faults.

- The drivers and ORMs make concurrent transfers. After every commit, the balances must match the transfers.
- The PostgreSQL queues commit an order together with its job. No job may be lost or given to two workers.
- graphile-worker often never returns the correct response. If its first task query fails, it caches the failure and
  runs no jobs until it restarts, as it does in plain Node.js. After a late fault, its 3 s retry delay can also outlast
  the run.
- BullMQ runs a job after its three children. Its Redis server syncs every write.
- Where the table shows a command, the server's \`migrate\` option runs it to create the schema.
- No case runs \`prisma migrate deploy\`, because its native engine isn't on npm. We've run it once by hand, using
  Prisma 6.19's WebAssembly engine. We've also run \`node-pg-migrate up\` by hand.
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

## Database clients

${DATABASES}
${formatTable(DATABASE_CLIENTS)}

## Known defects

${defects.join('\n')}
`;
}
