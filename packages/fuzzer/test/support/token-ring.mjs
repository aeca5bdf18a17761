/**
 * A small scenario for campaign tests, in which a ring of nodes passes a token over lossy links. This file is
 * JavaScript so that worker threads can import it without a build.
 *
 * The token carries a turn number that increases with every hop. The sender retransmits until the token is
 * acknowledged, and the receiver accepts each turn only once. With the known bug, it accepts every copy.
 *
 * Even seeds lose so many messages that the bug always shows. The other seeds have no faults, so they pass.
 */

const HOLD_MICROS = 1_000;
const RESEND_MICROS = 5_000;

/** @param {boolean} acceptsOldTurns */
function ringProgram(acceptsOldTurns) {
  return {
    kind: 'ring',
    messageTypes: ['Token', 'Ack'],
    timerTypes: ['PassOn', 'Resend'],
    start(host, options) {
      if (host.id === 0) host.after(HOLD_MICROS, { type: 'PassOn' });
      return { size: options.size, turn: 0, isHolding: host.id === 0, resendTimer: 0 };
    },
    onMessage(state, message, from, host) {
      if (message.type === 'Ack') {
        if (message.turn === state.turn + 1) {
          host.cancelTimer(state.resendTimer);
          state.resendTimer = 0;
        }
        return;
      }
      host.send(from, { type: 'Ack', turn: message.turn });
      if (!acceptsOldTurns && message.turn <= state.turn) return;
      state.turn = message.turn;
      if (state.isHolding) return;
      state.isHolding = true;
      host.after(HOLD_MICROS, { type: 'PassOn' });
    },
    onTimer(state, timer, host) {
      const next = (host.id + 1) % state.size;
      if (timer.type === 'Resend') host.probe.sometimes('ring/resent');
      state.isHolding = false;
      host.send(next, { type: 'Token', turn: state.turn + 1 });
      state.resendTimer = host.after(RESEND_MICROS, { type: 'Resend' });
    },
  };
}

function oneHolder(view, report) {
  return {
    afterEvent() {
      const holders = [];
      for (let node = 0; node < view.nodeCount; node += 1) if (view.stateOf(node).isHolding) holders.push(node);
      if (holders.length > 1) {
        const names = holders.map((node) => view.nameOf(node)).join(' and ');
        report.violation('ring/one-holder', 'at most one node holds the token', `${names} hold it`, holders);
      }
    },
    save: () => null,
    load() {},
  };
}

export const tokenRing = {
  name: 'test/token-ring',
  summary: 'nodes pass a token over lossy links',
  description: 'Three to five nodes in a ring. Only one node may hold the token.',
  durationMicros: 500_000,
  bugs: [
    {
      id: 'D1',
      summary: 'a node accepts an old turn',
      source: 'made up',
      expectedProperties: ['ring/one-holder'],
      replaces: ['acceptsOldTurns'],
      needs: ['loss'],
    },
  ],
  expectedCoverage: ['fault/loss', 'ring/resent'],
  draw(streams) {
    const settings = { size: streams.stream('topology').int(3, 5) };
    if (!/[02468]$/.test(streams.seed)) return { settings, faults: [] };
    const at = streams.stream('faults').int(10_000, 200_000);
    return { settings, faults: [{ kind: 'loss', at, until: at + 250_000, ppm: 200_000 }] };
  },
  build(plan, bugId) {
    if (bugId !== undefined && bugId !== 'D1') throw new Error(`no bug ${bugId}`);
    const { size } = plan.settings;
    return {
      nodes: Array.from({ length: size }, (_, index) => ({
        name: `n${index + 1}`,
        program: ringProgram(bugId === 'D1'),
        options: { size },
      })),
      network: {
        defaults: {
          delay: { kind: 'uniform', minMicros: 200, maxMicros: 800 },
          lossPpm: 0,
          duplicatePpm: 0,
          duplicateSpreadMicros: 0,
          reorderPpm: 0,
          reorderWindowMicros: 0,
          fifo: false,
        },
      },
      disk: { syncMinMicros: 100, syncMaxMicros: 200 },
      observer: oneHolder,
    };
  },
};

/** A scenario in which every run hangs. */
export const endless = {
  ...tokenRing,
  name: 'test/endless',
  build() {
    for (;;);
  },
};

/** A scenario in which seed 4 hangs. */
export const sometimesEndless = {
  ...tokenRing,
  name: 'test/sometimes-endless',
  draw(streams) {
    if (streams.seed === '4') spin();
    return tokenRing.draw(streams);
  },
};

function spin() {
  for (;;);
}

/** @param {string} name */
export function findScenario(name) {
  return [tokenRing, endless, sometimesEndless].find((scenario) => scenario.name === name);
}
