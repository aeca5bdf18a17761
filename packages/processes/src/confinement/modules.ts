/** Lists which members of Node's built-in modules are passed through, simulated or refused in a simulated process. */
import { builtinModules, createRequire } from 'node:module';
import { memoize } from '../memoize.ts';
import { findDenials, namesIn, refusalOf, type Classification, type Denial } from './classification.ts';

const realRequire = createRequire(import.meta.url);

/** Modules that resolve to another module in a simulated process. Old packages still import the `_` names. */
export const MODULE_ALIASES: Readonly<Record<string, string>> = {
  _http_agent: 'http',
  _http_client: 'http',
  _http_server: 'http',
  'inspector/promises': 'inspector',
  'path/posix': 'path',
  sys: 'util',
};

/** Modules that throw when they are imported, as does any built-in module that this file doesn't list. */
export const REFUSED_MODULES = namesIn('_tls_common _tls_wrap ffi sea test test/reporters');

const ASSERT = `
  Assert AssertionError deepEqual deepStrictEqual doesNotMatch doesNotReject doesNotThrow equal fail ifError match
  notDeepEqual notDeepStrictEqual notEqual notStrictEqual ok partialDeepStrictEqual rejects strict strictEqual throws`;

const DNS: Classification = {
  passed: 'Resolver lookupService',
  simulated: `
    getDefaultResultOrder getServers promises resolve resolve4 resolve6 resolveAny resolveCaa resolveCname resolveMx
    resolveNaptr resolveNs resolvePtr resolveSoa resolveSrv resolveTlsa resolveTxt reverse setDefaultResultOrder
    setServers lookup`,
};

const PATH = `
  _makeLong basename dirname extname format isAbsolute join matchesGlob normalize parse posix relative resolve
  toNamespacedPath win32`;

/** Adds the `Sync` variant of each function name in the list. */
const withSync = (list: string): string => list.replace(/\S+/g, '$& $&Sync');

const FILE_CALLS = `
  access chmod chown copyFile glob lchmod lchown link lstat lutimes mkdir mkdtemp mkdtempDisposable open readdir
  readlink realpath rename rm rmdir stat statfs symlink truncate unlink utimes appendFile readFile writeFile`;

/**
 * How each built-in module is handled, keyed by name without `node:`. If an entry has no `passed` list, Node's own
 * module isn't loaded. The process then only sees barksim's implementation, plus stubs for the refused members.
 */
export const MODULES: Readonly<Record<string, Classification>> = {
  _http_common: {
    passed: `
      HTTPParser _checkInvalidHeaderChar _checkIsHttpToken calculateLenientFlags chunkExpression continueExpression
      freeParser isLenient methods parsers prepareError`,
  },
  _http_incoming: { passed: 'IncomingMessage asciiEqualIgnoreCase getRawHeader readStart readStop' },
  _http_outgoing: {
    passed: `
      OutgoingMessage isValidHeaderName isValidHeaderValue parseUniqueHeadersOption validateHeaderName
      validateHeaderValue`,
  },
  assert: { passed: ASSERT },
  'assert/strict': { passed: ASSERT },
  async_hooks: {
    passed: 'AsyncLocalStorage AsyncResource asyncWrapProviders executionAsyncId executionAsyncResource triggerAsyncId',
    simulated: 'createHook',
  },
  buffer: {
    passed: 'Blob Buffer INSPECT_MAX_BYTES atob btoa constants isAscii isLatin1 isUtf8 resolveObjectURL transcode',
    simulated: 'File',
  },
  child_process: { refused: '_forkChild execFileSync execSync', advice: 'use the asynchronous function' },
  cluster: {},
  console: {},
  constants: { passed: 'defaultCipherList' },
  crypto: {
    passed: `
      Certificate Cipheriv Decipheriv Hash Hmac KeyObject Verify X509Certificate argon2Sync checkPrimeSync constants
      createCipheriv createDecipheriv createHash createHmac createMac createPrivateKey createPublicKey createSecretKey
      createVerify fips getCipherInfo getCiphers getCurves getFips getHashes getMacs hash hkdfSync parsePKCS12
      pbkdf2Sync privateDecrypt privateEncrypt publicDecrypt scryptSync timingSafeEqual`,
    simulated: `
      ${withSync('generateKey generateKeyPair generatePrime randomFill')} DiffieHellman DiffieHellmanGroup ECDH Sign
      argon2 checkPrime createDiffieHellman createDiffieHellmanGroup createECDH createSign decapsulate diffieHellman
      getDiffieHellman getRandomValues hkdf pbkdf2 prng pseudoRandomBytes publicEncrypt randomBytes randomInt randomUUID
      randomUUIDv7 rng scrypt sign subtle verify webcrypto`,
    refused: 'encapsulate secureHeapUsed setEngine setFips',
  },
  dgram: { refused: '_createSocketHandle' },
  diagnostics_channel: {
    passed: 'BoundedChannel Channel boundedChannel channel hasSubscribers subscribe tracingChannel unsubscribe',
  },
  dns: DNS,
  'dns/promises': DNS,
  // Loading Node's own module would patch every event emitter.
  domain: { simulated: 'Domain create createDomain' },
  events: {
    passed: `
      EventEmitter EventEmitterAsyncResource addAbortListener captureRejections defaultMaxListeners getEventListeners
      getMaxListeners init listenerCount on once setMaxListeners`,
  },
  fs: {
    passed: `
      ${withSync(`${FILE_CALLS} close exists fchmod fchown fdatasync fstat fsync ftruncate futimes`)}
      ${withSync('read readv write writev')} Dir Dirent Stats _toUnixTimestamp constants watch`,
    simulated: `
      FileReadStream FileWriteStream ReadStream WriteStream cp cpSync createReadStream createWriteStream opendir
      opendirSync promises unwatchFile watchFile`,
    refused: 'Utf8Stream mkstemp mkstempSync openAsBlob openAsBlobSync',
  },
  'fs/promises': { passed: `${FILE_CALLS} constants watch`, simulated: 'cp opendir', refused: 'mkstemp' },
  http: {
    passed: `
      IncomingMessage METHODS OutgoingMessage STATUS_CODES _connectionListener
      isValidHeaderName isValidHeaderValue maxHeaderSize setMaxIdleHTTPParsers validateHeaderName validateHeaderValue
      websocketMask websocketUnmask`,
    simulated: `
      Agent ClientRequest CloseEvent MessageEvent Server ServerResponse WebSocket createServer get globalAgent request`,
    refused: 'setGlobalProxyFromEnv',
  },
  http2: {
    passed: 'Http2ServerRequest Http2ServerResponse constants getDefaultSettings',
    simulated: 'connect createSecureServer createServer getPackedSettings getUnpackedSettings performServerHandshake',
  },
  https: {},
  inspector: { refused: 'Session close open waitForDebugger' },
  module: { refused: '_preloadModules _readPackage _stat findPackageJSON' },
  net: {
    passed: 'BlockList SocketAddress _normalizeArgs isIP isIPv4 isIPv6',
    simulated: `
      Server Socket Stream connect createConnection createServer getDefaultAutoSelectFamily
      getDefaultAutoSelectFamilyAttemptTimeout setDefaultAutoSelectFamily setDefaultAutoSelectFamilyAttemptTimeout`,
    refused: 'BoundSocket _TransferredBoundSocket _createServerHandle',
  },
  os: {
    passed: 'constants endianness',
    simulated: `
      arch availableParallelism cpus freemem getPriority homedir hostname loadavg machine networkInterfaces platform
      release tmpdir totalmem type uptime userInfo version`,
    refused: 'setPriority',
  },
  path: { passed: PATH },
  'path/win32': { passed: PATH },
  perf_hooks: {
    passed: `
      Performance PerformanceEntry PerformanceMeasure PerformanceObserverEntryList PerformanceResourceTiming constants`,
    simulated: 'PerformanceObserver createHistogram eventLoopUtilization monitorEventLoopDelay performance timerify',
    refused: 'PerformanceMark createSlidingWindowHistogram importHistogram',
  },
  process: {
    refused: `
      _debugProcess _kill _linkedBinding addUncaughtExceptionCaptureCallback binding dlopen execve initgroups
      setgroups`,
  },
  punycode: { passed: 'decode encode toASCII toUnicode ucs2' },
  querystring: { passed: 'decode encode escape parse stringify unescape unescapeBuffer' },
  readline: {
    passed: 'Interface clearLine clearScreenDown createInterface cursorTo emitKeypressEvents moveCursor promises',
  },
  'readline/promises': { passed: 'Interface Readline createInterface' },
  repl: { refused: 'REPLServer start' },
  sqlite: { refused: 'Session' },
  stream: {
    passed: `
      Duplex PassThrough Readable Stream Transform Writable _isArrayBufferView _isUint8Array _uint8ArrayToBuffer
      addAbortSignal compose destroy duplexPair finished getDefaultHighWaterMark isDestroyed isDisturbed isErrored
      isReadable isWritable pipeline promises setDefaultHighWaterMark`,
  },
  'stream/consumers': { passed: 'arrayBuffer blob buffer bytes json text' },
  'stream/promises': { passed: 'finished pipeline' },
  'stream/web': {
    passed: `
      ByteLengthQueuingStrategy CompressionStream CountQueuingStrategy DecompressionStream ReadableByteStreamController
      ReadableStream ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableStreamDefaultController
      ReadableStreamDefaultReader ReadableStreamTee TextDecoderStream TextEncoderStream TransformStream
      TransformStreamDefaultController WritableStream WritableStreamDefaultController WritableStreamDefaultWriter`,
  },
  string_decoder: { passed: 'StringDecoder' },
  timers: {},
  'timers/promises': {},
  tls: {
    passed: `
      SecureContext checkServerIdentity convertALPNProtocols getCertificateCompressionAlgorithms getCiphers
      rootCertificates`,
    simulated: 'Server TLSSocket connect createSecureContext createServer getCACertificates',
    refused: 'setDefaultCACertificates',
  },
  trace_events: { refused: 'createTracing getEnabledCategories' },
  tty: {},
  url: {
    passed: `
      URL URLPattern URLSearchParams Url domainToASCII domainToUnicode format parse resolve resolveObject
      urlToHttpOptions`,
    simulated: 'fileURLToPath fileURLToPathBuffer pathToFileURL',
  },
  util: {
    passed: `
      MIMEParams MIMEType TextDecoder TextEncoder _errnoException _exceptionWithHostPort _extend aborted callbackify
      debug debuglog deprecate diff format formatWithOptions inherits inspect isArray isDeepStrictEqual
      isPartialDeepStrictEqual markPromiseAsHandled parseEnv promisify stripVTControlCharacters toUSVString
      transferableAbortController transferableAbortSignal types`,
    simulated: `
      convertProcessSignalToExitCode getCallSites getSystemErrorMap getSystemErrorMessage getSystemErrorName parseArgs
      styleText`,
    refused: 'debounce setTraceSigInt throttle',
  },
  'util/types': {
    passed: `
      isAnyArrayBuffer isArgumentsObject isArrayBuffer isArrayBufferView isAsyncFunction isBigInt64Array isBigIntObject
      isBigUint64Array isBooleanObject isBoxedPrimitive isCryptoKey isDataView isDate isExternal isFloat16Array
      isFloat32Array isFloat64Array isGeneratorFunction isGeneratorObject isInt16Array isInt32Array isInt8Array
      isKeyObject isMap isMapIterator isModuleNamespaceObject isNativeError isNumberObject isPromise isProxy isRegExp
      isSet isSetIterator isSharedArrayBuffer isStringObject isSymbolObject isTypedArray isUint16Array isUint32Array
      isUint8Array isUint8ClampedArray isWeakMap isWeakSet`,
  },
  v8: {
    passed: `
      DefaultDeserializer DefaultSerializer Deserializer Serializer deserialize
      isStringOneByteRepresentation serialize startupSnapshot`,
    simulated: 'cachedDataVersionTag getHeapCodeStatistics getHeapSpaceStatistics getHeapStatistics',
    refused: `
      GCProfiler getCppHeapStatistics getHeapSnapshot promiseHooks queryObjects setFlagsFromString
      setHeapProfileNearHeapLimit setHeapSnapshotNearHeapLimit startCpuProfile startHeapProfile stopCoverage
      takeCoverage writeHeapSnapshot`,
  },
  vm: {
    passed: 'constants isContext',
    simulated: 'Script compileFunction createContext createScript runInContext runInNewContext runInThisContext',
    refused: 'Module SourceTextModule SyntheticModule measureMemory',
  },
  wasi: { refused: 'WASI' },
  worker_threads: {
    passed: 'isMarkedAsUntransferable markAsUncloneable markAsUntransferable',
    simulated: `
      BroadcastChannel MessageChannel MessagePort Worker getEnvironmentData parentPort receiveMessageOnPort
      resourceLimits setEnvironmentData workerData`,
    refused: 'locks moveMessagePortToContext postMessageToThread',
    advice: 'use a MessageChannel',
  },
  zlib: {
    passed: `
      ${withSync('brotliCompress brotliDecompress deflate deflateRaw gunzip gzip inflate inflateRaw unzip')}
      ${withSync('zstdCompress zstdDecompress')} BrotliCompress BrotliDecompress Deflate DeflateRaw Gunzip Gzip Inflate
      InflateRaw Unzip ZstdCompress ZstdDecompress codes constants crc32 crc32c createBrotliCompress
      createBrotliDecompress createDeflate createDeflateRaw createGunzip createGzip createInflate createInflateRaw
      createUnzip createZstdCompress createZstdDecompress`,
    refused: `
      ZipBuffer ZipEntry ZipFile createZipArchive createZipArchiveSync getMaxZipContentSize setMaxZipContentSize
      zipFiles`,
  },
};

export function realModule(name: string): any {
  return realRequire(`node:${name}`);
}

/** Each module's disallowed members. Cached, because recomputing it would also disallow anything a program added. */
const denialsOf = memoize((name: string): readonly Denial[] => {
  const classification = MODULES[name]!;
  const { passed, refused, advice } = classification;
  if (passed !== undefined) return findDenials(realModule(name), classification);
  return namesIn(refused).map((member) => ({ name: member, advice, isFunction: true }));
});

/** Replaces disallowed members with stubs that throw. Modifies `module`, which must be the process's own copy. */
export function denyMembers<Module extends object>(name: string, module: Module): Module {
  for (const denial of denialsOf(name)) {
    const value = refusalOf(`${name}.${denial.name}`, denial);
    Object.defineProperty(module, denial.name, { value, configurable: true, enumerable: true, writable: true });
  }
  return module;
}

/** Copies a module, overriding any of `members` that exist in this Node.js version. Doesn't invoke getters. */
export function copyModule<Module extends object>(module: Module, members: object = {}): Module {
  const copy = {} as Module;
  for (const [key, property] of Object.entries(Object.getOwnPropertyDescriptors(module))) {
    const { enumerable = false } = property;
    const replaced = Object.hasOwn(members, key) && { value: Reflect.get(members, key), writable: true, enumerable };
    Object.defineProperty(copy, key, { ...(replaced || property), configurable: true });
  }
  for (const symbol of Object.getOwnPropertySymbols(module))
    Object.defineProperty(copy, symbol, Object.getOwnPropertyDescriptor(module, symbol)!);
  return copy;
}

/** Returns a Node.js module that needs no simulation, with any disallowed members replaced by stubs that throw. */
export function passModule(name: string, module: object): object {
  if (denialsOf(name).length === 0) return module;
  if (typeof module !== 'function') return denyMembers(name, copyModule(module));
  // Modules such as `events` are functions, which cannot be copied.
  const refusals = denyMembers(name, Object.create(null) as Record<PropertyKey, unknown>);
  return new Proxy(module, { get: (target, key) => refusals[key] ?? Reflect.get(target, key) });
}

const BUILTIN_NAMES: ReadonlySet<string> = new Set(builtinModules);

/** Returns the name of a builtin module without `node:`, or undefined if the specifier is not one. */
export function builtinName(specifier: string): string | undefined {
  if (specifier.startsWith('node:')) return specifier.slice('node:'.length);
  return BUILTIN_NAMES.has(specifier) ? specifier : undefined;
}
