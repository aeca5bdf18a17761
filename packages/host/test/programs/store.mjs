/** n1 sends numbers. n2 stores each one in a log, a file and a cell, and acknowledges it once it is durable. */
export const BLOCK_BYTES = 512;

export const store = {
  kind: 'store',
  messageTypes: ['put', 'stored'],
  timerTypes: ['put'],
  start: () => ({ acknowledged: [] }),
  onTimer: (_, put, host) => host.send(1, put),
  onMessage(state, { type, number, index }, from, host) {
    if (type === 'stored') return void state.acknowledged.push({ number, index });
    const { disk, random, clock } = host;
    const appended = disk.log('numbers').append(number);
    disk.file('blocks').write(appended * BLOCK_BYTES, Buffer.alloc(BLOCK_BYTES, `${number},`));
    const before = disk.cell('last').read();
    disk.cell('last').write(appended);
    // A replay must get all of these right.
    const details = [before, random.int(0, 999), clock.monotonic(), clock.wall()];
    host.sendWhenDurable(from, { type: 'stored', number, index: appended, details });
  },
};
