/** Finds the files with variables in a project, and tells the masker which of their values are private. */
import fs from 'node:fs';
import path from 'node:path';
import { declareOrigins } from '@barksim/wire';
import { onProjectChange } from './current-project.ts';
import { possibleVariables } from './env-syntax.ts';
import { findRepository, listGitFiles } from './paths/git-files.ts';
import { findProjectRoot } from './paths/project-boundary.ts';
import { HIDDEN_SETTINGS } from './paths/visibility.ts';

const FOLDERS = ['', 'config', 'configs', 'env', 'envs', 'environment', 'environments', 'src', 'src/config', 'docker'];
const ENV_FILE = /^\.env|^env[._-]|\.env(?:\.|$)/;
const OTHER_FORMAT = /\.(?:[cm]?[jt]sx?|json|ya?ml|md)$/;
const TEMPLATE = /(?:^|[._-])(?:examples?|sample|template|dist|defaults?|tm?pl)(?:$|[._-])/i;
/** Such files are shared only if git has them, because they may have the secrets of one developer. */
const FOR_DEVELOPMENT = /(?:^|[._-])(?:dev|development|test|testing|ci|docker)(?:$|[._-])/;
/** The credentials in `.npmrc`, without the registry before their names. */
const NPM_CREDENTIAL = /\b_(?:authToken|auth|password)[ \t]*=.*/g;

/** The directories and files that have been read. */
const declared = new Set<string>();
onProjectChange(() => declared.clear());

/** Returns the files with variables in a directory and its usual folders, the shortest path first. */
export function listEnvFiles(directory: string): string[] {
  const files = FOLDERS.map((folder) => path.join(directory, folder)).flatMap((folder) =>
    orElse([], () => fs.readdirSync(folder))
      .filter((name) => ENV_FILE.test(name) && !OTHER_FORMAT.test(name))
      .map((name) => path.join(folder, name)),
  );
  return files
    .filter(isFile)
    .sort()
    .sort((left, right) => left.length - right.length);
}

/** Returns the settings files of the whole repository that git doesn't ignore. Processes and builds can read them. */
export function listVisibleEnvFiles(directory: string): string[] {
  const top = findRepository(directory) ?? directory;
  // Git cannot list new files and the files of submodules in one call.
  const names = ['--others', '--recurse-submodules'].flatMap((option) =>
    Array.from(listGitFiles(top, option, ':(glob)**/.env*', ':(glob)**/.npmrc') ?? []),
  );
  return names.filter((name) => HIDDEN_SETTINGS.test(name)).map((name) => path.join(top, name));
}

export function isTemplate(file: string): boolean {
  // It may be a link to `.env`.
  return isFile(file) && TEMPLATE.test(path.basename(fs.realpathSync(file)));
}

/** Whether the values of a file are meant for every developer. */
export function isShared(file: string): boolean {
  if (!isFile(file)) return false;
  if (isTemplate(file)) return true;
  const { dir, base } = path.parse(fs.realpathSync(file));
  return FOR_DEVELOPMENT.test(base) && listGitFiles(dir, '--', base)?.has(base) === true;
}

/** Declares the files of a directory, those above it in its repository, and `others`. Reads each of them only once. */
export function declareEnvFiles(directory: string, others: readonly string[] = []): void {
  const directories = declared.has(directory) ? [] : directoriesUpToRoot(directory).filter(isNew);
  const npmFiles = directories.map((each) => path.join(each, '.npmrc'));
  const files = [...directories.flatMap(listEnvFiles), ...npmFiles, ...others].filter(isNew);
  if (directories.length + files.length === 0) return;
  const shared = files.filter(isShared);
  const templates = shared.flatMap(readTexts);
  declareOrigins({
    privateFiles: possibleVariables(files.filter((file) => !shared.includes(file)).flatMap(readTexts), templates),
    templates: possibleVariables(templates),
    names: directories,
  });
}

function isNew(name: string): boolean {
  return !declared.has(name) && Boolean(declared.add(name));
}

function directoriesUpToRoot(directory: string): string[] {
  const [found, root] = [[directory], findProjectRoot(directory) ?? directory];
  while (found.at(-1)!.length > root.length) found.push(path.dirname(found.at(-1)!));
  return found;
}

/** No program of this user can leak a file that barksim cannot read. */
function readTexts(file: string): string[] {
  const text = orElse('', () => fs.readFileSync(file, 'utf8'));
  // Several registries use the same name, so each credential is a text of its own.
  return path.basename(file) === '.npmrc' ? (text.match(NPM_CREDENTIAL) ?? []) : [text];
}

function isFile(file: string): boolean {
  return orElse(false, () => fs.statSync(file).isFile());
}

function orElse<Result>(fallback: Result, read: () => Result): Result {
  try {
    return read();
  } catch {
    return fallback;
  }
}
