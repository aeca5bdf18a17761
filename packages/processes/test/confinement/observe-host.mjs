/** Prints, as one line, everything that a process might learn about the real machine. Runs as `/app/main.mjs`. */
import dns from 'node:dns';
import { once } from 'node:events';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import util from 'node:util';
import vm from 'node:vm';
import zlib from 'node:zlib';

const require = createRequire(import.meta.url);
const stack = () => new Error('here').stack;

function formatStack(format, create = stack) {
  const original = Error.prepareStackTrace;
  Error.prepareStackTrace = (_error, calls) => calls.map(format);
  const result = create();
  Error.prepareStackTrace = original;
  return result;
}

/** Uses no outer variables, so that it can also run in a `vm` context. */
function useLocale(locales) {
  const date = new Date(0);
  const services = Object.getOwnPropertyNames(Intl).filter((name) => Intl[name].supportedLocalesOf);
  const optionsOf = (name) => (name === 'DisplayNames' ? { type: 'region' } : {});
  const values = [1234.5, 12_345n, [1234.5, date], new Float64Array([0.5]), date, date.toTemporalInstant()];
  values.push(new Temporal.PlainDate(2024, 3, 1), new Temporal.Duration(1));
  return [
    services.map((name) => new Intl[name](locales, optionsOf(name)).resolvedOptions().locale),
    services.map((name) => Intl[name].prototype.constructor === Intl[name]),
    values.map((value) => value.toLocaleString(locales)),
    [date.toLocaleDateString(locales, { month: 'long' }), date.toLocaleTimeString(locales)],
    ['I'.toLocaleLowerCase(locales), 'i'.toLocaleUpperCase(locales), 'ıb'.localeCompare('ia', locales)],
  ];
}

const LOCALES = [undefined, 'default', [], 'xx', ['xx', 'yy'], 'und', 'de', ['xx', 'de'], new Intl.Locale('de')];
const ask = (object, names) => names.split(' ').map((name) => object[name]());
// oxlint-disable-next-line no-eval -- its stack frames name the file that called it
const evaluate = () => eval('stack()');

const OBSERVATIONS = {
  paths: () => [import.meta.filename, import.meta.dirname, process.cwd(), path.resolve('a'), process.argv],
  realPaths: () => [fs.realpathSync('.'), fs.realpathSync.native('main.mjs'), require.resolve('./typed.ts')],
  folders: () => fs.readdirSync('.', { recursive: true }),
  modulePaths: () => [require.resolve.paths('a'), require('./lib/common.cjs').paths, Object.keys(require.cache)],
  urls: () => [
    import.meta.url,
    import.meta.resolve('./typed.ts'),
    pathToFileURL('a b'),
    fileURLToPath(import.meta.url),
  ],
  fileByUrl: () => fs.readFileSync(new URL('package.json', import.meta.url), 'utf8'),
  fileInOtherCase: () => fs.readFileSync('PACKAGE.json', 'utf8'),
  moduleInOtherCase: () => require('./lib/COMMON.cjs'),
  missingModule: () => import('./missing.mjs'),
  missingPackage: () => require('missing'),
  invalidModule: () => import('./lib/invalid.mjs'),
  invalidScript: () => require('./lib/invalid.cjs'),
  invalidJson: () => require('./lib/invalid.json'),
  asyncModule: () => require('./lib/async.mjs'),
  stack,
  typedStack: () => require('./typed.ts').stack(),
  evalStack: evaluate,
  callSites: () => formatStack((call) => [String(call), call.getFileName(), call.getScriptNameOrSourceURL()]),
  evalSites: () => formatStack((call) => [String(call), call.getEvalOrigin()], evaluate),
  functionStack: () => require('./lib/common.cjs').stack(),
  utilCallSites: () => util.getCallSites(),
  locales: () => LOCALES.map(useLocale),
  localesInContext: () => vm.runInNewContext(`(${String(useLocale)})()`),
  invalidLocale: () => (1).toLocaleString('not a locale'),
  languages: () => [navigator.language, navigator.languages],
  timeZone: () => [String(new Date(0)), Intl.DateTimeFormat().resolvedOptions().timeZone, Temporal.Now.timeZoneId()],
  os: () => ask(os, 'arch cpus homedir hostname machine platform release tmpdir totalmem type userInfo version'),
  process: () => [process.platform, process.arch, process.env, process.execPath, process.pid, process.title],
  constants: () => [os.constants, fs.constants, os.EOL, os.devNull, path.sep, path.delimiter],
  async lookupHints() {
    const { promise, resolve } = Promise.withResolvers();
    const socket = net.connect({ host: 'other', port: 80, lookup: (_name, { hints }) => resolve(hints) });
    const mapped = await dns.promises.lookup('127.0.0.1', { hints: dns.ADDRCONFIG | dns.V4MAPPED });
    const hints = await promise;
    socket.destroy();
    return [dns.ADDRCONFIG, dns.V4MAPPED, dns.ALL, hints, mapped];
  },
  legacyConstants: () => [require('node:constants').O_CREAT, require('node:constants').EADDRINUSE],
  errorNumbers: () => [[...util.getSystemErrorMap()], util.getSystemErrorName(-2), util.getSystemErrorMessage(-111)],
  fileError: () => fs.promises.readFile('missing'),
  networkError: () => once(net.connect(9, 'localhost'), 'connect'),
  nameError: () => once(net.connect(9, 'missing'), 'connect'),
  globs: () => [fs.globSync('**/*.cjs'), fs.globSync('LIB/*'), fs.globSync('lib/*.CJS')],
  matches: () => [path.matchesGlob('A.JS', '*.js'), path.win32 === require('node:path/win32')],
  exitCode: () => util.convertProcessSignalToExitCode('SIGUSR2'),
  parents: () => fs.readdirSync('.', { recursive: true, withFileTypes: true }).map(({ parentPath }) => parentPath),
  backslash: () => fs.readFileSync(String.raw`lib\common.cjs`),
  backslashInModule: () => require(String.raw`./lib\common.cjs`),
  colors: () => require('node:tty').WriteStream.prototype.getColorDepth(),
  flags() {
    const { O_APPEND, O_CREAT, O_WRONLY } = fs.constants;
    for (const flag of ['wx', 'a', 'as', O_APPEND | O_CREAT | O_WRONLY]) fs.writeFileSync('/tmp/a:b', 'x', { flag });
    fs.symlinkSync('../tmp/a:b', '/tmp/link');
    return [fs.readFileSync('/tmp/link', 'utf8'), fs.readlinkSync('/tmp/link'), fs.realpathSync('/tmp/link')];
  },
  gzip: async () => [zlib.gzipSync('text'), await util.promisify(zlib.gzip)('text')],
};

const MUST_THROW = /^(?:missing|invalid|asyncModule|backslash)|(?:InOtherCase|Error)$/;
const seen = {};
for (const [name, observe] of Object.entries(OBSERVATIONS)) {
  try {
    seen[name] = await observe();
  } catch (error) {
    // Otherwise, two hosts would agree by failing in the same way.
    if (!MUST_THROW.test(name)) throw error;
    seen[name] = { ...error, stack: error.stack };
  }
}
// Encoded, because barksim rewrites the stack traces in a program's output.
console.log(Buffer.from(JSON.stringify(seen)).toString('hex'));
