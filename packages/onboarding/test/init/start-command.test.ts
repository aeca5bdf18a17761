import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { findBuilds, joinCommands } from '../../src/init/find-build.ts';
import { findFramework, listFileRoutes } from '../../src/init/frameworks.ts';
import { findServices, findStartCommand, findUnbuiltSiblings } from '../../src/init/start-command.ts';
import type { Package } from '../../src/repository/packages.ts';
import { packageWith } from '../support/project-folder.ts';

function startLinesOf(service: Package): string[] {
  const start = findStartCommand(service);
  return start === undefined ? [] : [[...start.nodeOptions, start.file, ...start.args].join(' ')];
}

describe('a package with Next.js', () => {
  it.each([
    ['starts the framework', { dev: 'next dev' }, ['sim/start-next.cjs']],
    [
      'starts the framework even if another script runs a file',
      { dev: 'node api.js', start: 'next start' },
      ['sim/start-next.cjs'],
    ],
    ['starts the framework if no script runs a known program', { start: './run.sh' }, ['sim/start-next.cjs']],
    [
      'starts its own file if only other scripts use the framework',
      { start: 'node api.js', mails: 'next dev' },
      ['api.js'],
    ],
    ['prefers a custom server', { build: 'next build', start: 'node api.js' }, ['api.js']],
    [
      'does not mistake build output for a custom server',
      { build: 'next build', start: 'node out/all.js' },
      ['sim/start-next.cjs'],
    ],
    [
      'does not mistake a hidden file for a custom server',
      { build: 'next build', start: 'node .next/all.js' },
      ['sim/start-next.cjs'],
    ],
    ['is treated as a library if it has no start script', { build: 'next build' }, []],
  ])('%s', (_claim, scripts, lines) => {
    expect(
      startLinesOf(packageWith({ scripts, dependencies: { next: '*' } }, 'api.js', 'out/all.js', '.next/all.js')),
    ).toEqual(lines);
  });

  it.each([
    ['13.4.0', 'next build --no-lint'],
    ['13.5.0', 'next experimental-compile'],
    ['14.10.0', 'next build --webpack --experimental-build-mode compile'],
    [
      '15.3.0',
      'next build --webpack --experimental-build-mode compile && ' +
        'next build --webpack --experimental-build-mode generate-env',
    ],
  ])('%s builds with `%s`', (version, line) => {
    const service = packageWith(
      { dependencies: { next: '*' }, scripts: { build: 'next build --webpack' } },
      { 'node_modules/next/package.json': { version } },
    );
    expect(findFramework(service)!.buildLine(service)).toBe(line);
  });
});

it.each<[string, string[], string[], string[]]>([
  ['', [], ['index.js', 'src/server.ts'], ['src/server.ts']],
  ['node .', [], ['index.js', 'server.js'], ['index.js']],
  ['node missing.js', [], [], []],
  ['eslint api.js', [], ['api.js'], []],
  ['tsx src/api.ts', ['tsx'], ['src/api.ts', 'dist/api.js'], ['src/api.ts']],
  ['babel-node api.js', ['@babel/node'], ['api.js'], ['--require tsx/cjs api.js']],
  ['node -r ts-node/register api.js', ['ts-node'], ['api.js'], ['--require tsx/cjs api.js']],
  ['node api.js', ['ts-node'], ['api.js'], ['api.js']],
  ['node --import=./trace.js api.js', [], ['api.js', 'trace.js'], ['--import ./trace.js api.js']],
  ['node ace serve', [], ['ace.js', 'bin/server.ts'], ['bin/server.ts']],
  ['node api.js serve', [], ['api.js', 'bin/server.ts'], ['api.js serve']],
  ['node api.js start', [], ['api.js', 'src/main.ts'], ['api.js start']],
  [
    'fastify start -l info dist/app.js',
    [],
    ['src/app.ts', 'node_modules/fastify-cli/cli.js'],
    ['--require tsx/cjs node_modules/fastify-cli/cli.js start src/app.ts'],
  ],
  ['remix-serve out/index.js', ['@remix-run/dev'], [], ['node_modules/@remix-run/serve/dist/cli.js out/index.js']],
])('starts `%s` with the packages %j and the files %j as %j', (start, packages, files, lines) => {
  const dependencies = Object.fromEntries(packages.map((name) => [name, '*']));
  expect(startLinesOf(packageWith({ scripts: { start }, dependencies }, ...files))).toEqual(lines);
});

it.each([
  ['tsx', '--import tsx api.ts'],
  ['ts-node', 'api.ts'],
])('compiles decorators as %s does', (program, line) => {
  const installed = { 'node_modules/reflect-metadata/package.json': { version: '0.2.0' } };
  expect(startLinesOf(packageWith({ scripts: { start: `${program} api.ts` } }, 'api.ts', installed))).toEqual([line]);
});

it('ranks workspace services by web framework, start script, database and name', () => {
  const scripts = { start: 'node index.js' };
  const members = {
    a: { scripts },
    api: { scripts },
    backend: { scripts, dependencies: { pg: '*' } },
    checkout: { scripts, dependencies: { express: '*', pg: '*' } },
    frontdoor: { dependencies: { koa: '*' } },
    library: {},
  };
  const files = Object.entries(members).map(([name, manifest]) => ({
    [`${name}/package.json`]: manifest,
    [`${name}/index.js`]: '',
  }));
  const services = findServices(packageWith({ workspaces: ['*'] }, ...files));
  expect(services.map(({ directory }) => path.basename(directory))).toEqual([
    'checkout',
    'backend',
    'api',
    'a',
    'frontdoor',
  ]);
});

it.each([
  [{ main: 'dist/index.js' }, { shared: 'shared/src/index.ts' }],
  [{ main: 'dist/built.js' }, {}],
  [{ exports: { types: './index.d.ts', import: './dist/index.js' } }, { shared: 'shared/src/index.ts' }],
  [{ exports: { './all': { node: { default: './dist/index.js' } } } }, { 'shared/all': 'shared/src/index.ts' }],
  [{}, {}],
])('maps the unbuilt entry points %j of a sibling package to %j', (entries, sources) => {
  const service = packageWith(
    { dependencies: { shared: '*' } },
    { 'shared/package.json': { name: 'shared', ...entries } },
    'shared/src/index.ts',
    'shared/src/built.ts',
    'shared/dist/built.js',
  );
  expect(findUnbuiltSiblings(service, service.directory)).toEqual(sources);
});

it.each([
  ['next', 'src/app/(shop)/api/[id]/route.ts', 'export { GET, PUT };', ['GET /api/[id]', 'PUT /api/[id]']],
  ['next', 'pages/api/orders/index.js', '', ['GET /api/orders']],
  ['next', 'app/page.js', '', []],
  ['@sveltejs/kit', 'src/routes/+server.js', 'export { POST };', ['POST /']],
  ['nuxt', 'server/api/links.post.js', '', ['POST /api/links']],
])('finds the %s routes in %s', (name, file, text, routes) => {
  const service = packageWith({ dependencies: { [name]: '*' } }, { [file]: text });
  expect(listFileRoutes(service, findFramework(service)!)).toEqual(routes);
});

it.each([
  ['remix build', [], ['remix build']],
  ['codegen && remix vite:build', ['vite.config.ts'], ['remix vite:build', 'npm run build']],
])('tries the script `%s` only if it does more than the framework', (build, files, lines) => {
  const service = packageWith({ dependencies: { '@remix-run/dev': '*' }, scripts: { build } }, ...files);
  expect(findBuilds(service, findFramework(service)).map(({ commands }) => joinCommands(service, commands))).toEqual(
    lines,
  );
});

it("runs another package's build command in that package's folder", () => {
  const service = packageWith({});
  const commands = ['my db', ''].map((folder) => ({
    line: 'make',
    directory: path.join(service.directory, folder),
    scripts: [],
  }));
  expect(joinCommands(service, commands)).toBe("(cd 'my db' && make) && make");
});
