/**
 * Runs a Maelstrom program as a node. Each line on its stdout is a message, so it doesn't need sockets or a simulated
 * process.
 */
import type { PlacedProgram } from '@barksim/authoring/protocols';
import { DEFAULT_START_MILLIS } from '@barksim/processes';
import { listPlaces } from '@barksim/services/internal';
import { MILLISECOND, type Host, type Micros, type NodeKind, type RuntimeProbe, type TimerId } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import { formatJson, parseObject } from '../linux/json-lines.ts';
import { checkAssertion } from '../linux/sdk-assertions.ts';
import { NO_PORT, STANDARD_STREAMS, type ServerPlace, type ServerSetup } from '../supervised/launch.ts';
import { lazySetup } from '../relay/real-server.ts';
import { EVENTS_PER_BOOT } from '../relay/relayed-server.ts';
import { attachFiles, withSyncRules } from '../supervised/server-disk.ts';
import { quoteLines, unstartable } from '../supervised/server-error.ts';
import { ServerLink, type Exchange } from '../supervised/server-link.ts';
import { SupervisedRecording } from '../supervised/server-recording.ts';
import type { ServerExit, ServerReply } from '../supervised/supervisor-messages.ts';
import { describeBody, programNarrator, PROTOCOL_CHECK, shorten, type Body, type Envelope } from './protocol.ts';

/** The client that sends a node its setup requests after each boot. */
const INTRODUCER = 'c0';
const SYNC_MICROS: Micros = MILLISECOND;

export interface ProgramState {
  /** The type of the setup request that is awaiting a reply, such as `init`. */
  awaited: string | null;
}

/** Returns the setup requests to send to a node after `init` and before any client request. */
export type Introduce = (nodes: readonly string[]) => Body[];

const lives = new WeakMap<ProgramState, Life>();

const KIND: NodeKind<ProgramState> = {
  name: 'program for Maelstrom',
  canCheckpoint: false,
  runsOn: [],
  eventCost: 50,
  features: [],
  isBlackBox: true,
  isUnconfined: true,
  // There is nothing to show: this state belongs to barksim, and the program's memory is opaque.
  inspector: { stateOf: () => undefined },
};

export function programNode(describe: () => ServerSetup, introduce: Introduce = () => []): PlacedProgram {
  const findSetup = lazySetup(describe);
  return {
    nodeKind: KIND,
    messageTypes: ['message'],
    narrator: programNarrator,
    prepare: () => void findSetup().prepare(),
    createProgram: (group, roster) => ({
      kind: group,
      messageTypes: ['message'],
      timerTypes: ['timer'],
      start(host: Host): ProgramState {
        const place = listPlaces(group, roster)[roster.groups[group]!.indexOf(host.id)]!;
        const life = new Life(host, findSetup(), place, roster.names);
        lives.set(life.state, life);
        life.boot([{ type: 'init', node_id: place.name, node_ids: place.peers }, ...introduce(place.peers)]);
        return life.state;
      },
      onMessage: (state: ProgramState, message: Envelope) => lives.get(state)!.receive(message),
      onTimer: (state: ProgramState) => lives.get(state)!.tick(),
    }),
  };
}

/** A running instance of the program, from boot until it exits or crashes. */
class Life {
  readonly state: ProgramState = { awaited: null };
  readonly #host: Host;
  readonly #probe: RuntimeProbe;
  readonly #name: string;
  readonly #nodeNames: readonly string[];
  readonly #clients: readonly string[];
  readonly #link: ServerLink;
  /** Setup requests that haven't been sent yet. */
  readonly #introductions: Body[] = [];
  /** Client requests that arrived before setup finished. */
  readonly #early: Envelope[] = [];
  #unfinishedLine = '';
  #inputCount = 0;
  #introductionId = 0;
  #timer: TimerId | undefined = undefined;

  constructor(host: Host, setup: ServerSetup, place: ServerPlace, nodeNames: readonly string[]) {
    this.#host = host;
    this.#probe = host.probe as RuntimeProbe;
    this.#name = place.name;
    this.#nodeNames = nodeNames;
    this.#clients = place.hosts['c']!;
    const recording = SupervisedRecording.open(this.#probe, setup, place);
    const askServer: Exchange = (request) => withoutGuards(() => recording.exchange(request));
    const disk = attachFiles(askServer, this.#probe, { saveTo: recording.saveFiles });
    const exchange = withSyncRules(askServer, disk, this.#probe);
    this.#link = new ServerLink({
      exchange: (request) => this.#noteLog(exchange(request)),
      readClock: () => ({
        monotonicMicros: host.clock.monotonic(),
        wallMicros: DEFAULT_START_MILLIS * MILLISECOND + host.clock.wall(),
        syncMicros: SYNC_MICROS,
      }),
      identity: place,
      port: NO_PORT,
      standardOutput: { onData: (bytes) => this.#read(bytes) },
    });
  }

  boot(introductions: readonly Body[]): void {
    this.#probe.countWork(EVENTS_PER_BOOT);
    this.#introductions.push(...introductions);
    this.#link.boot(this.#host.random.next() >>> 0, true);
    this.#introduce();
    this.#endEvent();
  }

  receive(message: Envelope): void {
    // Only client requests are held back, because the `init` handler may be waiting for a service.
    if (this.state.awaited === null || !this.#clients.includes(message.src)) this.#write(message);
    else this.#early.push(message);
    this.#endEvent();
  }

  tick(): void {
    this.#link.tick();
    this.#endEvent();
  }

  #introduce(): void {
    const body = this.#introductions.shift();
    this.state.awaited = body?.['type'] ?? null;
    this.#introductionId += 1;
    if (body !== undefined) this.#write({ src: INTRODUCER, body: { ...body, msg_id: this.#introductionId } });
    else for (const message of this.#early.splice(0)) this.#write(message);
  }

  #write({ src, body }: Omit<Envelope, 'type'>): void {
    this.#inputCount += 1;
    const line = `${formatJson({ id: this.#inputCount, src, dest: this.#name, body })}\n`;
    this.#link.send(STANDARD_STREAMS, Buffer.from(line).toString('latin1'));
  }

  #read(bytes: string): void {
    const lines = (this.#unfinishedLine + bytes).split('\n');
    this.#unfinishedLine = lines.pop()!;
    for (const line of lines) this.#send(Buffer.from(line, 'latin1').toString());
  }

  #send(line: string): void {
    const { src, dest, body } = parseObject(line) ?? {};
    const names = [INTRODUCER, ...this.#nodeNames];
    const refuse = (expected: string): void =>
      this.#probe.always(false, PROTOCOL_CHECK, expected, `${this.#name} prints ${JSON.stringify(shorten(line))}`);
    if (typeof body !== 'object' || body === null)
      return refuse('each line on stdout is JSON with src, dest and body. Logs go to stderr');
    if (!names.includes(src) || !names.includes(dest)) return refuse(`src and dest are among ${names.join(', ')}`);
    if (dest !== INTRODUCER) this.#host.send(this.#nodeNames.indexOf(dest), { type: 'message', src, body } as Envelope);
    else if (this.state.awaited !== null && body.in_reply_to === this.#introductionId) this.#endIntroduction(body);
  }

  #endIntroduction(reply: Body): void {
    const { awaited } = this.state;
    const seen = `${this.#name} replies ${describeBody(reply)}`;
    this.#probe.always(reply['type'] === `${awaited}_ok`, PROTOCOL_CHECK, `${awaited} gets ${awaited}_ok`, seen);
    this.#introduce();
  }

  #noteLog(reply: ServerReply): ServerReply {
    for (const line of reply.printed?.match(/.+/g) ?? []) this.#probe.note(line);
    for (const line of reply.reported?.match(/.+/g) ?? [])
      checkAssertion({ name: this.#name, probe: this.#probe }, line);
    return reply;
  }

  #endEvent(): void {
    const host = this.#host;
    const { exit, wakeMicros } = this.#link;
    if (exit !== undefined) this.#reportExit(exit);
    if (this.#timer !== undefined) host.cancelTimer(this.#timer);
    if (wakeMicros !== null)
      this.#timer = host.after(Math.max(1, wakeMicros - host.clock.monotonic()), { type: 'timer' });
  }

  #reportExit({ code, log }: ServerExit): void {
    const problem = `${this.#name} exits with code ${code}`;
    if (this.state.awaited === 'init' && this.#probe.isUndisturbed())
      throw unstartable(`${problem} before it replies to init. Check the command`, log, this.#link.refusedCalls);
    const seen = log === '' ? problem : `${problem}. Its log ends with:${quoteLines(log.split('\n'))}`;
    this.#probe.always(false, 'maelstrom/no-crash', 'the program keeps running', seen);
  }
}
