// Tiny protocols that each make one mistake with a network or a clock. They run as state machines and over UDP.
//
// A protocol has one node for each of its roles. A role may have an initial `state`, a `start` function, a `tick` that
// runs every 200 ms, and a handler for each type of message. The functions reach their node through `io`:
//
//   isBuggy                       false in the correct twin
//   bootId                        a random number, which changes whenever the program starts
//   wallMillis, monotonicMillis   read the clocks
//   send(role, message)
//   save(number), load()          keep one number on disk. It starts as 0
//   check(holds)                  reports whether the case's `promise` holds

export const TICK_MILLIS = 200;
/** The bounds that two of the twins declare. */
export const MAX_SKEW_MILLIS = 250;
export const MAX_DRIFT_PPM = 50_000;

const duplicate = {
  shop: {
    state: { lastId: 0 },
    tick(state, io) {
      state.lastId += 1;
      io.send('bank', { type: 'payment', id: state.lastId, bootId: io.bootId });
    },
  },
  bank: {
    state: { booked: null },
    on: {
      payment(state, payment, io) {
        const isBooked = payment.id === state.booked?.id && payment.bootId === state.booked.bootId;
        // The mistake: the shop never retries, so the bank doesn't look for duplicates.
        if (isBooked && !io.isBuggy) return;
        io.check(!isBooked);
        state.booked = { ...payment };
      },
    },
  },
};

const reordered = {
  primary: {
    state: { sequence: 0 },
    tick(state, io) {
      state.sequence += 1;
      io.send('replica', { type: 'update', sequence: state.sequence, bootId: io.bootId });
    },
  },
  replica: {
    state: { appliedByBoot: {} },
    on: {
      update({ appliedByBoot }, { sequence, bootId }, io) {
        const isOlder = sequence < (appliedByBoot[bootId] ?? 0);
        // The mistake: the replica applies updates as they arrive, and ignores their sequence numbers.
        if (isOlder && !io.isBuggy) return;
        io.check(!isOlder);
        appliedByBoot[bootId] = sequence;
      },
    },
  },
};

const earlierIncarnation = {
  client: {
    state: { sent: 0, awaitedId: 0 },
    tick(state, io) {
      state.sent += 1;
      // The mistake: ids start at 1 after every boot, so a late reply can match a new request.
      state.awaitedId = state.sent + (io.isBuggy ? 0 : io.bootId * 10_000);
      io.send('server', { type: 'request', id: state.awaitedId, bootId: io.bootId });
    },
    on: {
      reply(state, { id, bootId }, io) {
        if (id === state.awaitedId) io.check(bootId === io.bootId);
      },
    },
  },
  server: { on: { request: (_state, request, io) => io.send('client', { ...request, type: 'reply' }) } },
};

const oneWay = {
  leader: {
    state: { unanswered: 0 },
    tick(state, io) {
      state.unanswered += 1;
      // The mistake: a leader that hears nobody doesn't step down, so its heartbeats prevent an election.
      const isLeading = io.isBuggy || state.unanswered < 3;
      io.send('follower', { type: 'heartbeat', unanswered: state.unanswered, isLeading });
    },
    on: { ack: (state) => void (state.unanswered = 0) },
  },
  follower: {
    state: { followsDeafLeader: false, stuckTicks: 0 },
    tick(state, io) {
      state.stuckTicks = state.followsDeafLeader ? state.stuckTicks + 1 : 0;
      state.followsDeafLeader = false;
      io.check(state.stuckTicks < 5);
    },
    on: {
      heartbeat(state, { unanswered, isLeading }, io) {
        state.followsDeafLeader = isLeading && unanswered >= 3;
        io.send('leader', { type: 'ack' });
      },
    },
  },
};

const bridge = {
  primary: {
    tick(_state, io) {
      io.send('standby', { type: 'heartbeat' });
      io.send('store', { type: 'write', writer: 'primary' });
    },
  },
  standby: {
    state: { silentTicks: 0 },
    tick(state, io) {
      state.silentTicks += 1;
      if (state.silentTicks > 2) io.send('store', { type: 'write', writer: 'standby' });
    },
    on: { heartbeat: (state) => void (state.silentTicks = 0) },
  },
  store: {
    state: { writers: [], splitTicks: 0 },
    tick(state, io) {
      state.splitTicks = state.writers.length === 2 ? state.splitTicks + 1 : 0;
      state.writers = [];
      io.check(state.splitTicks < 5);
    },
    on: {
      write({ writers }, { writer }, io) {
        // The mistake: the store assumes that a primary which the standby can't hear is gone, so it serves anyone.
        if (!writers.includes(writer) && (io.isBuggy || writers.length === 0)) writers.push(writer);
      },
    },
  },
};

const pausePastLease = {
  client: {
    state: { lease: null },
    tick(state, io) {
      io.send('store', state.lease === null ? { type: 'acquire' } : { ...state.lease, type: 'write' });
      state.lease = null;
    },
    on: { grant: (state, lease) => void (state.lease = { ...lease }) },
  },
  store: {
    on: {
      acquire(_state, _request, io) {
        io.send('client', { type: 'grant', endMillis: io.monotonicMillis() + 1_000, bootId: io.bootId });
      },
      write(_state, { endMillis, bootId }, io) {
        if (bootId !== io.bootId) return;
        const isExpired = io.monotonicMillis() > endMillis;
        // The mistake: a client writes within one tick of getting its lease, so the store doesn't check the lease.
        if (isExpired && !io.isBuggy) return;
        io.check(!isExpired);
      },
    },
  },
};

const idGenerator = {
  state: { lastId: 0 },
  tick(state, io) {
    // The mistake: the time of day serves as an increasing id.
    const id = io.isBuggy ? io.wallMillis() : Math.max(io.wallMillis(), state.lastId + 1);
    io.check(id >= state.lastId);
    state.lastId = id;
  },
};

const clockBackward = {
  sender: {
    ...idGenerator,
    tick(state, io) {
      idGenerator.tick(state, io);
      io.send('receiver', { type: 'heartbeat' });
    },
  },
  receiver: { ...idGenerator, on: { heartbeat() {} } },
};

/** A lease holder that counts from when it asked, and relies on the lease for `relyMillis(io)`. */
function leaseHolder(relyMillis) {
  const isRelying = (state, io) => io.monotonicMillis() < state.askedMillis + relyMillis(io);
  return {
    state: { askedMillis: 0 },
    tick(state, io) {
      if (isRelying(state, io)) return;
      io.send('grantor', { type: 'acquire', askedMillis: io.monotonicMillis(), bootId: io.bootId });
    },
    on: {
      grant(state, { askedMillis, bootId }, io) {
        if (bootId === io.bootId) state.askedMillis = askedMillis;
      },
      expired(state, { askedMillis, bootId }, io) {
        if (bootId === io.bootId && askedMillis === state.askedMillis) io.check(!isRelying(state, io));
      },
    },
  };
}

/** A grantor that ends a lease after `leaseMillis` on the clock `now(io)`, and then tells the holder. */
function leaseGrantor({ leaseMillis, now, renews }) {
  return {
    state: { lease: null, endMillis: 0 },
    tick(state, io) {
      if (state.lease === null || now(io) < state.endMillis) return;
      io.send('holder', { ...state.lease, type: 'expired' });
      state.lease = null;
    },
    on: {
      acquire(state, request, io) {
        if (state.lease !== null && !renews) return;
        state.lease = { ...request };
        state.endMillis = now(io) + leaseMillis;
        io.send('holder', { ...request, type: 'grant' });
      },
    },
  };
}

const wallClockLease = {
  holder: leaseHolder(() => 1_000),
  grantor: leaseGrantor({
    leaseMillis: 2_000,
    // The mistake: the margin is generous, but the grantor measures the lease by the time of day.
    now: (io) => (io.isBuggy ? io.wallMillis() : io.monotonicMillis()),
    renews: true,
  }),
};

/** How much of a lease has passed on the slowest clock when it ends on the fastest. */
const SAFE_SHARE = (1e6 - MAX_DRIFT_PPM) / (1e6 + MAX_DRIFT_PPM);

const driftingLease = {
  holder: {
    // The mistake: the holder relies on all of its lease, as if both clocks ran at the same rate.
    ...leaseHolder((io) => (io.isBuggy ? 5_000 : 5_000 * SAFE_SHARE)),
    // It asks for its first lease right away.
    state: { askedMillis: -5_000 },
  },
  grantor: leaseGrantor({ leaseMillis: 5_000, now: (io) => io.monotonicMillis(), renews: false }),
};

const lastWriteWins = {
  author: {
    state: { unannouncedMillis: null },
    tick(state, io) {
      state.unannouncedMillis ??= io.wallMillis();
      // The mistake: the author announces its write at once, while another clock may still be behind its timestamp.
      if (!io.isBuggy && io.wallMillis() <= state.unannouncedMillis + MAX_SKEW_MILLIS) return;
      io.send('editor', { type: 'written', writtenMillis: state.unannouncedMillis });
      state.unannouncedMillis = null;
    },
    // The higher timestamp wins, so an edit with a lower one is lost.
    on: { edit: (_state, { writtenMillis, editedMillis }, io) => io.check(editedMillis >= writtenMillis) },
  },
  editor: {
    on: {
      written(_state, { writtenMillis }, io) {
        io.send('author', { type: 'edit', writtenMillis, editedMillis: io.wallMillis() });
      },
    },
  },
};

const savedMonotonic = {
  scheduler: {
    state: { lastRunMillis: 0, idleTicks: 0 },
    start(state, io) {
      // The mistake: the saved time may be from before a reboot. The twin waits for one whole interval instead.
      state.lastRunMillis = io.isBuggy ? io.load() : io.monotonicMillis();
    },
    tick(state, io) {
      state.idleTicks += 1;
      io.check(state.idleTicks < 10);
      if (io.monotonicMillis() < state.lastRunMillis + 1_000) return;
      state.idleTicks = 0;
      state.lastRunMillis = io.monotonicMillis();
      io.save(state.lastRunMillis);
    },
  },
};

export const PROTOCOLS = {
  'net/duplicate': duplicate,
  'net/reordered': reordered,
  'net/earlier-incarnation': earlierIncarnation,
  'net/one-way': oneWay,
  'net/bridge': bridge,
  'clock/pause-past-lease': pausePastLease,
  'clock/backward': clockBackward,
  'clock/wall-clock-lease': wallClockLease,
  'clock/drifting-lease': driftingLease,
  'clock/last-write-wins': lastWriteWins,
  'clock/saved-monotonic': savedMonotonic,
};

/** Returns a role's state at boot. */
export function startRole(role, io) {
  const state = JSON.parse(JSON.stringify(role.state ?? {}));
  role.start?.(state, io);
  return state;
}
