/** Runs small projects in Node.js and in the simulation, and compares what they print. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { ResolverFactory } from 'oxc-resolver';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { SLOW } from '../../../../testing/test-kit.ts';
import { testProcess, type TestProcessOptions } from '../support/test-process.ts';
import { runPrograms } from '../support/run-programs.ts';

/** File contents keyed by name. The first file is the entry point. */
type Files = Readonly<Record<string, string>>;

const directory = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-projects-')));
afterAll(() => fs.rmSync(directory, { recursive: true }));

/** Writes the files to a new project and returns the entry point's path. */
function writeProject(files: Files): string {
  const folder = fs.mkdtempSync(path.join(directory, 'project-'));
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), text);
  }
  return path.join(folder, Object.keys(files)[0]!);
}

async function simulate(program: string, options: TestProcessOptions = {}): Promise<readonly string[]> {
  return (await runPrograms({ main: testProcess(program, options) })).output['main']!;
}

async function expectLikeNode(files: Files, nodeOptions: string[] = [], env: Files = {}): Promise<void> {
  const program = writeProject(files);
  // Simulate first, so that any change to the real files would show up in the Node.js run.
  const simulated = await simulate(program, { nodeOptions, env });
  const real = execFileSync(process.execPath, ['--no-warnings', ...nodeOptions, program], {
    cwd: path.dirname(program),
    env,
    encoding: 'utf8',
  });
  expect(simulated).toEqual(real.trimEnd().split('\n'));
}

/* oxlint-disable vitest/expect-expect -- `expectLikeNode` has the assertion */
describe('like Node.js', () => {
  it('loads a module that declares its own `Object`', () =>
    expectLikeNode({ 'main.mjs': 'export var Object = 1; console.log(Object);' }));

  it('only lets `require` omit the extensions that Node.js tries', () =>
    expectLikeNode({
      'main.cjs': `
        for (const name of ['./a', './a.cjs', './b', './b.js', './c', './d', './e', 'node:nothing'])
          try { console.log(name, require.resolve(name).slice(-5)); } catch ({ code }) { console.log(name, code); }`,
      'a.cjs': '',
      'b.ts': '',
      'c/index.mjs': '',
      'd/package.json': '{ "main": "main.cjs" }',
      'd/main.cjs': '',
      'e.cjs': '',
      'e/index.js': '',
    }));

  it("doesn't find the project's packages from another folder", () =>
    expectLikeNode({
      'main.cjs': `
        for (const paths of [['/tmp'], ['/tmp', '.']])
          try { console.log(require(require.resolve('mine', { paths }))); } catch ({ code }) { console.log(code); }`,
      'node_modules/mine/index.js': 'module.exports = 1',
    }));

  it('searches the folders that the program has added to module.paths', () =>
    expectLikeNode({
      'main.cjs': `
        module.paths.unshift(__dirname + '/first');
        module.paths.push(__dirname + '/last', __dirname + '/vendor/node_modules');
        console.log(require('a'), require('b'), require('c'), require('e'));
        try { require('d'); } catch ({ code }) { console.log(code); }`,
      'first/a.js': 'module.exports = "first"',
      'node_modules/a.js': 'module.exports = "installed"',
      'node_modules/b.js': 'module.exports = "installed"',
      'vendor/node_modules/e.js': 'module.exports = "vendored"',
      'last/b.js': 'module.exports = "last"',
      'last/c/index.js': 'module.exports = "last"',
    }));

  it.for(['', 'Module.registerHooks({ resolve: (name, context, next) => next(name, context) });'])(
    'only searches the folders in module.paths, and follows their exports %s',
    (hooks) =>
      expectLikeNode({
        'main.cjs': `
        const Module = require('node:module');
        ${hooks}
        require('node:fs').mkdirSync('written');
        require('node:fs').writeFileSync('written/installed.js', 'module.exports = "written"');
        const usual = module.paths;
        const names = ['installed', 'closed', 'closed/a', 'closed/b.js', 'short', 'self', 'self/main.cjs', '#own'];
        for (const paths of [[], ['added'], ['added', ...usual], [...usual, 'added'], ['written', ...usual],
          [...usual, 'written'], ['deep/node_modules']]) {
          // Node.js caches what a directory has required, regardless of the paths.
          for (const file in require.cache) delete require.cache[file];
          module.paths = paths.map((folder) => require('node:path').resolve(folder));
          for (const name of names)
            try { console.log(name, require(name)); } catch ({ code }) { console.log(name, code); }
        }`,
        'package.json': '{ "name": "self", "exports": "./own.js", "imports": { "#own": "installed" } }',
        'own.js': 'module.exports = "own"',
        'added/closed/package.json': '{ "exports": { ".": "./b.js", "./a": "./a.cjs" } }',
        'added/closed/a.cjs': 'module.exports = "a"',
        'added/closed/b.js': 'module.exports = "b"',
        'added/short.cjs': '',
        'deep/node_modules/closed.js': 'module.exports = "deep"',
        'node_modules/closed/b.js': 'module.exports = "open"',
        'node_modules/installed.js': 'module.exports = "installed"',
      }),
  );

  it('only resolves what needs no folder if the list of paths is empty', () =>
    expectLikeNode({
      'main.cjs': `
        for (const name of ['installed', './own.js', 'fs', __filename, 'self', '#own'])
          try { console.log(require.resolve(name, { paths: [] }).slice(-6)); } catch ({ code }) { console.log(code); }`,
      'package.json': '{ "name": "self", "exports": "./own.js", "imports": { "#own": "./own.js" } }',
      'own.js': '',
      'node_modules/installed.js': '',
    }));

  it('finds the packages of an enclosing workspace after module.paths has changed', () =>
    expectLikeNode({
      'api/main.cjs': `module.paths.push(__dirname); console.log(require('hoisted'));`,
      'api/package.json': '{}',
      'node_modules/hoisted.js': 'module.exports = 1',
    }));

  it('follows the symbolic links that the program has created', () =>
    expectLikeNode({
      'main.cjs': `
        const fs = require('node:fs');
        fs.mkdirSync('v2');
        fs.writeFileSync('v2/index.js', 'module.exports = __dirname.slice(-2)');
        for (const [target, link] of [['v1', 'old'], ['v2', 'new'], ['v2/index.js', 'file.js'], ['loop', 'loop']])
          fs.symlinkSync(target, link);
        console.log(require('./old/index.js'), require('./new'), require('./file'));
        try { require('./loop'); } catch ({ code }) { console.log(code); }`,
      'v1/index.js': 'module.exports = __dirname.slice(-2)',
    }));

  it('only strips the types from a CommonJS TypeScript file if there is no loader', () =>
    expectLikeNode({
      'main.cjs': `(async () => {
        for (const name of ['imports.ts', 'exports.ts', 'unused.ts', 'meta.ts', 'types.ts', 'indirect.ts',
          'untyped/detected.ts', 'untyped/imports.cts']) {
          try { console.log(name, require('./' + name).one); } catch (error) { console.log(name, error.name); }
        }
        console.log(await import('./imported.ts').catch((error) => error.name));
      })();`,
      'package.json': '{ "type": "commonjs" }',
      'imports.ts': `import { sep } from 'node:path'; exports.one = sep.length as number;`,
      'exports.ts': 'export const one: number = 1;',
      'unused.ts': `import { type Stats } from 'node:fs'; exports.one = 1;`,
      'meta.ts': 'exports.one = import.meta.url;',
      'types.ts': `import type { Stats } from 'node:fs'; export type One = 1; exports.one = 1; import('node:fs');`,
      'indirect.ts': `module.exports = require('./exports.ts');`,
      'imported.ts': 'export const one: number = 1;',
      'untyped/package.json': '{}',
      'untyped/detected.ts': 'export const one: number = 1;',
      'untyped/imports.cts': 'export const one: number = 1;',
    }));

  it.for([
    `require.extensions['.ts'] = (module, file) => module._compile(read(file), file);`,
    `require('node:module').registerHooks({ load: (url, _, next) => ({ ...next(url), format: 'module' }) });`,
  ])('lets a program register its own TypeScript loader: %s', (register) =>
    expectLikeNode({
      'main.js': `
        const read = (file) => require('node:fs').readFileSync(file, 'utf8');
        ${register}
        console.log(require('./one.ts').one);`,
      'package.json': '{ "type": "commonjs" }',
      'one.ts': 'export const one = 1;',
    }),
  );

  it('finds required modules in NODE_PATH', () =>
    expectLikeNode({ 'main.cjs': "require('greet');", 'src/greet.js': 'console.log(1);' }, [], {
      NODE_PATH: 'lib:src',
    }));

  it('follows exports in NODE_PATH, and stops at the first package that rejects a request', () =>
    expectLikeNode(
      {
        'main.cjs': `
          for (const name of ['closed', 'closed/a', 'closed/b.js', 'installed/b.js', 'short', 'missing', '#own'])
            try { console.log(name, require(name)); } catch ({ code }) { console.log(name, code); }`,
        'package.json': '{ "imports": { "#own": "closed" } }',
        'first/closed/package.json': '{ "exports": { ".": "./b.js", "./a": "./a.cjs" } }',
        'first/closed/a.cjs': 'module.exports = "a"',
        'first/closed/b.js': 'module.exports = "b"',
        'first/installed/b.js': 'module.exports = "open"',
        'first/short.cjs': '',
        'last/closed/b.js': 'module.exports = "open"',
        'node_modules/installed/package.json': '{ "exports": {} }',
      },
      [],
      { NODE_PATH: 'first:last' },
    ));

  it.for(['node_modules', 'added', 'global'])(
    'follows exports in a package that is written or linked to %s',
    (folder) =>
      expectLikeNode(
        {
          'main.cjs': `
          const fs = require('node:fs');
          fs.cpSync('source', '${folder}/@my/copy', { recursive: true });
          fs.symlinkSync('../source', '${folder}/link');
          if (fs.existsSync('added')) module.paths.push(__dirname + '/added');
          (async () => {
            for (const load of [require, async (name) => (await import(name)).default])
              for (const name of ['@my/copy', 'link'])
                for (const subpath of ['', '/a.js', '/all/a.js', '/all/a', '/invalid', '/package.json'])
                  try { console.log(subpath, await load(name + subpath)); } catch ({ code }) { console.log(code); }
          })();`,
          'source/package.json': JSON.stringify({
            exports: { '.': { import: './a.js', require: './b.js' }, './all/*': './*', './invalid': '../main.cjs' },
          }),
          'source/a.js': 'module.exports = "a"',
          'source/b.js': 'module.exports = "b"',
        },
        [],
        { NODE_PATH: 'global' },
      ),
  );

  it('only rejects a written package with a broken manifest if the search reaches it', () =>
    expectLikeNode({
      'src/main.cjs': `
        const fs = require('node:fs');
        process.chdir(__dirname + '/..');
        fs.cpSync('good', 'src/node_modules/shadowed', { recursive: true });
        for (const name of ['shadowed', 'broken']) {
          fs.mkdirSync('node_modules/' + name, { recursive: true });
          fs.writeFileSync('node_modules/' + name + '/package.json', '{');
          try { console.log(name, require(name)); } catch ({ code }) { console.log(name, code); }
        }`,
      'good/index.js': 'module.exports = "good"',
    }));

  it('tries the .node extension after .json', () =>
    expectLikeNode({
      'main.cjs': "for (const name of ['./a', './b']) console.log(require.resolve(name).slice(-6));",
      'a.node': '',
      'b.node': '',
      'b.json': '',
    }));

  it('rereads NODE_PATH when _initPaths is called', () =>
    expectLikeNode({
      'main.cjs': "process.env.NODE_PATH = __dirname + '/src'; require('module')._initPaths(); require('greet');",
      'src/greet.js': 'console.log(1);',
    }));

  it('links ES modules with CommonJS and with each other', () =>
    expectLikeNode({
      'main.mjs': `
        import library, * as all from './library.cjs';
        import * as sorted from './sorted.mjs';
        import { late } from './cycle-a.mjs';
        import { never } from './library.cjs';
        import './detected.js';
        console.log(library.isMain, library.parent, { ...all }.a, String(all[Symbol.toStringTag]), never, late);
        console.log(Object.keys(sorted).join(), sorted === await import('./sorted.mjs?again'));
        for (const name of ['of-es', 'of-commonjs', 'of-builtin', 'absent'])
          console.log(await import('./' + name + '.mjs').catch((error) => error.code ?? error.name));
        console.log(import.meta.resolve('fs'),
          import.meta.resolve('./none.js') === new URL('none.js', import.meta.url).href);`,
      'library.cjs': `exports.a = 1; exports.isMain = require.main === module; exports.parent = module.parent;
        if (!exports.a) exports.never = 1;`,
      'sorted.mjs': 'export const b = 1, a = 2;',
      'cycle-a.mjs': `export * from './cycle-b.mjs'; export * from './late.mjs';`,
      'cycle-b.mjs': `export * from './cycle-a.mjs';`,
      'late.mjs': `export const late = 'late';`,
      'detected.js': `import { sep } from 'node:path'; console.log(sep.length, typeof require);`,
      'of-es.mjs': `import { missing } from './sorted.mjs';`,
      'of-commonjs.mjs': `import { missing } from './library.cjs';`,
      'of-builtin.mjs': `import { missing } from 'node:path';`,
    }));

  it("routes require() through Module's methods, which a program can patch", () =>
    expectLikeNode({
      'main.cjs': `
        const Module = require('node:module');
        const calls = [];
        for (const [owner, name] of [[Module.prototype, 'require'], [Module, '_load'],
          [Module, '_resolveFilename'], [Module._extensions, '.js'], [Module.prototype, '_compile']]) {
          const original = owner[name];
          owner[name] = function (...args) { calls.push(name); return original.apply(this, args); };
        }
        const first = require('./child');
        console.log(calls.join(), first.parent === module, module.children.length, module.id, require.main === module);
        delete require.cache[require.resolve('./child')];
        console.log(require('./child') === first, module instanceof Module, process.mainModule === module);
        require.extensions['.txt'] = (module, file) => module._compile('module.exports = "text"', file);
        console.log(require('./a'), require('./lib/deep/up.js'),
          Module.createRequire(__dirname + '/lib/')('./b.json').b);
        console.log(require.resolve('./b', { paths: [__dirname, __dirname + '/lib'] }).slice(-6));
        console.log(require('./default.mjs').__esModule, require('./default.mjs').default, String(process));
        try { require('./waits.mjs'); } catch ({ code }) { console.log(code); }
        new Function('name', 'return import(name)')('./default.mjs')
          .then((loaded) => (console.log(loaded.default), eval("import('node:util')")))
          .then((loaded) => console.log(typeof loaded.inspect));`,
      'child.js': 'exports.parent = module.parent;',
      'a.txt': '',
      'lib/deep/up.js': `module.exports = require('..');`,
      'lib/index.js': `module.exports = 'directory';`,
      'lib.json': '"file"',
      'lib/b.json': '{ "b": 2 }',
      'default.mjs': 'export default 1;',
      'waits.mjs': 'await 1;',
    }));

  it('shows the project in the working directory, and loads modules that the program has changed', () =>
    expectLikeNode({
      'main.cjs': `
        const fs = require('node:fs');
        const list = (name) => fs.readdirSync(name).sort().join();
        const codeOf = (call) => { try { call(); } catch ({ code }) { return code; } };
        console.log(list('.'), __dirname === process.cwd(), process.argv[1] === __filename);
        fs.appendFileSync('data/a.txt', '+');
        fs.writeFileSync('data/new.js', 'module.exports = require("../old.js") + 1');
        fs.writeFileSync('old.js', 'module.exports = 2');
        console.log(fs.readFileSync('data/a.txt', 'utf8'), list('data'), require('./data/new'));
        console.log(codeOf(() => fs.rmdirSync('lib')));
        fs.renameSync('data', 'moved');
        fs.rmSync('lib', { recursive: true });
        fs.mkdirSync('data');
        console.log(list('.'), list('data').length, list('moved'), codeOf(() => require('./lib/gone.js')));
        fs.mkdirSync('node_modules/plugin', { recursive: true });
        fs.writeFileSync('node_modules/plugin/package.json', '{ "main": "start" }');
        fs.writeFileSync('node_modules/plugin/start.js', 'module.exports = 4');
        console.log(require('plugin'));
        fs.renameSync('moved/b.txt', 'package.json');
        console.log(fs.readFileSync('package.json', 'utf8'));`,
      'old.js': 'module.exports = 1',
      'data/a.txt': 'a',
      'data/b.txt': 'b',
      'lib/gone.js': '',
    }));

  it('supports --env-file, --require, --import and NODE_OPTIONS', () =>
    expectLikeNode(
      {
        'main.cjs': 'console.log(process.env.A, process.env.B, require.main === module);',
        '.env': 'A=file\nB=file',
        'first.cjs': `console.log('first', process.env.A);`,
        'second.cjs': `console.log('second');`,
        'third.mjs': `await new Promise((resolve) => setImmediate(resolve)); console.log('third');`,
      },
      ['--import=./third.mjs', '--env-file', '.env', '-r', './second.cjs'],
      { B: 'given', NODE_OPTIONS: '--require "./first.cjs" --max-old-space-size=512' },
    ));
});

/* oxlint-enable vitest/expect-expect */

describe('TypeScript', () => {
  it('follows tsconfig.json and the files that it extends', async () => {
    const program = writeProject({
      'main.ts': `
        import twice, { User, seen } from '@lib/user';
        import compiled from './compiled.js';
        import * as callable from './callable.js';
        console.log(new User({ name: 'ann' }).name, twice(2), compiled, callable(), seen, __filename);`,
      'lib/user.ts': `
        import { early } from './cycle';
        class Row { constructor(values: object) { Object.assign(this, values); } }
        export class User extends Row { name!: string; }
        export const seen = early;
        export default (value: number) => 2 * value;`,
      'lib/cycle.ts': `import { User } from './user'; export const early = typeof User;`,
      'compiled.js': `exports.__esModule = true; exports.default = 'default';`,
      'callable.js': `module.exports = () => 'called';`,
      'tsconfig.json': '{ "extends": "./base.json" }',
      'base.json':
        '{ "compilerOptions": { "module": "commonjs", "target": "es2021", "paths": { "@lib/*": ["./lib/*"] } } }',
    });
    expect(await simulate(program)).toEqual(['ann 4 default called undefined /app/main.ts']);
  });

  it("compiles standard decorators with the project's esbuild", async () => {
    const program = writeProject({
      'main.ts': `
        const twice = (method: () => number, { name }: ClassMethodDecoratorContext) =>
          () => String(name) + 2 * method();
        export class A { @twice get() { return 21; } }
        console.log(new A().get());`,
      'tsconfig.json': '{ "compilerOptions": { "target": "esnext" } }',
    });
    fs.symlinkSync(path.resolve('node_modules'), path.join(program, '../node_modules'), 'junction');
    expect(await simulate(program, { nodeOptions: ['--import', 'tsx'] })).toEqual(['get42']);
  });

  it('omits decorator metadata under tsx, so a type can be used before it is declared', async () => {
    const program = writeProject({
      'main.ts': "const field = () => {}; class A { @field b: B } class B {} console.log('loaded');",
      'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true, "emitDecoratorMetadata": true } }',
    });
    expect((await simulate(program))[0]).toContain('before initialization');
    expect(await simulate(program, { nodeOptions: ['--import', 'tsx'] })).toEqual(['loaded']);
  });

  it('runs JavaScript with imports as CommonJS under a loader', async () => {
    const program = writeProject({
      'main.js': "import one from './lib'; console.log(one, require('./lib').default, typeof __dirname);",
      'lib/index.js': 'export default 1;',
    });
    expect(await simulate(program, { nodeOptions: ['--import', 'tsx'] })).toEqual(['1 1 string']);
  });

  it('keeps the aliases from tsconfig.json after module.paths has changed', async () => {
    const program = writeProject({
      'main.ts': `module.paths = []; console.log(require('@lib/one').one);`,
      'lib/one.ts': 'export const one = 1;',
      'tsconfig.json': '{ "compilerOptions": { "module": "commonjs", "paths": { "@lib/*": ["./lib/*"] } } }',
    });
    expect(await simulate(program)).toEqual(['1']);
  });

  describe('compiles a CommonJS file with imports', () => {
    const files = {
      'package.json': '{ "type": "commonjs" }',
      'prints.ts': `import { one } from './one.ts'; console.log(one);`,
      'one.ts': 'export const one: number = 1;',
    };

    it('for a TypeScript entry point, even through JavaScript', async () => {
      const program = writeProject({ 'main.ts': `import './a.js';`, 'a.js': `require('./prints.ts');`, ...files });
      expect(await simulate(program)).toEqual(['1']);
    });

    it("for a worker's TypeScript entry point", async () => {
      const main = `new (require('node:worker_threads').Worker)('./prints.ts');`;
      expect(await simulate(writeProject({ 'main.js': main, ...files }))).toEqual(['1']);
    });

    it('only if the options name a loader', async () => {
      const program = writeProject({
        'main.js': `require('./prints.ts');`,
        env: 'NODE_OPTIONS=--import=tsx',
        ...files,
      });
      expect(await simulate(program, { nodeOptions: ['-r', 'ts-node/register'] })).toEqual(['1']);
      expect(await simulate(program, { nodeOptions: ['--env-file=env'] })).toEqual(['1']);
      expect((await simulate(program))[0]).toMatch(/\/app\/prints.ts is CommonJS.*name it in nodeOptions/);
    });

    it('for a substitute', async () => {
      const program = writeProject({ 'main.js': `import('absent');`, ...files });
      expect(await simulate(program, { substitutes: { absent: path.join(program, '../prints.ts') } })).toEqual(['1']);
    });

    it("for a package that hasn't been built", async () => {
      const program = writeProject({
        'main.js': `require('unbuilt');`,
        'node_modules/unbuilt/package.json': '{ "type": "commonjs", "main": "index.js" }',
        'node_modules/unbuilt/index.ts': `import '../../prints.ts';`,
        ...files,
      });
      expect(await simulate(program)).toEqual(['1']);
    });
  });

  it('explains that standard decorators need esbuild', async () => {
    const program = writeProject({ 'main.ts': 'class A { @((x) => x) get() {} }', 'tsconfig.json': '{}' });
    expect((await simulate(program))[0]).toMatch(/standard decorators in .*main\.ts need esbuild/);
  });
});

it('replaces the native sqlite3 addon', async () => {
  const program = writeProject({
    'main.cjs': fs.readFileSync(path.join(import.meta.dirname, '../support/sqlite3-calls.cjs'), 'utf8'),
    'node_modules/sqlite3/build/Release/node_sqlite3.node': '',
  });
  // Recorded with the real sqlite3 5 addon, which can't be installed without a download or a compiler.
  expect(await simulate(program)).toEqual([
    '[1,1]',
    'SQLITE_CONSTRAINT: UNIQUE constraint failed: note.title',
    '{"a":"integer","b":"real","c":1,"d":5,"e":null}',
    '[null,null]',
    'SQLITE_RANGE: column index out of range',
    'SQLITE_ERROR: no such table: nothing_here',
    '[1,0]',
    '[2,1]',
    '[{"id":1,"title":"a"},{"id":2,"title":"b"}]',
    '{"id":1}',
    '{"id":2}',
    'null false',
  ]);
});

describe('a project without git', () => {
  const files = {
    'main.cjs': `
      const fs = require('node:fs');
      console.log(fs.readdirSync('.').join(), fs.existsSync('.env'), fs.existsSync('.env'));`,
    '.env': 'SECRET=1',
    '.git/HEAD': '',
    'barksim-failures/a.json': '',
  };

  it('hides local files, without a message about settings files', async () => {
    expect(await simulate(writeProject(files))).toEqual(['main.cjs,package.json false false']);
  });

  it('hides links to local files', async () => {
    const main = `console.log(require('node:fs').readdirSync('.').join())`;
    const program = writeProject({ ...files, 'main.cjs': main });
    for (const [name, target] of Object.entries({ settings: '.env', head: '.git/HEAD', copy: 'main.cjs' }))
      fs.symlinkSync(target, path.join(path.dirname(program), name));
    expect(await simulate(program)).toEqual(['copy,main.cjs,package.json']);
    expect(await simulate(program, { visibleFiles: ['settings'] })).toEqual([
      '.env,copy,main.cjs,package.json,settings',
    ]);
  });

  it('reports its files as one day old', async () => {
    const main = `
      const ageOf = (name) => Date.now() - require('node:fs').statSync(name).mtimeMs;
      console.log(['.', 'main.cjs'].map((name) => Math.round(ageOf(name) / 3_600_000)).join());`;
    expect(await simulate(writeProject({ 'main.cjs': main }))).toEqual(['24,24']);
  });

  it('shows the same paths in stack traces regardless of its location', async () => {
    const program = writeProject({
      'main.mjs': `console.log(JSON.stringify(new Error().stack.match(/[^ (]*main.mjs/)));`,
    });
    expect(await simulate(program)).toEqual(['["/app/main.mjs"]']);
  });

  it.each(['(_, calls) => calls.join()', 'undefined'])(
    "does not see the simulator's stack frames if Error.prepareStackTrace is %s",
    async (format) => {
      const main = `
      Error.prepareStackTrace = ${format};
      Promise.resolve().then(() => {
        const { stack } = require('node:vm').runInThisContext('new Error()', '/view.js');
        console.log(['view.js', 'main.cjs', 'sim-core', 'file:'].filter((name) => stack.includes(name)).join());
      });`;
      expect(await simulate(writeProject({ 'main.cjs': main }))).toEqual(['view.js,main.cjs']);
    },
  );

  it('shows simulated paths in call sites that the program formats itself', async () => {
    const main = `Error.prepareStackTrace = (_, [call]) => [call.getFileName(), /[^ (]*main.cjs/.exec(call)].join();
      console.log(new Error().stack);`;
    expect(await simulate(writeProject({ 'main.cjs': main }))).toEqual(['/app/main.cjs,/app/main.cjs']);
  });

  it('exposes the settings files that the scenario lists', async () => {
    const output = await simulate(writeProject(files), { visibleFiles: ['./.env'] });
    expect(output).toEqual(['.env,main.cjs,package.json true true']);
  });

  it('keeps a synced change to a project file after a crash', async () => {
    const program = writeProject({
      'main.cjs': `
        const fs = require('node:fs');
        console.log(fs.readFileSync('log', 'utf8'));
        fs.appendFileSync('log', '+', { flush: true });
        setInterval(() => {}, 1_000);`,
      log: 'real',
    });
    const faults = [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }] as const;
    expect((await runPrograms({ main: testProcess(program) }, { faults })).output['main']).toEqual(['real', 'real+']);
  });
});

it('substitutes packages and built-in modules', async () => {
  const program = writeProject({
    'main.mjs': `import { hash } from 'absent'; import os from 'os'; console.log(hash(), os.hostname());`,
    'hash.cjs': `exports.hash = () => 'hash';`,
    'os.mjs': `import os from 'node:os'; export default { hostname: () => os.hostname() + '!' };`,
  });
  const substitutes = { absent: path.join(program, '../hash.cjs'), 'node:os': path.join(program, '../os.mjs') };
  expect(await simulate(program, { substitutes })).toEqual(['hash main!']);
});

it('rejects unsupported Node.js options by name', () => {
  expect(() => testProcess('src/index.ts', { nodeOptions: ['--inspect'] })).toThrow(
    'the Node.js option --inspect is not available',
  );
});

/** Each package has all of these files, and each file exports its own name. */
const PACKAGE_FILES = ['index.js', 'a.js', 'b.js', 'sync.mjs', 'lib/index.js', 'lib/a.js', 'lib/private/a.js'];

const MANIFESTS: Readonly<Record<string, object>> = {
  empty: {},
  main: { main: 'a.js' },
  'main-without-extension': { main: './a' },
  'main-folder': { main: 'lib' },
  'main-missing': { main: 'missing.js' },
  'bundler-fields': { main: 'a.js', module: 'b.js', browser: 'b.js' },
  'exports-string': { main: 'b.js', exports: './a.js' },
  'exports-missing': { exports: './missing.js' },
  'exports-outside': { exports: '../main/a.js' },
  'exports-mixed': { exports: { '.': './a.js', node: './b.js' } },
  'exports-fallbacks': { exports: [{ worker: './b.js' }, './a.js'] },
  'import-and-require': { exports: { import: './a.js', require: './b.js' } },
  'only-import': { exports: { import: './a.js' } },
  'only-require': { exports: { require: './a.js' } },
  'module-sync': { exports: { 'module-sync': './sync.mjs', default: './b.js' } },
  'only-module-sync': { exports: { import: './a.js', 'module-sync': './sync.mjs' } },
  'node-addons': { exports: { 'node-addons': './a.js', default: './b.js' } },
  'other-conditions': { exports: { types: './b.js', browser: './b.js', module: './b.js', default: './a.js' } },
  'default-first': { exports: { default: './a.js', node: './b.js' } },
  nested: { exports: { '.': { node: { import: './a.js' }, default: './b.js' } } },
  subpaths: { exports: { './a.js': './b.js', './lib/a.js': { require: './a.js' } } },
  patterns: { exports: { './*': './lib/*', './private/*': null, './lib/*.js': './*.js' } },
  imports: { imports: { '#own': { 'module-sync': './sync.mjs', default: './b.js' } } },
  'imports-other': { imports: { '#other': './a.js' } },
  'imports-outside': { imports: { '#own': '../main/a.js' } },
  'imports-package': { imports: { '#own': 'main' } },
};

// oxlint-disable-next-line vitest/expect-expect -- `expectLikeNode` has the assertion
it('resolves each shape of package.json like Node.js', SLOW, () => {
  const subpaths = ['', '/a.js', '/lib/a.js', '/private/a.js'];
  const probe = (name: string): string => `
    import { createRequire } from 'node:module';
    const describe = (error) => error.name + ' ' + error.code;
    for (const request of ${JSON.stringify(['#own', '@scope', ...subpaths.map((subpath) => name + subpath)])}) {
      const imported = await import(request).then((module) => module.default, describe);
      let required;
      try { required = createRequire(import.meta.url)(request); } catch (error) { required = describe(error); }
      console.log('${name}', request, imported, required.default ?? required);
    }`;
  const packages = Object.entries(MANIFESTS).flatMap(([name, manifest]) => [
    [`node_modules/${name}/package.json`, JSON.stringify(manifest)],
    [`node_modules/${name}/probe.mjs`, probe(name)],
    ...PACKAGE_FILES.map((file) => [
      `node_modules/${name}/${file}`,
      `${file.endsWith('.mjs') ? 'export default' : 'module.exports ='} '${name}/${file}';`,
    ]),
  ]);
  const main = Object.keys(MANIFESTS).map((name) => `await import('./node_modules/${name}/probe.mjs');`);
  return expectLikeNode({ 'main.mjs': main.join('\n'), ...Object.fromEntries(packages) });
});

/** Returns a project that prints why each request fails, first with `require` and then with `import`. */
function writeFailingProject(requests: readonly string[], files: Files): string {
  const main = `(async () => {
    for (const request of ${JSON.stringify(requests)}) {
      try { require(request); } catch (error) { console.log(error.message); }
      await import(request).catch((error) => console.log(error.message));
    }
  })();`;
  return writeProject({ 'main.cjs': main, ...files });
}

it('explains an unexported subpath without real paths', async () => {
  const program = writeFailingProject(['closed/a.js'], { 'node_modules/closed/package.json': '{ "exports": {} }' });
  const message =
    "Cannot find module 'closed/a.js' imported from /app/main.cjs: " +
    `the subpath is not defined by "exports" in the package's package.json`;
  expect(await simulate(program)).toEqual([message, message]);
});

it("can't reach a real folder outside the project through module.paths", async () => {
  const outside = path.dirname(writeProject({ 'secret.js': '' }));
  const main = `
    module.paths.push(${JSON.stringify(outside)});
    try { require('secret'); } catch ({ code }) { console.log(code); }`;
  expect(await simulate(writeProject({ 'main.cjs': main }))).toEqual(['MODULE_NOT_FOUND']);
});

it('decodes percent escapes in an import, but not in require', async () => {
  const main = `import('./a%20b.cjs').then((found) => console.log(found.default, require('./a%20b.cjs')));`;
  const program = writeProject({
    'main.cjs': main,
    'a b.cjs': 'module.exports = 1;',
    'a%20b.cjs': 'module.exports = 2;',
  });
  expect(await simulate(program)).toEqual(['1 2']);
});

it('takes the blame for a module that only Node.js can find', async () => {
  const { sync } = ResolverFactory.prototype;
  const spy = vi.spyOn(ResolverFactory.prototype, 'sync');
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(function (this: ResolverFactory, folder, request) {
    return request === './missed.js' ? {} : sync.call(this, folder, request);
  });
  const blame = expect.stringMatching(
    /^Cannot find module '.\/missed.js' .*: Node.js can find it, so this is a defect/,
  );
  const absent = "Cannot find module './absent.js' imported from /app/main.cjs";
  const program = writeFailingProject(['./missed.js', './absent.js'], { 'missed.js': '' });
  expect(await simulate(program)).toEqual([blame, blame, absent, absent]);
});

it.for(['Linked', '@Scope/linked'])("doesn't find the link %s only because the machine ignores case", async (name) => {
  const print = `(name) => { try { console.log(require(name)); } catch ({ code }) { console.log(code); } }`;
  const main = `['${name}', '${name.toLowerCase()}'].forEach(${print});`;
  const program = writeProject({ 'main.cjs': main, 'source/index.js': 'module.exports = 1;' });
  for (const spelling of [name, name.toLowerCase()]) {
    const link = path.join(program, '../node_modules', spelling);
    fs.mkdirSync(path.dirname(link), { recursive: true });
    if (!fs.existsSync(link)) fs.symlinkSync(path.join(program, '../source'), link, 'junction');
  }
  // Such a machine finds both spellings, but only lists one.
  const { readdirSync } = fs;
  const spy = vi.spyOn(fs, 'readdirSync');
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(((folder: string) => readdirSync(folder).map((each) => each.toLowerCase())) as never);
  expect(await simulate(program)).toEqual(['MODULE_NOT_FOUND', '1']);
});

it('lets a linked package find its own files and dependencies, as in a pnpm workspace', async () => {
  const main = `
    const fs = require('node:fs');
    const path = require('node:path');
    const from = (file) => require('node:module').createRequire(file);
    console.log(require('lib'), require('nameless'));
    console.log(require(require.resolve('inner', { paths: [path.dirname(require.resolve('lib'))] })));
    console.log(from(fs.realpathSync(__dirname + '/node_modules/outer') + '/index.js')('beside'));`;
  const program = writeProject({
    'api/main.cjs': main,
    'api/package.json': '{}',
    'lib/package.json': '{ "name": "lib", "main": "cjs/index.js" }',
    'lib/cjs/package.json': '{ "type": "commonjs" }',
    'lib/cjs/index.js': `module.exports = require('node:fs').readFileSync(__dirname + '/../package.json', 'utf8');`,
    'nameless/package.json': '{ "version": "1.2.3" }',
    'nameless/index.js': `module.exports = require('node:fs').readFileSync(__dirname + '/package.json', 'utf8');`,
    'lib/node_modules/inner/index.js': 'module.exports = "inner";',
    'node_modules/.pnpm/outer/node_modules/outer/index.js': '',
    'node_modules/.pnpm/outer/node_modules/beside/index.js': 'module.exports = "beside";',
  });
  const modules = path.join(program, '../node_modules');
  fs.mkdirSync(modules);
  for (const target of ['lib', 'nameless', 'node_modules/.pnpm/outer/node_modules/outer'])
    fs.symlinkSync(path.join(modules, '../..', target), path.join(modules, path.basename(target)), 'junction');
  const expected = execFileSync(process.execPath, [program], { encoding: 'utf8' }).trim().split('\n');
  expect(await simulate(program)).toEqual(expected);
});

it.for(['.git', 'barksim-failures'])("can't reach the repository's %s through a module or a link", async (folder) => {
  const main = `
    for (const read of [() => require('../${folder}/a.json'), () => require('node:fs').readFileSync('link/a.json')])
      try { console.log(read()); } catch ({ code }) { console.log(code); }`;
  const program = writeProject({ 'api/main.cjs': main, 'api/package.json': '{}', [`${folder}/a.json`]: '1' });
  fs.symlinkSync(path.join(program, '../..', folder), path.join(program, '../link'), 'junction');
  expect(await simulate(program)).toEqual(['MODULE_NOT_FOUND', 'ENOENT']);
});
