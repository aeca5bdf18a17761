/** Changes manifests while pnpm installs them. The files, and the published packages, stay as they are. */

/** The development dependencies of the workspace that the build needs. */
const BUILD_TOOLS = ['turbo', 'typescript', 'vitest'];

/** The bundle of barksim is made from all of its other development dependencies. */
const FOR_TESTS_OF_BARKSIM = ['express', 'fast-xml-parser', 'kubernetes-models', 'playwright-core'];

function isForBuild(owner, name) {
  if (owner === 'barksim') return !FOR_TESTS_OF_BARKSIM.includes(name);
  if (owner === 'barksim-workspace' && BUILD_TOOLS.includes(name)) return true;
  return /^(@barksim\/|barksim-workspace$)/.test(owner) && name.startsWith('@types/');
}

module.exports = {
  hooks: {
    readPackage(manifest) {
      // Tests and the documentation site read only `mermaid.min.js`, which contains these 100 packages.
      if (manifest.name === 'mermaid') manifest.dependencies = {};
      // `npm run demo` installs with --prod, and then builds.
      for (const [name, version] of Object.entries(manifest.devDependencies ?? {})) {
        if (!isForBuild(manifest.name, name)) continue;
        manifest.dependencies = { ...manifest.dependencies, [name]: version };
        delete manifest.devDependencies[name];
      }
      return manifest;
    },
  },
};
