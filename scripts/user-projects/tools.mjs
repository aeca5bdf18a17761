// @ts-check
/** The combinations of tools that `npm run try-as-user` tries, and the files of a project that uses them. */

/**
 * @typedef {object} Tools
 * @property {'npm' | 'pnpm'} manager
 * @property {'vitest@3' | 'vitest@4' | 'vitest@5' | 'jest@30' | 'mocha@12' | 'node:test'} runner
 * @property {'ESM' | 'CommonJS'} modules
 * @property {'JavaScript' | 'TypeScript'} language
 */

/** @type {readonly Tools[]} */
export const COMBINATIONS = /** @type {const} */ ([
  ['npm', 'jest@30', 'CommonJS', 'JavaScript'],
  ['pnpm', 'jest@30', 'ESM', 'JavaScript'],
  ['npm', 'jest@30', 'CommonJS', 'TypeScript'],
  ['npm', 'jest@30', 'ESM', 'TypeScript'],
  ['npm', 'vitest@3', 'ESM', 'JavaScript'],
  ['pnpm', 'vitest@4', 'CommonJS', 'TypeScript'],
  ['npm', 'vitest@5', 'ESM', 'TypeScript'],
  ['pnpm', 'vitest@5', 'CommonJS', 'JavaScript'],
  ['pnpm', 'node:test', 'ESM', 'JavaScript'],
  ['npm', 'node:test', 'CommonJS', 'JavaScript'],
  ['pnpm', 'node:test', 'ESM', 'TypeScript'],
  ['npm', 'mocha@12', 'CommonJS', 'JavaScript'],
]).map(([manager, runner, modules, language]) => ({ manager, runner, modules, language }));

/** Most users have an older version of TypeScript than this repository. */
export const TYPESCRIPT = 'typescript@5.9.3';

/**
 * @param {Tools} tools
 * @returns {string[]} the packages that the project has before barksim
 */
export function packagesOf({ runner, language }) {
  const packages = runner === 'node:test' ? [] : [runner];
  if (language === 'JavaScript') return packages;
  return [...packages, TYPESCRIPT, '@types/node@26', ...(runner === 'jest@30' ? ['ts-jest', '@types/jest'] : [])];
}

/**
 * @param {Tools} tools
 * @returns {Record<string, string>} a project with a test that passes. In TypeScript, `npm test` also checks types.
 */
export function projectFiles(tools) {
  const { runner, modules, language } = tools;
  const isModule = modules === 'ESM';
  const isTypeScript = language === 'TypeScript';
  const script = {
    vitest: 'vitest run',
    jest: isModule ? 'node --experimental-vm-modules node_modules/jest/bin/jest.js' : 'jest',
    mocha: 'mocha "{src,sim}/*.test.js"',
    'node:test': 'node --test',
  }[runner.replace(/@.*/, '')];
  const manifest = {
    private: true,
    type: isModule ? 'module' : 'commonjs',
    scripts: { test: isTypeScript ? `tsc --noEmit && ${script}` : script },
    ...(isTypeScript && runner === 'jest@30'
      ? { jest: { preset: `ts-jest/presets/default${isModule ? '-esm' : ''}` } }
      : {}),
  };
  const compilerOptions = {
    // ts-jest needs `isolatedModules` for `nodenext` modules. Without it, ts-jest checks types itself.
    ...(runner === 'jest@30' && !isModule ? { module: 'commonjs' } : { module: 'nodenext', isolatedModules: true }),
    target: 'es2022',
    strict: true,
    esModuleInterop: true,
    skipLibCheck: true,
  };
  let importsTest = '';
  if (runner.startsWith('vitest')) importsTest = "import { it } from 'vitest';";
  if (runner === 'node:test') importsTest = importLine(tools, 'it', 'node:test');
  return {
    'package.json': JSON.stringify(manifest),
    ...(isTypeScript ? { 'tsconfig.json': JSON.stringify({ compilerOptions }) } : {}),
    [`src/own.test.${extensionOf(tools)}`]: `${importsTest}\nit('passes', () => {});`,
  };
}

/**
 * @param {Tools} tools
 * @param {boolean} isBroken whether the server counts each request twice
 * @returns {Record<string, string>} an HTTP server and its client
 */
export function serviceFiles(tools, isBroken) {
  const server = `${importLine(tools, 'createServer', 'node:http')}
    let count = 0;
    createServer((_request, response) => response.end(String((count += ${isBroken ? 2 : 1})))).listen(80);`;
  const client = `${importLine(tools, 'always', 'barksim/inside')}
    setTimeout(async () => {
      const response = await fetch('http://server/').catch(() => undefined);
      const text = await response?.text().catch(() => undefined);
      if (text !== undefined) always(text === '1', 'the first request counts once');
    }, 100);`;
  return { [`src/server.${extensionOf(tools)}`]: server, [`src/client.${extensionOf(tools)}`]: client };
}

/**
 * @param {Tools} tools
 * @returns {string} the service's scenario, as an ES module
 */
export function serviceScenario(tools) {
  const extension = extensionOf(tools);
  return `import { defineScenario, nodeProcess } from 'barksim';
    export default defineScenario({
      name: 'service',
      nodes: { server: nodeProcess('./src/server.${extension}'), client: nodeProcess('./src/client.${extension}') },
      faults: [{ kind: 'pause', nodes: ['server'], at: 50_000, until: 500_000 }],
    });`;
}

/** @param {Tools} tools */
function extensionOf({ language }) {
  return language === 'TypeScript' ? 'ts' : 'js';
}

/**
 * @param {Tools} tools
 * @param {string} name
 * @param {string} from
 */
function importLine({ modules, language }, name, from) {
  const isRequired = modules === 'CommonJS' && language === 'JavaScript';
  return isRequired ? `const { ${name} } = require('${from}');` : `import { ${name} } from '${from}';`;
}
