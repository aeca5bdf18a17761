/** Describes how a real server starts. */
import type { Environment } from '@barksim/processes';
import type { ServerPlace } from '@barksim/services/internal';
import type { Image } from './image.ts';
import type { Installation } from './installation.ts';

export type { ServerPlace };

/** A server may append lines for barksim to this file. They do not mix with its output. */
export const REPORT_FILE = '/tmp/barksim-reports';

/** The main port of a program that is no server. Its boot ends at once. */
export const NO_PORT = 0;

/** The number of the connection that stands for the standard input and output. */
export const STANDARD_STREAMS: number = 2 ** 30 - 1;

/** The working directory of a server is `/data`, which has the files of its image. */
export interface Launch {
  readonly installation: Installation;
  readonly args: readonly string[];
  /** In addition to `SERVER_ENVIRONMENT`. */
  readonly env?: Environment;
  /** The main port: the one on which the server listens for clients. */
  readonly port: number;
  /** Whether its replies have what it prints, which then is the output of its node, and the lines of `REPORT_FILE`. */
  readonly showsOutput?: boolean;
  /** Whether it has the connection `STANDARD_STREAMS`. It then prints only to its standard error. */
  readonly hasStreams?: boolean;
  /** The top of the user's repository, in which git decides what the program sees. */
  readonly repository?: string | undefined;
}

/** The additions of one node to the launch and the image of its group. */
export interface NodeLaunch {
  readonly args?: readonly string[];
  readonly env?: Environment;
  /** Texts by relative path. They are written before the first boot of a run. */
  readonly files?: Readonly<Record<string, string>>;
  /** Stands for the other fields in a server recording. Set it if they have paths that differ between machines. */
  readonly digest?: string;
}

export interface PreparedServer {
  readonly launch: Launch;
  readonly image: Image;
  /** Set if building the image again may give other content. */
  readonly imageDigest?: string;
}

/** A server as a scenario defines it. */
export interface ServerSetup {
  /** A digest of the options and files that decide its replies. It needs no installed server. */
  readonly digest: string;
  /**
   * A digest of the files that its migration sees. Undefined without an installed server, so that server recordings
   * still play.
   */
  readonly sources?: string | undefined;
  /** The folder whose files count as a part of the program, if it reads them. */
  readonly project?: string;
  /** Finds the program, and builds the image unless the cache has it. Throws ScenarioError if that fails. */
  prepare(): PreparedServer;
  /** Depends only on its argument, the options and the project. It needs no installed server. */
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
