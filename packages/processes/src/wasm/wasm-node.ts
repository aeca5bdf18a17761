/** Runs WebAssembly modules as nodes in a scenario. */
import type { PlacedProgram } from '@barksim/authoring/protocols';
import { checkArguments, rememberCaller, type NodeProgram } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import * as s from '@barksim/sim-core/schema';
import { DEFAULT_START_MILLIS } from '../guest/guest-clock.ts';
import { baseDirectoryOf, findFile } from '../program-files.ts';
import { loadModule } from './load-module.ts';
import { createWasmProgram, WASM_NODE, type WasmState } from './wasm-program.ts';

export type { WasmState };

/** The folder with the Go package that runs goroutines in a WebAssembly node. */
export const GO_HOST: URL = new URL('../../go/', import.meta.url);

/** Options for `wasmNode`. */
export interface WasmOptions {
  /** All the message types that the module sends or receives. */
  readonly messageTypes: readonly string[];
  /** A JSON value that is passed to the module each time it starts. Default: null. */
  readonly options?: unknown;
  /** The module's environment variables. Default: none. */
  readonly env?: Readonly<Record<string, string>>;
}

/** A WebAssembly module that a scenario runs as a group of nodes. `Exposed` is the type of the values it exposes. */
export interface WasmNode<Exposed = any> extends PlacedProgram {
  createProgram(
    ...args: Parameters<PlacedProgram['createProgram']>
  ): NodeProgram<WasmState<Exposed>, any, any, unknown>;
}

const MESSAGE_TYPES = s.listOf(s.text, "the message types that the module uses, such as ['ping', 'pong']");
const OPTIONS = s.object<WasmOptions>(
  { messageTypes: MESSAGE_TYPES, options: s.anything, env: s.recordOf(s.text, "variables, such as { DEBUG: '1' }") },
  { required: ['messageTypes'] },
);

/**
 * Experimental: the module interface might change. Runs a WebAssembly module that handles one event at a time and emits
 * its effects as JSON. `file` is relative to the calling file's package, meaning the nearest directory with a
 * `package.json`. Throws ScenarioError if the module doesn't exist, is missing an export or has an unknown import.
 *
 * @example
 * import { wasmNode } from 'barksim';
 *
 * const server = wasmNode('build/server.wasm', { messageTypes: ['get', 'put', 'answer'] });
 */
export function wasmNode<Exposed = any>(file: string | URL, wasmOptions: WasmOptions): WasmNode<Exposed> {
  const base = baseDirectoryOf(wasmNode);
  const loaded = checkArguments(rememberCaller(wasmNode), () => {
    s.checkOptions(wasmOptions ?? {}, OPTIONS, 'wasmNode()');
    const absolute = findFile('WebAssembly module', file, base);
    return { file: absolute, module: withoutGuards(() => loadModule(absolute)) };
  });
  const { messageTypes, options = null, env = {} } = wasmOptions;
  return {
    nodeKind: WASM_NODE,
    messageTypes,
    createProgram(group, { names, groups }, { startDateMillis = DEFAULT_START_MILLIS }) {
      const peers = groups[group]!.map((id) => names[id]!);
      const epochMicros = startDateMillis * 1_000;
      return createWasmProgram({ ...loaded, group, messageTypes, options, env, names, peers, epochMicros });
    },
  };
}
