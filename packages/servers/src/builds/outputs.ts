/** Finds the files that a build wrote in a project copy, and transfers them to and from the cache. */
import { isUtf8 } from 'node:buffer';
import fs from 'node:fs';
import path from 'node:path';
import { threadId } from 'node:worker_threads';
import {
  foldersAboveOutputs,
  ignoringErrors,
  WORKING_DIRECTORY,
  WORKSPACE,
  type BuildOutputs,
} from '@barksim/processes';
import { CACHES, isSqliteFile, listNames, SQLITE_SUFFIXES, type ProjectCopy } from '../confinement/project-copy.ts';
import { removeTree } from '../supervised/server-directory.ts';
import type { BuildJob } from './build-step.ts';

/** The file that lists a build's outputs. It is written last, so it also marks the build as complete. */
const MANIFEST = 'outputs.json';

type Edit = (text: string) => string;

/** Reads the build in a cache folder. Returns undefined if the build is missing or incomplete. */
export function readOutputs(target: string): BuildOutputs | undefined {
  const manifest = ignoringErrors(() => JSON.parse(fs.readFileSync(path.join(target, MANIFEST), 'utf8')));
  return manifest && { ...manifest, mirror: path.join(target, 'project') };
}

/** Removes a build, manifest first, so that a half-removed build is never mistaken for a complete one. */
export function removeOutputs(target: string): void {
  removeTree(path.join(target, MANIFEST));
  removeTree(target);
}

/** Returns a function that lists the files and folders added or changed since this call, relative to `top`. */
export function watchChanges(top: string): () => string[] {
  const stamps = new Map<string, string>();
  const listChanges = (folder: string, isFirst: boolean): string[] =>
    listNames(folder).flatMap((name) => {
      const file = `${folder}/${name}`;
      if (CACHES.test(file)) return [];
      const status = fs.lstatSync(file);
      const stamp = status.isDirectory() ? 'folder' : `${status.size} ${status.mtimeMs}`;
      if (isFirst) stamps.set(file, stamp);
      if (stamps.get(file) !== stamp) return [path.relative(top, file)];
      return status.isDirectory() ? listChanges(file, isFirst) : [];
    });
  listChanges(top, true);
  return () => listChanges(top, false);
}

/**
 * Pairs the project copy's paths with their simulated equivalents, because tools write absolute paths into their
 * outputs. Simulated paths are spelled like `/./app`, so that they can't be confused with a URL path such as `/app`.
 */
function pathsOf(copy: ProjectCopy, root: string, packageDirectory: string): [string, string][] {
  return [
    [copy.pathOf(packageDirectory), `/.${WORKING_DIRECTORY}`],
    [copy.pathOf(root), `/.${WORKSPACE}`],
  ];
}

function replacePath(text: string, old: string, replacement: string): string {
  if (!text.includes(old)) return text;
  return text.replaceAll(new RegExp(`(?<![\\w.])${RegExp.escape(old)}(?![\\w.-])`, 'g'), () => replacement);
}

/** Stores the changed files in the cache, applying `edit` to each text file. */
export function storeOutputs(copy: ProjectCopy, job: BuildJob, changed: readonly string[], edit: Edit): void {
  const { root, packageDirectory, target } = job;
  const top = copy.pathOf(root);
  const mirror = path.join(target, 'project');
  const paths = pathsOf(copy, root, packageDirectory);
  const toSimulated: Edit = (text) =>
    paths.reduce(
      (each, [real, inside]) => replacePath(replacePath(each, real, inside), encodeURI(real), inside),
      edit(text),
    );
  removeTree(mirror);
  fs.mkdirSync(mirror, { recursive: true });
  const files = changed.flatMap((name) => copyTree(path.join(top, name), path.join(mirror, name), toSimulated));
  const databases = files
    .filter((file) => isSqliteFile(file) && !SQLITE_SUFFIXES.some((suffix) => file.endsWith(suffix)))
    .map((file) => path.relative(mirror, file));
  // Hide the journal files of the user's own database, or SQLite would apply them to the new one.
  const logs = databases
    .filter((name) => changed.includes(name))
    .flatMap((name) => SQLITE_SUFFIXES.map((suffix) => name + suffix));
  const outputs = [...new Set([...changed, ...logs])];
  fs.writeFileSync(path.join(target, MANIFEST), JSON.stringify({ root, outputs, databases }));
}

export function restoreOutputs(copy: ProjectCopy, build: BuildOutputs, packageDirectory: string): void {
  const paths = pathsOf(copy, build.root, packageDirectory);
  const toReal: Edit = (text) => paths.reduce((each, [real, inside]) => replacePath(each, inside, real), text);
  for (const name of build.outputs) {
    const file = path.join(copy.pathOf(build.root), name);
    if (copy.makeRoomFor(file)) copyTree(path.join(build.mirror, name), file, toReal);
  }
}

/** Copies a file or folder, and returns the paths of the regular files written. */
function copyTree(from: string, to: string, edit: Edit): string[] {
  const status = fs.lstatSync(from, { throwIfNoEntry: false });
  if (status === undefined) return [];
  fs.mkdirSync(status.isDirectory() ? to : path.dirname(to), { recursive: true });
  if (status.isDirectory())
    return listNames(from).flatMap((name) => copyTree(path.join(from, name), path.join(to, name), edit));
  const folder = path.dirname(from);
  if (status.isSymbolicLink())
    fs.symlinkSync(path.relative(folder, path.resolve(folder, fs.readlinkSync(from))) || '.', to);
  if (!status.isFile()) return [];
  const bytes = fs.readFileSync(from);
  fs.writeFileSync(to, isUtf8(bytes) && !isSqliteFile(from) ? edit(bytes.toString()) : bytes, { mode: status.mode });
  return [to];
}

/** Symlinks the project's current files into the cached build, so that the build's outputs can import them. */
export function linkProject(build: BuildOutputs): void {
  const { root, mirror } = build;
  const outputs = new Set(build.outputs);
  for (const folder of foldersAboveOutputs(build))
    for (const name of listNames(path.join(root, folder)).map((each) => path.join(folder, each)))
      if (!outputs.has(name)) ignoringErrors(() => link(path.join(root, name), path.join(mirror, name)));
}

/** Creates a symlink, but copies a `tsconfig.json`, because its `paths` resolve from its real folder. */
function link(original: string, file: string): void {
  if (!/\/tsconfig[^/]*\.json$/.test(file)) return fs.symlinkSync(original, file);
  const unfinished = `${file}.${process.pid}-${threadId}`;
  if (fs.existsSync(file) && fs.readFileSync(file).equals(fs.readFileSync(original))) return;
  fs.copyFileSync(original, unfinished);
  fs.renameSync(unfinished, file);
}
