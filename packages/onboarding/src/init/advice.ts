/** Turns the problems found in a dry run into a to-do list. The list never affects the exit code of `init`. */
import { HIDDEN_FILE } from '@barksim/processes';
import type { Gap } from '@barksim/sim-core';
import { findManualBuild, findUnsupported, type Draft } from './draft.ts';
import { failsMostly, listRateLimited, listUnreplayed, type DryRun } from './dry-run.ts';
import { mainDatabaseOf } from './find-servers.ts';
import { findRecording } from './recording.ts';
import { stubFileOf } from './service-scenario.ts';
import { isBuild } from './start-command.ts';
import { describeSchema, type Attempt } from './try-service.ts';

/** Common errors from database drivers and Node.js, each with a hint to show if it appears in the output. */
const KNOWN_ERRORS = [
  {
    pattern: /(?:relation|table|column) .+ does(?: not|n't) exist|(?:unknown|no such|has no) (?:table|column)/i,
    hint:
      'A table or column seems to be missing. Before you record, use `barksim init --data` to say how to create it. ' +
      "If you've edited the scenario, set `migrate` or `sql` there instead.",
  },
  {
    pattern: /before secure TLS|does not support (?:SSL|secure)/,
    hint:
      'The service seems to require TLS. Turn it off with an environment variable, ' +
      'or pass `tls: true` to `postgresServer`.',
  },
  {
    pattern: /Cannot find (?:module|package)/,
    hint:
      'A module seems to be missing. Install your dependencies and run any code generation scripts. ' +
      'If the import only resolves after a build, point `nodeProcess` at the built file.',
  },
];

/** Lists what the user still has to do in a generated scenario. `port` is where the scenario expects the service. */
export function listTodos(attempt: Attempt, port: number): string[] {
  const { draft, dryRun } = attempt;
  const unsupported = new Set(dryRun.connections.flatMap((connection) => findUnsupported(connection) ?? []));
  return [
    ...[...unsupported].map(({ name, remedy }) => `The service needs ${name}, which barksim cannot run. ${remedy}.`),
    ...adviseOnStart(attempt, port),
    ...adviseOnOutput(dryRun),
    ...adviseOnDraft(draft),
    ...adviseOnGaps(dryRun),
  ];
}

function adviseOnStart({ draft, dryRun: { report, hasBooted, responses } }: Attempt, port: number): string[] {
  if (report === undefined) {
    const problem = 'The scenario cannot run yet. Use `barksim run service` to see the error.';
    if (describeSchema(draft) === undefined) return [problem];
    return [problem, 'If your tables are created some other way, specify it with `barksim init --data`.'];
  }
  if (!hasBooted) {
    const problem = `The service never started listening, so port ${port} is a guess.`;
    return [`${problem} Use \`barksim run service\` to see its output.`];
  }
  const alwaysFails = responses.length > 0 && responses.every(({ status }) => status >= 500);
  return alwaysFails ? ['Every request that `init` tried returned a 5xx. Look into that before you record.'] : [];
}

export function adviseOnOutput({ output, lacksWrites, gaps }: DryRun): string[] {
  // If the service works, it must have recovered from any errors it logged.
  if (!lacksWrites && gaps.length === 0) return [];
  return KNOWN_ERRORS.filter(({ pattern }) => pattern.test(output.join('\n'))).map(({ hint }) => hint);
}

/** Lists the user's manual tasks: build the service, fill in stub replies, and create the database tables. */
function adviseOnDraft(draft: Draft): string[] {
  const todos: string[] = [];
  const needsManualBuild = findManualBuild(draft) !== undefined || (isBuild(draft.start) && draft.build === undefined);
  if (needsManualBuild) todos.push(`The scenario runs ${draft.start.file}. Build it before each test, even in CI.`);
  for (const stub of draft.stubs)
    todos.push(`The service calls ${stub.host}:${stub.port}. Fill in its replies in ${stubFileOf(stub)}.`);
  const rowsFile = findRecording(draft.base)?.rows.sql;
  const lacksTables = mainDatabaseOf(draft.servers)?.kind.rowsOption === 'sql' && describeSchema(draft) === undefined;
  if (lacksTables && rowsFile !== undefined)
    todos.push(`${rowsFile} isn't loaded, because its tables must be created first with \`migrate\` or \`sql\`.`);
  return todos;
}

export function adviseOnGaps(dryRun: DryRun): string[] {
  if (failsMostly(dryRun)) {
    // The other failures usually follow from the first one.
    const failing = listUnreplayed(dryRun);
    const others = failing.length === 1 ? '' : ` In total, ${failing.length} routes fail. Start with this one.`;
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

export function listHints({ hints = [] }: DryRun): string[] {
  return hints.map((hint) => `${hint}.`);
}

export function listWarnings({ report }: DryRun): string[] {
  const warnings = (report?.remarks ?? []).filter(({ kind }) => kind === 'warning');
  const hidden = Object.keys(report?.coverage ?? {}).filter((name) => name.startsWith(HIDDEN_FILE));
  return [
    ...hidden.map((name) => `barksim refused to read ${name.slice(HIDDEN_FILE.length)}.`),
    ...warnings.map(({ title, seen }) => `Look into the warning ${title}\n${seen}`),
  ];
}
