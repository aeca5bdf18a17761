/** Turns a dry run into the user's to-do list. No verdict depends on this file. */
import { HIDDEN_FILE } from '@barksim/processes';
import type { Gap } from '@barksim/sim-core';
import { findManualBuild, lackingFor, type Draft } from './draft.ts';
import { failsMostly, listRateLimited, listUnreplayed, MISSING_MODULE, type DryRun } from './dry-run.ts';
import { mainDatabaseOf } from './find-servers.ts';
import { findRecording } from './recording.ts';
import { stubFileOf } from './service-scenario.ts';
import { isBuild } from './start-command.ts';
import { describeSchema, type Attempt } from './try-service.ts';

/** Errors that database drivers and Node.js print, and their usual fixes. A match only adds its hint to the list. */
const KNOWN_ERRORS = [
  {
    pattern: /(?:relation|table|column) .+ does(?: not|n't) exist|(?:unknown|no such|has no) (?:table|column)/i,
    hint:
      'A table or column seems to be missing. Before you record, say what creates it with `barksim init --data`, ' +
      'or with `migrate` or `sql` in a scenario that you have edited.',
  },
  {
    pattern: /before secure TLS|does not support (?:SSL|secure)/,
    hint: 'The service seems to demand TLS. Let a variable turn that off, or give `tls: true` to a postgresServer.',
  },
  {
    pattern: MISSING_MODULE,
    hint:
      'A module seems to be missing. Install the dependencies, and run any script that generates code. ' +
      'If only a build resolves it, name the built file in `nodeProcess`.',
  },
];

/** Returns what is left to do in a scenario that `init` has written. `port` is the one that it waits for. */
export function listOpenPoints(attempt: Attempt, port: number): string[] {
  const { draft, dryRun } = attempt;
  const lacking = new Set(dryRun.connections.flatMap((connection) => lackingFor(connection) ?? []));
  return [
    ...[...lacking].map(({ name, remedy }) => `The service needs ${name}, which barksim cannot run. ${remedy}.`),
    ...adviseOnStart(attempt, port),
    ...adviseOnOutput(dryRun),
    ...adviseOnDraft(draft),
    ...adviseOnGaps(dryRun),
  ];
}

function adviseOnStart({ draft, dryRun: { report, hasBooted, responses } }: Attempt, port: number): string[] {
  if (report === undefined) {
    const problem = 'The scenario cannot run yet. `barksim run service` shows its error.';
    if (describeSchema(draft) === undefined) return [problem];
    return [problem, 'If something else creates your tables, name it with `barksim init --data`.'];
  }
  if (!hasBooted) {
    const problem = `The service does not get as far as listening on a port, so ${port} is a guess.`;
    return [`${problem} \`barksim run service\` shows its output.`];
  }
  const alwaysFails = responses.length > 0 && responses.every(({ status }) => status >= 500);
  return alwaysFails ? ['Each request that `init` has tried gets status 5xx. Look into that before you record.'] : [];
}

export function adviseOnOutput({ output, lacksWrites, gaps }: DryRun): string[] {
  // A service that works has dealt with the errors that it printed.
  if (!lacksWrites && gaps.length === 0) return [];
  return KNOWN_ERRORS.filter(({ pattern }) => pattern.test(output.join('\n'))).map(({ hint }) => hint);
}

/** Lists what only the user can supply: a build, the stubs' replies, and tables for the recorded rows. */
function adviseOnDraft(draft: Draft): string[] {
  const points: string[] = [];
  const needsManualBuild = findManualBuild(draft) !== undefined || (isBuild(draft.start) && draft.build === undefined);
  if (needsManualBuild) points.push(`The scenario runs ${draft.start.file}. Build it before each test, also in CI.`);
  for (const stub of draft.stubs)
    points.push(`The service calls ${stub.host}:${stub.port}. Fill in its replies in ${stubFileOf(stub)}.`);
  const rowsFile = findRecording(draft.base)?.rows.sql;
  const lacksTables = mainDatabaseOf(draft.servers)?.kind.rowsOption === 'sql' && describeSchema(draft) === undefined;
  if (lacksTables && rowsFile !== undefined)
    points.push(`The rows of ${rowsFile} are left out, because they need the tables of \`migrate\` or \`sql\`.`);
  return points;
}

export function adviseOnGaps(dryRun: DryRun): string[] {
  if (failsMostly(dryRun)) {
    // The other failures usually follow from the first one.
    const failing = listUnreplayed(dryRun);
    const others = failing.length === 1 ? '' : ` ${failing.length} routes fail in all, so start with this one.`;
    return [failing[0]!.text + others];
  }
  const limited = listRateLimited(dryRun);
  const others = dryRun.gaps.filter((gap) => !limited.includes(gap)).map(describeGap);
  if (limited.length === 0) return others;
  const remedy = 'Raise the rate limit in `env`, or replace the limiter with `substitutes`.';
  return [`${limited.map(({ subject }) => subject).join(', ')} got status 429. ${remedy}`, ...others];
}

function describeGap({ rule, subject, text }: Gap): string {
  return subject === undefined ? text : `${text} To waive this, add '${rule}:${subject}' to \`rules.disable\`.`;
}

export function describeWaiver({ text }: Gap): string {
  return `${text} The scenario waives it in \`rules.disable\`, so it is not tested.`;
}

export function listWarnings({ report }: DryRun): string[] {
  const warnings = (report?.remarks ?? []).filter(({ kind }) => kind === 'warning');
  const hidden = Object.keys(report?.coverage ?? {}).filter((name) => name.startsWith(HIDDEN_FILE));
  return [
    ...hidden.map((name) => `barksim refused reading ${name.slice(HIDDEN_FILE.length)}.`),
    ...warnings.map(({ title, seen }) => `Look into the warning ${title}\n${seen}`),
  ];
}
