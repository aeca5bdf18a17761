/**
 * Lists which functions are allowed, simulated or refused on Node's native bindings and on namespaces such as
 * `Atomics`. Restricting the public modules isn't enough, because a program could still reach a real socket, for
 * example through a simulated class's base class.
 */
import { findDenials, type Classification } from '../confinement/classification.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import { isProgramRunning } from '../guest/current-guest.ts';
import { binding } from '../node-internals/private-parts.ts';
import { SIMULATED_FILE_CALLS } from './fs/file-binding.ts';

export interface SharedObject extends Classification {
  /** The name to use in error messages. */
  readonly name: string;
  /** The real object, or undefined if this Node.js version doesn't have it. */
  readonly owner: object | undefined;
}

function ofBinding(name: string, classification: Classification): SharedObject {
  return { name: `Node's binding ${name}`, owner: binding(name), ...classification };
}

function ofClass(bindingName: string, name: string, classification: Classification): SharedObject {
  return { name: `Node's native ${name}`, owner: binding(bindingName)[name]?.prototype, ...classification };
}

const advice = 'use the classes that Node.js modules export, not their base classes';

export function listSharedObjects(): readonly SharedObject[] {
  return [
    ofBinding('fs', {
      passed: 'FSReqCallback FileHandle StatWatcher bigintStatFsValues bigintStatValues statFsValues statValues',
      simulated: `${Object.keys(SIMULATED_FILE_CALLS).join(' ')} ReadFileJob WriteFileJob`,
      refused: `
        CpDirJob cpSyncCheckPaths cpSyncCopyDir cpSyncOverrideFile getFormatOfExtensionlessFile internalModuleReadJSON
        legacyMainResolve mkstemp`,
    }),
    ofClass('fs', 'ReadFileJob', { simulated: 'run' }),
    ofClass('fs', 'WriteFileJob', { simulated: 'run' }),
    ofClass('fs', 'StatWatcher', { refused: 'start' }),
    ofClass('fs_event_wrap', 'FSEvent', { passed: 'initialized owner', simulated: 'start' }),
    ofBinding('cares_wrap', {
      passed: 'GetAddrInfoReqWrap GetNameInfoReqWrap QueryReqWrap canonicalizeIP convertIpv6StringToBuffer strerror',
      simulated: 'ChannelWrap getaddrinfo getnameinfo',
    }),
    ofClass('cares_wrap', 'ChannelWrap', {
      passed: 'cancel getServers',
      refused: `
        getHostByAddr queryA queryAaaa queryAny queryCaa queryCname queryMx queryNaptr queryNs queryPtr querySoa
        querySrv queryTlsa queryTxt setLocalAddress setServers`,
    }),
    ofBinding('zlib', { passed: 'BrotliDecoder BrotliEncoder Zlib ZstdCompress ZstdDecompress crc32 crc32c' }),
    ofClass('tcp_wrap', 'TCP', {
      passed: `
        getTypeOfService getpeername getsockname owner reset setKeepAlive setNoDelay setSimultaneousAccepts
        setTypeOfService`,
      refused: 'bind bind6 connect connect6 listen open',
      advice,
    }),
    ofClass('pipe_wrap', 'Pipe', { passed: 'fchmod setPendingInstances', refused: 'bind connect listen open', advice }),
    ofClass('udp_wrap', 'UDP', {
      passed: `
        bufferSize disconnect fd getSendQueueCount getSendQueueSize getpeername getsockname owner recvStop setBroadcast
        setMulticastInterface setMulticastLoopback setMulticastTTL setTTL`,
      refused: `
        addMembership addSourceSpecificMembership bind bind6 connect connect6 dropMembership
        dropSourceSpecificMembership open recvStart send send6`,
      advice,
    }),
    ofClass('process_wrap', 'Process', { refused: 'kill spawn' }),
    ofBinding('spawn_sync', { refused: 'spawn' }),
    {
      name: 'Atomics',
      owner: Atomics,
      passed: 'add and compareExchange exchange isLockFree load or pause store sub xor',
      simulated: 'notify wait waitAsync',
    },
    {
      name: 'WebAssembly',
      owner: WebAssembly,
      passed: `
        CompileError Exception Global Instance JSTag LinkError Memory Module RuntimeError SuspendError Suspending Table
        Tag promising validate`,
      simulated: 'compile instantiate',
      refused: 'compileStreaming instantiateStreaming',
      advice: 'use `WebAssembly.instantiate`',
    },
    {
      name: 'Blob',
      owner: Blob.prototype,
      passed: 'arrayBuffer bytes size slice text type',
      simulated: 'stream',
      refused: 'textStream',
    },
    { name: 'AbortSignal', owner: AbortSignal, passed: 'abort any', simulated: 'timeout' },
    {
      name: 'Temporal.Now',
      owner: (globalThis as { Temporal?: { Now: object } }).Temporal?.Now,
      simulated: 'instant plainDateISO plainDateTimeISO plainTimeISO timeZoneId zonedDateTimeISO',
    },
  ];
}

type Replacement = readonly [owner: object, values: Readonly<Record<string, unknown>>];

/** Wraps a function or class so that it throws inside a simulated process, but works normally elsewhere. */
function outsideOfProcessesOnly(original: Function, refuse: () => never): Function {
  return new Proxy(original, {
    apply: (target, self, args) => (isProgramRunning() ? refuse() : Reflect.apply(target, self, args)),
    construct: (target, args) => (isProgramRunning() ? refuse() : Reflect.construct(target, args)),
  });
}

function denyFunctions(shared: SharedObject): Replacement[] {
  const { owner } = shared;
  if (owner === undefined) return [];
  return findDenials(owner, shared).flatMap((denial) => {
    const { name } = denial;
    const { value } = Object.getOwnPropertyDescriptor(owner, name)!;
    if (typeof value !== 'function') return [];
    const refuse = notSimulated(`${shared.name}.${name}`, denial.advice);
    // Node.js may have saved a reference to the class before the run, so deny its methods too.
    const methods = /^[A-Z]/.test(name) ? denyFunctions({ name: `Node's native ${name}`, owner: value.prototype }) : [];
    return [[owner, { [name]: outsideOfProcessesOnly(value, refuse) }], ...methods];
  });
}

/** Returns wrappers that throw when a program calls a disallowed function, each paired with the object to patch. */
export function denySharedFunctions(): Replacement[] {
  return listSharedObjects().flatMap(denyFunctions);
}
