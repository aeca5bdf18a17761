/** The field `live` of a real server's node: all that is needed to start it as a `LiveServer`. */
import path from 'node:path';
import type { PreparedServer } from '../supervised/launch.ts';

export type LiveSetup = LiveDatabaseSetup | LiveRedisSetup;

export interface LiveDatabaseSetup {
  readonly kind: 'postgres' | 'mysql' | 'mongo';
  readonly port: number;
  readonly database: string;
  /** Only for MongoDB, which checks passwords. */
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  /** The image leaves out these files of `sql` or `documents`. Their paths are absolute. */
  prepare(skippedFiles: readonly string[]): PreparedServer;
}

export interface LiveRedisSetup {
  readonly kind: 'redis';
  readonly port: number;
  prepare(): PreparedServer;
}

/** Returns the paths of an option, which are relative to `base`, without the skipped ones. */
export function withoutSkipped(
  files: string | readonly string[] | undefined,
  base: string,
  skippedFiles: readonly string[],
): string[] {
  return [files ?? []].flat().filter((file) => !skippedFiles.includes(path.resolve(base, file)));
}
