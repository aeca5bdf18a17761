/** Generates deterministic histories for the checker benchmark. */
import type { Operation } from '@barksim/checkers';

export interface HistoryShape {
  readonly operations: number;
  readonly clients: number;
  readonly keys: number;
  /** Whether writes are puts of unique values, or appends of strings that sometimes repeat. */
  readonly writes: 'unique' | 'append';
}

/** Returns a linearizable history in which every operation takes effect as soon as it is invoked. */
export function generateHistory({ operations: count, clients, keys, writes }: HistoryShape): Operation[] {
  let state = 12_345;
  const draw = (bound: number): number => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return (state >>> 8) % bound;
  };
  const operations: { -readonly [Name in keyof Operation]: Operation[Name] }[] = [];
  const values = new Map<number, string | number>();
  const idle = Array.from({ length: clients }, (_, client) => client);
  const running: number[] = [];
  const writeName = writes === 'unique' ? 'put' : 'append';
  let order = 0;
  for (let id = 0; id < count; id += 1) {
    while (idle.length === 0 || (running.length > 0 && draw(clients) < running.length / 2)) {
      const ended = operations[running.splice(draw(running.length), 1)[0]!]!;
      ended.returnedOrder = order;
      order += 1;
      idle.push(ended.client as number);
    }
    const client = idle.splice(draw(idle.length), 1)[0]!;
    const key = draw(keys);
    const isWrite = draw(2) === 0;
    const written = writes === 'unique' ? id + 1 : `x ${client} ${draw(3) === 0 ? draw(40) : id} y`;
    operations.push({
      id,
      client,
      f: isWrite ? writeName : 'get',
      key,
      value: isWrite ? written : undefined,
      result: isWrite ? undefined : values.get(key),
      invokedOrder: order,
      returnedOrder: Infinity,
    });
    order += 1;
    if (isWrite) values.set(key, writes === 'unique' ? written : `${values.get(key) ?? ''}${written}`);
    running.push(id);
  }
  for (const id of running) {
    operations[id]!.returnedOrder = order;
    order += 1;
  }
  return operations;
}
