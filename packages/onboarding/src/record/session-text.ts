/** Shows the mails of a recording, and tells what it lacks. */
import { printable } from '@barksim/debugger';
import type { Mail } from '@barksim/servers/internal';
import { counted } from '@barksim/sim-core';
import type { Package } from '../repository/packages.ts';
import type { Omission } from '../temporary-servers/fixtures.ts';
import type { RequestStart } from './events.ts';
import type { Session } from './session.ts';

const OMISSIONS: Readonly<Record<Omission, string>> = {
  'no-table':
    "the scenario's database doesn't have the table. Create it with the option `migrate`, and record again. If your service creates its tables, make it the `command`, with `stopAfter`",
  conflict: 'an earlier row has the same key',
  invalid: "the table in the scenario's database doesn't accept the values",
  dangling: 'a foreign key points to a row that a request created, or that was left out',
  update:
    "the tests changed a row that they didn't insert, or that a request had changed. Insert it with its final values instead",
};

const NO_REQUESTS =
  'Nothing was recorded, because no Node.js HTTP server in the command answered a request. No file was changed.';
const NO_SERVER =
  "The command has to start the service itself. If your tests don't, record your start script instead, send it some requests, and press Ctrl-C.";
const HONO = "Hono's app.request() and testClient() call a function and no server, so barksim can't see them.";

export const NO_WRITES =
  "A scenario doesn't pass without a successful write. Record again, with a login if your service needs one.";

export const NO_CHANGES =
  'No successful write committed a change before its response. If your tests mock the database or roll back, record your start script instead.';

const ONLY_COPY = 'It ran in a temporary copy of your project, and could only write there and to $TMPDIR.';

/** Shows what a person needs to log in: the text, and the links that only the HTML has. */
export function describeMail({ to, subject, text, html }: Mail): string {
  const markup = html
    .replaceAll('&amp;', '&')
    .replaceAll(/&#(x[\da-f]+|\d+);/gi, (_, code) => String.fromCharCode(Number(`0${code}`)));
  const body = text.trim() || markup.replaceAll(/<style[^]*?<\/style>|<[^>]*>/gi, ' ');
  const links = Array.from(markup.matchAll(/<a\s[^>]*?href=["']?([^"'\s>]+)/gi), ([, link]) => link!);
  const lines = [...body.split('\n'), ...new Set(links.filter((link) => !body.includes(link)))];
  const shown = lines.map((line) => line.trim()).filter((line) => line !== '');
  return [`Mail to ${to.join(', ')}: ${subject}`, ...shown].map(printable).join('\n  ');
}

/** Says why a session has no request. `program` has the service's file and arguments, unless the command named it. */
export function describeSilence({ end }: Session, { packages }: Package, program?: readonly string[]): string[] {
  if (end === undefined || end === 0) return [NO_REQUESTS, NO_SERVER, ...('hono' in packages ? [HONO] : [])];
  if (program === undefined) return [NO_REQUESTS];
  const runner = program[0]!.endsWith('ts') && 'tsx' in packages ? 'npx tsx' : 'node';
  const plain = `\`${runner} ${program.join(' ')}\``;
  return [NO_REQUESTS, `If the script fails before it starts the service, record a plain command, such as ${plain}.`];
}

export function describeGaps({ end, refusedPorts, others, unanswered, fixtures }: Session): string[] {
  const lines: string[] = [];
  if (end !== undefined && end !== 0)
    lines.push(`The command failed with ${typeof end === 'number' ? `status ${end}` : end}. ${ONLY_COPY}`);
  if (refusedPorts.length > 0)
    lines.push(
      `barksim refused connections to port ${refusedPorts.join(', ')}. The command can only reach its own processes and the scenario's PostgreSQL, MySQL, MongoDB, Redis and SMTP servers. ` +
        (refusedPorts.every((port) => port === 443)
          ? 'If a request needs a web API, give the scenario a stub of that, and write its step by hand.'
          : 'If it expects one of those there, add the port to `localhost` in the scenario.'),
    );
  if (others.length > 0) lines.push(describeRequests(others, 'to other servers than the service'));
  if (unanswered.length > 0) lines.push(describeRequests(unanswered, 'without a complete response'));
  for (const [wanted, reason] of Object.entries(OMISSIONS)) {
    const tables = (fixtures?.omitted ?? []).flatMap(({ table, omission }) => (omission === wanted ? [table] : []));
    if (tables.length > 0)
      lines.push(`Left out ${counted(tables.length, 'write')} to ${[...new Set(tables)].join(', ')}: ${reason}.`);
  }
  return lines;
}

function describeRequests(requests: readonly RequestStart[], kind: string): string {
  const { method, url } = requests[0]!;
  return `Left out ${counted(requests.length, 'request')} ${kind}, such as ${method} ${url.replaceAll(/^\w+:\/\/[^/]*|\?.*/g, '')}.`;
}
