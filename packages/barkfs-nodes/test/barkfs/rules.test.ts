import { payloadText } from '@barksim/sim-core';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { correctChunkServerRules } from '../../src/barkfs/chunk-server/chunk-server-rules.ts';
import { correctFileClientRules } from '../../src/barkfs/client/file-client-rules.ts';
import { encodeRecord, readRecords } from '../../src/barkfs/client/record.ts';
import { correctMasterRules } from '../../src/barkfs/master/master-rules.ts';
import { newCoordination } from '../../src/barkfs/master/master-state.ts';
import { chooseServers } from '../../src/barkfs/master/placement.ts';
import { makeBarkfsOptions } from '../../src/barkfs/options.ts';
import { chunkAt } from './leading-master.ts';
import { OutboxHost } from './outbox-host.ts';

const OPTIONS = makeBarkfsOptions({ masters: [0], chunkServers: [1, 2, 3] });

describe('leases (§3.1)', () => {
  it('expire at the primary before they expire at the master, for any drift within the bound', async () => {
    const drift = fc.integer({ min: -OPTIONS.maxDriftPpm, max: OPTIONS.maxDriftPpm });
    await fc.assert(
      fc.property(drift, drift, (masterPpm, primaryPpm) => {
        const trueMicros = (clockMicros: number, driftPpm: number): number =>
          (clockMicros * 1_000_000) / (1_000_000 + driftPpm);
        const atMaster = trueMicros(correctMasterRules.leaseExpiry(0, OPTIONS), masterPpm);
        const atPrimary = trueMicros(correctChunkServerRules.leaseExpiry(0, OPTIONS), primaryPpm);
        expect(atPrimary).toBeLessThan(atMaster);
      }),
    );
  });

  it('end when they expire, or when a known primary adopts a higher version', () => {
    const lease = { primary: 2, version: 1, replicas: [1, 2], grantedAt: 0, expiresAt: 100, confirmed: true };
    const { leaseIsOver } = correctMasterRules;
    expect(leaseIsOver(lease, [1, 3], 100)).toBe(false);
    expect(leaseIsOver(lease, [1, 3], 101)).toBe(true);
    expect(leaseIsOver(lease, [1, 2], 50)).toBe(true);
    expect(leaseIsOver({ ...lease, primary: -1 }, [1, 2, -1], 50)).toBe(false);
  });

  it('are extended only for the primary, and only at the current version', () => {
    const chunk = chunkAt(7, 4);
    const coordination = newCoordination(7);
    coordination.lease = { primary: 2, version: 4, replicas: [2], grantedAt: 0, expiresAt: 100, confirmed: true };
    const { mayExtend } = correctMasterRules;
    expect(mayExtend(coordination, chunk, 2, 4, 100)).toBe(true);
    expect(mayExtend(coordination, chunk, 1, 4, 100)).toBe(false);
    expect(mayExtend(coordination, chunk, 2, 3, 100)).toBe(false);
    expect(mayExtend(coordination, chunk, 2, 4, 101)).toBe(false);
    expect(mayExtend(coordination, { ...chunk, version: 5 }, 2, 4, 100)).toBe(false);
  });
});

describe('new replicas (§4.2)', () => {
  const { random } = new OutboxHost(0);

  it.each([
    ['the servers with the fewest replicas', {}, [2, 3]],
    ['the servers with much more free space', { 2: { freeBytes: 1e6 } }, [3, 1]],
    ['a second rack, even if it is fuller', { 1: { rack: 1 } }, [2, 1]],
    ['a draining server only if there is no other', { 2: { isDraining: true }, 3: { isDraining: true } }, [1, 2]],
  ])('are placed on %s', (_what, changes: Record<number, object>, chosen) => {
    const loads = [4, 0, 2].map((replicas, i) => ({
      server: i + 1,
      rack: 0,
      isDraining: false,
      freeBytes: 1e12 + i,
      replicas,
      ...changes[i + 1],
    }));
    expect(chooseServers(correctMasterRules, loads, 2, random)).toEqual(chosen);
  });
});

describe('clients (§2.4, §3.1)', () => {
  it('split a write into one piece per chunk', async () => {
    await fc.assert(
      fc.property(fc.nat(3000), fc.integer({ min: 1, max: 2500 }), (offset, length) => {
        const data = 'barksim'.repeat(length).slice(0, length);
        const pieces = correctFileClientRules.planPieces({ f: 'write', path: '/a', offset, data }, OPTIONS);
        expect(pieces.map((piece) => piece.data).join('')).toBe(data);
        let position = offset;
        for (const piece of pieces) {
          expect(piece.index * OPTIONS.chunkBytes + piece.offset).toBe(position);
          expect(piece.offset + piece.length).toBeLessThanOrEqual(OPTIONS.chunkBytes);
          position += piece.length;
        }
      }),
    );
  });

  it('reject records longer than a quarter of a chunk', () => {
    const { recordIsTooLong } = correctFileClientRules;
    const record = (length: number) => ({ f: 'append' as const, path: '/a', record: 'r'.repeat(length) });
    expect(recordIsTooLong(record(256), OPTIONS)).toBe(false);
    expect(recordIsTooLong(record(257), OPTIONS)).toBe(true);
  });

  it('find records among padding, fragments and duplicates', () => {
    const one = payloadText(encodeRecord('one', 'woof'));
    const two = payloadText(encodeRecord('two', one.replace('woof', 'bark')));
    const seen = new Set<string>();
    const found = readRecords(`${one}\0\0\0${two.slice(0, 20)}${two}${one}`, seen);
    expect(found).toMatchObject([
      { id: 'one', offset: 0, data: 'woof' },
      { id: 'two', offset: one.length + 23 },
    ]);
    expect(readRecords(two, seen)).toEqual([]);
  });

  it('find records that contain arbitrary bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), (data) => {
        expect(payloadText(readRecords(encodeRecord('a', data))[0]!.data)).toBe(payloadText(data));
      }),
    );
  });
});
