/** `barksim record` runs a command and saves the requests that the service receives and the rows that tests insert. */
import fs from 'node:fs';
import path from 'node:path';
import { findWriteProblem } from '@barksim/fuzzer';
import {
  findLayout,
  findScenarioFiles,
  loadScenarioFiles,
  unknownName,
  UsageError,
  withinProject,
  type Project,
} from '@barksim/project';
import { withStableIds } from '@barksim/servers/internal';
import { allowingMissingRows } from '@barksim/services/internal';
import { counted, type Scenario } from '@barksim/sim-core';
import { graphQlOperation, isSuccess, isWrite, outcomeOfReply } from '@barksim/wire';
import type { Outcome, Terminal } from '../terminal.ts';
import { readPackage } from '../repository/packages.ts';
import type { Variables } from '../repository/settings.ts';
import { CredentialMask } from './credentials.ts';
import type { Exchange } from './exchanges.ts';
import { formatHar, requestOf, responseOf } from './har.ts';
import { checkReplaceable, replaceFile } from './saved-files.ts';
import { describeGaps, describeMail, describeEmptyRecording, NO_CHANGES, NO_WRITES } from './session-text.ts';
import { recordSession, type Session } from './session.ts';
import { environmentOf, type CommandEnvironment } from './environment.ts';
import { findTestSettings, withTestSettings } from './test-settings.ts';

/** The absolute paths of a recording's files. */
interface Files {
  readonly har: string;
  readonly sql: string;
  readonly documents: string;
}

/** A scenario's settings and servers, and where its recording is saved. */
interface RecordingTarget {
  readonly environment: CommandEnvironment;
  readonly files: Files;
}

export interface RecordOptions {
  /** The name of the scenario that says which environment variables to set and which servers to start. */
  readonly scenario: string;
  readonly command: readonly string[];
  /** Called after the scenario loads. Aborting the returned signal stops the command and saves the requests so far. */
  readonly watchInterruption: () => AbortSignal;
}

const SQL_HEADER = '-- Rows that were inserted outside of any request.';
const ROW_FILES = { sql: { header: `${SQL_HEADER}\n`, noun: 'row' }, documents: { header: '', noun: 'document' } };

/** Runs `barksim record`. Rejects with a UsageError if the options or the project are invalid. */
export function record(project: Project, terminal: Terminal, options: RecordOptions): Promise<Outcome> {
  const { scenario, command, watchInterruption } = options;
  // Load and record in the same project scope, because loading the scenario registers the private values to mask.
  return withinProject(project, async () => {
    const target = await prepareRecording(project, scenario);
    const interruption = watchInterruption();
    const testEnv = findTestSettings(target.environment, command);
    if (Object.keys(testEnv).length > 0)
      terminal.printProgress(`Using ${Object.keys(testEnv).join(', ')} from .env.test.`);
    terminal.printProgress('Recording until the command exits or you press Ctrl-C.');
    const session = await recordSession(
      {
        ...withTestSettings(target.environment, testEnv),
        command,
        stdio: terminal.stdio,
        rowsFiles: rowsFilesOf(target.files),
        onMail: (mail) => terminal.printProgress(describeMail(mail)),
      },
      interruption,
    );
    return report(terminal, session, { ...target, command }, testEnv);
  });
}

/** Loads the named scenario. Throws UsageError up front if the recording couldn't be made or saved. */
async function prepareRecording({ directory }: Project, name: string): Promise<RecordingTarget> {
  if (process.platform !== 'linux')
    throw new UsageError(
      'recording requires Linux, where barksim can isolate the command from your files and databases. ' +
        'Run `npx barksim init --devcontainer` to set up a dev container',
    );
  const { scenario, files } = await findScenario(directory, name);
  const environment = environmentOf(scenario);
  const problem = findWriteProblem(files.har);
  if (problem !== undefined) throw new UsageError(`cannot write the recording to ${files.har}: ${problem}`);
  checkReplaceable(Object.values(files));
  return { environment, files };
}

async function findScenario(directory: string, name: string): Promise<{ scenario: Scenario; files: Files }> {
  const layout = await findLayout(directory);
  const rowsFiles = findScenarioFiles(layout).flatMap((file) => rowsFilesOf(filesBeside(file, name)));
  const loaded = await allowingMissingRows(rowsFiles, () => loadScenarioFiles(layout, name));
  for (const { file, scenarios } of loaded) {
    const scenario = scenarios.find((each) => each.name === name);
    if (scenario !== undefined) return { scenario, files: filesBeside(file, name) };
  }
  const names = loaded.flatMap(({ scenarios }) => scenarios.map((each) => each.name));
  throw unknownName('scenario', name, names, 'run `barksim init` first, or choose a scenario with --scenario');
}

function filesBeside(scenarioFile: string, name: string): Files {
  const stem = path.join(path.dirname(scenarioFile), path.basename(name));
  return { har: `${stem}.har`, sql: `${stem}.sql`, documents: `${stem}.documents.json` };
}

function rowsFilesOf({ sql, documents }: Files): string[] {
  return [sql, documents];
}

function report(
  terminal: Terminal,
  session: Session,
  { environment, files, command }: RecordingTarget & Pick<RecordOptions, 'command'>,
  testEnv: Variables,
): Outcome {
  const { settings, directory, program } = environment;
  const { exchanges, fixtures, mails } = session;
  const mask = new CredentialMask({
    settings,
    testEnv,
    exchanges,
    rows: fixtures?.text ?? '',
    mails: JSON.stringify(mails),
  });
  const gaps = describeGaps(session).map((line) => mask.apply(line));
  if (exchanges.length === 0) {
    const isPlain = command.some((word) => path.resolve(word) === program.file);
    const untried = isPlain ? undefined : [path.relative('', program.file), ...program.args];
    const reasons = describeEmptyRecording(session, readPackage(directory), untried).map((line) => mask.apply(line));
    terminal.print(['', ...reasons, ...gaps].join('\n'));
    return 'inconclusive';
  }
  terminal.print(['', ...save(session, mask, files), ...gaps, ...adviseOn(session, terminal)].join('\n'));
  return 'pass';
}

function adviseOn(session: Session, { commandName }: Terminal): string[] {
  const next = `Review the recording before you commit it. To use it, run \`${commandName} init\`.`;
  if (!session.exchanges.some(isAcceptedWrite)) return [NO_WRITES];
  return session.changing?.some(isAcceptedWrite) === false ? [NO_CHANGES, next] : [next];
}

/** Writes the recording's files and returns a summary to print. */
function save(session: Session, mask: CredentialMask, files: Files): string[] {
  const { exchanges, mails, fixtures, actions } = session;
  const { option = 'sql', text: rows = '', rowCount = 0 } = fixtures ?? {};
  const writeCount = session.changing?.filter(isAcceptedWrite).length;
  const writes = writeCount === undefined ? '' : `, with ${counted(writeCount, 'successful write')}`;
  const lines = [`Wrote ${path.relative('', files.har)}: ${counted(exchanges.length, 'request')}${writes}.`];
  // Check again, because the user may have edited a file during the recording.
  checkReplaceable(Object.values(files));
  replaceFile(
    files.har,
    formatHar(exchanges, mails, (text) => withStableIds(mask.apply(text), actions)),
  );
  // Empty an old rows file instead of deleting it, because the scenario may still refer to it.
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

function isAcceptedWrite(exchange: Exchange): boolean {
  const reply = { status: exchange.response.status, body: responseOf(exchange).body.toString() };
  const isAccepted = isSuccess(reply) || outcomeOfReply(reply) === 'redirect';
  return isAccepted && isWrite(exchange.method, graphQlOperation(requestOf(exchange).body.toString()));
}
