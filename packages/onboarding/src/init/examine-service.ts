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
import { findManualBuild, firstDraft, lackingFor } from './draft.ts';
import { findSchemaGap, hasServerErrors, lacksModule, listRateLimited, tryFile, type DryRun } from './dry-run.ts';
import { EarlierStart } from './earlier-start.ts';
import { describeLacking, mainDatabaseOf, systemPackagesOf } from './find-servers.ts';
import { describeMissedFiles, describeMissedVariables, describeOmittedVariables } from './missed.ts';
import { signed, type Files } from './project-files.ts';
import { findPrefix, findRecording } from './recording.ts';
import type { SystemPackage } from './server-kinds.ts';
import { scenarioText, stubFileOf, supportFiles, type Workload } from './service-scenario.ts';
import { findStartCommand, isBuild } from './start-command.ts';
import type { Schema } from './starting-data.ts';
import { complete, describeSchema, tryService, type Attempt } from './try-service.ts';

export interface Finding {
  /** The name of the scenario. */
  readonly name: string;
  /**
   * `invalid`: a usage error stops the scenario. `broken`: another error does. `stopped`: the service does not start.
   * `empty`: a table or column is missing. `unused`: the workload has gaps. `failing`: a rule fails without any fault.
   */
  readonly state: 'invalid' | 'broken' | 'stopped' | 'empty' | 'unused' | 'failing' | 'tested';
  readonly files: Files;
  /** Sentences about what was found. */
  readonly facts: readonly string[];
  /** Sentences about what the user has to do. */
  readonly openPoints: readonly string[];
  /** The lines that the service has printed, if they explain the state. */
  readonly output: readonly string[];
  readonly systemPackages: readonly SystemPackage[];
}

const MAX_STEPS = 12;
const DOCUMENTATION = /\b(?:swagger|openapi|documentation|docs)\b/;
const OPEN_API = /(?:(?:openapi|swagger)\.(?:json|ya?ml)|(?:api|docs|swagger|documentation)[/-]json)$/;

export interface Examination {
  readonly project: Package;
  readonly service: Package;
  /** The absolute path of the scenario. */
  readonly file: string;
  /** The text that the file has before this `init`, or an empty string. */
  readonly earlierText: string;
  readonly schema: Schema;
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
  { project, service, file, earlierText, schema, consent, tell }: Examination,
): Promise<Finding | undefined> {
  for (const sentence of describeLacking(service)) tell(sentence);
  const settings = readSettings(service.directory);
  const place = { base: project.directory, copy, service, prisma: findPrisma(service) };
  const first = firstDraft(place, findStartCommand(service)!, settings.env);
  const earlier = new EarlierStart(first, schema.answer);
  const recalled = findRecording(project.directory) && earlier.recall(earlierText);
  const boot = recalled ?? (await tryService(first, schema, consent, tell));
  if (boot === undefined) return undefined;
  const { attempt, workload } = await tryWorkload(boot, tell);
  const { draft, dryRun } = attempt;
  const state = stateOf(dryRun);
  const openPoints = listOpenPoints(attempt, workload);
  const sources = settings.files.map((each) => path.relative('', each)).join(' and ');
  const text = signed(scenarioText(draft, { workload, openPoints }));
  earlier.save(text, boot);
  const hasFailed = hasServiceFailed(dryRun, workload.waivers);
  const template = path.relative('', settings.files.at(-1) ?? path.join(service.directory, '.env.example'));
  const kinds = draft.servers.map(({ kind }) => kind);
  const missed = [
    ...describeMissedVariables(draft, dryRun, template),
    ...describeMissedFiles(dryRun, service.directory),
  ];
  return {
    name: dryRun.report?.scenario ?? 'service',
    state,
    files: { [file]: text, ...supportFiles(draft) },
    facts: [...(sources === '' ? [] : [`The variables come from ${sources}.`]), ...listFacts(attempt, workload)],
    // A migration can read `.env`, so its output stays out of the scenario.
    openPoints: [...openPoints, ...(hasFailed ? missed : []), ...describeWaivers(workload), ...listWarnings(dryRun)],
    output: hasFailed || dryRun.gaps.length > 0 ? dryRun.output : [],
    systemPackages: systemPackagesOf(service, kinds),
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
  const tried = await complete(boot.draft, first);
  const workload = { ...first, waivers: findWaivers(tried.dryRun) };
  if (workload.waivers.length === 0) return { attempt: tried, workload };
  tell('Trying it again, without the parts that never succeed.');
  return { attempt: await complete(tried.draft, workload), workload };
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
export async function examineScenario({ project, service, file, earlierText }: Examination): Promise<Finding> {
  const dryRun = await tryFile(project.directory, file);
  const state = stateOf(dryRun);
  return {
    name: dryRun.report?.scenario ?? 'service',
    state,
    files: {},
    facts: [`You have edited ${path.relative('', file)}, so \`init\` only tries it.`],
    openPoints: [
      ...(hasServiceFailed(dryRun) ? describeOmittedVariables(dryRun, service.directory, earlierText) : []),
      ...(state === 'tested' ? [] : describeMissedFiles(dryRun, service.directory)),
      ...adviseOnTls(dryRun),
      ...describeGaps(dryRun),
      ...listWarnings(dryRun),
    ],
    output: state === 'tested' ? [] : dryRun.output,
    systemPackages: systemPackagesOf(service),
  };
}

function adviseOnTls({ output, lacksWrites }: DryRun): string[] {
  if (!lacksWrites || !/before secure TLS|does not support (?:SSL|secure)/.test(output.join())) return [];
  return ['The service seems to demand TLS. Let a variable turn that off, or give `tls: true` to a postgresServer.'];
}

function stateOf(dryRun: DryRun): Finding['state'] {
  if (dryRun.report === undefined) return dryRun.isInvalid ? 'invalid' : 'broken';
  if (!dryRun.hasBooted) return 'stopped';
  if (dryRun.report.verdict === 'violation') return 'failing';
  if (!dryRun.lacksWrites && dryRun.gaps.length === 0) return 'tested';
  return findSchemaGap(dryRun) === undefined ? 'unused' : 'empty';
}

function hasServiceFailed(dryRun: DryRun, waivers: readonly Gap[] = []): boolean {
  const state = stateOf(dryRun);
  const isIncomplete = state !== 'tested' || waivers.length > 0;
  return !dryRun.hasBooted || state === 'failing' || (hasServerErrors(dryRun) && isIncomplete);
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
    startsLate: dryRun.lateTables.length > 0,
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
  const { env, givenEnv } = draft;
  const madeUp = Object.keys(env).filter((name) => env[name] !== givenEnv[name]);
  const source = describeSchema(draft);
  const failing = dryRun.responses.find(({ status }) => status >= 500);
  const steps = recording === undefined ? routes.join(', ') : `the recorded requests${prefix && `, below ${prefix}`}`;
  return [
    madeUp.length > 0 && `\`init\` has made up values for ${madeUp.join(', ')}.`,
    source !== undefined && dryRun.report !== undefined && `The tables come from ${source}.`,
    dryRun.hasBooted && `The service listens on port ${port}.`,
    failing !== undefined && `${failing.route} gets status ${failing.status}.`,
    dryRun.hasBooted && steps !== '' && `The workload has ${steps}.`,
  ].filter((fact) => fact !== false);
}

function listOpenPoints({ draft, dryRun }: Attempt, { port }: Workload): string[] {
  const lacking = dryRun.connections.flatMap((connection) => lackingFor(connection) ?? []);
  const database = mainDatabaseOf(draft.servers)?.kind;
  const rowsFile = findRecording(draft.base)?.rows.sql;
  const lacksSchema = database?.rowsOption === 'sql' && describeSchema(draft) === undefined;
  const builds = Object.keys(draft.service.scripts).filter((name) => /^(?:build|generate)$/.test(name));
  const needsManualBuild = findManualBuild(draft) !== undefined || (isBuild(draft.start) && draft.build === undefined);
  const missing = findSchemaGap(dryRun);
  const points = [
    ...lacking.map(({ name, remedy }) => `The service needs ${name}, which barksim cannot run. ${remedy}.`),
    dryRun.report === undefined && 'The scenario cannot run yet. `barksim run service` shows its error.',
    dryRun.report === undefined &&
      describeSchema(draft) !== undefined &&
      'If something else creates your tables, name it with `barksim init --data`.',
    dryRun.report !== undefined &&
      !dryRun.hasBooted &&
      `The service does not get as far as listening on a port, so ${port} is a guess. \`barksim run service\` shows its output.`,
    dryRun.responses.length > 0 &&
      dryRun.responses.every(({ status }) => status >= 500) &&
      missing === undefined &&
      'Each request that `init` has tried gets status 5xx. Look into that before you record.',
    ...(database === undefined ? [] : adviseOnTls(dryRun)),
    needsManualBuild && `The scenario runs ${draft.start.file}. Build it before each test, also in CI.`,
    lacksModule(dryRun) &&
      `A module is missing. Install the dependencies${builds.map((name) => `, and run the script "${name}"`).join('')}. If only a build resolves it, name the built file in \`nodeProcess\`.`,
    missing !== undefined && `A ${missing} is missing. Say what creates it with \`barksim init --data\`.`,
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
