/** Paths of files, and their form in URLs. */
import { HttpError } from '../http-error.ts';

/** In URLs, the status page. In the file system, uploads in progress. */
export const OWN_DIRECTORY = '/.barkfs';
const MAX_PATH_BYTES = 4_096;

/** Whether a path is this directory, or below it. */
export function isWithin(path: string, directory: string): boolean {
  return directory === '/' || path === directory || path.startsWith(`${directory}/`);
}

/** Whether clients must not use the path. Deleted files may come from directories that a client must not read. */
export function isReserved(path: string): boolean {
  return isWithin(path, OWN_DIRECTORY) || isWithin(path, '/.deleted');
}

export function encodePath(path: string): string {
  return path.split('/').map(encodeURIComponent).join('/');
}

/** Returns the path of a URL, without a trailing slash. */
export function pathOfUrl(url: string): string {
  const encoded = url.replace(/^https?:\/\/[^/]*/, '').replace(/\?.*/, '');
  const names = encoded
    .split('/')
    .filter((name) => name !== '')
    .map(decodeName);
  const path = `/${names.join('/')}`;
  if (Buffer.byteLength(path) <= MAX_PATH_BYTES) return path;
  throw new HttpError(414, `the path is too long: expected at most ${MAX_PATH_BYTES} bytes`);
}

export function isValidName(name: string): boolean {
  return !/^\.\.?$|[/\p{Cc}]/u.test(name);
}

function decodeName(encoded: string): string {
  try {
    const name = decodeURIComponent(encoded);
    if (!encoded.includes('#') && isValidName(name)) return name;
  } catch {
    // Not UTF-8.
  }
  throw new HttpError(
    400,
    `invalid name "${encoded}": expected UTF-8 without slashes and control characters, not . or ..`,
  );
}
