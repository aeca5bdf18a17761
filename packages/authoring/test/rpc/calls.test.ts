import { MILLISECOND, SECOND } from '@barksim/sim-core';
import { ScriptedHost } from '@barksim/sim-core/testing';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Call, Caller, CallTimer, NewCall } from '../../src/rpc/calls.ts';
import {
  endCall,
  LEADER,
  newCaller,
  onCallTimer,
  onceHeader,
  onOtherLeader,
  postponeCall,
  startCall,
} from '../../src/rpc/calls.ts';

interface Ping {
  readonly type: 'ping';
  readonly request: number;
}

const SERVICE = [0, 1, 2];
const OTHER = 5;

describe('a call', () => {
  let host: ScriptedHost<Ping, CallTimer>;
  let caller: Caller<Ping>;

  beforeEach(() => {
    host = new ScriptedHost(9);
    caller = newCaller({ service: SERVICE, attemptTimeoutMicros: 100 * MILLISECOND }, host.random);
  });

  function start(call: Partial<NewCall<Ping>> = {}): number {
    const request = (number: number): Ping => ({ type: 'ping', request: number });
    return startCall(caller, { owner: 1, callee: LEADER, deadlineMicros: SECOND, request, ...call }, host);
  }

  /** Fires the next timer. Returns the call if it failed. */
  function fireTimer(): Call | undefined {
    const [id, { timer, dueMicros }] = [...host.timers].sort(([, a], [, b]) => a.dueMicros - b.dueMicros)[0]!;
    host.timers.delete(id);
    host.monotonicMicros = dueMicros;
    return onCallTimer(caller, timer.number, host);
  }

  const askedNodes = (): number[] => host.sent.map(({ to }) => to);

  it("tries the service's nodes in turn with the same call number until its deadline", () => {
    const number = start();
    let failed: Call | undefined;
    while (failed === undefined) failed = fireTimer();
    expect(askedNodes().slice(0, 4)).toEqual([0, 1, 2, 0]);
    expect(new Set(host.sent.map(({ message }) => message.request))).toEqual(new Set([number]));
    expect(failed.number).toBe(number);
    expect(host.monotonicMicros).toBe(SECOND);
    expect(host.timers.size).toBe(0);
  });

  it('waits longer after each failed attempt', () => {
    start({ callee: OTHER, deadlineMicros: 10 * SECOND });
    const sentAt = [0];
    while (sentAt.length < 6) {
      fireTimer();
      if (host.sent.length > sentAt.length) sentAt.push(host.monotonicMicros);
    }
    const waits = sentAt.slice(1).map((at, i) => at - sentAt[i]!);
    expect(waits).toEqual([...waits].sort((a, b) => a - b));
    expect(waits.at(-1)).toBeGreaterThan(waits[0]!);
  });

  it('ends at the first reply and ignores a second one', () => {
    const number = start();
    expect(endCall(caller, number, host)?.owner).toBe(1);
    expect(endCall(caller, number, host)).toBeUndefined();
    expect(host.timers.size).toBe(0);
  });

  it('fails after its last attempt', () => {
    start({ callee: OTHER, maxAttempts: 2 });
    while (fireTimer() === undefined);
    expect(askedNodes()).toEqual([OTHER, OTHER]);
  });

  it('follows a leader hint immediately', () => {
    const number = start();
    onOtherLeader(caller, number, 0, 2, host);
    expect(askedNodes()).toEqual([0, 2]);
    start();
    expect(askedNodes()).toEqual([0, 2, 2]);
  });

  it('does not bounce between two nodes that redirect to each other', () => {
    const number = start();
    onOtherLeader(caller, number, 0, 1, host);
    onOtherLeader(caller, number, 1, 0, host);
    expect(askedNodes()).toEqual([0, 1]);
    fireTimer();
    expect(host.monotonicMicros).toBeGreaterThan(0);
  });

  it('backs off from an overloaded node', () => {
    const number = start({ callee: OTHER });
    postponeCall(caller, number, host);
    expect(askedNodes()).toEqual([OTHER]);
    expect(fireTimer()).toBeUndefined();
    expect(askedNodes()).toEqual([OTHER, OTHER]);
    expect(host.monotonicMicros).toBeLessThan(100 * MILLISECOND);
  });

  it('tells the callee which earlier calls have ended', () => {
    const first = start();
    const second = start();
    expect(onceHeader(caller, 3, second + 1)).toEqual({ session: 3, request: second + 1, firstOpen: first });
    endCall(caller, first, host);
    expect(onceHeader(caller, 3, second + 1).firstOpen).toBe(second);
    endCall(caller, second, host);
    expect(onceHeader(caller, 3, second + 1).firstOpen).toBe(second + 1);
  });
});
