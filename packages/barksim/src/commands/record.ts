/** `barksim record`: saves the requests that a service gets while a command runs, and the rows that its tests insert. */
import fs from 'node:fs';
import path from 'node:path';
import { allowingMissingRecordings, confirmsWrite, isWrite } from '@barksim/services/internal';
import type { Scenario } from '@barksim/sim-core';
import { graphQlOperation } from '@barksim/wire';
import { findProject } from '../project/project.ts';
import { findScenarioFiles, loadScenarioFiles } from '../project/scenario-files.ts';
import { EXIT, type ExitStatus } from '../errors/exit-status.ts';
import { InterruptedError } from '../errors/harness-error.ts';
import { counted } from '../output/numbers.ts';
import { checkWritable } from '../output/out-directory.ts';
import { print, printError, type Terminal } from '../output/terminal.ts';
import { CredentialMask } from '../record/credentials.ts';
import type { Exchange } from '../record/exchanges.ts';
import { formatHar, requestOf, responseOf } from '../record/har.ts';
import { checkReplaceable, replaceFile } from '../record/saved-files.ts';
import { describeGaps, describeMail, NO_REQUESTS, NO_WRITES, ONLY_REDIRECTS } from '../record/session-text.ts';
import { recordSession, type Session } from '../record/session.ts';
import { surroundingsOf, type Surroundings } from '../record/surroundings.ts';
import { unknownName, UsageError } from '../errors/usage-error.ts';
import { defineCommand, type Command } from '../cli/command.ts';

/** Absolute paths. */
interface Files {
  readonly har: string;
  readonly sql: string;
  readonly documents: string;
}

const SQL_HEADER = '-- The rows that were inserted outside of any request.';
const ROW_FILES = { sql: { header: `${SQL_HEADER}\n`, noun: 'row' }, documents: { header: '', noun: 'document' } };
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];

export const recordCommand: Command = defineCommand({
  positionals: {
    command: { type: 'string', array: true, describe: 'The command. Put -- before it if it has options' },
  },
  options: {
    scenario: {
      type: 'string',
      describe: 'Name of the scenario whose settings and servers the command gets',
      defaultDescription: 'service',
    },
  },
  examples: [
    ['$0 record -- npm test', 'Record the requests of your API tests'],
    ['$0 record -- npm start', 'Record while you or Postman use the service, until Ctrl-C'],
  ],
  async execute({ catalog, terminal }, args) {
    // yargs appends the words after `--` to the name of this command. Yarn 1 drops that separator.
    const command = [...(args.command ?? []), ...(args as unknown as { _: string[] })._.slice(1)];
    if (command.length === 0) throw new UsageError('missing command; usage: `barksim record -- npm test`');
    if (process.platform !== 'linux')
      throw new UsageError(
        'only on Linux can barksim keep a command away from your files and databases. Use a dev container: `npx barksim init --devcontainer` writes its file',
      );
    const { scenario, files } = await findTarget(catalog.directory, args.scenario ?? 'service');
    const surroundings = surroundingsOf(scenario);
    checkWritable('the recording', files.har);
    checkReplaceable(Object.values(files));
    printError(terminal, 'Recording until the command ends, or until you press Ctrl-C.');
    return withSignals(async (interruption) => {
      const session = await recordSession(
        {
          ...surroundings,
          command,
          rowsFiles: rowsFilesOf(files),
          onMail: (mail) => printError(terminal, describeMail(mail)),
        },
        interruption,
      );
      return report(terminal, session, surroundings, files);
    });
  },
});

async function findTarget(directory: string, name: string): Promise<{ scenario: Scenario; files: Files }> {
  const project = await findProject(directory);
  const rowsFiles = (await findScenarioFiles(project)).flatMap((file) => rowsFilesOf(filesBeside(file, name)));
  const loaded = await allowingMissingRecordings(rowsFiles, () => loadScenarioFiles(project, name));
  for (const { file, scenarios } of loaded) {
    const scenario = scenarios.find((each) => each.name === name);
    if (scenario !== undefined) return { scenario, files: filesBeside(file, name) };
  }
  const names = loaded.flatMap(({ scenarios }) => scenarios.map((each) => each.name));
  throw unknownName('scenario', name, names, 'run `barksim init` first, or name another one with --scenario');
}

function filesBeside(scenarioFile: string, name: string): Files {
  const stem = path.join(path.dirname(scenarioFile), path.basename(name));
  return { har: `${stem}.har`, sql: `${stem}.sql`, documents: `${stem}.documents.json` };
}

function rowsFilesOf({ sql, documents }: Files): string[] {
  return [sql, documents];
}

/** Unlike `untilInterrupted`, this outlasts any number of signals. Ctrl-C is a normal end here, and npx repeats it. */
async function withSignals<Result>(work: (interruption: AbortSignal) => Promise<Result>): Promise<Result> {
  const interruption = new AbortController();
  const abort = (): void => interruption.abort(new InterruptedError());
  for (const signal of SIGNALS) process.on(signal, abort);
  try {
    return await work(interruption.signal);
  } finally {
    for (const signal of SIGNALS) process.off(signal, abort);
  }
}

function report(terminal: Terminal, session: Session, { settings }: Surroundings, files: Files): ExitStatus {
  const { exchanges, fixtures, mails } = session;
  const mask = new CredentialMask({ settings, exchanges, rows: fixtures?.text ?? '', mails: JSON.stringify(mails) });
  const gaps = describeGaps(session).map((line) => mask.apply(line));
  if (exchanges.length === 0) {
    print(terminal, ['', NO_REQUESTS, ...gaps].join('\n'));
    return EXIT.inconclusive;
  }
  print(terminal, ['', ...save(session, mask, files), ...gaps, ...adviseOn(exchanges, terminal)].join('\n'));
  return EXIT.pass;
}

function adviseOn(exchanges: readonly Exchange[], { commandName }: Terminal): string[] {
  const next = `Read the recording before you commit it. To use it, run \`${commandName} init\`.`;
  if (exchanges.some(hasWritten)) return [next];
  return exchanges.some(isRedirectedWrite) ? [next, ONLY_REDIRECTS] : [NO_WRITES];
}

/** Returns the lines that say what the files have. */
function save({ exchanges, mails, fixtures }: Session, mask: CredentialMask, files: Files): string[] {
  const { option = 'sql', text: rows = '', rowCount = 0 } = fixtures ?? {};
  const writes = exchanges.filter(hasWritten);
  const requests = `${counted(exchanges.length, 'request')}, with ${counted(writes.length, 'successful write')}`;
  const lines = [`Wrote ${path.relative('', files.har)}: ${requests}.`];
  // The user may have edited one meanwhile.
  checkReplaceable(Object.values(files));
  replaceFile(
    files.har,
    formatHar(exchanges, mails, (text) => mask.apply(text)),
  );
  // The scenario may name an earlier file, so that one is emptied and not removed.
  if (rowCount > 0 || fs.existsSync(files[option])) {
    const { header, noun } = ROW_FILES[option];
    replaceFile(files[option], header + mask.apply(rows));
    lines.push(
      `Wrote ${path.relative('', files[option])}: ${counted(rowCount, noun)} inserted outside of any request.`,
    );
  }
  return mask.count === 0
    ? lines
    : [...lines, `Masked ${counted(mask.count, 'value')} that came from .env, the shell or a client.`];
}

function hasWritten(exchange: Exchange): boolean {
  const reply = { status: exchange.response.status, body: responseOf(exchange).body.toString() };
  return isWriteRequest(exchange) && confirmsWrite(reply);
}

function isRedirectedWrite(exchange: Exchange): boolean {
  return isWriteRequest(exchange) && exchange.response.status >= 300 && exchange.response.status < 400;
}

function isWriteRequest(exchange: Exchange): boolean {
  return isWrite(exchange.method, graphQlOperation(requestOf(exchange).body.toString()));
}
