/** Loads a recording. This happens outside of the simulation, and all runs share the result. */
import fs from 'node:fs';
import path from 'node:path';
import { ContractError } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { isFromMail, link, type LinkedExchange } from './link.ts';
import { readOpenApi, type ApiRoutes } from './open-api.ts';
import { Prerequisites } from './prerequisites.ts';
import { readHar } from './read-har.ts';

/** The options of `recordedRequests`. */
export interface RecordingOptions {
  /**
   * The address of the service in the simulation, such as `http://service:3000`. Its path precedes each recorded one.
   */
  readonly baseUrl: string;
  /** Where `smtpServer` lists its mails, such as `http://mail:8025/mails`. Tokens then flow from mails too. */
  readonly mails?: string;
  /**
   * An OpenAPI document: a file, or a path of the service that starts with `/`. The summary lists its unused routes.
   */
  readonly openApi?: string;
}

export interface Recording {
  /** The absolute path. */
  readonly file: string;
  readonly options: RecordingOptions;
  readonly origin: string;
  readonly exchanges: readonly LinkedExchange[];
  readonly prerequisites: Prerequisites;
  /** The numbers of the requests whose mails a run reads. */
  readonly mailSources: ReadonlySet<number>;
  /** Only if `openApi` is a file. */
  readonly api: ApiRoutes | undefined;
}

const OPTIONS = s.object<RecordingOptions>(
  {
    baseUrl: s.satisfying(
      (url) => URL.canParse(url) && /^https?:\/\/[^?#]+$/.test(url),
      "an address without a query, such as 'http://service:3000'",
    ),
    mails: s.matching(/^https?:\/\/./, "an address such as 'http://mail:8025/mails'"),
    openApi: s.nonBlank("a file, or a path on the service such as '/openapi.json'"),
  },
  { required: ['baseUrl'] },
);

/**
 * Files are relative to `base`. Returns undefined if the recording is missing. Throws ContractError if an argument or a
 * file is invalid.
 */
export function loadRecording(name: string, options: RecordingOptions, base: string): Recording | undefined {
  s.checkOptions(options ?? {}, OPTIONS, 'recordedRequests()');
  if (typeof name === 'string' && !fs.existsSync(path.resolve(base, name))) return undefined;
  const text = readFile(base, name);
  if (text === undefined)
    throw new ContractError(
      `cannot read the recording ${name}: expected a path relative to ${base}. To write it: barksim record -- npm start`,
    );
  const service = new URL(options.baseUrl);
  const exchanges = link(readHar(text, name, service));
  const mailLinks = exchanges.flatMap(({ links }) => [...links.values()]).filter(isFromMail);
  return {
    file: path.resolve(base, name),
    options,
    origin: service.origin,
    exchanges,
    prerequisites: new Prerequisites(exchanges),
    mailSources: new Set(options.mails === undefined ? [] : mailLinks.map(({ from }) => from)),
    api: loadApi(options, base),
  };
}

function loadApi({ openApi }: RecordingOptions, base: string): ApiRoutes | undefined {
  if (openApi === undefined || String(openApi).startsWith('/')) return undefined;
  const api = readOpenApi(readFile(base, openApi) ?? '');
  if (api !== undefined) return api;
  throw new ContractError(
    `cannot read the OpenAPI document ${openApi}: expected JSON or YAML with \`paths\`, relative to ${base}, or a path of the service such as '/openapi.json'`,
  );
}

function readFile(base: string, name: string): string | undefined {
  try {
    return fs.readFileSync(path.resolve(base, name), 'utf8');
  } catch {
    return undefined;
  }
}
