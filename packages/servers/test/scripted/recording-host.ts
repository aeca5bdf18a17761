/** A fake host for a server's node. Tests set its clock and faults, and inspect what was reported to it. */
import type { DeviceHost } from '@barksim/services/internal';
import { SeededStreams } from '@barksim/sim-core';
import type { ExternalFiles } from '@barksim/sim-core/internal';
import type { ServerPlace } from '../../src/index.ts';

/** Returns a place in the group `db`, whose nodes are `db1` at 10.0.0.1, and so on. */
export function placeOf(index = 0, count = 1): ServerPlace {
  const peers = Array.from({ length: count }, (_, at) => `db${at + 1}`);
  const addresses = Object.fromEntries(peers.map((name, at) => [name, `10.0.0.${at + 1}`]));
  return { name: peers[index]!, index, peers, hosts: { db: peers }, addresses };
}

export function recordingHost(place = placeOf()) {
  const node = {
    nowMicros: 0,
    isUndisturbed: true,
    expectedExitCount: 0,
    faults: [] as object[],
    syncs: { drawLie: (): boolean => false, extraSyncMicros: 0, heldSyncMicros: 0 },
    files: undefined as ExternalFiles | undefined,
    notes: [] as string[],
    facts: [] as object[],
    coverage: [] as string[],
    /** The number of times that each check has run. */
    checks: {} as Record<string, number>,
    violations: [] as { property: string; expected: string; seen: string; about: unknown }[],
    findings: [] as object[],
    exposed: {} as Record<string, () => unknown>,
    history: [] as unknown[][],
  };
  let recording: unknown;
  const probe = {
    isUndisturbed: () => node.isUndisturbed,
    hasOnlyBootFault: () => false,
    programFaults: () => node.faults,
    note: (text: string) => node.notes.push(text),
    noteFact(fact: () => object, describe: (fact: object) => string, isDetail: boolean) {
      node.facts.push(fact());
      if (!isDetail) node.notes.push(describe(fact()));
    },
    sometimes: (name: string) => node.coverage.push(name),
    declareCheck: (name: string) => (node.checks[name] ??= 0),
    always(holds: boolean, ...[property, expected, seen, about]: [string, string, string, unknown]) {
      node.checks[property] = (node.checks[property] ?? 0) + 1;
      if (!holds) node.violations.push({ property, expected, seen, about });
    },
    openServerRecording: (open: (saved: undefined, run: object) => unknown) => (recording ??= open(undefined, node)),
    attachFiles(files: ExternalFiles) {
      node.files = files;
      return node.syncs;
    },
    hasOrderedWrites: () => false,
    countWork() {},
    maskSecrets() {},
    noteSecret() {},
  };
  const record = (type: string) => [type, (...values: unknown[]) => node.history.push([type, ...values])];
  const host = {
    name: place.name,
    place,
    hasKit: true,
    probe,
    random: new SeededStreams('1').stream('node'),
    history: Object.fromEntries(['invoke', 'ok', 'fail', 'unknown'].map(record)),
    monotonicMicros: () => node.nowMicros,
    wallMicros: () => 1e9 + node.nowMicros,
    nameOf: (address: string) => place.peers.find((name) => place.addresses[name] === address),
    listAddresses: () => place.addresses,
    expose: (name: string, read: () => unknown) => (node.exposed[name] = read),
    expectExit: () => (node.expectedExitCount += 1),
    report: (finding: object) => node.findings.push(finding),
  } as unknown as DeviceHost;
  return { host, node };
}
