/** Extracts the recorded command's environment from a scenario: the service's variables, build and servers. */
import fs from 'node:fs';
import path from 'node:path';
import { parseEnv } from 'node:util';
import { outlineOf } from '@barksim/authoring/internal';
import { parseNodeOptions, type Build, type GuestOptions } from '@barksim/processes';
import { UsageError } from '@barksim/project';
import { guestOptionsOf, type NodeProcess } from '@barksim/services/internal';
import type { Scenario } from '@barksim/sim-core';
import { ENGINE_OPTION } from '../prisma/engine-packages.ts';
import { isFile } from '../repository/packages.ts';
import type { Variables } from '../repository/settings.ts';
import type { TemporarySetup } from '../temporary-servers/start-server.ts';

export interface CommandEnvironment {
  /** The service's package directory. */
  readonly directory: string;
  readonly program: { readonly file: string; readonly args: readonly string[] };
  readonly settings: Variables;
  readonly build: Build | undefined;
  readonly servers: readonly { readonly setup: TemporarySetup; readonly ports: readonly number[] }[];
}

type Node = NodeProcess & { readonly live?: TemporarySetup; readonly sidecars?: readonly Node[] };

/** Treats the first process that isn't a server or a stub as the service. Throws UsageError if there isn't one. */
export function environmentOf(scenario: Scenario): CommandEnvironment {
  const { cluster, localhost = {} } = outlineOf(scenario) ?? {};
  const nodes = Object.entries(cluster?.programs ?? {}) as [string, Node][];
  const [service] = nodes.flatMap(([name, node]) =>
    node.isReadyMade || node.isStub ? [] : (guestOptionsOf(node, name, cluster!.roster) ?? []),
  );
  if (service === undefined)
    throw new UsageError(`scenario "${scenario.name}" has no service: expected a nodeProcess() in \`nodes\``);
  const servers = nodes.flatMap(([name, node]) => {
    const ports = Object.entries(localhost).flatMap(([port, target]) => (target === name ? [Number(port)] : []));
    const own = node.live === undefined ? [] : [{ setup: node.live, ports: [node.live.port, ...ports] }];
    const beside = (node.sidecars ?? []).flatMap(({ live }) => live ?? []);
    return [...own, ...beside.map((setup) => ({ setup, ports: [setup.port] }))];
  });
  const { packageDirectory, file, args, build } = service;
  return { directory: packageDirectory!, program: { file, args }, settings: settingsOf(service), build, servers };
}

function settingsOf({ env, nodeOptions = [], packageDirectory }: GuestOptions): Variables {
  const files = parseNodeOptions(nodeOptions).envFiles.map(({ file }) => path.resolve(packageDirectory!, file));
  const fileEnvs = files.filter(isFile).map((file) => parseEnv(fs.readFileSync(file, 'utf8')));
  // Drop the variables that only make sense on the simulated host.
  const { HOME: _home, PATH: _path, NODE_OPTIONS: options, ...settings } = Object.assign({}, ...fileEnvs, env);
  // Keep the Prisma preload, because the client was generated without a native engine.
  return { ...settings, ...(options?.includes(ENGINE_OPTION) && { NODE_OPTIONS: ENGINE_OPTION }) };
}
