/** Reads from a scenario what the recorded command gets: the variables of the service, and its servers. */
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

export interface Surroundings {
  /** That of the service's package. */
  readonly directory: string;
  readonly program: { readonly file: string; readonly args: readonly string[] };
  readonly settings: Variables;
  readonly build: Build | undefined;
  readonly servers: readonly { readonly setup: TemporarySetup; readonly ports: readonly number[] }[];
}

type Node = NodeProcess & { readonly live?: TemporarySetup; readonly sidecars?: readonly Node[] };

/** The service is the first process that is neither a server nor a stub. Throws UsageError if there is none. */
export function surroundingsOf(scenario: Scenario): Surroundings {
  const { cluster, localhost = {} } = outlineOf(scenario) ?? {};
  const nodes = Object.entries(cluster?.programs ?? {}) as [string, Node][];
  const [service] = nodes.flatMap(([name, node]) =>
    node.isReadyMade || node.isStub ? [] : (guestOptionsOf(node, name, cluster!.roster) ?? []),
  );
  if (service === undefined)
    throw new UsageError(`the scenario ${scenario.name} has no service: expected a nodeProcess() in \`nodes\``);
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
  const ofFiles = files.filter(isFile).map((file) => parseEnv(fs.readFileSync(file, 'utf8')));
  // These describe the simulated host.
  const { HOME: _home, PATH: _path, NODE_OPTIONS: options, ...settings } = Object.assign({}, ...ofFiles, env);
  // The client that the build has generated has no native engine.
  return { ...settings, ...(options?.includes(ENGINE_OPTION) && { NODE_OPTIONS: ENGINE_OPTION }) };
}
