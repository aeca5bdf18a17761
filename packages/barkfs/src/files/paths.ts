/** Validates file paths and converts them to and from URLs. */
import { HttpError } from '../http-error.ts';

/** A reserved path. As a URL it serves the status page, and in the file system it holds uploads in progress. */
export const OWN_DIRECTORY = '/.barkfs';
const MAX_PATH_BYTES = 4_096;

/** Whether `path` is `directory` or is inside it. */
export function isWithin(path: string, directory: string): boolean {
  return directory === '/' || path === directory || path.startsWith(`${directory}/`);
}

/** Whether the path is off limits to clients. `/.deleted` could expose files that a client isn't allowed to read. */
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
    // The URL isn't valid UTF-8.
  }
  throw new HttpError(
    400,
    `invalid name "${encoded}": expected UTF-8 without slashes or control characters. A name cannot be "." or ".."`,
  );
}
