/** Asks what creates a service's tables and seed data, and turns the answer into scenario options. */
import fs from 'node:fs';
import path from 'node:path';
import { printable } from '@barksim/debugger';
import { UsageError } from '@barksim/project';
import type { Migration } from '@barksim/servers';
import { findPrisma } from '../prisma/find-prisma.ts';
import { findFiles, readPackage, relativePath, withSiblings, type Package } from '../repository/packages.ts';
import type { Terminal } from '../terminal.ts';
import { projectCommand, type ProjectCommand } from './consent.ts';
import { generateCommand, joinCommands, quoted } from './find-build.ts';

/** How to set up a database. `migrate` and `sql` become server options, or a build step in the case of SQLite. */
export interface Schema {
  /** The value of `--data`, or the user's answer to the equivalent prompt. Undefined if there was neither. */
  readonly answer?: string;
  readonly migrate?: Migration;
  readonly sql?: readonly string[];
  /** The commands that `migrate` runs, which need the user's approval. */
  readonly commands?: readonly ProjectCommand[];
  /** The absolute path of the SQLite database to load the SQL files into. */
  readonly file?: string | undefined;
}

/**
 * The prefix of the comment that stores the `--data` answer. Unlike an export, a comment can be read even if the
 * scenario fails to load.
 */
export const ANSWER_MARK = '// @barksim-init --data ';

const QUESTION = `What creates your tables and seed data?
  a command                  npm run migrate && npm run seed
  SQL files or folders       db/schema.sql db/seeds
  your development database  copy postgres://localhost/shop (or a MySQL or MongoDB URL, or a SQLite file)
  the service itself         none`;
const ABOUT_DATA = /migrat|seed|schema|fixture|database|sql|db\b/i;
const MAX_SQL_PATHS = 5;
const NO_SOURCES = '!**/{dist,build,coverage,generated,sim,test,tests,docs}/**';

export function recallAnswer(scenario: string): string | undefined {
  return scenario.split(`\n${ANSWER_MARK}`)[1]?.split(/\r?\n/)[0];
}

/** Asks what creates the tables and seed data. Returns an empty string if there is no terminal to answer from. */
export async function askForData(terminal: Terminal, service: Package, project: Package): Promise<string> {
  const candidates = listCandidates(service, project).map((line) => `  ${printable(line)}`);
  terminal.printProgress([QUESTION, ...(candidates.length > 0 ? ['Your project has:'] : []), ...candidates].join('\n'));
  return terminal.canAsk ? terminal.ask('Answer:') : '';
}

/** Lists the scripts and SQL files that look as if they set up the database, as suggestions for the user. */
function listCandidates(service: Package, project: Package): string[] {
  const pathOf = ({ directory }: Package, file = ''): string =>
    relativePath(project.directory, path.join(directory, file));
  const lineOf = (owner: Package, line: string): string => (pathOf(owner) ? `cd ${pathOf(owner)} && ${line}` : line);
  const scripts = [...withSiblings(service), project].flatMap((owner) =>
    Object.entries(owner.scripts)
      .filter((entry) => ABOUT_DATA.test(entry.join(' ')))
      .map(([name]) => lineOf(owner, `npm run ${quoted(name)}`)),
  );
  const prisma = findPrisma(service);
  if (prisma?.tables !== undefined) {
    const seed = prisma.seed === undefined ? '' : ` && ${lineOf(prisma.owner, prisma.seed.replaceAll(/\S+/g, quoted))}`;
    return [`${pathOf(prisma.owner, prisma.tables)}${seed}  (no Prisma engine needed)`, ...new Set(scripts)];
  }
  const files = new Set(findFiles(project.directory, ['**/*.sql', NO_SOURCES]).map(schemaFolderOf));
  return [...new Set(scripts), ...[...files].slice(0, MAX_SQL_PATHS)];
}

/** Parses `none`, `FILES [into DATABASE]`, `COMMAND` or `FILE && COMMAND`. Throws UsageError for an invalid answer. */
export function readAnswer(answer: string, service: Package, base: string): Schema {
  if (/[\n\r\u2028\u2029]/.test(answer)) throw new UsageError('invalid --data: expected one line');
  // If the URL were treated as a command, it would be saved in the scenario along with its password.
  if (/^[\w+]+:\/\//.test(answer)) throw new UsageError("a URL is not a command: expected --data 'copy URL'");
  if (answer === 'none') return { answer };
  const [first = '', line] = answer.split(/ *&& *(.*)/);
  const [names = '', database] = first.split(' into ');
  const sql = names.split(/ +/);
  const isData = (name: string): boolean =>
    /\.(?:sql|json|prisma)$/.test(name) || fs.existsSync(`${path.resolve(base, name)}/`);
  if (!sql.every(isData)) return { answer, ...migrationOf(answer, service, base) };
  const missing = sql.find((name) => !fs.existsSync(path.resolve(base, name)));
  if (missing !== undefined) throw new UsageError(`cannot find ${missing}: expected a path relative to ${base}`);
  const file = database && path.resolve(base, database);
  if (!line) return { answer, sql, file };
  if (sql.length > 1) throw new UsageError(`cannot run ${names} before a command: expected one file or folder`);
  const { migrate, commands } = migrationOf(line, service, base);
  return { answer, migrate: { sql: names, ...migrate }, commands, file };
}

function migrationOf(text: string, service: Package, base: string): Required<Pick<Schema, 'migrate' | 'commands'>> {
  const [, cwd = '', line = text] = /^cd ([\w@./-]+) *&& *(.+)/.exec(text) ?? [];
  const owner = readPackage(path.resolve(base, cwd));
  const prisma = findPrisma(service);
  const commands = [...(prisma === undefined ? [] : [generateCommand(prisma)]), projectCommand(owner, line)];
  return { migrate: { command: joinCommands(owner, commands), ...(cwd !== '' && { cwd }) }, commands };
}

/** If the file is inside a folder such as `migrations`, `seeds` or `schema`, returns that folder, or else the file. */
function schemaFolderOf(file: string): string {
  return file.replace(/(?<=(?:^|\/)(?:migrations?|seeds?|seeders|drizzle|schema))\/.*/, '');
}
