import { ScriptedHost } from '@barksim/sim-core/testing';
import { describe, expect, it } from 'vitest';
import type { RegisterMessage, RegisterTimer, StoredRegister } from '../../src/index.ts';
import { correctRegisterRules, makeRegisterClientProgram, makeReplicaProgram, NEVER } from '../../src/index.ts';

const stamp = (count: number) => ({ count, nonce: 7 });

describe('a replica of the register store', () => {
  const program = makeReplicaProgram();
  function replica(): {
    host: ScriptedHost<RegisterMessage, never>;
    receive(message: RegisterMessage): RegisterMessage[];
  } {
    const host = new ScriptedHost<RegisterMessage, never>(0);
    const state = program.start(host, {});
    return {
      host,
      receive(message) {
        host.sent = [];
        program.onMessage(state, message, 9, host);
        return host.sent.map((sent) => sent.message);
      },
    };
  }

  it('keeps the latest value, and acknowledges it once it is durable', () => {
    const { host, receive } = replica();
    expect(receive({ type: 'store', request: 1, key: 3, stamp: stamp(2), text: 'new' })).toEqual([]);
    host.endSync();
    expect(host.sent).toMatchObject([{ to: 9, message: { type: 'stored', request: 1 } }]);
    expect(receive({ type: 'store', request: 2, key: 3, stamp: stamp(1), text: 'old' })).toEqual([
      { type: 'stored', request: 2 },
    ]);
    expect(receive({ type: 'query', request: 3, key: 3 })).toEqual([
      { type: 'answer', request: 3, stamp: stamp(2), text: 'new' },
    ]);
  });

  it('treats a corrupt or misplaced value as never written', () => {
    const { host, receive } = replica();
    receive({ type: 'store', request: 1, key: 3, stamp: stamp(2), text: 'a' });
    const cell = host.disk.cell<StoredRegister>('register/3');
    const sound = cell.read()!;
    for (const spoilt of [
      { ...sound, text: 'b' },
      { ...sound, key: 4 },
      { ...sound, stamp: stamp(9) },
    ]) {
      cell.write(spoilt);
      expect(receive({ type: 'query', request: 2, key: 3 })).toEqual([
        { type: 'answer', request: 2, stamp: NEVER, text: '' },
      ]);
    }
  });
});

describe('a client of the register store', () => {
  const options = {
    replicaCount: 5,
    mostForgetful: 1,
    keyCount: 1,
    writePpm: 1_000_000,
    thinkMinMicros: 0,
    thinkMaxMicros: 0,
    retryMicros: 10,
    giveUpAfterTries: 2,
    stopAtMicros: 1_000,
  };
  const program = makeRegisterClientProgram();

  it('writes a later version than a quorum has, and counts each replica once', () => {
    const host = new ScriptedHost<RegisterMessage, RegisterTimer>(5);
    const state = program.start(host, options);
    program.onTimer(state, { type: 'next-operation' }, host);
    const lastRequestTo = (replica: number): number => host.sent.findLast(({ to }) => to === replica)!.message.request;
    const answerOf = (replica: number): RegisterMessage => ({
      type: 'answer',
      request: lastRequestTo(replica),
      stamp: stamp(replica),
      text: '',
    });
    const acknowledge = (replica: number): void =>
      program.onMessage(state, { type: 'stored', request: lastRequestTo(replica) }, replica, host);
    const lateAnswer = answerOf(4);
    for (const from of [0, 0, 1, 2]) program.onMessage(state, answerOf(from), from, host);
    expect(state.operation!.phase).toBe('query');
    program.onMessage(state, answerOf(3), 3, host);
    expect([state.operation!.phase, state.operation!.stamp.count]).toEqual(['store', 4]);
    // The reply to a query does not count in the second phase.
    program.onMessage(state, lateAnswer, 4, host);
    for (const from of [0, 1, 2]) acknowledge(from);
    expect(host.operations).toMatchObject([{ outcome: 'open' }]);
    acknowledge(4);
    expect(host.operations).toMatchObject([{ outcome: 'ok' }]);
  });

  it('gives up with an unknown outcome if too few replicas reply', () => {
    const host = new ScriptedHost<RegisterMessage, RegisterTimer>(5);
    const state = program.start(host, options);
    program.onTimer(state, { type: 'next-operation' }, host);
    const number = host.sent[0]!.message.request;
    // The first attempt times out, the second one starts, and it times out too.
    for (let i = 0; i < 3; i += 1) program.onTimer(state, { type: 'call', number }, host);
    expect(host.operations).toMatchObject([{ outcome: 'unknown', result: 'too few replicas answered' }]);
  });
});

describe('the quorums of the register store', () => {
  it('share more replicas than may lose writes, and are majorities if none may', () => {
    for (let replicas = 1; replicas <= 9; replicas += 1) {
      for (let forgetful = 0; forgetful < replicas; forgetful += 1) {
        const size = correctRegisterRules.quorumSize(replicas, forgetful);
        expect(2 * size - replicas).toBeGreaterThan(forgetful);
        expect(2 * (size - 1) - replicas).toBeLessThanOrEqual(forgetful);
      }
    }
  });
});
