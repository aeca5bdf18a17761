import type { Rule } from '@barksim/sim-core';
import type { CreateDevice } from '../device.ts';
import type { ChildOptions } from '../machine/launch.ts';
import type { ErrorPolicy } from '../machine/process-end.ts';
import type { ProjectOptions } from '../modules/fs/project.ts';
import type { AddonUse } from '../native/known-addons.ts';
import type { Guest } from './guest.ts';

/** The program of a simulated process, and its surroundings. */
export interface GuestOptions extends ProjectOptions {
  /** The program file. */
  readonly file: string;
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  /** Servers that must accept connections before the program starts for the first time, such as `server1:8080`. */
  readonly waitFor: readonly string[];
  /** The names of all nodes, which are their host names, by node id. */
  readonly hostNames: readonly string[];
  /** The node ids by group. The name of a group has the addresses of all its nodes. */
  readonly groups?: Readonly<Record<string, readonly number[]>>;
  /** The limit of open files and sockets. */
  readonly maxDescriptors?: number | undefined;
  /** Whether a built-in rule applies to this process. Default: all do. */
  readonly isOn?: (rule: Rule) => boolean;
  /** Whether the program is a server of barksim. Reports do not tell how it works inside. */
  readonly isReadyMade?: boolean;
  /** Says which ends of the process are violations. */
  readonly onError?: ErrorPolicy;
  /** Runs in place of the rules when the process has failed. */
  readonly onFailure?: (guest: Guest) => void;
  /** Whether the run cannot go on if the process starts again. */
  readonly isEssential?: boolean;
  /** Match the requests that may stay open, such as `GET /events?since=7`. */
  readonly longLived?: readonly RegExp[];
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
  /** Gets each rejection inside `attempt`, and each error with which the network or a signal ends a `fetch` or its body. */
  readonly onUnknown?: (error: unknown) => void;
  /** Called once the program file has been evaluated. */
  readonly onLoaded?: (guest: Guest) => unknown;
}
