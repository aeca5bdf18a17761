/** Builds drafts and dry run results without running a service. */
import { firstDraft, type Draft } from '../../src/init/draft.ts';
import type { DryRun } from '../../src/init/dry-run.ts';
import type { StartCommand } from '../../src/init/start-command.ts';
import { findPrisma } from '../../src/prisma/find-prisma.ts';
import type { Package } from '../../src/repository/packages.ts';
import type { Variables } from '../../src/repository/settings.ts';
import { packageWith } from './project-folder.ts';

export function dependingOn(...names: string[]): Package {
  return packageWith({ dependencies: Object.fromEntries(names.map((name) => [name, '*'])) });
}

export function draftOf(service: Package, settings: Variables = {}, start: Partial<StartCommand> = {}): Draft {
  const place = { base: service.directory, copy: {} as Draft['copy'], service, prisma: findPrisma(service) };
  return firstDraft(place, { file: 'server.js', env: {}, args: [], nodeOptions: [], ...start }, settings);
}

/** Returns a fake dry run. By default, the service listens on port 4000 and does nothing else. */
export function dryRunWith(fields: Partial<DryRun> = {}): DryRun {
  return {
    unset: [],
    connections: [],
    logins: [],
    tlsRequests: [],
    lateTables: [],
    missingFiles: [],
    errorCodes: [],
    ports: [4000],
    routes: [],
    requests: [],
    responses: [],
    hasBooted: true,
    output: [],
    report: reportWith(),
    gaps: [],
    lacksWrites: true,
    ...fields,
  };
}

export function reportWith(fields: object = {}): DryRun['report'] {
  return { scenario: 'service', verdict: 'pass', tested: {}, remarks: [], ...fields } as unknown as DryRun['report'];
}

/** Returns the dry run fields for a service that prints an error and never listens. */
export function stopped(error: string): Partial<DryRun> {
  return { hasBooted: false, ports: [], output: [error] };
}

/** Returns the files of an installed Prisma client and its schema. */
export function prismaFiles(version: string, provider: string, folder = 'prisma'): Record<string, string | object> {
  return {
    'node_modules/@prisma/client/package.json': { version },
    [`${folder}/schema.prisma`]: `datasource db {\n  provider = "${provider}"\n  url = env("STORE")\n}`,
  };
}
