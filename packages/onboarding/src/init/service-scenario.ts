/** Generates the source of a service's scenario, both for dry runs and for the file that `barksim init` writes. */
import path from 'node:path';
import { inspect } from 'node:util';
import { printable, wrapped } from '@barksim/debugger';
import type { Gap } from '@barksim/sim-core';
import { relativePath } from '../repository/packages.ts';
import { readTemplate } from './templates.ts';
import { checksumOf, type ProjectCommand } from './consent.ts';
import { findManualBuild, schemaOf, type Draft } from './draft.ts';
import { joinCommands } from './find-build.ts';
import { isLocal, mainDatabaseOf, nodeNameOf, type Address, type Server } from './find-servers.ts';
import { listFileRoutes } from './frameworks.ts';
import type { Files } from './project-files.ts';
import { RECORDED_REQUESTS, type Recording } from './recording.ts';
import { SMTP } from './server-kinds.ts';
import { findUnbuiltSiblings, type StartCommand } from './start-command.ts';
import { ANSWER_MARK } from './starting-data.ts';

export interface Workload {
  readonly port: number;
  /** Whether the service creates tables after it starts listening. */
  readonly startsLate: boolean;
  readonly recording: Recording | undefined;
  /** The file or URL path of the service's OpenAPI document. */
  readonly openApi: string | undefined;
  /** Routes that work without any input, such as `GET /orders`. Ignored if there is a recording. */
  readonly routes: readonly string[];
  /** Whether the workload needs write requests from `barksim record`. If so, the scenario can't pass without them. */
  readonly needsRecording: boolean;
  /** The path prefix to add to recorded requests, such as `/api`. */
  readonly prefix: string;
  /** The coverage gaps to list in `rules.disable`, such as recorded routes that never succeed. */
  readonly waivers: readonly Gap[];
}

const COMMENT_WIDTH = 116;

export interface TextOptions {
  /** Without a workload, the scenario only starts the service, for a dry run. */
  readonly workload?: Workload | undefined;
  readonly todos?: readonly string[];
  /** Overrides the entry file, so that a dry run can use a temporary copy of the framework's start script. */
  readonly program?: string | undefined;
}

export function scenarioText(draft: Draft, options: TextOptions): string {
  const { workload, todos = [] } = options;
  const { env, servers, build, sqlite } = draft;
  const { answer, commands = [] } = schemaOf(draft);
  const checksums = [...new Set([...(build?.commands ?? []), ...commands].map(checksumOf))].join(' ');
  const buildEnv = build && (build.env ?? env);
  const names = [
    'defineScenario',
    'nodeProcess',
    ...only(workload?.needsRecording, 'recordedRequests'),
    ...only(draft.stubs[0], 'stub'),
  ];
  const creators = [...new Set(servers.map(({ kind }) => kind.create)), ...only(build ?? sqlite, 'cachedBuild')].sort();
  return [
    ...todos.flatMap((todo) => commentOf(`TODO: ${todo}`)),
    ...only(
      checksums,
      `// \`barksim init\` will ask for permission again if a script you approved changes. (${checksums})`,
    ),
    ...only(answer, ANSWER_MARK + answer),
    `import { ${names.join(', ')} } from 'barksim';`,
    ...only(creators[0], `import { ${creators.join(', ')} } from 'barksim/servers';`),
    '',
    "// The service sees only these variables. It can't read your .env file unless git tracks it.",
    ...only(buildEnv, 'const buildEnv = {', ...variableLines(draft, Object.entries(buildEnv ?? {})), '};'),
    'const env = {',
    ...only(buildEnv, '  ...buildEnv,'),
    ...variableLines(
      draft,
      Object.entries(env).filter(([name, value]) => value !== buildEnv?.[name]),
    ),
    '};',
    '',
    'export default defineScenario({',
    ...indented([
      "name: 'service',",
      'nodes: {',
      ...indented([
        ...servers.flatMap((server) => serverLines(draft, server, workload)),
        ...stubLines(draft),
        ...serviceLines(draft, options),
      ]),
      '},',
      ...localhostLines(draft, workload),
      ...(workload === undefined
        ? ["faults: [], duration: '40s',"]
        : [...rulesLines(draft, workload), ...workloadLines(draft, workload)]),
    ]),
    '});\n',
  ].join('\n');
}

function variableLines({ givenEnv }: Draft, entries: readonly [string, string][]): string[] {
  return entries.map(([name, value]) => {
    const given = givenEnv[name];
    const note = given ? ` // in place of ${printable(literal(given))}` : ' // made up';
    return `  ${key(name)}: ${literal(value)},${value === given ? '' : note}`;
  });
}

/** Returns the stubs and start script that the scenario refers to. */
export function supportFiles(draft: Draft): Files {
  const starter = starterOf(draft.start);
  return { ...stubFiles(draft), ...(starter && { [path.join(draft.service.directory, draft.start.file)]: starter }) };
}

export function stubFiles({ base, stubs }: Draft): Files {
  return Object.fromEntries(stubs.map((stub) => [path.join(base, stubFileOf(stub)), readTemplate('stub.mjs')]));
}

/** Returns the source of the framework's start script, if it needs one. */
export function starterOf({ file, framework }: StartCommand): string | undefined {
  return file === framework?.server[0] ? framework.template && readTemplate(framework.template) : undefined;
}

export function stubFileOf(stub: Address): string {
  return `sim/stubs/${stubNameOf(stub)}.mjs`;
}

function stubNameOf({ host, port }: Address): string {
  return isLocal(host) ? `port-${port}` : host;
}

function serverLines(draft: Draft, server: Server, workload: Workload | undefined): string[] {
  const { kind, port, user, password, database, schema, replicaSet, tls, login } = server;
  const isMain = server === mainDatabaseOf(draft.servers);
  const migrate = isMain ? draft.schema.migrate : undefined;
  const options = optionLines({
    port: port === kind.ports[0] && kind !== SMTP ? undefined : port,
    user,
    password,
    database,
    schema,
    replicaSet,
    tls,
    login,
    ...(isMain && rowFilesOf(draft, workload?.recording)),
  });
  const start = `${key(nodeNameOf(draft.servers, server))}: ${kind.create}(`;
  if (migrate === undefined)
    return [`${start}${options.length === 0 ? '' : `{ ${options.join(' ').slice(0, -1)} }`}),`];
  return [
    `${start}{`,
    ...indented([...options, 'migrate: {', ...indented([...optionLines(migrate), 'env,']), '},']),
    '}),',
  ];
}

/** Returns the `sql` or `documents` option that lists the main database's data files. */
function rowFilesOf({ servers, schema: { migrate, sql = [] } }: Draft, recording: Recording | undefined): object {
  const { rowsOption } = mainDatabaseOf(servers)!.kind;
  const recorded = recording?.rows[rowsOption];
  const lacksTables = rowsOption === 'sql' && migrate === undefined && sql.length === 0;
  return { [rowsOption]: [...sql, ...only(!lacksTables && recorded, recorded)] };
}

function stubLines({ stubs }: Draft): string[] {
  const lines = stubs.map((stub) => {
    const args = stubs.filter((each) => stubNameOf(each) === stubNameOf(stub)).map(({ port }) => String(port));
    return `${key(stubNameOf(stub))}: stub(${literal(stubFileOf(stub))}, ${literal({ args })}),`;
  });
  return [...new Set(lines)];
}

function serviceLines(draft: Draft, { workload, program }: TextOptions): string[] {
  const { base, service, start } = draft;
  const options = optionLines({
    args: start.args,
    nodeOptions: start.nodeOptions,
    visibleFiles: [findManualBuild(draft) ?? []].flat(),
    substitutes: findUnbuiltSiblings(service, base),
    waitFor: addressesOf(draft).map(({ node, port }) => `${node}:${port}`),
    ready: workload?.port,
  });
  const file = program ?? `./${relativePath(base, path.join(service.directory, start.file))}`;
  const routes = start.framework === undefined ? [] : ['GET /', ...listFileRoutes(service, start.framework)];
  const env = workload === undefined ? `env: { ...env, BARKSIM_ROUTES: ${literal(JSON.stringify(routes))} },` : 'env,';
  return [`service: nodeProcess(${literal(file)}, {`, ...indented([env, ...buildLines(draft), ...options]), '}),'];
}

/** Generates the `build` option. Paths point at the real project even in a dry run, so the cached build is reused. */
function buildLines({ base, service, build, sqlite }: Draft): string[] {
  const relative = (file: string): string => relativePath(base, path.resolve(sqlite?.base ?? '', file));
  const cwd = relative(service.directory) || undefined;
  const linesOf = (commands: readonly ProjectCommand[] | undefined): string[] =>
    optionLines({ command: commands && joinCommands(service, commands), cwd });
  const { migrate, commands, file } = sqlite ?? {};
  const sql = [sqlite?.sql ?? migrate?.sql ?? []].flat().map(relative);
  const steps = [
    ...only(build, [...linesOf(build?.commands), 'env: buildEnv,']),
    ...only(sqlite, [
      ...optionLines({ sql: sql[0] && { [relative(file!)]: sql } }),
      ...linesOf(commands),
      ...only(migrate, 'env,'),
    ]),
  ];
  return only(
    steps[0],
    'build: cachedBuild(',
    ...indented(steps.flatMap((lines) => ['{', ...indented(lines), '},'])),
    '),',
  );
}

function addressesOf(draft: Draft): (Address & { node: string })[] {
  return [
    ...draft.servers.map((server) => ({ ...server, node: nodeNameOf(draft.servers, server) })),
    ...draft.stubs.map((stub) => ({ ...stub, node: stubNameOf(stub) })),
  ];
}

/** Generates the `localhost` option. It includes the service so that clients can reach it if it binds to localhost. */
function localhostLines(draft: Draft, workload: Workload | undefined): string[] {
  const local = [
    ...addressesOf(draft).filter(({ host }) => isLocal(host)),
    ...only(workload, { port: workload?.port, node: 'service' }),
  ];
  return only(local[0], `localhost: { ${local.map(({ port, node }) => `${port}: ${literal(node)}`).join(', ')} },`);
}

function rulesLines(draft: Draft, { waivers }: Workload): string[] {
  const idle = draft.servers.filter((server) => server.isCalled !== true && server !== mainDatabaseOf(draft.servers));
  const entries = [
    ...only(idle[0], "// The service hasn't used these servers in any request yet."),
    ...idle.map((server) => `${literal(`process/takes-part:${nodeNameOf(draft.servers, server)}`)},`),
    ...waivers.flatMap(({ rule, subject, text }) => [...commentOf(text), `${literal(`${rule}:${subject}`)},`]),
  ];
  return only(entries[0], 'rules: {', ...indented(['disable: [', ...indented(entries), '],']), '},');
}

function commentOf(text: string): string[] {
  return wrapped(printable(text), COMMENT_WIDTH)
    .split('\n')
    .map((line) => `// ${line}`);
}

function workloadLines(draft: Draft, workload: Workload): string[] {
  const { port, recording, routes, needsRecording, prefix, openApi, startsLate } = workload;
  // Frameworks check a form's origin against the host, and auth libraries check it against their configured URL.
  const origin = `http://${draft.start.framework === undefined ? 'service' : 'localhost'}:${port}`;
  const mail = draft.servers.find(({ kind }) => kind === SMTP);
  const mails = mail && `http://${nodeNameOf(draft.servers, mail)}:8025/mails`;
  const steps = [
    ...only(recording === undefined, ...routes.flatMap((route) => stepLines(origin, route))),
    ...only(
      needsRecording && recording === undefined,
      '// TODO: Record some writes with `barksim record`, or replace this with steps that write.',
      "// If the service only reads, delete this and `serialRuns`, and add 'writes/succeed' to `rules.disable`.",
    ),
    ...only(
      needsRecording,
      `...recordedRequests(${literal(RECORDED_REQUESTS)}, {`,
      ...indented(optionLines({ baseUrl: origin + prefix, openApi, mails })),
      '}),',
    ),
  ];
  return [
    ...optionLines({ startDate: recording?.startDate }),
    ...only(
      startsLate,
      '// Wait for the tables, which the service creates after it starts listening.',
      'setup: () => new Promise((resolve) => setTimeout(resolve, 5000)),',
    ),
    '',
    '// Several clients run these steps while barksim crashes the service and disrupts its network. The test fails if',
    '// a step throws anything other than a network error from fetch. Expect 5xx responses during faults.',
    'workload: {',
    ...indented(steps),
    '},',
    '',
    '// Checks that concurrent or interrupted requests leave the same data as running them one at a time would.',
    'serialRuns: true,',
  ];
}

function stepLines(baseUrl: string, route: string): string[] {
  const [method, target] = route.split(' ');
  const request = optionLines({ method, headers: { 'content-type': 'application/json' }, body: '{}' });
  const start = `const response = await fetch(${literal(baseUrl + target)}`;
  const call = method === 'GET' ? [`${start});`] : [`${start}, {`, ...indented(request), '});'];
  return [`async ${literal(route)}() {`, ...indented([...call, 'await response.text();']), '},'];
}

/** Formats options as source lines, skipping any that are undefined or empty. */
function optionLines(options: object): string[] {
  return Object.entries(options)
    .filter(([, value]) => (typeof value === 'object' ? Object.keys(value).length > 0 : value !== undefined))
    .map(([name, value]) => `${name}: ${literal(value)},`);
}

function only<Item>(condition: unknown, ...items: Item[]): Item[] {
  return condition ? items : [];
}

function indented(lines: readonly string[]): string[] {
  return lines.map((line) => (line === '' ? '' : `  ${line}`));
}

function key(name: string): string {
  return /^[A-Za-z_]\w*$/.test(name) ? name : literal(name);
}

function literal(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  if (typeof value !== 'object') return inspect(value, { breakLength: Infinity, maxStringLength: null });
  return `{ ${Object.entries(value!)
    .map(([name, each]) => `${key(name)}: ${literal(each)}`)
    .join(', ')} }`;
}
