import { describe, expect, it } from 'vitest';
import { checkLinearizability, keyValue, queue, type Operation } from '../src/index.ts';
import { checkHistory } from '../src/registers/check-registers.ts';
import type { LinearizabilityVerdict, LinearizabilityViolation } from '../src/linearizability/check-linearizability.ts';

let nextId = 0;

function operation(
  f: Operation['f'],
  invokedOrder: number,
  returnedOrder: number,
  fields: Partial<Operation>,
): Operation {
  nextId += 1;
  return { id: nextId, client: 1, f, key: 'a', invokedOrder, returnedOrder, ...fields };
}

const put = (value: unknown, from: number, to: number, fields: Partial<Operation> = {}) =>
  operation('put', from, to, { value, ...fields });
const get = (result: unknown, from: number, to: number, fields: Partial<Operation> = {}) =>
  operation('get', from, to, { result, ...fields });
const cas = (expected: unknown, value: unknown, result: boolean, from: number, to: number) =>
  operation('cas', from, to, { expected, value, result });

const checkKeyValueHistory = (history: Operation[], options = {}) => checkHistory(history, keyValue(), options);

function violationOf(verdict: LinearizabilityVerdict): LinearizabilityViolation {
  if (verdict.verdict !== 'violation') throw new Error(`expected a violation, got ${verdict.verdict}`);
  return verdict;
}

it('uses a custom model even if it has the name of a built-in one', () => {
  const lenient = { ...keyValue(), name: 'register', apply: (state: unknown) => state };
  expect(checkHistory([put(1, 1, 2), put(2, 3, 4), get(1, 5, 6)], lenient).verdict).toBe('ok');
});

describe('unique values', () => {
  it('allows a get that overlaps a put to return either value', () => {
    expect(checkKeyValueHistory([put(1, 1, 2), put(2, 3, 8), get(1, 4, 5), get(2, 6, 7)]).verdict).toBe('ok');
  });

  it('explains a stale get using the put that it saw and the put that it missed', () => {
    const history = [put(1, 1, 2), put(2, 3, 4, { client: 2 }), get(1, 5, 6, { client: 3 })];
    const { witness, explanation } = violationOf(checkKeyValueHistory(history));
    expect(witness).toEqual(history);
    expect(explanation.replace(/op\d+/g, 'op')).toBe(
      'Key "a": op (get -> 1, called by client 3 at 5, returned at 6) is a stale read. ' +
        'It returned the value written by op (put 1, called by client 1 at 1, returned at 2), ' +
        'which had already been overwritten by op (put 2, called by client 2 at 3, returned at 4).',
    );
  });

  it('explains two values that alternate', () => {
    const puts = [put(1, 1, 20, { client: 2 }), put(2, 1, 20, { client: 3 })];
    const gets = [get(1, 2, 3), get(2, 4, 5), get(1, 6, 7)];
    const { witness, explanation } = violationOf(checkKeyValueHistory([...puts, ...gets]));
    expect(witness).toHaveLength(5);
    expect(explanation).toMatch(
      /^Key "a": The values 1 and 2 were seen in contradictory orders\. 1 must come before 2 because /,
    );
    expect(explanation).toMatch(/Each value was written only once\.$/);
  });

  it('rejects a value that was never put', () => {
    const { witness, explanation } = violationOf(checkKeyValueHistory([put(1, 1, 2), get(7, 3, 4)]));
    expect(witness).toHaveLength(1);
    expect(explanation).toContain('returned a value that was never written');
  });

  it('rejects a value that was put later', () => {
    const { explanation } = violationOf(checkKeyValueHistory([get(1, 1, 2), put(1, 3, 4)]));
    expect(explanation).toContain('returned a value before it was written');
  });

  it.each([undefined, null])('rejects an absent key after a put, if the result is %s', (result) => {
    const { explanation } = violationOf(checkKeyValueHistory([put(1, 1, 2), get(result, 3, 4)]));
    expect(explanation).toContain('It returned the initial value, which had already been overwritten by');
  });

  it('allows a pending put to take effect late, or never', () => {
    const pending = put(1, 1, Infinity);
    expect(checkKeyValueHistory([pending, get(null, 2, 3)]).verdict).toBe('ok');
    expect(checkKeyValueHistory([pending, get(null, 2, 3), get(1, 4, 5)]).verdict).toBe('ok');
    expect(checkKeyValueHistory([pending, get(1, 2, 3), get(null, 4, 5)]).verdict).toBe('violation');
  });
});

describe('repeated values, compare-and-set and append', () => {
  it('lists the states that were possible while the blocked operation ran', () => {
    const history = [put(3, 0, 1), put(1, 2, 3), put(1, 4, 5), put(2, 6, 9), get(3, 7, 8)];
    expect(violationOf(checkKeyValueHistory(history)).explanation).toContain(
      'get -> 3, called by client 1 at 7, returned at 8) does not fit into any legal order. ' +
        'While it was in progress, the state could only be 1 or 2.',
    );
  });

  it('reduces the witness to the violation and the put before it', () => {
    const history = [
      put(1, 1, 2),
      put(1, 3, 4),
      get(1, 5, 6),
      put(2, 7, 10),
      get(2, 8, 9),
      get(1, 11, 12),
      put(4, 13, 14),
    ];
    const { witness, statesBefore, explanation } = violationOf(checkKeyValueHistory(history));
    expect(statesBefore).toEqual([null]);
    expect(witness).toEqual([history[3], history[5]]);
    expect(explanation).toMatch(/Initial state: absent\. Other operations: op\d+ \(put 2, called by client 1 /);
  });

  it('does not blame an operation that was still running', () => {
    const first = put(1, 1, 4);
    const second = put(2, 1, 4);
    const newer = get(2, 5, 6);
    const older = get(1, 8, 10);
    const running = get(7, 7, 20);
    // Because of the slow put, there is no idle point at which to split the history.
    const slow = put(9, 0.1, 11);
    const history = [put(1, 0, 0.5), slow, first, second, newer, running, older, put(7, 12, 15)];
    const { witness } = violationOf(checkKeyValueHistory(history));
    expect(witness).toContain(newer);
    expect(witness).not.toContain(running);
  });

  it('allows only one of two compare-and-sets from the same value', () => {
    const history = [put(1, 1, 2), cas(1, 2, true, 3, 6), cas(1, 3, true, 4, 5)];
    expect(violationOf(checkKeyValueHistory(history)).explanation).toContain('cas 1 to');
  });

  it('rejects a failed compare-and-set if the key had the expected value', () => {
    expect(checkKeyValueHistory([put(1, 1, 2), cas(2, 3, false, 3, 4)]).verdict).toBe('ok');
    expect(checkKeyValueHistory([put(1, 1, 2), cas(1, 3, false, 3, 4)]).verdict).toBe('violation');
  });

  it('uses a pending put only once', () => {
    const history = [put(1, 1, Infinity), put(2, 2, 3), get(1, 4, 5), put(2, 6, 7)];
    expect(checkKeyValueHistory([...history, get(2, 8, 9)]).verdict).toBe('ok');
    expect(checkKeyValueHistory([...history, get(1, 8, 9)]).verdict).toBe('violation');
  });

  it('allows a put of the current value to take effect later', () => {
    const history = [put(1, 1, 2), put(1, 3, 20, { client: 2 }), put(2, 4, 5), get(2, 6, 7), get(1, 8, 9)];
    expect(checkKeyValueHistory(history).verdict).toBe('ok');
  });

  it.each([
    ['xy', 'ok'],
    ['yx', 'ok'],
    ['x', 'violation'],
  ])('orders concurrent appends of x and y: %s is %s', (result, verdict) => {
    const history = [operation('append', 1, 4, { value: 'x' }), operation('append', 2, 3, { value: 'y' })];
    expect(checkKeyValueHistory([...history, get(result, 5, 6)]).verdict).toBe(verdict);
  });

  it('is unknown if the search runs out of steps', () => {
    const puts = Array.from({ length: 12 }, (_, index) => put(index % 3, 1, 100 + index));
    expect(checkKeyValueHistory([...puts, get(1, 200, 201), get(2, 202, 203)], { maxSteps: 20 })).toMatchObject({
      verdict: 'unknown',
      reason: 'the search for a legal order of 14 operations on key "a" took more than 20 steps',
    });
  });
});

describe('keys', () => {
  it('are independent, and the violation names its key', () => {
    const history = [put(1, 1, 2), put(1, 3, 4, { key: 'b' }), get(null, 5, 6, { key: 'b' }), get(1, 7, 8)];
    expect(violationOf(checkKeyValueHistory(history)).key).toBe('b');
  });

  it('distinguish objects of any model', () => {
    const line = { client: 1, value: undefined, result: undefined };
    const history = [
      { ...line, id: 1, f: 'enqueue', key: 'first', value: 1, invokedOrder: 1, returnedOrder: 2 },
      { ...line, id: 2, f: 'dequeue', key: 'second', result: 1, invokedOrder: 3, returnedOrder: 4 },
    ];
    expect(violationOf(checkLinearizability(history, queue())).key).toBe('second');
  });
});

describe('invalid operations', () => {
  it('include a completed compare-and-set without a boolean result', () => {
    const history = [operation('cas', 1, 2, { value: 1, expected: 0, result: 'done' })];
    expect(() => checkKeyValueHistory(history)).toThrow(/returned "done"; expected true .* or false/);
  });
});
