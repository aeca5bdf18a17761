import type { CreateDevice } from './device.ts';
import type { GuestListener } from './guest-listener.ts';
import type { Guest } from './guest.ts';
import type { ChildOptions } from './ipc/launch.ts';
import type { ProjectOptions } from './project.ts';

/**
 * How to handle a native addon.
 *
 * - `run` loads it. Its results must depend only on its arguments, and not on files, sockets, clocks or randomness.
 * - `hide` makes loading fail, so that the addon's package falls back to JavaScript.
 */
export type AddonUse = 'run' | 'hide';

/** The options that may differ between the nodes of a group. */
export interface NodeSettings {
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  /** Servers that must accept connections before the program starts for the first time, such as `server1:8080`. */
  readonly waitFor: readonly string[];
}

/** A simulated process's program and the environment it runs in. */
export interface GuestOptions extends ProjectOptions, NodeSettings {
  /** How long the node's first boot waits before it looks at `waitFor` and starts the program. Default: 0. */
  readonly startDelayMicros?: number;
  /** The absolute path of the program's entry file. */
  readonly file: string;
  /** Every node's name, which is also its host name, indexed by node id. */
  readonly hostNames: readonly string[];
  /** The ids of the nodes in each group. A group's name resolves to the addresses of all its nodes. */
  readonly groups?: Readonly<Record<string, readonly number[]>>;
  /** Maps `localhost` ports to node ids. On any other port, `localhost` is the process's own node. */
  readonly localhost?: ReadonlyMap<number, number> | undefined;
  /** The settings for the other nodes that run this program, keyed by node id. */
  readonly byNode?: ReadonlyMap<number, NodeSettings>;
  readonly maxDescriptors?: number | undefined;
  /** Creates a listener each time the process, or one of its children or threads, starts. */
  readonly createListener?: (guest: Guest) => GuestListener;
  /** Whether `Guest.topLevelCalls` tracks the promises that the program file creates. */
  readonly watchesTopLevelCalls?: boolean;
  readonly sidecars?: readonly GuestOptions[];
  /** Only set for child processes and worker threads. In that case, `file` is still the parent's program. */
  readonly child?: ChildOptions;
  readonly createDevice?: CreateDevice;
  /** Returns a module to use instead of the installed one, if any. */
  readonly substitute?: ((specifier: string) => object | undefined) | undefined;
  /** Maps a module specifier (without `node:`) to a file on the real disk to load in its place. */
  readonly substituteFiles?: ReadonlyMap<string, string>;
  /** Additions to the table of native addons, keyed by package or file name. */
  readonly addons?: Readonly<Record<string, AddonUse>>;
  /** The date at the start of the run, in milliseconds since 1970. */
  readonly startDateMillis?: number | undefined;
  /** Node.js command-line options, such as `--import`. */
  readonly nodeOptions?: readonly string[];
  /** String replacements to apply to files, keyed by absolute path. */
  readonly replacements?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}
