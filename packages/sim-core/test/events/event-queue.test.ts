import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { IS_LONG_RUN } from '../../../../testing/test-kit.ts';
import { EventQueue, LAST_TIE } from '../../src/events/event-queue.ts';

/** Reference implementation: searches a list for the smallest (time, tie, sequence). */
class SortedReference {
  readonly #entries: { time: number; tie: number; sequence: number }[] = [];
  #sequence = 0;

  push(time: number, tie: number): number {
    this.#entries.push({ time, tie, sequence: this.#sequence });
    return this.#sequence++;
  }

  pop(): { time: number; tie: number; sequence: number } | undefined {
    this.#entries.sort((a, b) => a.time - b.time || a.tie - b.tie || a.sequence - b.sequence);
    return this.#entries.shift();
  }

  get size(): number {
    return this.#entries.length;
  }
}

/** Pushes an entry whose fields are all derived from `number`, to detect swapped fields. */
function pushNumbered(queue: EventQueue, time: number, tie: number, number: number): void {
  queue.push(time, tie, 1, number + 1, number + 2, number + 3, number + 4, `payload ${number}`);
}

function expectNumbered(queue: EventQueue, number: number): void {
  const { node, source, code, ticket, payload } = queue;
  expect([node, source, code, ticket, payload]).toEqual([
    number + 1,
    number + 2,
    number + 3,
    number + 4,
    `payload ${number}`,
  ]);
}

// Use few distinct times and ties so that all three keys matter, and more pushes than pops so the queue grows.
const step = fc.oneof(
  { weight: 2, arbitrary: fc.record({ time: fc.nat(15), tie: fc.constantFrom(0, 1, 2, LAST_TIE) }) },
  { weight: 1, arbitrary: fc.constant('pop' as const) },
  { weight: 1, arbitrary: fc.constant('save and load' as const) },
);

describe('the event queue', () => {
  it('pops by time, then tie, then sequence number, even after a save and load', async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 200, size: 'max' }), (steps) => {
        let queue = new EventQueue();
        const reference = new SortedReference();
        const popBoth = (): void => {
          const expected = reference.pop();
          if (expected === undefined) return;
          expect([queue.isDueBy(expected.time - 1), queue.isDueBy(expected.time)]).toEqual([false, true]);
          queue.pop();
          expect(queue.time).toBe(expected.time);
          expectNumbered(queue, expected.sequence);
        };
        for (const each of steps) {
          if (each === 'pop') {
            popBoth();
          } else if (each === 'save and load') {
            const saved = queue.save();
            queue = new EventQueue();
            queue.load(saved);
          } else {
            pushNumbered(queue, each.time, each.tie, reference.push(each.time, each.tie));
          }
          expect(queue.size).toBe(reference.size);
        }
        while (reference.size > 0) popBoth();
      }),
      { numRuns: IS_LONG_RUN ? 100 : 20, seed: 1 },
    );
  });

  it('keeps the order of thousands of entries', () => {
    const queue = new EventQueue();
    const entries = Array.from({ length: 5_000 }, (_, i) => ({ time: (i * 7_919) % 1_009, tie: (i * 31) % 5, i }));
    for (const { time, tie, i } of entries) pushNumbered(queue, time, tie, i);
    const popped = Array.from({ length: 5_000 }, () => {
      queue.pop();
      return (queue.payload as string).slice('payload '.length);
    });
    const sorted = entries.toSorted((left, right) => left.time - right.time || left.tie - right.tie);
    expect(popped).toEqual(sorted.map(({ i }) => String(i)));
  });

  it('is empty after the last entry is popped', () => {
    const queue = new EventQueue();
    expect(queue.isDueBy(Infinity)).toBe(false);
    pushNumbered(queue, 5, 0, 0);
    queue.pop();
    expect(queue.size).toBe(0);
    expect(queue.isDueBy(Infinity)).toBe(false);
  });

  it('lists its entries in order, without removing them', () => {
    const queue = new EventQueue();
    for (const [i, time] of [30, 10, 20, 10].entries()) pushNumbered(queue, time, 0, i);
    expect(queue.entries().map(({ payload }) => payload)).toEqual(['payload 1', 'payload 3', 'payload 2', 'payload 0']);
    expect(queue.size).toBe(4);
    queue.pop();
    expectNumbered(queue, 1);
  });

  it('resumes sequence numbering where the saved queue left off', () => {
    const queue = new EventQueue();
    pushNumbered(queue, 1, 0, 0);
    const restored = new EventQueue();
    restored.load(queue.save());
    pushNumbered(restored, 1, 0, 1);
    restored.pop();
    expectNumbered(restored, 0);
    restored.pop();
    expectNumbered(restored, 1);
    expect(restored.size).toBe(0);
  });
});
