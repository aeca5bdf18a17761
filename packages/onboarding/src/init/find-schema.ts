/** Finds the ways in which a project may create its tables. A script runs whole, through `npm run`. */
import fs from 'node:fs';
import path from 'node:path';
import { quote } from 'shell-quote';
import type { Migration } from '@barksim/servers';
import { findPrisma, type Prisma } from '../prisma/find-prisma.ts';
import { findFiles, relativePath, withSiblings, type Package } from '../repository/packages.ts';
import { commandsOf, scriptsRunBy } from '../repository/scripts.ts';
import { isAtLeast } from '../repository/versions.ts';
import type { ProjectCommand } from './consent.ts';
import type { DatabaseKind } from './server-kinds.ts';

/** `migrate` and `sql` are options of a database server. For SQLite, they become a step of the build. */
export interface Schema {
  readonly migrate?: Migration;
  readonly sql?: readonly string[];
  /** The commands of `migrate`, which the user has to allow. */
  readonly commands?: readonly ProjectCommand[];
}

/** Commands that run one after another, until one fails. */
type Sequence = readonly ProjectCommand[];

/** Names of scripts, the likeliest first. */
const MIGRATES = [
  /migrat.*\b(?:run|up|latest|deploy|apply)\b|run.*migrat/i,
  /migrat/i,
  /(?:db|database|schema|prisma|drizzle).(?:deploy|push|sync|setup|init)|(?:setup|init).?(?:db|database)/i,
];
const SEEDS = [/seed/i];
/** Scripts that undo migrations, write files, or never end. */
const OTHER_PURPOSE =
  /\b(?:gen|generate|create|make|new|add|revert|undo|down|rollback|redo|drop|reset|status|show|list|check|studio|start|watch|docker)\b/;
const FOR_ANOTHER_USE = /prod|stag|test|e2e/;
const FOR_DOCUMENTS = /mongo|document/;
/** For a project that has the tool, but no script. */
const TOOL_COMMANDS = {
  knex: 'knex migrate:latest',
  'node-pg-migrate': 'node-pg-migrate up',
  'sequelize-cli': 'sequelize-cli db:migrate',
  'drizzle-kit': 'drizzle-kit push --force',
  'db-migrate': 'db-migrate up',
  'kysely-ctl': 'kysely migrate:latest',
  '@mikro-orm/cli': 'mikro-orm migration:up',
  '@adonisjs/lucid': 'node ace migration:run --force',
};
const DOCUMENT_TOOL_COMMANDS = { 'migrate-mongo': 'migrate-mongo up', 'ts-migrate-mongoose': 'migrate up' };
const TOOL_SEEDS = {
  knex: 'knex seed:run',
  'sequelize-cli': 'sequelize-cli db:seed:all',
  '@adonisjs/lucid': 'node ace db:seed',
};
const SCHEMA_FILES = [
  '**/{migration,migrations,seed,seeds,seeders,drizzle,schema}/**',
  '**/prisma/**/*.{prisma,json,csv}',
  '**/{migrat,seed,schema,knexfile}*.*',
];
const NO_SOURCES = '!**/{dist,build,coverage,generated,sim,test,tests,docs}/**';
/** In the output of `pg_dump` and of `mysqldump`. */
const DUMP = /pg_catalog\.set_config\('search_path'|SET @OLD_CHARACTER_SET_CLIENT/;
const MAX_SCRIPTS = 2;

/** Returns the schemas to try, in order. Their paths are relative to `base`, and those of `initialSql` are absolute. */
export function findSchemas(
  service: Package,
  base: Package,
  initialSql: readonly string[],
  database?: DatabaseKind,
): Schema[] {
  const owners = [...withSiblings(service), ...(base.directory === service.directory ? [] : [base])];
  const ofFiles = (files: readonly string[]): Schema[] =>
    files.length === 0 ? [] : [{ sql: files.map((file) => relativePath(base.directory, file)) }];
  const ofCommands = (list: (owner: Package) => Sequence[]): Schema[] =>
    owners.flatMap((owner) => list(owner).map((commands) => migrationOf(owner, commands, base.directory)));
  if (database?.rowsOption === 'documents') return ofCommands(documentSequences);
  const prisma = findPrisma(service);
  if (prisma !== undefined) return prismaSchemas(prisma, base.directory);
  return [
    ...ofCommands((owner) => withSeeds(owner, scriptSequences(owner))),
    ...owners.map(findSqitchChanges).flatMap(ofFiles),
    ...ofFiles(owners.flatMap(findSqlMigrations).slice(0, 1)),
    ...ofCommands((owner) => withSeeds(owner, toolSequences(owner))),
    ...ofFiles(owners.flatMap(findOtherSql).slice(0, 1)),
    ...ofFiles(initialSql),
  ];
}

/** Returns the variables that the files of a migration seem to read. No dry run observes a migration. */
export function variablesOf({ inputs }: Migration, base: string): string[] {
  const files = findFiles(
    base,
    inputs.flatMap((input) => [input, `${input}/**/*.{js,cjs,mjs,ts}`]),
  );
  const text = files.map((file) => fs.readFileSync(path.join(base, file), 'utf8')).join('\n');
  return text.match(/(?<=\benv(?:\.|\[['"])|\bget\w*(?:<\w+>)?\(['"])[A-Z][A-Z\d_]+\b(?!\W{0,3}(?:\|\||\?\?))/g) ?? [];
}

/** `generate` would download the engine for migrations, which it does not use. */
export function generateCommand(prisma: Prisma): ProjectCommand {
  const engine = isAtLeast(prisma.version, '5') ? 'SCHEMA' : 'MIGRATION';
  return toolCommand(prisma.owner, `PRISMA_${engine}_ENGINE_BINARY=/bin/true ${prismaLine(prisma, 'generate')}`);
}

function prismaLine({ isConfigured, schema }: Prisma, words: string): string {
  return `prisma ${words}${isConfigured ? '' : ` --schema ${quoted(schema)}`}`;
}

/** The migrations of Prisma are plain SQL, so they need none of its engines. */
function prismaSchemas(prisma: Prisma, base: string): Schema[] {
  const { owner, tables, seed } = prisma;
  const seeds =
    seed === undefined
      ? findScripts(owner, SEEDS).map((name) => scriptCommand(owner, name))
      : [toolCommand(owner, seed.split(/ +/).map(quoted).join(' '))];
  const seeding = seeds.slice(0, 1).map((command) => [generateCommand(prisma), command]);
  if (tables === undefined) {
    const push = toolCommand(owner, prismaLine(prisma, 'db push'));
    return [...seeding, []].map((later) => migrationOf(owner, [push, ...later], base));
  }
  const sql = relativePath(base, path.join(owner.directory, tables));
  const seeded = seeding.map((commands) => ({
    commands,
    migrate: { sql, ...migrationOf(owner, commands, base).migrate! },
  }));
  return [...seeded, { sql: [sql] }];
}

function scriptSequences(owner: Package): Sequence[] {
  // Without any files, a migration of Drizzle may succeed and create nothing.
  const prefersPush =
    'drizzle-kit' in owner.packages && findFiles(owner.directory, ['**/*.sql', NO_SOURCES]).length === 0;
  return findScripts(owner, prefersPush ? [/(?:db|drizzle).push/, ...MIGRATES] : MIGRATES)
    .slice(0, MAX_SCRIPTS)
    .map((name) => [...(needsBuild(owner, name) ? ['build'] : []), name].map((each) => scriptCommand(owner, each)));
}

/** A database of documents needs no migration, so its seeds also run alone. */
function documentSequences(owner: Package): Sequence[] {
  const choose = (patterns: readonly RegExp[]): ProjectCommand[] => {
    const names = findScripts(owner, patterns);
    const name = names.find((each) => FOR_DOCUMENTS.test(each)) ?? names[0];
    return name === undefined ? [] : [scriptCommand(owner, name)];
  };
  const migration = [...choose(MIGRATES), ...installed(owner, DOCUMENT_TOOL_COMMANDS)].slice(0, 1);
  const parts = [...migration, ...choose(SEEDS).filter(({ line }) => line !== migration[0]?.line)];
  return [...(parts.length > 1 ? [parts] : []), ...parts.map((part) => [part])];
}

/** Whether a script starts with a file that the script `build` makes. */
function needsBuild(owner: Package, script: string): boolean {
  const [first] = [`pre${script}`, script].flatMap((name) => commandsOf(owner, name));
  return (
    'build' in owner.scripts && first?.words.some((word) => /(?:^|=)(?:\.\/)?(?:dist|build)\//.test(word)) === true
  );
}

/** Returns each sequence with the command that inserts the first rows, and then without it. */
function withSeeds(owner: Package, sequences: readonly Sequence[]): Sequence[] {
  const scripts = findScripts(owner, SEEDS).filter((name) => !/migrat/.test(name));
  const hasFiles = findFiles(owner.directory, ['**/{seeds,seeders}/*.*', NO_SOURCES]).length > 0;
  const [seed] = [
    ...scripts.map((name) => scriptCommand(owner, name)),
    ...(hasFiles ? installed(owner, TOOL_SEEDS) : []),
  ];
  return sequences.flatMap((each) => (seed === undefined ? [each] : [[...each, seed], each]));
}

function installed(owner: Package, linesByPackage: Readonly<Record<string, string>>): ProjectCommand[] {
  return Object.entries(linesByPackage).flatMap(([name, line]) =>
    name in owner.packages ? toolCommand(owner, line) : [],
  );
}

function toolSequences(owner: Package): Sequence[] {
  const ofTypeOrm = 'typeorm' in owner.packages ? typeOrmLines(owner).map((line) => toolCommand(owner, line)) : [];
  return [...installed(owner, TOOL_COMMANDS), ...ofTypeOrm].map((command) => [command]);
}

/** TypeORM needs the file of its data source. Before 0.3, it takes its settings from `ormconfig` or from variables. */
function typeOrmLines({ directory, packages }: Package): string[] {
  const [migration] = findFiles(directory, ['**/migration{,s}/*.{js,ts}', NO_SOURCES]);
  if (migration === undefined) return [];
  const { dir, ext } = path.posix.parse(migration);
  const line = `${ext === '.ts' ? 'ts-node -T' : 'node'} node_modules/typeorm/cli.js migration:run`;
  if (/^\D*0\.2\./.test(packages['typeorm']!)) return [`TYPEORM_MIGRATIONS=${quoted(`${dir}/*${ext}`)} ${line}`];
  const sources = findFiles(directory, ['**/*{data-source,data[sS]ource,ormconfig,orm.config}.{js,ts}', NO_SOURCES]);
  return sources.slice(0, 1).map((source) => `${line} -d ${quoted(source)}`);
}

function findScripts(owner: Package, patterns: readonly RegExp[]): string[] {
  const names = Object.keys(owner.scripts)
    .filter(
      (name) =>
        !OTHER_PURPOSE.test(name.replaceAll(/_|(?=[A-Z])/g, ' ').toLowerCase()) &&
        !/^(?:-|pre|post(?!gres))/.test(name),
    )
    .sort((left, right) => left.length - right.length);
  const found = [...new Set(patterns.flatMap((pattern) => names.filter((name) => pattern.test(name))))];
  const isUnlikely = (name: string): boolean => FOR_ANOTHER_USE.test(name) || FOR_DOCUMENTS.test(name);
  return found.sort((left, right) => Number(isUnlikely(left)) - Number(isUnlikely(right)));
}

export function scriptCommand(owner: Package, script: string): ProjectCommand {
  const scripts = scriptsRunBy(owner, script).map((name) => [name, owner.scripts[name]!] as const);
  return { line: `npm run ${quoted(script)}`, directory: owner.directory, scripts };
}

export function toolCommand({ directory }: Package, line: string): ProjectCommand {
  return { line, directory, scripts: [] };
}

export function quoted(word: string): string {
  return /^[\w@:=./-]+$/.test(word) ? word : quote([word]);
}

function migrationOf({ directory }: Package, commands: Sequence, base: string): Schema {
  const folder = relativePath(base, directory);
  const places = findFiles(directory, [...SCHEMA_FILES, NO_SOURCES])
    .map(schemaFolderOf)
    .filter((place) => !isDumpOfMigrations(path.join(directory, place)));
  const inputs = [...new Set(['package.json', ...places])].map((place) => path.posix.join(folder, place));
  const command = commands.map(({ line }) => line).join(' && ');
  return { migrate: { command, ...(folder !== '' && { cwd: folder }), inputs }, commands };
}

/** Tools such as dbmate dump the schema after they migrate. As an input, the dump would invalidate the cache. */
function isDumpOfMigrations(file: string): boolean {
  const isBesideMigrations = file.endsWith('.sql') && fs.existsSync(path.join(file, '../migrations'));
  return isBesideMigrations && DUMP.test(fs.readFileSync(file, 'utf8'));
}

/** Returns the file itself if it is in no such folder. */
function schemaFolderOf(file: string): string {
  return file.replace(/(?<=(?:^|\/)(?:migrations?|seeds?|seeders|drizzle|schema))\/.*/, '');
}

/** The names of the files of Sqitch have no order. Each change starts a line of its plan. */
function findSqitchChanges({ directory }: Package): string[] {
  const [plan] = findFiles(directory, ['**/sqitch.plan', NO_SOURCES]);
  if (plan === undefined) return [];
  const changes = fs.readFileSync(path.join(directory, plan), 'utf8').match(/^\w\S*/gm) ?? [];
  return changes.map((change) => path.join(directory, plan, '../deploy', `${change}.sql`));
}

function findSqlMigrations({ directory }: Package): string[] {
  const files = findFiles(directory, ['**/{migration,migrations,drizzle,schema}/**/*.sql', NO_SOURCES]);
  return files.map((file) => path.join(directory, schemaFolderOf(file)));
}

function findOtherSql({ directory }: Package): string[] {
  const find = (pattern: string): string[] => findFiles(directory, [pattern, NO_SOURCES]);
  return [
    // Numbered files, also those of Flyway.
    ...find('*/**/{,V}[0-9]*.sql').map((file) => path.dirname(file)),
    ...find('**/{*schema,init*,database,db,*tables,structure,setup,ddl}.sql').filter((file) =>
      /create\s+table/i.test(fs.readFileSync(path.join(directory, file), 'utf8')),
    ),
  ].map((place) => path.join(directory, place));
}
