/**
 * `node:http2`: each process gets a copy of Node's own JavaScript, running on simulated modules and a model of the
 * native binding. Assumes that `internal/http2/core` only obtains sockets, timers and native objects through the
 * modules replaced here.
 */
import type { EventEmitter } from 'node:events';
import type http from 'node:http';
import { realModule } from '../../confinement/modules.ts';
import type { Guest } from '../../guest/guest.ts';
import { DuplexHandle } from '../handles/duplex-handle.ts';
import { StreamHandle } from '../handles/stream-handle.ts';
import { replaceConnectionTracking, SimulatedResponse, watchParser } from '../http.ts';
import { copyInternalModule, internalBinding, internalModule } from '../internal-modules.ts';
import { linuxModule } from '../linux-modules.ts';
import { FilePipe, FileSource } from './file-pipe.ts';
import type { Http2StreamHandle } from './http2-stream-handle.ts';
import { SessionHandle, type SessionOptions } from './session-handle.ts';

export function createHttp2(guest: Guest): object {
  const native = internalBinding('http2');
  let callbacks: readonly Function[] = [];
  /** The next session's options, which Node.js passes to `updateOptionsBuffer` just before creating it. */
  let options: SessionOptions = {};
  const binding = {
    ...native,
    setCallbackFunctions: (...given: Function[]) => (callbacks = given),
    Http2Session: class extends SessionHandle {
      constructor(type: number) {
        super(guest, type === native.constants.NGHTTP2_SESSION_SERVER, options, callbacks);
      }
    },
  };
  const core = copyInternalModule('internal/http2/core', {
    modules: {
      ...Object.fromEntries(['fs', 'net', 'timers', 'tls'].map((name) => [name, guest.getBuiltin(name)])),
      ...modulesForHttp1(guest),
      'internal/fs/promises': linuxModule('internal/fs/promises'),
      'internal/http': { utcDate: () => new Date().toUTCString() },
      'internal/http2/util': {
        ...internalModule('internal/http2/util'),
        updateOptionsBuffer: (given: SessionOptions) => (options = given),
        getSettings: (handle: SessionHandle, isRemote: boolean) => handle.describeSettings(isRemote),
        getSessionState: (handle: SessionHandle) => handle.describeState(),
        getStreamState: (handle: Http2StreamHandle) => handle.describeState(),
      },
      'internal/js_stream_socket': createSocketWrapper(guest),
      'internal/stream_base_commons': {
        ...internalModule('internal/stream_base_commons'),
        setStreamTimeout: createSetTimeout(guest),
      },
    },
    bindings: { http2: binding, fs: { FileHandle: FileSource }, stream_pipe: { StreamPipe: FilePipe } },
  });
  return Object.fromEntries(Object.keys(realModule('http2')).map((name) => [name, core[name]]));
}

/** Supports the `allowHTTP1` option by making the same changes that `http.ts` makes to `node:http` servers. */
function modulesForHttp1(guest: Guest): Record<string, object> {
  const server = internalModule('_http_server');
  return {
    http: {
      __proto__: guest.getBuiltin('http'),
      _connectionListener(this: http.Server, socket: object): void {
        server._connectionListener.call(this, socket);
        watchParser(socket);
      },
    },
    _http_server: {
      ...server,
      setupConnectionsTracking(this: http.Server): void {
        server.setupConnectionsTracking.call(this);
        replaceConnectionTracking(this, guest);
      },
      storeHTTPOptions(this: http.Server, options: http.ServerOptions): void {
        server.storeHTTPOptions.call(this, { ...options, ServerResponse: options.ServerResponse ?? SimulatedResponse });
      },
    },
  };
}

/** Replaces Node's `JSStreamSocket`, which adapts any stream to a socket. Simulated sockets are returned unwrapped. */
function createSocketWrapper({ getBuiltin }: Guest): Function {
  return function JSStreamSocket(stream: { _handle?: unknown }): object {
    if (stream._handle instanceof StreamHandle) return stream;
    const modules = { net: getBuiltin('net'), timers: getBuiltin('timers') };
    const bindings = { js_stream: { JSStream: DuplexHandle } };
    return new (copyInternalModule('internal/js_stream_socket', { modules, bindings }))(stream);
  };
}

/** Returns the `setTimeout` method for sessions and streams. Node's own implementation uses a real timer. */
function createSetTimeout(guest: Guest): Function {
  const { kTimeout, getTimerDuration } = internalModule('internal/timers');
  const { kSession, kUpdateTimer } = internalModule('internal/stream_base_commons');
  const { validateFunction } = internalModule('internal/validators');
  return function setTimeout(this: EventEmitter & Record<PropertyKey, any>, millis: number, callback?: () => void) {
    if (this['destroyed']) return this;
    this['timeout'] = millis;
    const delayMillis: number = getTimerDuration(millis, 'msecs');
    this[kTimeout]?.close();
    if (delayMillis > 0) {
      this[kTimeout] = guest.timers.setTimer(() => this['_onTimeout'](), delayMillis, []).unref();
      this[kSession]?.[kUpdateTimer]();
    }
    if (callback === undefined) return this;
    validateFunction(callback, 'callback');
    return delayMillis > 0 ? this.once('timeout', callback) : this.removeListener('timeout', callback);
  };
}
