// @ts-check
/** Checks the Node.js version, because `npm run` ignores "engines" in package.json. */

/** A test keeps this in sync with "engines". */
export const OLDEST_NODE = '26.0.0';

/** @param {string} version for example `26.15.1` */
export function isSupportedNode(version) {
  return version.localeCompare(OLDEST_NODE, 'en', { numeric: true }) >= 0;
}

/** @param {string} version */
export function unsupportedNodeMessage(version) {
  return (
    `barksim doesn't support Node.js ${version}. It needs ${OLDEST_NODE} or later.\n` +
    'Install that from https://nodejs.org, then try again.'
  );
}
