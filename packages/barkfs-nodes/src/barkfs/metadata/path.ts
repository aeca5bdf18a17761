/** Paths are absolute and `/`-separated. They can't have a trailing slash, or empty, `.` or `..` segments. */
import { HIDDEN_DIRECTORY, ROOT } from './master-metadata.ts';

const MALFORMED_PART = /\/\.{0,2}(\/|$)/;

export function isWellFormedPath(path: string): boolean {
  return path === ROOT || (path.startsWith('/') && !MALFORMED_PART.test(path));
}

export function parentOf(path: string): string {
  const cut = path.lastIndexOf('/');
  return cut <= 0 ? ROOT : path.slice(0, cut);
}

export function isInside(path: string, directory: string): boolean {
  return path.startsWith(directory) && (directory === ROOT ? path !== ROOT : path[directory.length] === '/');
}

export function hiddenPath(fileId: number): string {
  return `${HIDDEN_DIRECTORY}/${fileId}`;
}

export function isHiddenPath(path: string): boolean {
  return path === HIDDEN_DIRECTORY || isInside(path, HIDDEN_DIRECTORY);
}
