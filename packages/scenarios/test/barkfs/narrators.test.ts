/** Tests the BarkFS narrators with minimal states that contain only the fields they read. */
import { NO_SERVER, NO_SESSION } from '@barksim/barkfs-nodes/barkfs';
import type { Narrator } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { chunkServerNarrator } from '../../src/barkfs/narrators/chunk-server-narrator.ts';
import { masterNarrator } from '../../src/barkfs/narrators/master-narrator.ts';
import { fileClientNarrator } from '../../src/barkfs/narrators/words.ts';

/** The expected text (minus the node's name), the states before and after the event, and any extra event fields. */
type Case = [text: string, before: object, after: object, more?: object];

const nodeNames = ['m1', 'cs1', 'cs2', 'c1'];
const CHUNK = { handle: 7, version: 2 };
const LEASE = { version: 2, primary: 1, secondaries: [2], expiresAt: 100 };

const sends = (to: string, type: string, fields = {}) => ({
  lines: [{ kind: 'send', to, data: { type, ...CHUNK, ...fields } }],
});

function narrate(narrator: Narrator, node: string, fields: object): string {
  const event = { node, nodeNames, header: {}, lines: [], clockMicrosOf: () => 50, ...fields };
  return narrator.event!(event as never)
    .map(({ text }) => text.replace(`${node} `, ''))
    .join('. ');
}

describe('a chunk server', () => {
  function server(replica = {}, others = {}): any {
    const replicas = new Map([
      [7, { ...CHUNK, file: 'a', serial: 3, length: 10, corruptBlocks: [], lease: null, ...replica }],
    ]);
    return {
      replicas,
      clones: [],
      session: 5,
      master: { node: 0 },
      lastMutation: null,
      options: { chunkServers: [1, 2] },
      ...others,
    };
  }

  const usual = server();
  const primary = server({ lease: LEASE });
  const empty = server({}, { replicas: new Map() });
  const copying = (...sources: number[]) => ({ ...empty, clones: [{ file: 'a', sources }] });
  const lastMutation = { ...CHUNK, serial: 4, kind: 'write', length: 1, offset: 9, asPrimary: true };
  const mutated = server({}, { mutationCount: 1, lastMutation });
  const BOOT = { hasBooted: true };

  it.each<Case>([
    ['', primary, primary],
    ['', mutated, mutated],
    ['restarts', usual, usual, BOOT],
    ['restarts with changes to its replicas: no replica of chunk 7', usual, empty, BOOT],
    ['restarts with changes to its replicas: chunk 7 at version 1 instead of 2', usual, server({ version: 1 }), BOOT],
    ['restarts with changes to its replicas: chunk 7 at mutation 1 instead of 3', usual, server({ serial: 1 }), BOOT],
    ['creates a replica of chunk 7 at version 2', empty, usual],
    ['deletes its replica of chunk 7 at version 2', usual, empty],
    ['creates chunk 7 at version 2 as a local copy', copying(), usual],
    ['copies chunk 7 at version 2 from cs2: 10 bytes', copying(2), usual],
    ['copies chunk 7 at version 2 from cs2: 4 of 10 bytes', copying(2), server({ length: 4 })],
    ['assembles chunk 7 at version 2 from cs1, cs2: 10 bytes', copying(1, 2), usual],
    ['changes its replica of chunk 7 from version 2 to 3', usual, server({ version: 3 })],
    [
      'finds block 4 of chunk 7 at version 2 corrupt',
      server({ corruptBlocks: [1] }),
      server({ corruptBlocks: [1, 4] }),
    ],
    ['becomes primary of chunk 7 at version 2, with cs2', usual, primary],
    [
      'becomes primary of chunk 7 at version 2, with cs2. ' +
        'is one of two primaries of chunk 7: cs2 still trusts its lease for version 2',
      usual,
      primary,
      { stateOf: () => primary },
    ],
    ['extends its lease on chunk 7 at version 2', primary, server({ lease: { ...LEASE, expiresAt: 200 } })],
    ['gives up its lease on chunk 7 at version 2', primary, usual],
    ['applies mutation 4 of chunk 7 at version 2 as primary: write of 1 byte at offset 9', usual, mutated],
    ['is registered with m1', usual, server({}, { session: 6 })],
    ['is no longer registered', usual, server({}, { session: NO_SESSION })],
    [
      'rejects mutation 5 of chunk 7 at version 2 from cs2; it has version 2, mutation 3',
      usual,
      usual,
      sends('cs2', 'mutation-ack', { serial: 5 }),
    ],
    [
      'confirms mutation 3 of chunk 7 to c1; its secondaries: cs2',
      primary,
      primary,
      sends('c1', 'mutation-reply', { serial: 3, outcome: 'ok' }),
    ],
  ])('is narrated as "%s"', (text, before, after, more = {}) => {
    expect(narrate(chunkServerNarrator, 'cs1', { before, after, stateOf: () => usual, ...more })).toBe(text);
  });

  it('has a summary that lists its replicas', () => {
    expect(chunkServerNarrator.node!(usual, nodeNames)).toBe('registered; chunk 7 at version 2, mutation 3 (10 bytes)');
  });

  it.each([
    [99, 'cs1'],
    [100, undefined],
    [undefined, undefined],
  ])('at local time %s, shows %s as the lease holder', (clockMicros, leaseHolder) => {
    expect(chunkServerNarrator.holdings!(primary, { node: 'cs1', clockMicros, nodeNames })).toEqual([
      { item: 'chunk 7', version: 2, detail: '10 B', leaseHolder },
    ]);
  });
});

describe('a master', () => {
  const replicas = [1, 2].map((server) => ({ server, version: 2, corruptBlocks: [] }));

  function master({ chunk = {}, machine = {}, servers = [] as object[] } = {}): any {
    return {
      role: 'leader',
      currentTerm: 4,
      log: [],
      baseIndex: 10,
      lastApplied: 11,
      machine: {
        chunks: new Map([[7, { ...CHUNK, fileId: 1 }]]),
        namespace: new Map(['/other', '/log'].map((path, fileId) => [path, { kind: 'file', fileId }])),
        draining: new Set(),
        replies: { sessions: new Map() },
        ...machine,
      },
      leading: {
        servers: new Map(servers.map((server, at) => [at + 1, { session: 5, chunks: new Set([7]), ...server }])),
        coordination: new Map([
          [7, { handle: 7, replicas, lease: null, round: null, clone: null, missing: 1, ...chunk }],
        ]),
      },
    };
  }

  /** Returns a master that has just applied a rename with this result. */
  function renamed(result: object): object {
    const command = {
      kind: 'namespace',
      once: { session: 1, request: 1 },
      client: 3,
      change: { f: 'rename', path: '/a', to: '/b' },
    };
    const replies = { sessions: new Map([[1, { replies: new Map([[1, result]]) }]]) };
    const other = { command: { ...command, change: { f: 'create', path: '/c' } } };
    return { ...master({ machine: { replies } }), log: [other, { command }, other], lastApplied: 12 };
  }

  const usual = master();
  const follower = { ...usual, role: 'follower', leading: null };
  const empty = master({ machine: { chunks: new Map() } });
  const withServer = (fields = {}) => master({ servers: [fields] });
  const leased = (fields = {}) => master({ chunk: { lease: { ...LEASE, ...fields } } });
  const corrupt = master({ chunk: { replicas: [replicas[0], { server: 2, corruptBlocks: [0] }] } });
  const cloning = master({ chunk: { clone: { startedAt: 1, version: 2, target: 2, sources: [1] } } });
  const cloned = (from: string) => ({ header: { kind: 'message', from, data: { type: 'chunk-cloned', ...CHUNK } } });

  it.each<Case>([
    ['', corrupt, corrupt],
    ['', leased(), leased()],
    ['', usual, renamed({ errno: 'ENOENT' })],
    ['becomes leader of term 4', follower, usual],
    ['steps down as leader of term 4', usual, follower],
    ['renames /a to /b for c1', usual, renamed({})],
    ['starts draining cs2', usual, master({ machine: { draining: new Set([2]) } })],
    ['registers cs1 with 1 replica', usual, withServer()],
    ["learns that cs1's disk is full", withServer(), withServer({ diskIsFull: true })],
    ['declares cs1 dead, with 1 replica on it', withServer(), usual],
    ['creates chunk 7 of /log', empty, usual],
    ['removes chunk 7 from its metadata', usual, empty],
    ['learns that the replica of chunk 7 on cs2 is corrupt', usual, corrupt],
    [
      'proposes version 3 of chunk 7 to cs1, cs2 for a new lease',
      usual,
      master({ chunk: { round: { version: 3, servers: [1, 2], purpose: 'lease' } } }),
    ],
    ['grants cs1 the lease on chunk 7 at version 2', usual, leased()],
    ['learns that cs1 holds the lease on chunk 7 at version 2', leased({ primary: NO_SERVER }), leased()],
    ["extends cs1's lease on chunk 7 at version 2", leased(), leased({ expiresAt: 200 })],
    ["considers cs1's lease on chunk 7 ended", leased(), usual],
    ['tells cs2 to copy chunk 7 at version 2 from cs1, because the chunk is missing 1 replica', usual, cloning],
    ['records the copy of chunk 7 on cs2', cloning, usual, cloned('cs2')],
    ['stops waiting for the copy of chunk 7 on cs2', cloning, usual, cloned('cs1')],
    [
      'tells cs1 to delete its replica of chunk 7 at version 2; it knows of others on cs2 (version 2)',
      usual,
      usual,
      sends('cs1', 'delete-replica'),
    ],
    [
      'tells c1 that chunk 7 of /log at version 2 is on cs1, cs2, with cs2 as primary',
      usual,
      usual,
      sends('c1', 'chunk-found', { replicas: [1, 2], primary: 2 }),
    ],
  ])('is narrated as "%s"', (text, before, after, more = {}) => {
    expect(narrate(masterNarrator, 'm1', { before, after, ...more })).toBe(text);
  });

  it('has a summary that lists its servers and chunks', () => {
    expect(masterNarrator.node!(withServer(), nodeNames)).toBe('leader of term 4; knows cs1; chunk 7 at version 2');
  });

  it.each([
    [100, 'cs1'],
    [101, undefined],
  ])('at local time %i, shows %s as the lease holder, but only while it is leader', (clockMicros, leaseHolder) => {
    const holder = { node: 'm1', clockMicros, nodeNames };
    expect(masterNarrator.holdings!(leased(), holder)).toEqual([{ item: 'chunk 7', version: 2, leaseHolder }]);
    expect(masterNarrator.holdings!(follower, holder)).toBeUndefined();
  });
});

describe('a client', () => {
  it.each([
    ['replacement of m1 by cs1', { f: 'replace-master', leaving: 0, joining: 1 }],
    ['report "backup"', { f: 'report', subject: 'backup' }],
    ['write of 4 bytes to /a at offset 2', { f: 'write', path: '/a', offset: 2, data: 'woof' }],
  ])('describes an operation as: %s', (text, operation) => {
    expect(fileClientNarrator.operation!(operation, nodeNames)).toBe(text);
  });

  it.each([
    ['nothing', { names: [] }],
    ['4 bytes of chunk 7', { data: 'woof', pieces: [CHUNK] }],
  ])('describes a result as: %s', (text, result) => {
    expect(fileClientNarrator.result!(result)).toBe(text);
  });

  it.each([
    [2, ''],
    [1, 'receives result "ok" for mutation 3 of chunk 7 from cs1 for an earlier request'],
  ])('waiting for request 2 describes a reply to request %i as "%s"', (request, text) => {
    const header = {
      kind: 'message',
      from: 'cs1',
      data: { type: 'mutation-reply', ...CHUNK, request, serial: 3, outcome: 'ok' },
    };
    const before = { files: { caller: { open: new Set([2]) } } };
    expect(narrate(fileClientNarrator, 'c1', { header, before })).toBe(text);
  });
});
