/** Generates a scenario for a service, runs it without faults, and reports what the user still has to fix. */
import path from 'node:path';
import { ProjectCopy } from '@barksim/servers/internal';
import { counted, type Gap } from '@barksim/sim-core';
import { isSuccess, isWriteRoute } from '@barksim/wire';
import { findPrisma } from '../prisma/find-prisma.ts';
import { findFiles, relativePath, type Package } from '../repository/packages.ts';
import { readSettings } from '../repository/settings.ts';
import { adviseOnGaps, adviseOnOutput, describeWaiver, listHints, listTodos, listWarnings } from './advice.ts';
import type { Consent } from './consent.ts';
import { firstDraft, type Draft } from './draft.ts';
import { failsMostly, hasServerErrors, listUnreplayed, tryFile, type DryRun } from './dry-run.ts';
import { EarlierStart } from './earlier-start.ts';
import { describeUnsupported, systemPackagesOf } from './find-servers.ts';
import { describeMissedFiles, describeMissedVariables, describeOmittedVariables } from './missed.ts';
import { signed, type Files } from './project-files.ts';
import { findPrefix, findRecording } from './recording.ts';
import type { SystemPackage } from './server-kinds.ts';
import { scenarioText, supportFiles, type Workload } from './service-scenario.ts';
import { findStartCommand } from './start-command.ts';
import type { Schema } from './starting-data.ts';
import { complete, describeSchema, tryService, type Attempt } from './try-service.ts';

export interface Assessment {
  readonly name: string;
  /**
   * The result of trying the scenario, which is `tested` unless there is a problem:
   *
   * - `invalid`: a usage error stops the scenario from running.
   * - `broken`: some other error stops it.
   * - `stopped`: the service does not start.
   * - `unused`: the workload leaves something untested.
   * - `failing`: a rule fails even without faults.
   */
  readonly state: 'invalid' | 'broken' | 'stopped' | 'unused' | 'failing' | 'tested';
  readonly files: Files;
  /** Sentences that tell the user what `init` found out. */
  readonly facts: readonly string[];
  /** Sentences that tell the user what is left to do. */
  readonly todos: readonly string[];
  /** The lines that the service printed. Empty if there is no problem to diagnose. */
  readonly output: readonly string[];
  readonly systemPackages: readonly SystemPackage[];
}

const MAX_STEPS = 12;
const DOCUMENTATION = /\b(?:swagger|openapi|documentation|docs)\b/;
const OPEN_API = /(?:(?:openapi|swagger)\.(?:json|ya?ml)|(?:api|docs|swagger|documentation)[/-]json)$/;
const PORT_VARIABLE = /^(?:(?:API|APP|HTTP|SERVER)_)?PORT$/;

export interface Examination {
  readonly project: Package;
  readonly service: Package;
  /** The absolute path of the scenario. */
  readonly file: string;
  /** The scenario file's existing contents, or an empty string if there is no file yet. */
  readonly earlierText: string;
  readonly schema: Schema;
  readonly consent: Consent;
  readonly onProgress: (text: string) => void;
}

/** Generates and tries a scenario. Returns undefined if the user declines a build that the service needs. */
export async function examineService(examination: Examination): Promise<Assessment | undefined> {
  const copy = new ProjectCopy([examination.service.directory, examination.project.directory], { packages: 'shared' });
  return examineWith(copy, examination).finally(() => copy.remove());
}

async function examineWith(
  copy: ProjectCopy,
  { project, service, file, earlierText, schema, consent, onProgress }: Examination,
): Promise<Assessment | undefined> {
  for (const sentence of describeUnsupported(service)) onProgress(sentence);
  const settings = readSettings(service.directory);
  const place = { base: project.directory, copy, service, prisma: findPrisma(service) };
  const first = firstDraft(place, findStartCommand(service)!, settings.env);
  const earlier = new EarlierStart(first, schema.answer);
  const recalled = findRecording(project.directory) && earlier.recall(earlierText);
  const boot = recalled ?? (await tryService(first, schema, consent, onProgress));
  if (boot === undefined) return undefined;
  const { attempt, workload } = await tryWorkload(boot, onProgress);
  const { draft, dryRun } = attempt;
  const state = stateOf(dryRun);
  const todos = listTodos(attempt, workload.port);
  const sources = settings.files.map((each) => path.relative('', each)).join(' and ');
  const text = signed(scenarioText(draft, { workload, todos }));
  earlier.save(text, boot);
  const hasFailed = hasServiceFailed(dryRun, workload.waivers);
  const template = path.relative('', settings.files.at(-1) ?? path.join(service.directory, '.env.example'));
  const kinds = draft.servers.map(({ kind }) => kind);
  const missed = [
    ...listHints(dryRun),
    ...describeMissedVariables(draft, dryRun, template),
    ...describeMissedFiles(dryRun, service.directory),
  ];
  return {
    name: dryRun.report?.scenario ?? 'service',
    state,
    files: { [file]: text, ...supportFiles(draft) },
    facts: [...(sources === '' ? [] : [`The variables come from ${sources}.`]), ...listFacts(attempt, workload)],
    // A migration can read `.env`, so to-dos derived from its output are printed but never written to the scenario.
    todos: [...todos, ...(hasFailed ? missed : []), ...workload.waivers.map(describeWaiver), ...listWarnings(dryRun)],
    output: hasFailed || dryRun.gaps.length > 0 ? dryRun.output : [],
    systemPackages: systemPackagesOf(service, kinds),
  };
}

async function tryWorkload(
  boot: Attempt,
  onProgress: Examination['onProgress'],
): Promise<{ attempt: Attempt; workload: Workload }> {
  const first = workloadOf(boot);
  const mayWrite = boot.dryRun.hasBooted && (first.recording !== undefined || !first.needsRecording);
  if (!mayWrite) return { attempt: boot, workload: first };
  onProgress('Trying the workload without faults.');
  const tried = await complete(boot.draft, first);
  const workload = { ...first, waivers: findWaivers(tried.dryRun) };
  if (workload.waivers.length === 0) return { attempt: tried, workload };
  onProgress('Trying it again, this time allowing routes and outgoing calls that always fail.');
  return { attempt: await complete(tried.draft, workload), workload };
}

/**
 * Returns the routes and calls to list in the generated `rules.disable`, so that they aren't required to succeed:
 *
 * - Recorded routes that never succeed. If most routes fail, none are exempted, since they probably share a fixable
 *   cause.
 * - Failed calls to hosts outside the scenario, provided that the service's writes succeed without those hosts.
 */
function findWaivers(dryRun: DryRun): Gap[] {
  const { gaps, report, lacksWrites } = dryRun;
  const { nodes = {} } = report?.tested ?? {};
  const hosts = Object.keys(nodes['service']?.['service']?.requests ?? {}).filter((host) => !(host in nodes));
  const isUnknownHost = ({ rule, subject }: Gap): boolean =>
    rule === 'requests/succeed' && hosts.some((host) => subject === `service to ${host}`);
  return [...(failsMostly(dryRun) ? [] : listUnreplayed(dryRun)), ...(lacksWrites ? [] : gaps.filter(isUnknownHost))];
}

/** Runs a user-edited scenario without faults and reports any problems. Never changes the file. */
export async function examineScenario({ project, service, file, earlierText }: Examination): Promise<Assessment> {
  const dryRun = await tryFile(project.directory, file);
  const state = stateOf(dryRun);
  return {
    name: dryRun.report?.scenario ?? 'service',
    state,
    files: {},
    facts: [`You have edited ${path.relative('', file)}, so \`init\` ran it without changing it.`],
    todos: [
      ...(hasServiceFailed(dryRun)
        ? [...listHints(dryRun), ...describeOmittedVariables(dryRun, service.directory, earlierText)]
        : []),
      ...(state === 'tested' ? [] : describeMissedFiles(dryRun, service.directory)),
      ...adviseOnOutput(dryRun),
      ...adviseOnGaps(dryRun),
      ...listWarnings(dryRun),
    ],
    output: state === 'tested' ? [] : dryRun.output,
    systemPackages: systemPackagesOf(service),
  };
}

function stateOf(dryRun: DryRun): Assessment['state'] {
  if (dryRun.report === undefined) return dryRun.isInvalid ? 'invalid' : 'broken';
  if (!dryRun.hasBooted) return 'stopped';
  if (dryRun.report.verdict === 'violation') return 'failing';
  return dryRun.lacksWrites || dryRun.gaps.length > 0 ? 'unused' : 'tested';
}

function hasServiceFailed(dryRun: DryRun, waivers: readonly Gap[] = []): boolean {
  const state = stateOf(dryRun);
  const isIncomplete = state !== 'tested' || waivers.length > 0;
  return !dryRun.hasBooted || state === 'failing' || (hasServerErrors(dryRun) && isIncomplete);
}

/** Builds the workload from the requests that the dry run tried. */
function workloadOf({ draft, dryRun }: Attempt): Workload {
  // These requests carry no data or credentials, so a redirect probably means that they were rejected.
  const accepted = dryRun.responses.filter(({ status }) => status > 0 && isSuccess({ status }));
  const port = choosePort(draft, [...accepted.map((each) => each.port), ...dryRun.ports]);
  const working = accepted.filter((each) => each.port === port).map(({ route }) => route);
  // A request without a response may have crashed the service, and the scenario should find that crash too.
  const crashing = dryRun.requests.filter((route) => !dryRun.responses.some((each) => each.route === route));
  const routes = [
    ...crashing,
    ...working.filter(isWriteRoute),
    ...working.filter((route) => !isWriteRoute(route) && !DOCUMENTATION.test(route)),
  ];
  // A write that works without data, such as a logout, says little about whether the other writes work.
  const isRefused = dryRun.routes.some((route) => isWriteRoute(route) && !routes.includes(route));
  const recording = findRecording(draft.base);
  return {
    port,
    startsLate: dryRun.lateTables.length > 0,
    recording,
    prefix: recording === undefined ? '' : findPrefix(recording, dryRun.routes),
    openApi: working.find((route) => OPEN_API.test(route))?.split(' ')[1] ?? findOpenApiFile(draft),
    routes: routes.slice(0, MAX_STEPS),
    waivers: [],
    // Middleware, such as a GraphQL handler, can accept writes without registering a route.
    needsRecording: recording !== undefined || isRefused || !routes.some(isWriteRoute),
  };
}

/** Picks an open port, preferring the one set in a variable such as `PORT`. Guesses if no port is open. */
function choosePort({ env }: Draft, openPorts: readonly number[]): number {
  const named = Number(Object.entries(env).find(([name]) => PORT_VARIABLE.test(name))?.[1]);
  if (openPorts.length === 0) return named || 3000;
  return openPorts.includes(named) ? named : openPorts[0]!;
}

function findOpenApiFile({ base, service }: Draft): string | undefined {
  const [file] = findFiles(service.directory, '{,*/,*/*/}{openapi,swagger}.{json,yml,yaml}');
  return file && relativePath(base, path.join(service.directory, file));
}

function listFacts({ draft, dryRun }: Attempt, { port, recording, routes, prefix }: Workload): string[] {
  const { env, givenEnv } = draft;
  const madeUp = Object.keys(env).filter((name) => env[name] !== givenEnv[name]);
  const source = describeSchema(draft);
  const failing = dryRun.responses.find(({ status }) => status >= 500);
  const steps = recording === undefined ? routes.join(', ') : `the recorded requests${prefix && ` under ${prefix}`}`;
  const omitted = recording === undefined ? [...new Set(dryRun.routes)].filter((route) => !routes.includes(route)) : [];
  const others = omitted.length > 1 ? ` and ${counted(omitted.length - 1, 'other route')}` : '';
  const omission = omitted.length > 0 ? ` It leaves out ${omitted[0]}${others}.` : '';
  return [
    madeUp.length > 0 && `\`init\` made up values for ${madeUp.join(', ')}.`,
    source !== undefined && dryRun.report !== undefined && `The tables come from ${source}.`,
    dryRun.hasBooted && `The service listens on port ${port}.`,
    failing !== undefined && `${failing.route} returns status ${failing.status}.`,
    dryRun.hasBooted && steps !== '' && `The workload sends ${steps}.${omission}`,
  ].filter((fact) => fact !== false);
}
