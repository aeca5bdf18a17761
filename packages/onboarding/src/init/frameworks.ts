/** Full-stack frameworks that have to be built before their server can start. */
import fs from 'node:fs';
import path from 'node:path';
import { findFiles, type Package } from '../repository/packages.ts';
import { commandsOf } from '../repository/scripts.ts';
import { installedVersion, isAtLeast } from '../repository/versions.ts';

export interface Framework {
  readonly name: string;
  /** The dependency that identifies the framework. */
  readonly package: string;
  /** Returns the framework's own build command. The project's `build` script often does more, such as migrating. */
  readonly buildLine: (owner: Package) => string;
  /** Environment variables that make the build target Node.js. */
  readonly env?: Readonly<Record<string, string>>;
  /** The server's entry file, followed by its arguments. */
  readonly server: readonly [file: string, ...args: string[]];
  /** The name of the template for the entry file, if `init` has to write one. */
  readonly template?: string;
  /** Matches API route files and captures their URL path. */
  readonly routeFile?: RegExp;
}

const FRAMEWORKS: readonly Framework[] = [
  {
    name: 'Next.js',
    package: 'next',
    buildLine: nextBuildLine,
    server: ['sim/start-next.cjs'],
    template: 'start-next.cjs',
    routeFile: /^(?:src\/)?(?:app(.*)\/route|pages(\/api.*?)(?:\/index)?)\.\w+$/,
  },
  {
    name: 'React Router',
    package: '@react-router/dev',
    buildLine: () => 'react-router build --sourcemapServer',
    server: ['node_modules/@react-router/serve/dist/cli.js', 'build/server/index.js'],
  },
  {
    name: 'Remix',
    package: '@remix-run/dev',
    buildLine: ({ directory }) =>
      findFiles(directory, 'vite.config.*').length > 0 ? 'remix vite:build' : 'remix build',
    server: ['node_modules/@remix-run/serve/dist/cli.js', 'build/server/index.js'],
  },
  {
    name: 'SvelteKit',
    package: '@sveltejs/kit',
    buildLine: () => 'svelte-kit sync && vite build --sourcemap',
    server: ['sim/start-sveltekit.mjs'],
    template: 'start-sveltekit.mjs',
    routeFile: /^src\/routes(.*)\/\+server\.\w+$/,
  },
  {
    name: 'Nuxt',
    package: 'nuxt',
    buildLine: () => 'nuxt build',
    env: { NITRO_PRESET: 'node-server' },
    server: ['.output/server/index.mjs'],
    routeFile: /^server(?:(\/api.*?)|\/routes(.*?))(?:\/index)?(?:\.\w+){1,2}$/,
  },
];

export function findFramework({ packages }: Package): Framework | undefined {
  return FRAMEWORKS.find((each) => each.package in packages);
}

/** Builds in `compile` mode where possible. This skips type checks and prerendering, which would need the database. */
function nextBuildLine(owner: Package): string {
  const version = installedVersion(owner, 'next') ?? '16';
  const bundler = commandsOf(owner, 'build').flatMap(({ words }) =>
    words.filter((word) => /^--(?:webpack|turbo(?:pack)?)$/.test(word)),
  );
  const inMode = (mode: string): string => ['next build', ...bundler, '--experimental-build-mode', mode].join(' ');
  if (isAtLeast(version, '15.3')) return `${inMode('compile')} && ${inMode('generate-env')}`;
  if (isAtLeast(version, '14.2')) return inMode('compile');
  return isAtLeast(version, '13.5') ? 'next experimental-compile' : 'next build --no-lint';
}

/** Guesses the API routes, such as `PUT /api/notes/[id]`. Looks for HTTP methods in each file's name and contents. */
export function listFileRoutes({ directory }: Package, { routeFile }: Framework): string[] {
  return findFiles(directory, '**/*.{js,mjs,ts}').flatMap((file) => {
    // A folder in parentheses is a route group, which isn't part of the URL.
    const target = routeFile
      ?.exec(file)
      ?.slice(1)
      .join('')
      .replaceAll(/\/\(.*?\)/g, '');
    if (target === undefined) return [];
    const text = `${path.basename(file).toUpperCase()} ${fs.readFileSync(path.join(directory, file), 'utf8')}`;
    const methods = new Set(text.match(/\b(?:GET|POST|PUT|PATCH|DELETE)\b/g) ?? ['GET']);
    return [...methods].map((method) => `${method} ${target || '/'}`);
  });
}
