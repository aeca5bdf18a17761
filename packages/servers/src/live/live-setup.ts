/** Describes how to start a node's server outside the simulation. This is stored in the node's `live` field. */
import path from 'node:path';
import type { PreparedServer } from '../supervised/launch.ts';

export type LiveSetup = LiveDatabaseSetup | LiveRedisSetup;

export interface LiveDatabaseSetup {
  readonly kind: 'postgres' | 'mysql' | 'mongo';
  readonly port: number;
  readonly database: string;
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  /** Builds the initial data, skipping the given `sql` or `documents` files, which must be absolute paths. */
  prepare(skippedFiles: readonly string[]): PreparedServer;
}

export interface LiveRedisSetup {
  readonly kind: 'redis';
  readonly port: number;
  prepare(): PreparedServer;
}

/** Returns `files` (relative to `base`) without those listed in `skippedFiles` (absolute paths). */
export function withoutSkipped(
  files: string | readonly string[] | undefined,
  base: string,
  skippedFiles: readonly string[],
): string[] {
  return [files ?? []].flat().filter((file) => !skippedFiles.includes(path.resolve(base, file)));
}
