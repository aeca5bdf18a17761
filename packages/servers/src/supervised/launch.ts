/** Describes how a real server starts. */
import type { Environment } from '@barksim/processes';
import type { ServerPlace } from '@barksim/services/internal';
import type { Image } from './image.ts';
import type { Installation } from './installation.ts';

export type { ServerPlace };

/** A file where a server can append lines for barksim, separately from its output. */
export const REPORT_FILE = '/tmp/barksim-reports';

/** The `port` value for a program that doesn't listen for clients. Such a program counts as booted immediately. */
export const NO_PORT = 0;

/** The connection number that represents stdin and stdout. */
export const STANDARD_STREAMS: number = 2 ** 30 - 1;

/** How to launch a server. It runs in `/data`, which starts out with the server's prebuilt data files. */
export interface Launch {
  readonly installation: Installation;
  readonly args: readonly string[];
  /** Variables to set in addition to `SERVER_ENVIRONMENT`. */
  readonly env?: Environment;
  /** The main port, on which the server listens for clients. */
  readonly port: number;
  /** Whether to capture the server's output for the node's log, along with any lines written to `REPORT_FILE`. */
  readonly showsOutput?: boolean;
  /** Whether stdin and stdout carry messages, as in Maelstrom. If so, only stderr goes to the node's log. */
  readonly hasStreams?: boolean;
  /** The root of the user's repository. Git-ignored files in it are hidden from the program. */
  readonly repository?: string | undefined;
}

/** Node-specific launch settings and files, which are added to those of its group. */
export interface NodeLaunch {
  readonly args?: readonly string[];
  readonly env?: Environment;
  /** File contents by relative path. They are written before a run's first boot. */
  readonly files?: Readonly<Record<string, string>>;
  /** A machine-independent hash of the other fields. Set it if they contain absolute paths. */
  readonly digest?: string;
}

export interface PreparedServer {
  readonly launch: Launch;
  readonly image: Image;
  /** A hash of the image. It is set if rebuilding the image may produce different contents. */
  readonly imageDigest?: string;
}

export interface ServerSetup {
  /** A hash of the options and files that affect the server's behavior. The server doesn't have to be installed. */
  readonly digest: string;
  /**
   * A hash of the files that the migration command can read. Undefined if the server isn't installed. The replies saved
   * in a failure file are then the only way to replay it, so a change to those files must not invalidate them.
   */
  readonly sources?: string | undefined;
  /** The project folder. Editing a file that the server read from there invalidates the server's recorded replies. */
  readonly project?: string;
  /** Finds the executable and builds the initial data directory, unless cached. Throws ScenarioError on failure. */
  prepare(): PreparedServer;
  /** Returns a node's own arguments, variables and files. They must not depend on which server build is installed. */
  forNode?(place: ServerPlace): NodeLaunch;
}

export function addNodeLaunch({ launch, image }: PreparedServer, node: NodeLaunch): PreparedServer {
  const { args = [], env, files = {} } = node;
  return {
    launch: { ...launch, args: [...launch.args, ...args], env: { ...launch.env, ...env } },
    image: Object.entries(files).reduce((folder, [file, text]) => addFile(folder, file.split('/'), text), image),
  };
}

function addFile(folder: Image, [name, ...rest]: readonly string[], text: string): Image {
  const known = folder.get(name!);
  const entry = rest.length === 0 ? Buffer.from(text) : addFile(known instanceof Map ? known : new Map(), rest, text);
  return new Map(folder).set(name!, entry);
}
