/** Formats the emails captured during a recording, and explains what the recording is missing. */
import { printable } from '@barksim/debugger';
import type { Mail } from '@barksim/servers/internal';
import { counted } from '@barksim/sim-core';
import type { Package } from '../repository/packages.ts';
import type { Omission } from '../temporary-servers/fixtures.ts';
import type { RequestStart } from './events.ts';
import type { Session } from './session.ts';

const OMISSIONS: Readonly<Record<Omission, string>> = {
  'no-table':
    "the scenario's database doesn't have the table. Create it with the `migrate` option and record again. " +
    'If your service creates its own tables, run it as the migration `command` and set `stopAfter`',
  conflict: 'an earlier row has the same key',
  invalid: "the table in the scenario's database doesn't accept the values",
  dangling: 'a foreign key points to a row that a request created, or that was left out',
  update:
    "the tests changed a row that they didn't insert, or that a request had changed. " +
    'Insert it with its final values instead',
};

const NO_REQUESTS =
  'Nothing was recorded, because no Node.js HTTP server started by the command responded to a request. ' +
  'No files were changed.';
const NO_SERVER =
  'The command has to start the service itself. ' +
  "If your tests don't, record your start script instead, send it some requests, and press Ctrl-C.";
const HONO = "Hono's app.request() and testClient() bypass the HTTP server, so barksim can't see them.";

export const NO_WRITES =
  "A scenario can't pass without a successful write. Record again, and log in first if your service requires it.";

export const NO_CHANGES =
  'Some write requests succeeded, but none committed a database change before responding. ' +
  'If your tests mock the database or roll back their changes, record your start script instead.';

const ONLY_COPY = 'It ran in a temporary copy of your project and could only write there and to $TMPDIR.';

/** Formats an email so that the user can complete a login. Includes any links that appear only in the HTML part. */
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

/**
 * Explains why nothing was recorded. `program` is the service's file and arguments, and is omitted if the recorded
 * command already ran that file.
 */
export function describeEmptyRecording({ end }: Session, { packages }: Package, program?: readonly string[]): string[] {
  if (end === undefined || end === 0) return [NO_REQUESTS, NO_SERVER, ...('hono' in packages ? [HONO] : [])];
  if (program === undefined) return [NO_REQUESTS];
  const runner = program[0]!.endsWith('ts') && 'tsx' in packages ? 'npx tsx' : 'node';
  const plain = `\`npx barksim record -- ${runner} ${program.join(' ')}\``;
  return [NO_REQUESTS, `If the script fails before it starts the service, record the service directly with ${plain}.`];
}

export function describeGaps({ end, refusedPorts, others, unanswered, fixtures }: Session): string[] {
  const lines: string[] = [];
  if (end !== undefined && end !== 0)
    lines.push(`The command failed with ${typeof end === 'number' ? `status ${end}` : end}. ${ONLY_COPY}`);
  if (refusedPorts.length > 0) lines.push(describeRefusedPorts(refusedPorts));
  if (others.length > 0) lines.push(describeRequests(others, 'to servers other than the service'));
  if (unanswered.length > 0) lines.push(describeRequests(unanswered, 'without a complete response'));
  for (const [wanted, reason] of Object.entries(OMISSIONS)) {
    const tables = (fixtures?.omitted ?? []).flatMap(({ table, omission }) => (omission === wanted ? [table] : []));
    if (tables.length > 0)
      lines.push(`Left out ${counted(tables.length, 'write')} to ${[...new Set(tables)].join(', ')}: ${reason}.`);
  }
  return lines;
}

function describeRefusedPorts(ports: readonly number[]): string {
  const advice = ports.every((port) => port === 443)
    ? 'If a request needs a web API, add a stub for it to the scenario and write that step by hand.'
    : 'If the command expects one of those servers on this port, add the port to `localhost` in the scenario.';
  return (
    `barksim refused connections to port ${ports.join(', ')}. The command can only reach its own processes and ` +
    `the scenario's PostgreSQL, MySQL, MongoDB, Redis and SMTP servers. ${advice}`
  );
}

function describeRequests(requests: readonly RequestStart[], kind: string): string {
  const { method, url } = requests[0]!;
  const pathname = url.replaceAll(/^\w+:\/\/[^/]*|\?.*/g, '');
  return `Left out ${counted(requests.length, 'request')} ${kind}, such as ${method} ${pathname}.`;
}
