/** Works out the scenario of a service, and says how far it gets. */
import path from 'node:path';
import { HIDDEN_FILE } from '@barksim/processes';
import { ProjectCopy } from '@barksim/servers/internal';
import type { Gap } from '@barksim/sim-core';
import { isSuccess, isWriteRoute } from '@barksim/wire';
import { findPrisma } from '../prisma/find-prisma.ts';
import { findFiles, relativePath, type Package } from '../repository/packages.ts';
import { readSettings } from '../repository/settings.ts';
import type { Consent } from './consent.ts';
import { firstDraft, lackingFor } from './draft.ts';
import { findMissingTable, hasServerErrors, lacksModule, listRateLimited, tryFile, type DryRun } from './dry-run.ts';
import { findSchemas } from './find-schema.ts';
import { describeLacking, mainDatabaseOf, systemPackagesOf } from './find-servers.ts';
import { signed, type Files } from './project-files.ts';
import { findPrefix, findRecording } from './recording.ts';
import type { SystemPackage } from './server-kinds.ts';
import { scenarioText, stubFileOf, supportFiles, type Workload } from './service-scenario.ts';
import { findStartCommands, isBuild } from './start-command.ts';
import { complete, describeSchema, tryService, usedDatabaseOf, type Attempt } from './try-service.ts';

export interface Finding {
  /** The name of the scenario. */
  readonly name: string;
  /**
   * `broken`: the scenario cannot run. `stopped`: the service does not start. `empty`: its database lacks tables.
   * `unused`: the workload has gaps. `failing`: it violates a rule without any fault.
   */
  readonly state: 'broken' | 'stopped' | 'empty' | 'unused' | 'failing' | 'tested';
  readonly files: Files;
  /** Sentences about what was found. */
  readonly facts: readonly string[];
  /** Sentences about what the user has to do. */
  readonly openPoints: readonly string[];
  /** The lines that the service has printed, if they explain the state. */
  readonly output: readonly string[];
  readonly systemPackages: readonly SystemPackage[];
}

const MAX_START_COMMANDS = 3;
const SHOWN_ERROR_LINES = 4;
const MAX_STEPS = 12;
const DOCUMENTATION = /\b(?:swagger|openapi|documentation|docs)\b/;
const OPEN_API = /(?:(?:openapi|swagger)\.(?:json|ya?ml)|(?:api|docs|swagger|documentation)[/-]json)$/;

export interface Examination {
  readonly project: Package;
  readonly service: Package;
  /** The absolute path of the scenario. */
  readonly file: string;
  readonly consent: Consent;
  /** Gets the progress. */
  readonly tell: (text: string) => void;
}

/** Returns undefined if the service needs a build that the user does not allow. */
export async function examineService(examination: Examination): Promise<Finding | undefined> {
  const copy = new ProjectCopy([examination.service.directory, examination.project.directory], { packages: 'shared' });
  return examineWith(copy, examination).finally(() => copy.remove());
}

async function examineWith(
  copy: ProjectCopy,
  { project, service, file, consent, tell }: Examination,
): Promise<Finding | undefined> {
  for (const sentence of describeLacking(service)) tell(sentence);
  const settings = readSettings(service.directory);
  const starts = findStartCommands(service).slice(0, MAX_START_COMMANDS);
  const drafts = starts.map((start) =>
    firstDraft({ base: project.directory, copy, service, prisma: findPrisma(service) }, start, settings.env),
  );
  const boot = await tryService(
    drafts,
    (database) => findSchemas(service, project, settings.initialSql, database),
    consent,
    tell,
  );
  if (boot === undefined) return undefined;
  const { attempt, workload } = await tryWorkload(boot, tell);
  const { draft, dryRun } = attempt;
  const state = stateOf(dryRun, lacksTables(attempt));
  const openPoints = listOpenPoints(attempt, workload);
  const isIncomplete = state !== 'tested' || workload.waivers.length > 0;
  const sources = settings.files.map((each) => path.relative('', each)).join(' and ');
  return {
    name: dryRun.report?.scenario ?? 'service',
    state,
    files: { [file]: signed(scenarioText(draft, { workload, openPoints })), ...supportFiles(draft) },
    facts: [...(sources === '' ? [] : [`The variables come from ${sources}.`]), ...listFacts(attempt, workload)],
    // A migration can read `.env`, so its output stays out of the scenario.
    openPoints: [
      ...openPoints,
      ...describeSchemaErrors(attempt),
      ...describeWaivers(workload),
      ...listWarnings(dryRun),
    ],
    output:
      !dryRun.hasBooted || state === 'failing' || (hasServerErrors(dryRun) && isIncomplete) || dryRun.gaps.length > 0
        ? dryRun.output
        : [],
    systemPackages: systemPackagesOf(
      service,
      draft.servers.map(({ kind }) => kind),
    ),
  };
}

async function tryWorkload(
  boot: Attempt,
  tell: Examination['tell'],
): Promise<{ attempt: Attempt; workload: Workload }> {
  const first = workloadOf(boot);
  const mayWrite = boot.dryRun.hasBooted && (first.recording !== undefined || !first.needsRecording);
  if (!mayWrite) return { attempt: boot, workload: first };
  tell('Trying the workload without faults.');
  const tried = { ...boot, ...(await complete(boot.draft, first)) };
  const workload = { ...first, waivers: findWaivers(tried.dryRun) };
  if (workload.waivers.length === 0) return { attempt: tried, workload };
  tell('Trying it again, without the parts that never succeed.');
  return { attempt: { ...tried, ...(await complete(tried.draft, workload)) }, workload };
}

/**
 * Returns the recorded routes that never succeed, unless they have a common cause to repair. If writes succeed, also returns
 * the hosts outside of the scenario that the service has asked for in vain.
 */
function findWaivers(dryRun: DryRun): Gap[] {
  const { gaps, report, lacksWrites } = dryRun;
  const { nodes = {} } = report?.tested ?? {};
  const hosts = Object.keys(nodes['service']?.['service']?.requests ?? {}).filter((host) => !(host in nodes));
  const isUnknownHost = ({ rule, subject }: Gap): boolean =>
    rule === 'requests/succeed' && hosts.some((host) => subject === `service to ${host}`);
  return [...(failsMostly(dryRun) ? [] : listUnreplayed(dryRun)), ...(lacksWrites ? [] : gaps.filter(isUnknownHost))];
}

function listUnreplayed({ gaps, report }: DryRun): Gap[] {
  return gaps.filter(({ rule, subject }) => rule === 'steps/succeed' && report!.tested.steps?.[subject!]?.unreplayed);
}

function failsMostly(dryRun: DryRun): boolean {
  return 2 * listUnreplayed(dryRun).length > Object.keys(dryRun.report?.tested.steps ?? {}).length;
}

/** If most recorded routes fail, the first one has the cause, and the other gaps mostly follow from it. */
function describeGaps(dryRun: DryRun): string[] {
  const [first, ...others] = listUnreplayed(dryRun);
  const limited = listRateLimited(dryRun);
  const ofLimit = `${limited.map(({ subject }) => subject).join(', ')} got status 429. Raise the rate limit in \`env\`, or replace the limiter with \`substitutes\`.`;
  const rest = dryRun.gaps.filter((gap) => !limited.includes(gap)).map(describeGap);
  if (!failsMostly(dryRun)) return limited.length > 0 ? [ofLimit, ...rest] : rest;
  return [
    first!.text + (others.length === 0 ? '' : ` ${others.length + 1} routes fail in all, so start with this one.`),
  ];
}

function describeWaivers({ waivers }: Workload): string[] {
  return waivers.map(({ text }) => `${text} The scenario waives it in \`rules.disable\`, so it is not tested.`);
}

function describeGap({ rule, subject, text }: Gap): string {
  return subject === undefined ? text : `${text} To waive this, add '${rule}:${subject}' to \`rules.disable\`.`;
}

/** Tries a scenario that the user has edited. */
export async function examineScenario({ project, service, file }: Examination): Promise<Finding> {
  const dryRun = await tryFile(project.directory, file);
  const state = stateOf(dryRun, findMissingTable(dryRun) !== undefined);
  return {
    name: dryRun.report?.scenario ?? 'service',
    state,
    files: {},
    facts: [`You have edited ${path.relative('', file)}, so \`init\` only tries it.`],
    openPoints: [...adviseOnTls(dryRun), ...describeGaps(dryRun), ...listWarnings(dryRun)],
    output: state === 'tested' ? [] : dryRun.output,
    systemPackages: systemPackagesOf(service),
  };
}

function adviseOnTls({ output, lacksWrites }: DryRun): string[] {
  if (!lacksWrites || !/before secure TLS|does not support (?:SSL|secure)/.test(output.join())) return [];
  return ['The service seems to demand TLS. Let a variable turn that off, or give `tls: true` to a postgresServer.'];
}

function stateOf(dryRun: DryRun, isEmpty: boolean): Finding['state'] {
  if (dryRun.report === undefined) return 'broken';
  if (!dryRun.hasBooted) return 'stopped';
  if (dryRun.report.verdict === 'violation') return 'failing';
  if (!dryRun.lacksWrites && dryRun.gaps.length === 0) return 'tested';
  return isEmpty ? 'empty' : 'unused';
}

function lacksTables({ draft, dryRun, schemaErrors = [] }: Attempt): boolean {
  // A framework runs the code of a route only on demand, and that may create the tables.
  const mayCreateLater = schemaErrors.length === 0 && findMissingTable(dryRun) === undefined && draft.start.framework;
  if (dryRun.tables.length > 0 || mayCreateLater) return false;
  const database = usedDatabaseOf(draft);
  const needsTables = database === undefined ? schemaErrors.length > 0 : database.rowsOption === 'sql';
  return findMissingTable(dryRun) !== undefined || (needsTables && describeSchema(draft) === undefined);
}

function listWarnings({ report }: DryRun): string[] {
  const warnings = (report?.remarks ?? []).filter(({ kind }) => kind === 'warning');
  const hidden = Object.keys(report?.coverage ?? {}).filter((name) => name.startsWith(HIDDEN_FILE));
  return [
    ...hidden.map((name) => `barksim refused reading ${name.slice(HIDDEN_FILE.length)}.`),
    ...warnings.map(({ title, seen }) => `Look into the warning ${title}\n${seen}`),
  ];
}

function workloadOf({ draft, dryRun }: Attempt): Workload {
  const { base, service, env } = draft;
  // A request without data or a login that gets a redirect has probably been refused.
  const accepted = dryRun.responses.filter(({ status }) => status > 0 && isSuccess({ status }));
  const givenPort = Number(Object.entries(env).find(([name]) => /^(?:(?:API|APP|HTTP|SERVER)_)?PORT$/.test(name))?.[1]);
  const ports = [...accepted.map((each) => each.port), ...dryRun.ports];
  const port = ports.find((each) => each === givenPort) ?? ports[0] ?? (givenPort || 3000);
  const working = accepted.filter((each) => each.port === port).map(({ route }) => route);
  // The scenario then finds the same crash.
  const crashing = dryRun.requests.filter((route) => !dryRun.responses.some((each) => each.route === route));
  const routes = [
    ...crashing,
    ...working.filter(isWriteRoute),
    ...working.filter((route) => !isWriteRoute(route) && !DOCUMENTATION.test(route)),
  ];
  const documents = findFiles(service.directory, '{,*/,*/*/}{openapi,swagger}.{json,yml,yaml}');
  const files = documents.map((each) => relativePath(base, path.join(service.directory, each)));
  // A write that needs no data, such as a logout, says little about the others.
  const isRefused = dryRun.routes.some((route) => isWriteRoute(route) && !routes.includes(route));
  const recording = findRecording(base);
  return {
    port,
    startsLate: dryRun.tables.includes('late'),
    recording,
    prefix: recording === undefined ? '' : findPrefix(recording, dryRun.routes),
    openApi: working.find((route) => OPEN_API.test(route))?.split(' ')[1] ?? files[0],
    routes: routes.slice(0, MAX_STEPS),
    waivers: [],
    // A middleware, as for GraphQL, may write without any route.
    needsRecording: recording !== undefined || isRefused || !routes.some(isWriteRoute),
  };
}

function listFacts({ draft, dryRun }: Attempt, { port, recording, routes, prefix }: Workload): string[] {
  const { env, givenEnv, files, limiters } = draft;
  const madeUp = Object.keys(env).filter((name) => env[name] !== givenEnv[name]);
  const source = describeSchema(draft);
  const failing = dryRun.responses.find(({ status }) => status >= 500);
  const steps = recording === undefined ? routes.join(', ') : `the recorded requests${prefix && `, below ${prefix}`}`;
  return [
    madeUp.length > 0 && `\`init\` has made up values for ${madeUp.join(', ')}.`,
    files !== undefined && `The simulated disk gets ${Object.keys(files).join(', ')}.`,
    limiters !== undefined && `Requests got status 429, so the scenario turns off ${limiters.join(', ')}.`,
    source !== undefined && dryRun.report !== undefined && `The tables come from ${source}.`,
    dryRun.hasBooted && `The service listens on port ${port}.`,
    failing !== undefined && `${failing.route} gets status ${failing.status}.`,
    dryRun.hasBooted && steps !== '' && `The workload has ${steps}.`,
  ].filter((fact) => fact !== false);
}

function describeSchemaErrors({ draft, schemaErrors = [] }: Attempt): readonly string[] {
  if (describeSchema(draft) === undefined) return schemaErrors;
  return schemaErrors.slice(0, 1).map((error) => {
    const [title, ...output] = error.split('\n');
    const start = output.findIndex((line) => /error/i.test(line));
    const shown = output.slice(start < 0 ? -SHOWN_ERROR_LINES : start).slice(0, SHOWN_ERROR_LINES);
    return [
      `If tables or rows are missing, put this command and its variables into the scenario. \`init\` has left it out: ${title}`,
      ...shown,
    ].join('\n');
  });
}

function listOpenPoints(attempt: Attempt, { port }: Workload): string[] {
  const { draft, dryRun } = attempt;
  const lacking = dryRun.connections.flatMap((connection) => lackingFor(connection) ?? []);
  const database = mainDatabaseOf(draft.servers)?.kind;
  const rowsFile = findRecording(draft.base)?.rows.sql;
  const lacksSchema = database?.rowsOption === 'sql' && Object.keys(draft.schema).length === 0;
  const lacksSqliteTables = usedDatabaseOf(draft) === undefined && lacksTables(attempt);
  const isUnexplained = (attempt.schemaErrors ?? []).length === 0 && dryRun.tables.length === 0;
  const builds = Object.keys(draft.service.scripts).filter((name) => /^(?:build|generate)$/.test(name));
  const points = [
    ...lacking.map(({ name, remedy }) => `The service needs ${name}, which barksim cannot run. ${remedy}.`),
    dryRun.report === undefined &&
      'The scenario cannot run yet. `barksim run service` shows its error. Its variables are at the top of its file.',
    dryRun.report !== undefined &&
      !dryRun.hasBooted &&
      `The service does not get as far as listening on a port, so ${port} is a guess. \`barksim run service\` shows its output.`,
    dryRun.responses.length > 0 &&
      dryRun.responses.every(({ status }) => status >= 500) &&
      !lacksTables(attempt) &&
      'Each request that `init` has tried gets status 5xx. Look into that before you record.',
    ...(database === undefined ? [] : adviseOnTls(dryRun)),
    isBuild(draft.start) && `The scenario runs ${draft.start.file}. Build it before each test, also in CI.`,
    dryRun.secrets.length > 0 &&
      'The files in /run/secrets exist only in the simulation. For `barksim record`, supply these secrets yourself.',
    lacksModule(dryRun) &&
      `A module is missing. Install the dependencies${builds.map((name) => `, and run the script "${name}"`).join('')}.`,
    lacksSchema &&
      isUnexplained &&
      `The database starts empty. Unless the service creates its tables, set \`migrate\` or \`sql\` of ${database.create}. If it does, and your tests insert rows directly, make the service the \`command\` of \`migrate\`, with \`stopAfter\`, before you record.`,
    lacksSqliteTables &&
      isUnexplained &&
      "SQLite has no tables. Give the service the command that creates them, as in `build: cachedBuild({ command: 'npm run migrate' })`.",
    ...draft.stubs.map(
      (stub) => `The service calls ${stub.host}:${stub.port}. Fill in its replies in ${stubFileOf(stub)}.`,
    ),
    lacksSchema &&
      rowsFile !== undefined &&
      `The rows of ${rowsFile} are left out, because they need the tables of \`migrate\` or \`sql\`.`,
    ...describeGaps(dryRun),
  ];
  return [...new Set(points.filter((point) => point !== false))];
}
