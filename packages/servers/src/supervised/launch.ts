/** Describes how a real server starts. */
import type { Environment } from '@barksim/processes';
import type { ServerPlace } from '@barksim/services/internal';
import type { Image } from './image.ts';
import type { Installation } from './installation.ts';

export type { ServerPlace };

/** A file where a server can append lines for barksim, separately from its output. */
export const REPORT_FILE = '/tmp/barksim-reports';

/** The main port for a program that isn't a server. Such a program counts as booted immediately. */
export const NO_PORT = 0;

/** The connection number that represents stdin and stdout. */
export const STANDARD_STREAMS: number = 2 ** 30 - 1;

/** How to launch a server. It runs in `/data`, which contains the files from its image. */
export interface Launch {
  readonly installation: Installation;
  readonly args: readonly string[];
  /** Variables to set in addition to `SERVER_ENVIRONMENT`. */
  readonly env?: Environment;
  /** The main port, on which the server listens for clients. */
  readonly port: number;
  /** Whether replies include the server's output, which becomes the node's output, and the `REPORT_FILE` lines. */
  readonly showsOutput?: boolean;
  /** Whether stdin and stdout use the `STANDARD_STREAMS` connection. If so, only stderr counts as output. */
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
  /** Replaces the other fields when matching a server recording. Set it if they contain machine-specific paths. */
  readonly digest?: string;
}

export interface PreparedServer {
  readonly launch: Launch;
  readonly image: Image;
  /** Set if rebuilding the image may produce different contents. */
  readonly imageDigest?: string;
}

/** A server as a scenario defines it. */
export interface ServerSetup {
  /** A digest of the options and files that determine the replies. It doesn't require the server to be installed. */
  readonly digest: string;
  /**
   * A digest of the files visible to the migration. Undefined if the server isn't installed, so that server recordings
   * can still be replayed.
   */
  readonly sources?: string | undefined;
  /** Any file that the program reads in this folder counts as part of the program. */
  readonly project?: string;
  /** Finds the executable and builds the image, unless it is cached. Throws ScenarioError on failure. */
  prepare(): PreparedServer;
  /**
   * Returns a node's own launch settings. They may depend on `place`, the options and the project, but not the
   * installation.
   */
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
