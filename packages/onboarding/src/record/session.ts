/** Runs a command in a copy of the project against temporary servers, and returns the traffic its service received. */
import type { StdioOptions } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { stampFiles } from '@barksim/servers/file-changes';
import {
  findActions,
  isSqliteFile,
  LiveServer,
  ProjectCopy,
  restoreOutputs,
  type Mail,
  type ServerActions,
} from '@barksim/servers/internal';
import type { Fixtures } from '../temporary-servers/fixtures.ts';
import { startTemporaryServer, type TemporaryOptions } from '../temporary-servers/start-server.ts';
import { TemporaryNetwork, type ConfinedCommand } from '../temporary-servers/temporary-network.ts';
import type { TemporaryServer } from '../temporary-servers/temporary-server.ts';
import { COPY_VARIABLE, EVENTS_VARIABLE, NODE_ENV_VARIABLE } from './events.ts';
import { isDirectWrite, readTraffic, type Exchange, type Traffic } from './exchanges.ts';
import { withActionName, withoutIncidental } from './frameworks.ts';
import type { SentMail } from './har.ts';
import { runCommand } from './run-command.ts';
import type { CommandEnvironment } from './environment.ts';

/** The script to preload into recorded processes. In the bundle it is CommonJS, so that older Node.js can load it. */
const RECORDER = '../../dist/record/recorder.js';

export interface SessionOptions extends CommandEnvironment, TemporaryOptions {
  readonly command: readonly string[];
  readonly stdio: StdioOptions;
}

export interface Session extends Traffic {
  /** The command's exit status or signal. Undefined if the user interrupted it. */
  readonly end: number | string | undefined;
  readonly mails: readonly SentMail[];
  /** The rows that tests inserted. Undefined if there is no database or no request was recorded. */
  readonly fixtures: Fixtures | undefined;
  /** The requests during which data changed. Undefined if the service seems to keep its data in memory. */
  readonly changing: readonly Exchange[] | undefined;
  readonly actions: ServerActions;
  readonly refusedPorts: readonly number[];
}

export async function recordSession(options: SessionOptions, interruption: AbortSignal): Promise<Session> {
  const network = new TemporaryNetwork();
  const mails: SentMail[] = [];
  const onMail = (mail: Mail): void => {
    mails.push({ mail, atMillis: performance.timeOrigin + performance.now() });
    options.onMail(mail);
  };
  let copy: ProjectCopy | undefined;
  try {
    for (const { setup, ports } of options.servers)
      await network.add(await startTemporaryServer(setup, { rowsFiles: options.rowsFiles, onMail }), ports);
    const outputs = options.build?.prepare();
    copy = ProjectCopy.forCommand('any', [options.directory, process.cwd()]);
    if (outputs !== undefined) restoreOutputs(copy, outputs, options.directory);
    copy.addEnvFiles(options.directory);
    interruption.throwIfAborted();
    const eventsFile = path.join(network.directory, 'events');
    fs.writeFileSync(eventsFile, '');
    const end = await runCommand(describeCommand(options, network, copy, eventsFile), options.stdio, interruption);
    const { servers } = network;
    // Throw if a server failed. Its clients would only have seen their connections close.
    for (const server of servers) server.live?.check();
    const traffic = readTraffic(eventsFile, Number(options.settings['PORT']) || undefined);
    const actions = findActions(copy.pathOf(options.directory));
    const exchanges = withoutIncidental(traffic.exchanges).map((each) => withActionName(each, actions));
    const changing = await listChanging(exchanges, servers, copy);
    const fixtures = await exportFixtures(exchanges, servers);
    return { ...traffic, exchanges, actions, end, mails, fixtures, changing, refusedPorts: network.refusedPorts };
  } finally {
    copy?.remove();
    network.close();
  }
}

/** Exports the rows that tests inserted into the first database. */
async function exportFixtures(exchanges: Exchange[], servers: TemporaryServer[]): Promise<Fixtures | undefined> {
  const database = servers.find((server) => server.fixtures !== undefined);
  if (database === undefined || exchanges.length === 0) return undefined;
  const fresh = new LiveServer(database.prepared!, 'wall');
  return database.fixtures!((write) => isDirectWrite(exchanges, write), fresh).finally(() => fresh.close());
}

/**
 * Lists the requests that changed data. If the service has a database, only database writes count, because any files
 * that it writes may just be logs.
 */
async function listChanging(exchanges: Exchange[], servers: TemporaryServer[], copy: ProjectCopy) {
  const changeMillis = await Promise.all(servers.flatMap((server) => server.listChangeMillis?.() ?? []));
  const hasDatabase = changeMillis.length > 0 || [...stampFiles(copy.directory).keys()].some(isSqliteFile);
  const hasChangedData = ({ atMillis, response, changedFiles = [] }: Exchange): boolean =>
    changedFiles.some((file) => !hasDatabase || isSqliteFile(file)) ||
    changeMillis.some((times) => times.some((millis) => atMillis <= millis && millis <= response.atMillis));
  return hasDatabase || exchanges.some(hasChangedData) ? exchanges.filter(hasChangedData) : undefined;
}

function describeCommand(
  { command, settings }: SessionOptions,
  network: TemporaryNetwork,
  copy: ProjectCopy,
  eventsFile: string,
): ConfinedCommand {
  const recorder = fileURLToPath(new URL(RECORDER, import.meta.url));
  const env = {
    ...settings,
    [EVENTS_VARIABLE]: eventsFile,
    [COPY_VARIABLE]: copy.directory,
    [NODE_ENV_VARIABLE]: settings['NODE_ENV'],
    // The temporary servers have no valid certificates. Skipping the check is safe since no real host is reachable.
    NODE_TLS_REJECT_UNAUTHORIZED: '0',
  };
  const nodeOptions = `--require ${JSON.stringify(recorder)}`;
  return network.confine(command, { copy, cwd: process.cwd(), env, nodeOptions });
}
