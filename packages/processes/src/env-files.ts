/** Finds a project's env files, and works out which of their values are private and must be redacted from reports. */
import fs from 'node:fs';
import path from 'node:path';
import { declareOrigins } from '@barksim/wire';
import { ignoringErrors } from './cache-directory.ts';
import { onProjectChange } from './current-project.ts';
import { possibleVariables } from './env-syntax.ts';
import { findRepository, listGitFiles } from './paths/git-files.ts';
import { findProjectRoot } from './paths/project-boundary.ts';
import { HIDDEN_SETTINGS } from './paths/visibility.ts';

const FOLDERS = ['', 'config', 'configs', 'env', 'envs', 'environment', 'environments', 'src', 'src/config', 'docker'];
const ENV_FILE = /^\.env|^env[._-]|\.env(?:\.|$)/;
const OTHER_FORMAT = /\.(?:[cm]?[jt]sx?|json|ya?ml|md)$/;
const TEMPLATE = /(?:^|[._-])(?:examples?|sample|template|dist|defaults?|tm?pl)(?:$|[._-])/i;
/** Matches names such as `.env.test`. Their values are only treated as public if git tracks the file. */
const FOR_DEVELOPMENT = /(?:^|[._-])(?:dev|development|test|testing|ci|docker)(?:$|[._-])/;
/** Matches a credential in `.npmrc`, without its registry prefix. */
const NPM_CREDENTIAL = /\b_(?:authToken|auth|password)[ \t]*=.*/g;

/** The directories and files that `declareEnvFiles` has already scanned. */
const declared = new Set<string>();
onProjectChange(() => declared.clear());

/** Returns the env files in a directory and its conventional subdirectories, shortest path first. */
export function listEnvFiles(directory: string): string[] {
  const files = FOLDERS.map((folder) => path.join(directory, folder)).flatMap((folder) =>
    (ignoringErrors(() => fs.readdirSync(folder)) ?? [])
      .filter((name) => ENV_FILE.test(name) && !OTHER_FORMAT.test(name))
      .map((name) => path.join(folder, name)),
  );
  return files
    .filter(isFile)
    .sort()
    .sort((left, right) => left.length - right.length);
}

/** Returns the repository's `.env*` and `.npmrc` files that git doesn't ignore. Processes and builds can read these. */
export function listVisibleEnvFiles(directory: string): string[] {
  const top = findRepository(directory) ?? directory;
  // Git can't list untracked files and submodule files in a single call.
  const names = ['--others', '--recurse-submodules'].flatMap((option) =>
    Array.from(listGitFiles(top, option, ':(glob)**/.env*', ':(glob)**/.npmrc') ?? []),
  );
  return names.filter((name) => HIDDEN_SETTINGS.test(name)).map((name) => path.join(top, name));
}

export function isTemplate(file: string): boolean {
  // Resolve symlinks, because a file that is named like a template could point to `.env`.
  return isFile(file) && TEMPLATE.test(path.basename(fs.realpathSync(file)));
}

/** Whether the file's values are meant to be shared by all developers. */
export function isShared(file: string): boolean {
  if (!isFile(file)) return false;
  if (isTemplate(file)) return true;
  const { dir, base } = path.parse(fs.realpathSync(file));
  return FOR_DEVELOPMENT.test(base) && listGitFiles(dir, '--', base)?.has(base) === true;
}

/**
 * Registers the values in env files so that private ones are redacted from reports. Covers `directory`, its ancestors
 * up to the project root, and the files in `others`. Each file is only read once.
 */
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
  const found = [directory];
  const root = findProjectRoot(directory) ?? directory;
  while (found.at(-1)!.length > root.length) found.push(path.dirname(found.at(-1)!));
  return found;
}

/** Reads an env file. Unreadable files count as empty, because the user's programs can't leak them either. */
function readTexts(file: string): string[] {
  const text = ignoringErrors(() => fs.readFileSync(file, 'utf8')) ?? '';
  // Different registries use the same key names, so parse each credential separately.
  return path.basename(file) === '.npmrc' ? (text.match(NPM_CREDENTIAL) ?? []) : [text];
}

function isFile(file: string): boolean {
  return ignoringErrors(() => fs.statSync(file).isFile()) ?? false;
}
