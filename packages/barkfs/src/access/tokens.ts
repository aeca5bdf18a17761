/** Manages client tokens. `tokens.json` stores only their hashes, and changes take effect on the next request. */
import { hash, randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { replaceFile, SetupError } from 'barksim/host';
import { HttpError } from '../http-error.ts';
import { isReserved, isWithin } from '../files/paths.ts';

export const PERMISSIONS = ['read', 'write', 'status', 'operate'] as const;
export type Permission = (typeof PERMISSIONS)[number];

/** The permissions and limits of a token. */
export interface Grant {
  readonly name: string;
  readonly permissions: readonly Permission[];
  /** The directory that reads and writes are restricted to. */
  readonly path: string;
  readonly requestsPerSecond?: number | undefined;
  readonly maxFileBytes?: number | undefined;
}

export const DEFAULT_REQUESTS_PER_SECOND = 5_000;
export const DEFAULT_MAX_FILE_BYTES = 100e9;

interface StoredGrant extends Grant {
  readonly sha256: string;
}

export class TokenFile {
  readonly #file: string;
  #grants: readonly StoredGrant[] = [];
  #version = '';

  constructor(folder: string) {
    this.#file = path.join(folder, 'tokens.json');
  }

  list(): readonly StoredGrant[] {
    const stats = fs.statSync(this.#file, { throwIfNoEntry: false });
    if (stats === undefined) return [];
    const version = `${stats.ino} ${stats.mtimeMs} ${stats.size}`;
    try {
      if (version !== this.#version) this.#grants = [...JSON.parse(fs.readFileSync(this.#file, 'utf8'))];
    } catch (error) {
      throw new SetupError(`cannot read the list of tokens in ${this.#file}: ${(error as Error).message}`);
    }
    this.#version = version;
    return this.#grants;
  }

  /** Creates and returns a token with the given permissions and limits. */
  add(grant: Grant): string {
    if (this.list().some(({ name }) => name === grant.name))
      throw new SetupError(`the token "${grant.name}" already exists. Choose another name, or revoke it first`);
    const token = `bark_${randomBytes(24).toString('base64url')}`;
    this.#save([...this.list(), { ...grant, sha256: hash('sha256', token) }]);
    return token;
  }

  revoke(name: string): void {
    const others = this.list().filter((grant) => grant.name !== name);
    if (others.length === this.list().length)
      throw new SetupError(`unknown token "${name}": expected one of ${others.map((grant) => grant.name).join(', ')}`);
    this.#save(others);
  }

  /** Looks up the token in an Authorization header, which is either a bearer token or a Basic auth password. */
  authenticate(authorization = ''): Grant {
    const [scheme, value = ''] = authorization.split(' ');
    const token = /^basic$/i.test(scheme!)
      ? Buffer.from(value, 'base64')
          .toString()
          .replace(/^[^:]*:/, '')
      : value;
    // This doesn't need to be constant-time, because timing a hash comparison reveals nothing about the token.
    const sha256 = hash('sha256', token);
    const grant = this.list().find((known) => known.sha256 === sha256);
    if (grant !== undefined) return grant;
    throw new HttpError(401, 'expected a valid token, as the password or as a bearer token', {
      'www-authenticate': 'Basic realm="BarkFS"',
    });
  }

  #save(grants: readonly StoredGrant[]): void {
    replaceFile(this.#file, `${JSON.stringify(grants, null, 2)}\n`);
  }
}

/** Throws HttpError unless the grant includes `permission` for the `target` path. */
export function authorize(grant: Grant, permission: Permission, target = grant.path): void {
  if (!grant.permissions.includes(permission))
    throw new HttpError(403, `the token "${grant.name}" does not have the "${permission}" permission`);
  if (!isWithin(target, grant.path)) throw new HttpError(403, `the token "${grant.name}" is limited to ${grant.path}`);
  if (isReserved(target)) throw new HttpError(403, `${target} is reserved for BarkFS`);
}
