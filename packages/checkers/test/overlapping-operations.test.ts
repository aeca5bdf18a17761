import { describe, expect, it } from 'vitest';
import { checkFile } from '../src/index.ts';

const WRITERS = 30;

/** Returns overlapping operations, some with equal values. There are too many orders for a search to try. */
function overlapping(f: string, valueOf: (value: number) => unknown): object[] {
  return Array.from({ length: WRITERS }, (_, client) => ({
    client,
    f,
    value: valueOf(client % 25),
    invoked: client,
    returned: 1000 + client,
  }));
}

function check(operations: readonly object[], model: string): ReturnType<typeof checkFile> {
  const text = operations.map((line) => JSON.stringify(line)).join('\n');
  return checkFile(text, { model, maxSteps: 100_000 });
}

describe('among many overlapping operations', () => {
  it('a missing set element is a violation, reported with the operation that added it', () => {
    const read = { client: 99, f: 'read', result: [], invoked: 5_000, returned: 5_001 };
    const lost = { client: 98, f: 'add', value: 'lost', invoked: 4_000, returned: 4_001 };
    expect(check([...overlapping('add', Number), lost, read], 'linearizable-set')).toMatchObject({
      verdict: 'violation',
      witness: [{ id: 1 }, { id: WRITERS + 2 }],
    });
  });

  it.each([
    ['register', overlapping('write', Number), { f: 'read', result: 99 }],
    ['cas-register', overlapping('write', Number), { f: 'cas', expected: 99, value: 3, result: true }],
    ['register', overlapping('write', (value) => [value]), { f: 'read', result: [99] }],
    [
      'multi-register',
      overlapping('txn', (value) => [['write', 'x', value]]),
      { f: 'txn', value: [['read', 'x', 99]] },
    ],
    ['queue', overlapping('enqueue', Number), { f: 'dequeue', result: 99 }],
    ['stack', overlapping('push', Number), { f: 'pop', result: 99 }],
    ['linearizable-set', overlapping('add', Number), { f: 'contains', value: 99, result: true }],
    ['key-value', overlapping('append', (value) => `t${value};`), { f: 'get', result: 'other' }],
  ])('a value that was never written is a violation: %s', (model, writes, read) => {
    expect(check([...writes, { client: 99, ...read, invoked: 50, returned: 900 }], model)).toMatchObject({
      verdict: 'violation',
      witness: [{ id: WRITERS + 1 }],
    });
  });

  it('a value that was written later is a violation', () => {
    const read = { client: 98, f: 'read', result: 99, invoked: 50, returned: 900 };
    const write = { client: 99, f: 'write', value: 99, invoked: 901, returned: 902 };
    expect(check([...overlapping('write', Number), read, write], 'register').verdict).toBe('violation');
  });

  it('an empty queue is a violation, unless dequeues that timed out may have taken every element', () => {
    const empty = { client: 99, f: 'dequeue', result: null, invoked: 5_000, returned: 5_001 };
    const timedOut = { client: 98, f: 'dequeue', invoked: 2_000, outcome: 'unknown' };
    const enqueues = overlapping('enqueue', Number);
    expect(check([...enqueues, timedOut, empty], 'queue')).toMatchObject({ verdict: 'violation', steps: 0 });
    expect(check([enqueues[0]!, timedOut, empty], 'queue').verdict).toBe('ok');
  });

  it('a value that was removed too often is a violation', () => {
    const dequeues = [1, 2, 3].map((client) => ({
      client: 100 + client,
      f: 'dequeue',
      result: 3,
      invoked: 50,
      returned: 900,
    }));
    const { verdict, explanation } = check([...overlapping('enqueue', Number), ...dequeues], 'queue');
    expect(verdict).toBe('violation');
    expect(explanation).toContain('had been removed 3 times but added only 2 times');
  });
});
