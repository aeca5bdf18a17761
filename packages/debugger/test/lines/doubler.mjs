/** A client asks a server to double 1, 2 and 3. The tests depend on this file's line numbers. */
const FACTOR = 2;

function double(value) {
  const result = FACTOR * value;
  return result;
}

const program = {
  kind: 'doubler',
  messageTypes: ['ask'],
  timerTypes: ['tick'],
  start(host) {
    if (host.id === 0) host.after(10_000, { type: 'tick' });
    return { count: 0, results: new Map() };
  },
  onTimer(state, _timer, host) {
    state.count += 1;
    host.send(1, { type: 'ask', value: state.count });
    if (state.count < 3) host.after(10_000, { type: 'tick' });
  },
  onMessage(state, { value }) {
    const doubled = double(value);
    state.results.set(value, doubled);
    if (value > 3) {
      state.results.clear();
    }
  },
};

export const doubler = (link, name = 'doubler') => ({
  name,
  durationMicros: 100_000,
  bugs: [],
  expectedCoverage: [],
  draw: () => ({ settings: {}, faults: [] }),
  build: () => ({
    nodes: ['client', 'server'].map((node) => ({ name: node, program, options: {} })),
    network: { defaults: { ...link, delay: { kind: 'constant', micros: 500 } } },
    disk: { syncMinMicros: 500, syncMaxMicros: 500 },
    observer: (_view, report) => ({
      afterEvent() {},
      atTheEnd: () => name === 'failing' && report.violation('luck', 'it passes', 'it fails', [1]),
      save: () => null,
      load() {},
    }),
  }),
});
