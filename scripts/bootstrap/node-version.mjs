// @ts-check
/** Checks the Node.js version, because `npm run` ignores "engines" in package.json. */

/** A test keeps this in sync with "engines". */
export const SUPPORTED_NODE = '^20.19.0 || ^22.12.0 || >=24.0.0';

/** @param {string} version for example `20.19.1` */
export function isSupportedNode(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major === 20) return minor >= 19;
  if (major === 22) return minor >= 12;
  return major >= 24;
}

/** @param {string} version */
export function unsupportedNodeMessage(version) {
  return (
    `barksim doesn't support Node.js ${version}. It needs ${SUPPORTED_NODE}.\n` +
    'Install one of those from https://nodejs.org, then try again.'
  );
}
