/** Loads recorded HTTP requests. This happens outside of the simulation, and all runs share the result. */
import fs from 'node:fs';
import path from 'node:path';
import { ignoringErrors } from '@barksim/processes';
import { ContractError } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { isFromMail, link, type LinkedExchange } from './link.ts';
import { readOpenApi, type ApiRoutes } from './open-api.ts';
import { Prerequisites } from './prerequisites.ts';
import { readHar } from './read-har.ts';

/** Options for `recordedRequests`. */
export interface RecordingOptions {
  /**
   * The service's URL in the simulation, such as `http://service:3000`. If it includes a path, that path is prepended
   * to every recorded path.
   */
  readonly baseUrl: string;
  /**
   * The URL where `smtpServer` lists its emails, such as `http://mail:8025/mails`. Set this to carry tokens from emails
   * into later requests.
   */
  readonly mails?: string;
  /**
   * An OpenAPI document: either a file, or a URL path on the service (starting with `/`). The summary then lists the
   * routes that were never requested.
   */
  readonly openApi?: string;
}

export interface Recording {
  /** The absolute path of the HAR file. */
  readonly file: string;
  readonly options: RecordingOptions;
  readonly origin: string;
  readonly exchanges: readonly LinkedExchange[];
  readonly prerequisites: Prerequisites;
  /** The numbers of the requests that send emails needed by later requests. */
  readonly mailSources: ReadonlySet<number>;
  /** The routes in the OpenAPI document. Only set if `openApi` is a file. */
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
 * Loads a HAR file relative to `base`. Returns undefined if it doesn't exist. Throws ContractError if the file or an
 * option is invalid.
 */
export function loadRecording(name: string, options: RecordingOptions, base: string): Recording | undefined {
  s.checkOptions(options ?? {}, OPTIONS, 'recordedRequests()');
  if (typeof name === 'string' && !fs.existsSync(path.resolve(base, name))) return undefined;
  const text = readFile(base, name);
  if (text === undefined)
    throw new ContractError(
      `cannot read the recording ${name}: expected a path relative to ${base}. ` +
        'To create it, run: barksim record -- npm start',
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
    `cannot read the OpenAPI document ${openApi}: expected JSON or YAML with \`paths\`, relative to ${base}, ` +
      "or a path on the service such as '/openapi.json'",
  );
}

function readFile(base: string, name: string): string | undefined {
  return ignoringErrors(() => fs.readFileSync(path.resolve(base, name), 'utf8'));
}
