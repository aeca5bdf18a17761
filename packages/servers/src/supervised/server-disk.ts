/** Connects a real server's data directory to its node's simulated disk. See `native/supervisor/disk/journal.h`. */
import type { RuntimeProbe } from '@barksim/sim-core';
import type { ExternalDiskFaults, ExternalFiles } from '@barksim/sim-core/internal';
import type { Exchange } from './server-link.ts';
import { encodeFates, NO_CLOCK } from './supervisor-messages.ts';

type FileInspection = Pick<ExternalFiles, 'saveTo' | 'history'>;

/** Subjects a real server's files to its node's power losses and corruption during one boot. */
export function attachFiles(exchange: Exchange, probe: RuntimeProbe, inspection: FileInspection): ExternalDiskFaults {
  return probe.attachFiles({ ...filesBehind(exchange), ...inspection });
}

/** Tells the server how long its syncs take, and what they save. */
export function withSyncRules(exchange: Exchange, disk: ExternalDiskFaults, probe: RuntimeProbe): Exchange {
  const order = probe.hasOrderedWrites() && ({ ordersEntries: true } as const);
  return (request) => {
    const syncLies = disk.drawLie();
    // Syncs can be instant during boot.
    const isInstant = request.syncMicros === 0;
    const extraMicros = isInstant ? 0 : disk.extraSyncMicros;
    const heldMicros = isInstant ? 0 : disk.heldSyncMicros;
    const syncMicros = request.syncMicros + extraMicros + heldMicros;
    const reply = exchange({ ...request, syncMicros, ...(syncLies && { syncLies }), ...order });
    if (reply.hasSynced && syncLies) probe.sometimes('effect/sync-lies');
    if (reply.hasSynced && extraMicros > 0) probe.sometimes('effect/slow-disk');
    return reply;
  };
}

function filesBehind(exchange: Exchange): Omit<ExternalFiles, keyof FileInspection> {
  return {
    listUnsynced: () => exchange({ operation: 'list-unsynced', ...NO_CLOCK }).unsynced ?? [],
    losePower: (fates) => void exchange({ operation: 'lose-power', bytes: encodeFates(fates), ...NO_CLOCK }),
    flipBit(prefix, seed, label) {
      const bytes = Buffer.from(`${label}\0${prefix}`).toString('latin1');
      return exchange({ operation: 'flip-bit', argument: seed, bytes, isDeferred: true, ...NO_CLOCK }).flipped;
    },
    repair: (label) => void exchange({ operation: 'repair', bytes: label, isDeferred: true, ...NO_CLOCK }),
    wipe: () => void exchange({ operation: 'kill', restoresImage: true, ...NO_CLOCK }),
  };
}
