import type { CreateDevice } from './device.ts';
import type { GuestListener } from './guest-listener.ts';
import type { Guest } from './guest.ts';
import type { ChildOptions } from './ipc/launch.ts';
import type { ProjectOptions } from './project.ts';

/**
 * `run`: the addon runs. Its results must follow from its arguments, without files, sockets, clocks or randomness.
 * `hide`: loading it fails, so that its package falls back to JavaScript.
 */
export type AddonUse = 'run' | 'hide';

/** The options that may differ between the nodes of a group. */
export interface NodeSettings {
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  /** Servers that must accept connections before the program starts for the first time, such as `server1:8080`. */
  readonly waitFor: readonly string[];
}

/** The program of a simulated process, and its surroundings. */
export interface GuestOptions extends ProjectOptions, NodeSettings {
  /** The program file. */
  readonly file: string;
  /** The names of all nodes, which are their host names, by node id. */
  readonly hostNames: readonly string[];
  /** The node ids by group. The name of a group has the addresses of all its nodes. */
  readonly groups?: Readonly<Record<string, readonly number[]>>;
  /** The node ids by port of `localhost`. At all other ports, `localhost` is the own node. */
  readonly localhost?: ReadonlyMap<number, number> | undefined;
  /** The settings of further nodes with this program, by node id. */
  readonly byNode?: ReadonlyMap<number, NodeSettings>;
  /** The limit of open files and sockets. */
  readonly maxDescriptors?: number | undefined;
  /** Returns the listener for one life of the process, or of one of its children and threads. */
  readonly createListener?: (guest: Guest) => GuestListener;
  /** Whether `Guest.topLevelCalls` follows the promises of the program file. */
  readonly watchesTopLevelCalls?: boolean;
  /** Other programs on the same machine. */
  readonly sidecars?: readonly GuestOptions[];
  /** Only of a child process or a worker thread. Its `file` is that of its parent. */
  readonly child?: ChildOptions;
  readonly createDevice?: CreateDevice;
  /** Returns the module that the program gets instead of the installed one, if any. */
  readonly substitute?: ((specifier: string) => object | undefined) | undefined;
  /** Real files that the program gets instead of modules, by specifier without `node:`. */
  readonly substituteFiles?: ReadonlyMap<string, string>;
  /** Additions to the table of native addons, by the name of their package or file. */
  readonly addons?: Readonly<Record<string, AddonUse>>;
  /** The date at the start of the run, in milliseconds since 1970. */
  readonly startDateMillis?: number | undefined;
  /** Options of Node.js, such as `--import`. */
  readonly nodeOptions?: readonly string[];
  /** Texts to replace in files, by absolute path. */
  readonly replacements?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}
