/** Boots a real server, detects when it's ready, and tells a failed start from a failed attempt to join its peers. */
import { SECOND, type Micros } from '@barksim/sim-core';
import { onlyLoopback, startFailureOf } from '../supervised/server-error.ts';
import type { ServerExit, ServerReply, ServerRequest } from '../supervised/supervisor-messages.ts';
import { JoinAttempts } from './join-attempts.ts';
import { EVENTS_PER_BOOT, type RelayedServer } from './relayed-server.ts';
import type { ServerTime } from './server-time.ts';

/** If a server only listens on 127.0.0.1, we wait this long for it to bind a public address, then report an error. */
const NEXT_ADDRESS_MICROS: Micros = 2 * SECOND;

export class ServerStartup {
  readonly joins: JoinAttempts;
  /** The scheduled boot time, while a delayed start is pending. */
  bootMicros: Micros | undefined = undefined;
  isReady = false;
  readonly #server: RelayedServer;
  /** Whether this is the node's first boot, not counting boots in which it exited because its peers weren't up. */
  readonly #isFirstBoot: boolean;
  /** Whether the server listened on the main port during an earlier boot. */
  readonly #hasListenedBefore: boolean;
  /** If the server only listens on 127.0.0.1, the time by which it must make its main port reachable by other nodes. */
  #loopbackEndMicros: Micros = Infinity;
  #hasFailedToJoin = false;

  /** `previous` belongs to the node's last boot. */
  constructor(server: RelayedServer, previous: ServerStartup | undefined) {
    this.#server = server;
    const isRejoining = previous !== undefined && previous.#hasFailedToJoin;
    this.joins = isRejoining ? previous.joins : new JoinAttempts();
    this.#isFirstBoot = previous === undefined || isRejoining;
    this.#hasListenedBefore = previous !== undefined && previous.missingPort === undefined;
    const { startDelayMicros = 0 } = server.protocol;
    if (previous !== undefined) this.bootMicros = previous.bootMicros;
    else if (startDelayMicros > 0) this.bootMicros = server.host.monotonicMicros() + startDelayMicros;
  }

  /** The configured client port, if the server has never listened on it in this run. */
  get missingPort(): number | undefined {
    const isListening = this.#server.link.isListening && !this.#hasFailedToJoin;
    return this.#hasListenedBefore || isListening ? undefined : this.#server.port;
  }

  /** Whether syncs take no time, which shortens a boot in which crashes aren't of interest. */
  get hasInstantSyncs(): boolean {
    return !this.isReady && (this.#isFirstBoot || this.#server.protocol.isUnderTest !== true);
  }

  boot(seed: number, time: ServerTime): void {
    const { host, link, protocol } = this.#server;
    host.probe.countWork(EVENTS_PER_BOOT);
    this.joins.noteBoot();
    const lagMicros = this.#isFirstBoot ? (protocol.headStartMicros ?? 0) : 0;
    time.withLag(lagMicros, () => {
      link.boot(seed, protocol.variesBootTime);
      link.runUntil(() => this.checkReady(), lagMicros);
    });
  }

  checkReady(): boolean {
    const { link, protocol } = this.#server;
    this.isReady ||= link.isListening && link.exit === undefined && (protocol.isReady?.() ?? true);
    return this.isReady;
  }

  onReply(request: ServerRequest, reply: ServerReply): void {
    if (reply.listensLocally?.includes(this.#server.port) === true)
      this.#loopbackEndMicros = request.monotonicMicros + NEXT_ADDRESS_MICROS;
  }

  /** Throws if the server has settled on listening only on 127.0.0.1. */
  checkLoopback(): void {
    const { describe, port, host, link } = this.#server;
    if (this.#loopbackEndMicros === Infinity || link.isListening || !host.probe.isUndisturbed()) return;
    if (link.exit === undefined && (link.wakeMicros ?? Infinity) > this.#loopbackEndMicros)
      throw onlyLoopback(describe(), port);
  }

  /** Throws if the exit suggests a configuration error. */
  checkExit(exit: ServerExit): void {
    const { describe, host, link, protocol } = this.#server;
    const isUndisturbed = host.probe.isUndisturbed();
    const isStarting = isUndisturbed || host.probe.hasOnlyBootFault() || (this.#isFirstBoot && !this.isReady);
    const mayJoin = protocol.retriesJoin === true && isStarting;
    if (mayJoin && this.joins.excuseExit(exit.code, this.isReady)) this.#noteFailedJoin(exit);
    else if (!this.isReady && isUndisturbed) throw startFailureOf(describe(), exit, link.refusedCalls);
  }

  #noteFailedJoin({ code, log }: ServerExit): void {
    const subject = `exits with code ${code} while its peers start, and is started again`;
    const seen = `it last logged "${log.split('\n').at(-1)}". This is harmless if its peers just weren't ready`;
    this.#server.host.probe.note(subject);
    if (!this.joins.wasRefused)
      this.#server.host.report({
        rule: 'process/no-crash',
        subject,
        expected: 'a member starts',
        seen,
        isWarning: true,
      });
    this.#hasFailedToJoin = true;
    this.#server.host.expectExit();
  }
}
