/** Runs a command among temporary servers, and returns what its service has got. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { TemporaryNetwork, type Fixtures, type Mail, type TemporaryServer } from '@barksim/servers/internal';
import { PACKAGE } from '../templates.ts';
import { EVENTS_VARIABLE, NODE_ENV_VARIABLE } from './events.ts';
import { isDirectWrite, readTraffic, type Traffic } from './exchanges.ts';
import type { SentMail } from './har.ts';
import { runCommand } from './run-command.ts';
import type { Surroundings } from './surroundings.ts';

export interface SessionOptions extends Surroundings {
  readonly command: readonly string[];
  /** The absolute paths of the rows of an earlier recording. */
  readonly rowsFiles: readonly string[];
  readonly onMail: (mail: Mail) => void;
}

export interface Session extends Traffic {
  /** The exit status or the signal of the command. Undefined if the user has ended it. */
  readonly end: number | string | undefined;
  readonly mails: readonly SentMail[];
  /** Undefined without a database, or without requests. */
  readonly fixtures: Fixtures | undefined;
  readonly refusedPorts: readonly number[];
}

const ENV_FILE = 'barksim-record.env';

export async function recordSession(options: SessionOptions, interruption: AbortSignal): Promise<Session> {
  const network = new TemporaryNetwork();
  const mails: SentMail[] = [];
  const onMail = (mail: Mail): void => {
    mails.push({ mail, atMillis: performance.timeOrigin + performance.now() });
    options.onMail(mail);
  };
  try {
    let database: TemporaryServer | undefined;
    for (const { setup, ports } of options.servers) {
      const server = await setup.start({ rowsFiles: options.rowsFiles, onMail });
      await network.add(server, ports);
      if (server.fixtures !== undefined) database ??= server;
    }
    interruption.throwIfAborted();
    const eventsFile = path.join(network.directory, 'events');
    fs.writeFileSync(eventsFile, '');
    const { words, env } = describeCommand(options, network, eventsFile);
    const end = await withEnvFile(options, network.directory, () => runCommand(words, env, interruption));
    const traffic = readTraffic(eventsFile, Number(options.settings['PORT']) || undefined);
    const { exchanges } = traffic;
    const fixtures =
      exchanges.length === 0 ? undefined : await database?.fixtures?.((write) => isDirectWrite(exchanges, write));
    return { ...traffic, end, mails, fixtures, refusedPorts: network.refusedPorts };
  } finally {
    await network.close();
  }
}

function describeCommand(
  { command, settings }: SessionOptions,
  network: TemporaryNetwork,
  eventsFile: string,
): { words: string[]; env: NodeJS.ProcessEnv } {
  const recorder = fileURLToPath(new URL('bundle/recorder.cjs', PACKAGE));
  const env = {
    ...settings,
    [EVENTS_VARIABLE]: eventsFile,
    [NODE_ENV_VARIABLE]: settings['NODE_ENV'],
    // The mail server has no valid certificate, and no real host is in reach.
    NODE_TLS_REJECT_UNAUTHORIZED: '0',
  };
  return network.confine(command, env, `--require ${JSON.stringify(recorder)}`);
}

/** `node --env-file=.env` fails without that file. If it is missing, it is a link into `folder` while `work` runs. */
async function withEnvFile<Result>(
  { directory }: Surroundings,
  folder: string,
  work: () => Promise<Result>,
): Promise<Result> {
  const [link, target] = [path.join(directory, '.env'), path.join(folder, ENV_FILE)];
  const removeLink = (): void => {
    const isLink = fs.lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink() === true;
    if (isLink && path.basename(fs.readlinkSync(link)) === ENV_FILE) fs.unlinkSync(link);
  };
  // A recording that was killed has left its link.
  removeLink();
  fs.writeFileSync(target, '');
  if (fs.lstatSync(link, { throwIfNoEntry: false }) === undefined) fs.symlinkSync(target, link);
  return work().finally(removeLink);
}
