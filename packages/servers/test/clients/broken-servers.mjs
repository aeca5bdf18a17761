/** One server for each data type, and the mistakes that any of them can make. All state is plain data. */

const INVENTED = 'id999x9';
const withInvented = (list) => [...list, INVENTED];

/**
 * `apply` executes an operation and returns its result. `invent` changes a result to one that is well formed, but that
 * no request explains.
 */
const DATA_TYPES = {
  registers: {
    initial: {},
    apply(values, { f, key, value, expected }) {
      const current = values[key] ?? null;
      if (f === 'get' || f === 'read') return current;
      if (f === 'cas' && current !== expected) return false;
      values[key] = value;
      return f === 'cas' ? true : null;
    },
    invent: (result) => (typeof result === 'boolean' ? result : INVENTED),
  },
  counter: {
    initial: { sum: 0 },
    apply: (counter, { f, value }) => (f === 'read' ? counter.sum : void (counter.sum += value)),
    invent: (sum) => sum + 1_000,
  },
  set: {
    initial: [],
    apply: (set, { f, value }) => (f === 'read' ? [...set] : void set.push(value)),
    invent: withInvented,
  },
  queue: {
    initial: [],
    apply: (queue, { f, value }) => (f === 'dequeue' ? queue.shift() : void queue.push(value)),
    invent: () => INVENTED,
  },
  lock: {
    initial: { isHeld: false },
    apply(lock, { f }) {
      if (f === 'acquire' && lock.isHeld) return 'busy';
      lock.isHeld = f === 'acquire';
      return null;
    },
    invent: (result) => result,
  },
  lists: {
    initial: {},
    apply: (lists, { value: steps }) =>
      steps.map(([f, key, value]) => {
        lists[key] = [...(lists[key] ?? []), ...(f === 'append' ? [value] : [])];
        return [f, key, f === 'append' ? value : lists[key]];
      }),
    invent: (steps) => steps.map(([f, key, value]) => [f, key, f === 'r' ? withInvented(value) : value]),
  },
  ids: { initial: { last: 0 }, apply: (ids) => (ids.last += 1), invent: (id) => id + 1_000 },
  echo: { initial: {}, apply: (_state, { value }) => value, invent: () => INVENTED },
};

const isRead = ({ f, value }) =>
  ['get', 'read', 'dequeue', 'acquire', 'generate'].includes(f) ||
  (f === 'txn' && value.every(([step]) => step === 'r'));

/** Each server returns the operation's result, or `refused`. `state.past` has the earlier operations. */
const SERVERS = {
  'is correct': (type, state, operation) => type.apply(state.data, operation),
  'does nothing': (type, _state, operation) => type.apply(structuredClone(type.initial), operation),
  'refuses everything': () => 'refused',
  'drops writes': (type, { data, past }, operation) =>
    type.apply(past.length % 3 === 2 ? structuredClone(data) : data, operation),
  'applies writes twice'(type, { data, past }, operation) {
    if (past.length >= 2) type.apply(data, past.at(-2));
    return type.apply(data, operation);
  },
  'serves stale data'(type, { data, past }, operation) {
    const old = structuredClone(type.initial);
    for (const earlier of past.slice(0, past.length >> 1)) type.apply(old, earlier);
    const result = type.apply(data, operation);
    return isRead(operation) ? type.apply(old, operation) : result;
  },
  'invents a value'(type, { data }, operation) {
    const result = type.apply(data, operation) ?? null;
    return result === null ? null : type.invent(result);
  },
  'sends a malformed reply'(type, { data }, operation) {
    const result = type.apply(data, operation) ?? null;
    if (result === null || result === 'busy') return result;
    return operation.f === 'txn' ? [] : { oops: true };
  },
};

export const BEHAVIORS = Object.keys(SERVERS);

export function startServer(typeName) {
  return { data: structuredClone(DATA_TYPES[typeName].initial), past: [] };
}

/** Returns the operation's result, `refused`, or `busy` if the client should ask again. */
export function serve(typeName, behavior, state, operation) {
  const result = SERVERS[behavior](DATA_TYPES[typeName], state, operation) ?? null;
  state.past.push(operation);
  return result;
}
