/** A gateway client, used by the CLI and available to other Node.js programs. */
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import path from 'node:path';
import { pipeline, type Readable } from 'node:stream';
import { json, text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { SetupError } from 'barksim/host';
import { readCluster } from './cluster/cluster-folder.ts';
import type { ClusterStatus } from './cluster/status.ts';
import { urlOf } from './gateway/gateway.ts';
import { HttpError } from './http-error.ts';
import { OPERATOR_PATH, type OperatorRequest } from './gateway/operator-requests.ts';
import { encodePath, OWN_DIRECTORY, pathOfUrl } from './files/paths.ts';
import { elementsIn, parseXml, textIn } from './webdav/xml.ts';

/** Maximum number of attempts for a rate-limited request. */
const MAX_ATTEMPTS = 30;

export interface Connection {
  readonly url: string;
  readonly token: string;
  /** The cluster's CA certificate, for HTTPS. */
  readonly ca?: string | undefined;
}

export interface RemoteEntry {
  readonly path: string;
  readonly kind: 'file' | 'directory';
  /** The size in bytes. Undefined if no intact replica of the file's last chunk is reachable. */
  readonly size: number | undefined;
  /** The modification time. Undefined for directories. */
  readonly modified: Date | undefined;
}

/** The data to upload, or a function that opens a stream of it. The function is called again on each retry. */
export type Content = string | Uint8Array | (() => Readable);

/** Fills in connection settings from a cluster's folder. The admin token is only used if you don't pass a URL. */
export function connectionTo(
  folder: string,
  given: { readonly [Key in keyof Connection]?: string | undefined } = {},
): Connection {
  const read = (name: string): string | undefined =>
    fs.existsSync(path.join(folder, name)) ? fs.readFileSync(path.join(folder, name), 'utf8').trim() : undefined;
  const url = given.url ?? urlOf(readCluster(folder).nodes.find(({ role }) => role === 'gateway')!.http!);
  if (!/^https?:/.test(url) || !URL.canParse(url))
    throw new SetupError(`invalid URL "${url}": expected something like https://files.example:7400`);
  const token = given.token ?? (given.url === undefined ? read('admin-token') : undefined);
  if (token === undefined) throw new SetupError(`no token for ${url}: set the BARKFS_TOKEN environment variable`);
  return { url, token, ca: given.ca ?? read('ca.pem') };
}

/** A BarkFS client. Every method rejects with an HttpError if the gateway returns an error or is unreachable. */
export class BarkfsClient {
  readonly connection: Connection;

  constructor(connection: Connection) {
    this.connection = connection;
  }

  /** Creates or replaces a file atomically. It is durable when the promise resolves. */
  put(remote: string, content: Content): Promise<void> {
    return this.#change('PUT', remote, {}, content);
  }

  get(remote: string): Promise<Readable> {
    return this.#request('GET', remote);
  }

  mkdir(remote: string): Promise<void> {
    return this.#change('MKCOL', remote);
  }

  remove(remote: string, { recursive = false } = {}): Promise<void> {
    return this.#change('DELETE', remote, { depth: recursive ? 'infinity' : '0' });
  }

  move(from: string, to: string, { overwrite = false } = {}): Promise<void> {
    return this.#change('MOVE', from, { destination: this.#urlOf(to), overwrite: overwrite ? 'T' : 'F' });
  }

  /** Makes an atomic copy of a file or directory tree without duplicating its data. */
  snapshot(from: string, to: string): Promise<void> {
    return this.#change('COPY', from, { destination: this.#urlOf(to), overwrite: 'F' });
  }

  async stat(remote: string): Promise<RemoteEntry> {
    return (await this.#entries(remote, '0'))[0]!;
  }

  /** Lists a directory. If `remote` is a file, returns only that file's entry. */
  async list(remote: string): Promise<RemoteEntry[]> {
    const entries = await this.#entries(remote, '1');
    return entries[0]!.kind === 'file' ? entries : entries.slice(1);
  }

  async status(): Promise<ClusterStatus> {
    return (await json(await this.get(`${OWN_DIRECTORY}/status`))) as ClusterStatus;
  }

  /** Sends an administrative request, such as draining a chunk server. Requires the `operate` permission. */
  async operate<Result = unknown>(operation: OperatorRequest): Promise<Result> {
    return (await json(await this.#request('POST', OPERATOR_PATH, {}, JSON.stringify(operation)))) as Result;
  }

  async #entries(remote: string, depth: string): Promise<RemoteEntry[]> {
    const xml = parseXml(await text(await this.#request('PROPFIND', remote, { depth })));
    return elementsIn(xml, 'response').map((entry) => {
      const modified = textIn(entry, 'getlastmodified');
      const isDirectory = elementsIn(entry, 'collection').length > 0;
      const size = isDirectory ? '0' : textIn(entry, 'getcontentlength');
      return {
        path: pathOfUrl(textIn(entry, 'href')!),
        kind: isDirectory ? 'directory' : 'file',
        size: size === undefined ? undefined : Number(size),
        modified: modified === undefined ? undefined : new Date(modified),
      };
    });
  }

  async #change(method: string, remote: string, headers = {}, content?: Content): Promise<void> {
    await text(await this.#request(method, remote, headers, content));
  }

  async #request(method: string, remote: string, headers = {}, content?: Content): Promise<Readable> {
    for (let attempt = 1; ; attempt += 1) {
      const [request, response] = await this.#send(method, remote, headers, content);
      if (response.statusCode! < 300) return response;
      const error = new HttpError(response.statusCode!, (await text(response)).trim());
      // Abort a rejected upload. Leave a finished request alone, since its socket might already have been reused.
      if (!request.writableFinished) request.destroy();
      if (error.status !== 429 || attempt === MAX_ATTEMPTS) throw error;
      await sleep(1_000);
    }
  }

  #send(
    method: string,
    remote: string,
    headers: object,
    content?: Content,
  ): Promise<[http.ClientRequest, http.IncomingMessage]> {
    const { url, token, ca } = this.connection;
    const options = { method, ca, headers: { ...headers, authorization: `Bearer ${token}` } };
    return new Promise((resolve, reject) => {
      const request = (url.startsWith('https') ? https : http).request(this.#urlOf(remote), options);
      request.on('response', (response) => resolve([request, response]));
      request.on('error', ({ code, message }: NodeJS.ErrnoException) => {
        const why = code === 'ECONNREFUSED' ? 'nothing is listening there. Start it with `barkfs up`' : message;
        reject(new HttpError(503, `cannot reach the gateway at ${url}: ${why}`));
      });
      if (typeof content === 'function') pipeline(content().on('error', reject), request, () => undefined);
      else request.end(content);
    });
  }

  #urlOf(remote: string): string {
    return new URL(encodePath(path.posix.resolve('/', remote)), this.connection.url).href;
  }
}
