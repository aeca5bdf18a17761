/**
 * Copies all data that a program exchanges with its host, as a real network and a real disk do. A program can therefore
 * send and store parts of its state, and change messages that it has received. Anything but plain data is refused.
 */
import {
  copyData,
  wrapHost,
  type Cell,
  type Disk,
  type Host,
  type Log,
  type HistoryWriter,
  type Typed,
} from '@barksim/sim-core';

export function copyingHost(host: Host): Host {
  return wrapHost(host, {
    disk: copyingDisk(host.disk),
    history: copyingHistory(host.history),
    send: (to, message) => host.send(to, copyData(message, 'message')),
    sendWhenDurable: (to, message) => host.sendWhenDurable(to, copyData(message, 'message')),
    whenDurable: (timer: Typed) => host.whenDurable(copyData(timer, 'timer')),
    after: (delay, timer: Typed) => host.after(delay, copyData(timer, 'timer')),
  });
}

function copyingHistory(history: HistoryWriter): HistoryWriter {
  return {
    invoke: (operation) => history.invoke(copyData(operation, 'operation')),
    ok: (id, result) => history.ok(id, copyData(result, 'result')),
    fail: (id, reason) => history.fail(id, reason),
    unknown: (id, reason) => history.unknown(id, reason),
  };
}

function copyingDisk(disk: Disk): Disk {
  return {
    log: <Record>(name: string) => copyingLog<Record>(disk.log(name)),
    cell: <Value>(name: string) => copyingCell<Value>(disk.cell(name)),
    cellNames: () => disk.cellNames(),
    file: (name) => disk.file(name),
    fileNames: () => disk.fileNames(),
    freeBytes: () => disk.freeBytes(),
    sync: () => disk.sync(),
    barrier: () => disk.barrier(),
  };
}

function copyingCell<Value>(cell: Cell<Value>): Cell<Value> {
  return {
    read: () => copyData(cell.read()),
    write: (value) => cell.write(copyData(value)),
    remove: () => cell.remove(),
  };
}

function copyingLog<Record>(log: Log<Record>): Log<Record> {
  return {
    get firstIndex() {
      return log.firstIndex;
    },
    get lastIndex() {
      return log.lastIndex;
    },
    get: (index) => copyData(log.get(index)),
    append: (record) => log.append(copyData(record, 'record')),
    rewrite: (index) => log.rewrite(index),
    truncateFrom: (index) => log.truncateFrom(index),
    compactTo: (index) => log.compactTo(index),
  };
}
