/** Puts the data directory of a real server on the disk of its node. `native/supervisor/disk/journal.h` has the model. */
import type { RuntimeProbe } from '@barksim/sim-core';
import type { ExternalFiles, ExternalSyncs } from '@barksim/sim-core/internal';
import type { Exchange } from './server-link.ts';
import { NO_CLOCK, type ServerReply, type ServerRequest } from './supervisor-messages.ts';

/** Serves one life of the node, and the power losses until the next one. */
export class ServerDisk {
  readonly #exchange: Exchange;
  readonly #probe: RuntimeProbe;
  readonly #syncs: ExternalSyncs;

  constructor(exchange: Exchange, probe: RuntimeProbe) {
    this.#exchange = exchange;
    this.#probe = probe;
    this.#syncs = probe.attachFiles(filesBehind(exchange));
  }

  /** Sends a request, and applies the faults of the disk to the syncs that start in it. */
  exchange(request: ServerRequest): ServerReply {
    const syncLies = this.#syncs.drawLie();
    // The syncs of a boot take no time.
    const [extraMicros, heldMicros] =
      request.syncMicros === 0 ? [0, 0] : [this.#syncs.extraSyncMicros, this.#syncs.heldSyncMicros];
    const syncMicros = request.syncMicros + extraMicros + heldMicros;
    const isAffected = syncLies || syncMicros !== request.syncMicros;
    const reply = this.#exchange(isAffected ? { ...request, syncMicros, ...(syncLies && { syncLies }) } : request);
    if (reply.hasSynced && syncLies) this.#probe.sometimes('effect/sync-lies');
    if (reply.hasSynced && extraMicros > 0) this.#probe.sometimes('effect/slow-disk');
    return reply;
  }
}

function filesBehind(exchange: Exchange): ExternalFiles {
  return {
    listUnsynced: () => exchange({ operation: 'list-unsynced', ...NO_CLOCK }).unsynced ?? [],
    losePower(outcomes, seed) {
      const bytes = Buffer.from(outcomes).toString('latin1');
      exchange({ operation: 'lose-power', argument: seed, bytes, ...NO_CLOCK });
    },
    wipe: () => void exchange({ operation: 'kill', restoresImage: true, ...NO_CLOCK }),
  };
}
