import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../../../testing/test-kit.ts';
import { runSeed, NO_EXCEPTION, type AnyProgram, type Host, type RunReport } from '../../../src/index.ts';
import { deepFreeze, deferFreezing } from '../../../src/fingerprint/deep-freeze.ts';
import { inbox, scenarioOf } from '../../support/inbox-worlds.ts';

/** A program with the given handlers. */
function program(boot: (host: Host<any, any>) => unknown, handlers: Partial<AnyProgram> = {}): AnyProgram {
  return { ...inbox(), start: (host) => boot(host) ?? {}, onMessage() {}, onTimer() {}, ...handlers };
}

/** Programs that change a value after passing it to the host, or a value that they got from the host. */
const OFFENDERS: Record<string, AnyProgram> = {
  'changes a message after sending it': program((host) => {
    const message = { type: 'Note', items: [1] };
    host.send(0, message);
    message.items.push(2);
  }),
  'changes a message that it has received': program((host) => host.send(0, { type: 'Note', items: [1] }), {
    onMessage: (_state, message) => void message.items.push(2),
  }),
  'changes the Map in a message that it has received': program(
    (host) => host.send(0, { type: 'Note', of: new Map() }),
    {
      onMessage: (_state, message) => void message.of.set('n1', 1),
    },
  ),
  'empties the Set in a message that it has received': program(
    (host) => host.send(0, { type: 'Note', of: new Set([1]) }),
    {
      onMessage: (_state, message) => void message.of.clear(),
    },
  ),
  'changes a message that awaits a sync': program((host) => {
    const message = { type: 'Note', text: 'a' };
    host.disk.cell('term').write(1);
    host.sendWhenDurable(0, message);
    message.text = 'b';
  }),
  'changes a timer after setting it': program((host) => {
    const timer = { type: 'Tick', round: 1 };
    host.after(5, timer);
    timer.round = 2;
  }),
  'changes a log record that it has read': program((host) => {
    host.disk.log('wal').append({ term: 1 });
    (host.disk.log('wal').get(1) as { term: number }).term = 2;
  }),
  'changes a value after writing it to a cell': program((host) => {
    const value = { votes: ['n1'] };
    host.disk.cell('vote').write(value);
    value.votes.push('n2');
  }),
  'changes an operation after recording it': program((host) => {
    const operation = { f: 'put', value: 1 };
    host.history.invoke(operation);
    operation.value = 2;
  }),
  'changes a result after recording it': program((host) => {
    const result = { value: [1] };
    host.history.ok(host.history.invoke({ f: 'get' }), result);
    result.value.push(2);
  }),
  'sends an array of its state and changes it later': program(
    (host) => {
      host.after(5, { type: 'Tick' });
      host.after(10, { type: 'Tick' });
      return { items: [] };
    },
    {
      onTimer(state, _timer, host) {
        state.items.push(1);
        host.send(0, { type: 'Note', items: state.items });
      },
    },
  ),
  'writes a Map of its state to disk and changes it later': program(
    (host) => {
      host.after(5, { type: 'Tick' });
      host.after(10, { type: 'Tick' });
      return { votes: new Map() };
    },
    {
      onTimer(state, _timer, host) {
        state.votes.set('n1', 1);
        host.disk.cell('votes').write(state.votes);
      },
    },
  ),
};

function run(offender: AnyProgram, options: Parameters<typeof runSeed>[2]): RunReport {
  return runSeed(scenarioOf({ programs: [offender] }), '1', options);
}

describe('a strict run', () => {
  it.each(Object.entries(OFFENDERS))('stops at the handler that %s', (_, offender) => {
    const { verdict, violations } = run(offender, { strict: true });
    expect(verdict).toBe('violation');
    expect(violations[0]).toMatchObject({ property: NO_EXCEPTION, nodes: ['n1'] });
    expect(violations[0]?.seen).toMatch(/^TypeError: Cannot (add|assign|change)/);
  });

  it.each(Object.entries(OFFENDERS))('is needed to detect a handler that %s', (_, offender) => {
    expect(run(offender, {})).toMatchObject({ verdict: 'pass' });
  });

  it('allows copies to be changed', () => {
    const careful = program(
      (host) => {
        host.send(0, { type: 'Note', items: [1] });
        return { items: [] };
      },
      {
        onMessage(state, message, _from, host) {
          state.items = [...message.items, 2];
          host.disk.log('wal').append([...state.items]);
          state.items.push(3);
        },
      },
    );
    expect(run(careful, { strict: true })).toMatchObject({ verdict: 'pass', events: 1 });
  });

  it('reports the node and path of data that is not plain', () => {
    const offender = program((host) => host.send(0, { type: 'Note' }), {
      onMessage: (state) => void (state.a = { f: () => {} }),
    });
    expect(() => run(offender, { strict: true })).toThrow('in n1 (inbox), state.a.f is a function');
    expect(run(offender, {}).verdict).toBe('pass');
  });
});

/** Two nodes get the same array in their options and append to it. */
function sharedOptions(): ReturnType<typeof scenarioOf> {
  const sharing = program(() => ({}), {
    start(host, options) {
      host.after(host.id + 1, { type: 'Tick' });
      return { list: options.list };
    },
    onTimer(state, timer, host) {
      state.list.push(host.id);
      if (state.list.length < 20) host.after(10, timer);
    },
  });
  const list: number[] = [];
  return scenarioOf({
    programs: [sharing, sharing],
    nodes: [{ options: { list } }, { options: { list } }],
    durationMicros: 50,
  });
}

describe('an object that two states share', () => {
  const runOf = (options: Parameters<typeof runSeed>[2]): RunReport => runSeed(sharedOptions(), '1', options);

  it('stops a strict run when it is changed, and reports its owner', () => {
    expect(runOf({ strict: true }).violations).toMatchObject([
      {
        seen: expect.stringContaining(
          '(n1 (inbox) changed list of state: it is part of the options that n1 was booted with; expected',
        ),
        nodes: ['n1'],
      },
    ]);
  });

  it('makes direct runs differ from runs through Immer', () => {
    expect(runOf({ strict: true }).fingerprint).not.toBe(runOf({ strict: true, handlers: 'immer' }).fingerprint);
  });

  it('is not detected in normal runs', () => {
    expect(runOf({}).fingerprint).toBe(runOf({ handlers: 'immer' }).fingerprint);
  });
});

describe('the explanation of a forbidden change', () => {
  /** `n1` sends its list and keeps it. Then `n2` sends a message, and `n1` runs `onPing`. */
  const explain = (onPing: (state: any, message: any) => void): string | undefined => {
    const sharing = program(() => ({}), {
      start(host) {
        host.after(host.id === 0 ? 1 : 50, { type: 'Tick' });
        return { table: {}, list: [] };
      },
      onTimer: (state, _timer, host) =>
        host.send(
          1 - host.id,
          host.id === 0 ? { type: 'Note', of: [state.table, state.list] } : { type: 'Ping', of: [] },
        ),
      onMessage: (state, message) => void (message.type === 'Ping' && onPing(state, message)),
    });
    return runSeed(scenarioOf({ programs: [sharing, sharing] }), '1', { strict: true }).violations[0]?.seen;
  };

  it('identifies the node that passed the object to its host', () => {
    expect(explain((state) => (state.table.x = 1))).toMatch(
      /\(n1 \(inbox\) changed table of state: n1 passed it to barksim in event 1, in 'Note';/,
    );
    expect(explain((state) => state.list.push(1))).toMatch(
      /\(n1 \(inbox\) changed list of state: n1 passed it to barksim in event 1, in 'Note';/,
    );
  });

  it('identifies the sender of a changed message', () => {
    expect(explain((_state, message) => (message.x = 1))).toMatch(
      /changed the message or timer that it handled: n2 passed it to barksim in event \d+, in 'Ping';/,
    );
    expect(explain((_state, message) => message.of.push(1))).toMatch(
      /changed of of the message or timer that it handled: n2 passed it/,
    );
  });
});

describe('a normal fingerprint', () => {
  const chatty = (text: string): RunReport => {
    const speaker = program((host) => host.send(0, { type: 'Note', text }));
    return run(speaker, { strict: false });
  };

  it('does not depend on the contents of messages, unlike a strict one', () => {
    expect(chatty('a').fingerprint).toBe(chatty('b').fingerprint);
    const strictly = ['a', 'b'].map((text) =>
      run(
        program((host) => host.send(0, { type: 'Note', text })),
        { strict: true },
      ),
    );
    expect(strictly[0]?.fingerprint).not.toBe(strictly[1]?.fingerprint);
  });
});

describe('deepFreeze', () => {
  it('freezes objects, arrays, Maps and Sets at any depth', () => {
    const value = deepFreeze({
      list: [{ a: 1 }],
      map: new Map([[{ key: 1 }, { value: 1 }]]),
      set: new Set([{ item: 1 }]),
    });
    const [[key, item]] = [...value.map] as [[object, object]];
    for (const part of [value, value.list, value.list[0], key, item, [...value.set][0]])
      expect(Object.isFrozen(part)).toBe(true);
    expect(() => value.map.delete(key as never)).toThrow('Cannot change a frozen Map or Set');
    expect(() => value.set.add({ item: 2 })).toThrow('Cannot change a frozen Map or Set');
    expect(value).toEqual({
      list: [{ a: 1 }],
      map: new Map([[{ key: 1 }, { value: 1 }]]),
      set: new Set([{ item: 1 }]),
    });
  });

  it('does not affect copies', () => {
    const copy = structuredClone(deepFreeze({ map: new Map([['a', 1]]) }));
    copy.map.set('b', 2);
    expect(copy.map.size).toBe(2);
  });
});

describe('deferFreezing', () => {
  const newValue = () => ({ count: 1, list: [1], map: new Map([['a', 1]]), set: new Set([1]) });

  it('runs the callback once and freezes nothing if nothing changes', () => {
    const values: object[] = [];
    deferFreezing(() => values.push(deepFreeze(newValue())));
    expect(values.map((value) => Object.isFrozen(value))).toEqual([false]);
    expect(Object.isFrozen(deepFreeze(values[0]))).toBe(true);
  });

  it.each<[string, (value: ReturnType<typeof newValue>) => unknown]>([
    ['a changed property', (value) => (value.count += 1)],
    ['a new property', (value) => Object.assign(value, { other: undefined })],
    ['a longer array', (value) => value.list.push(2)],
    ['a changed Map', (value) => value.map.set('a', 2)],
    ['a changed Set', (value) => value.set.delete(1)],
  ])('makes %s throw', (_, change) => {
    const value = newValue();
    expect(() => deferFreezing(() => change(deepFreeze(value)))).toThrow(TypeError);
    expect(structuredClone(value)).toStrictEqual(newValue());
  });

  it('throws on a change even if it only happens once per object', () => {
    const options: { cache?: object } = {};
    expect(() => deferFreezing(() => (deepFreeze(options).cache ??= {}))).toThrow(TypeError);
  });

  it('reports the change rather than the error it caused', () => {
    const body = (): never => {
      deepFreeze(newValue()).list.pop();
      throw new RangeError('the list is empty');
    };
    expect(() => deferFreezing(body)).toThrow(TypeError);
  });

  it('freezes objects immediately when it has no room left to track them', SLOW, () => {
    const items = Array.from({ length: 200_000 }, () => ({}));
    deferFreezing(() => deepFreeze(items));
    expect([Object.isFrozen(items[0]), Object.isFrozen(items.at(-1))]).toEqual([false, true]);
  });

  it('rethrows other errors and resumes freezing afterward', () => {
    expect(() => deferFreezing(() => BigInt(0.5))).toThrow(RangeError);
    expect(Object.isFrozen(deepFreeze({}))).toBe(true);
  });
});
