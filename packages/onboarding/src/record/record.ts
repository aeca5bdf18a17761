/** `barksim record`: saves the requests that a service gets while a command runs, and the rows that its tests insert. */
import fs from 'node:fs';
import path from 'node:path';
import { findWriteProblem } from '@barksim/fuzzer';
import {
  findLayout,
  findScenarioFiles,
  loadScenarioFiles,
  UsageError,
  withinProject,
  type Project,
} from '@barksim/project';
import { withStableIds } from '@barksim/servers/internal';
import { allowingMissingRows } from '@barksim/services/internal';
import { counted, didYouMean, type Scenario } from '@barksim/sim-core';
import { graphQlOperation, isSuccess, isWrite, outcomeOfReply } from '@barksim/wire';
import type { Outcome, Terminal } from '../terminal.ts';
import { readPackage } from '../repository/packages.ts';
import type { Variables } from '../repository/settings.ts';
import { CredentialMask } from './credentials.ts';
import type { Exchange } from './exchanges.ts';
import { formatHar, requestOf, responseOf } from './har.ts';
import { checkReplaceable, replaceFile } from './saved-files.ts';
import { describeGaps, describeMail, describeSilence, NO_CHANGES, NO_WRITES } from './session-text.ts';
import { recordSession, type Session } from './session.ts';
import { surroundingsOf, type Surroundings } from './surroundings.ts';
import { findTestSettings, withTestSettings } from './test-settings.ts';

/** Absolute paths. */
interface Files {
  readonly har: string;
  readonly sql: string;
  readonly documents: string;
}

/** The settings and servers of a scenario, and the files of its recording. */
interface RecordingTarget {
  readonly surroundings: Surroundings;
  readonly files: Files;
}

export interface RecordOptions {
  /** The name of the scenario whose settings and servers the command gets. */
  readonly scenario: string;
  readonly command: readonly string[];
  /** Called once the scenario has loaded. Its signal ends the command, and the requests until then are saved. */
  readonly watchInterruption: () => AbortSignal;
}

const SQL_HEADER = '-- The rows that were inserted outside of any request.';
const ROW_FILES = { sql: { header: `${SQL_HEADER}\n`, noun: 'row' }, documents: { header: '', noun: 'document' } };

/** Does the work of `barksim record`. Rejects with UsageError if the project doesn't allow it. */
export function record(project: Project, terminal: Terminal, options: RecordOptions): Promise<Outcome> {
  const { scenario, command, watchInterruption } = options;
  // Both steps share one call, because loading the scenario declares the private values that the recording masks.
  return withinProject(project, async () => {
    const target = await prepareRecording(project, scenario);
    const interruption = watchInterruption();
    const ofTests = findTestSettings(target.surroundings, command);
    if (Object.keys(ofTests).length > 0)
      terminal.printProgress(`The tests get ${Object.keys(ofTests).join(', ')} from .env.test.`);
    terminal.printProgress('Recording until the command ends, or until you press Ctrl-C.');
    const session = await recordSession(
      {
        ...withTestSettings(target.surroundings, ofTests),
        command,
        stdio: terminal.stdio,
        rowsFiles: rowsFilesOf(target.files),
        onMail: (mail) => terminal.printProgress(describeMail(mail)),
      },
      interruption,
    );
    return report(terminal, session, { ...target, command }, ofTests);
  });
}

/** Loads the scenario `name`. Throws UsageError if the recording could not succeed. */
async function prepareRecording({ directory }: Project, name: string): Promise<RecordingTarget> {
  if (process.platform !== 'linux')
    throw new UsageError(
      'only on Linux can barksim keep a command away from your files and databases. Use a dev container: `npx barksim init --devcontainer` writes its file',
    );
  const { scenario, files } = await findScenario(directory, name);
  const surroundings = surroundingsOf(scenario);
  const problem = findWriteProblem(files.har);
  if (problem !== undefined) throw new UsageError(`the recording: cannot write ${files.har}: ${problem}`);
  checkReplaceable(Object.values(files));
  return { surroundings, files };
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
  const hint = didYouMean(name, names) || '; run `barksim init` first, or name another one with --scenario';
  throw new UsageError(`unknown scenario ${JSON.stringify(name)}${hint}`);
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
  { surroundings, files, command }: RecordingTarget & Pick<RecordOptions, 'command'>,
  ofTests: Variables,
): Outcome {
  const { settings, directory, program } = surroundings;
  const { exchanges, fixtures, mails } = session;
  const mask = new CredentialMask({
    settings,
    ofTests,
    exchanges,
    rows: fixtures?.text ?? '',
    mails: JSON.stringify(mails),
  });
  const gaps = describeGaps(session).map((line) => mask.apply(line));
  if (exchanges.length === 0) {
    const isPlain = command.some((word) => path.resolve(word) === program.file);
    const untried = isPlain ? undefined : [path.relative('', program.file), ...program.args];
    const reasons = describeSilence(session, readPackage(directory), untried).map((line) => mask.apply(line));
    terminal.print(['', ...reasons, ...gaps].join('\n'));
    return 'inconclusive';
  }
  terminal.print(['', ...save(session, mask, files), ...gaps, ...adviseOn(session, terminal)].join('\n'));
  return 'pass';
}

function adviseOn(session: Session, { commandName }: Terminal): string[] {
  const next = `Read the recording before you commit it. To use it, run \`${commandName} init\`.`;
  if (!session.exchanges.some(isAcceptedWrite)) return [NO_WRITES];
  return session.changing?.some(isAcceptedWrite) === false ? [NO_CHANGES, next] : [next];
}

/** Returns the lines that say what the files have. */
function save(session: Session, mask: CredentialMask, files: Files): string[] {
  const { exchanges, mails, fixtures, actions } = session;
  const { option = 'sql', text: rows = '', rowCount = 0 } = fixtures ?? {};
  const writeCount = session.changing?.filter(isAcceptedWrite).length;
  const writes = writeCount === undefined ? '' : `, with ${counted(writeCount, 'successful write')}`;
  const lines = [`Wrote ${path.relative('', files.har)}: ${counted(exchanges.length, 'request')}${writes}.`];
  // The user may have edited one meanwhile.
  checkReplaceable(Object.values(files));
  replaceFile(
    files.har,
    formatHar(exchanges, mails, (text) => withStableIds(mask.apply(text), actions)),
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

function isAcceptedWrite(exchange: Exchange): boolean {
  const reply = { status: exchange.response.status, body: responseOf(exchange).body.toString() };
  const isAccepted = isSuccess(reply) || outcomeOfReply(reply) === 'redirect';
  return isAccepted && isWrite(exchange.method, graphQlOperation(requestOf(exchange).body.toString()));
}
