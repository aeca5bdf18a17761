/** Lets the package bcryptjs use the cache of password hashes. The lines of its code stay as they are. */

/** Compiled modules get `rememberHash` under this name. */
export const REMEMBER_HASH = '__barksim_hash__';

/** The function that does the work in versions 2 and 3. A version without it runs unchanged. */
const HEAD = 'function _crypt(b, salt, rounds, callback, progressCallback) {';

/** Invalid arguments and a callback for progress lead to the original code. */
const SHORTCUT = [
  'if (!progressCallback && rounds >= 4 && rounds <= 31 && salt.length === 16) {',
  `const bytes = ${REMEMBER_HASH}(['bcryptjs', b, salt, rounds], () => _crypt(b, salt, rounds, undefined, () => {}));`,
  'return callback ? void nextTick(() => callback(null, bytes)) : bytes; }',
].join(' ');

export function withRememberedHashes(file: string, code: string): string {
  return file.includes('/node_modules/bcryptjs/') ? code.replace(HEAD, HEAD + SHORTCUT) : code;
}
