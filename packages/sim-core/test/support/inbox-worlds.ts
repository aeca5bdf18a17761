/**
 * Worlds for engine tests. Their nodes record the messages and timers that they handle. A test can call the hosts of
 * the nodes from outside, or add handlers.
 */
import {
  QUIET_LINK,
  SECOND,
  type AnyProgram,
  type Fault,
  type Host,
  type LinkOptions,
  type Micros,
  type NetworkOptions,
  type NodeId,
  type NodeSpec,
  type Scenario,
  type Typed,
  type WorldSpec,
} from '../../src/index.ts';
import { WorldSource, type World } from '../../src/internal.ts';
import type { WorldOptions } from '../../src/engine/world.ts';
import type { Link } from '../../src/network/link.ts';

export interface Received {
  readonly atMicros: Micros;
  readonly from: NodeId;
  readonly message: any;
}

export interface Fired {
  readonly atMicros: Micros;
  readonly timer: any;
}

export interface InboxState {
  readonly received: Received[];
  readonly fired: Fired[];
}

/** Extra handlers for an inbox node. */
export interface Handlers {
  start?(host: Host, options: any): void;
  onMessage?(state: any, message: any, from: NodeId, host: Host): unknown;
  onTimer?(state: any, timer: any, host: Host): unknown;
}

/** A program with the message types `Note`, `Ping`, `Pong` and the timer types `Alarm`, `Tick`, `Saved`. */
export function inbox(handlers: Handlers = {}): AnyProgram {
  return {
    kind: 'inbox',
    messageTypes: ['Note', 'Ping', 'Pong'],
    timerTypes: ['Alarm', 'Tick', 'Saved'],
    start(host, options): InboxState {
      handlers.start?.(host, options);
      return { received: [], fired: [] };
    },
    onMessage(state: InboxState, message: Typed, from, host) {
      // Equals the virtual time, except in tests of clock faults.
      state.received.push({ atMicros: host.clock.monotonic(), from, message });
      return handlers.onMessage?.(state, message, from, host) as undefined;
    },
    onTimer(state: InboxState, timer: Typed, host) {
      state.fired.push({ atMicros: host.clock.monotonic(), timer });
      return handlers.onTimer?.(state, timer, host) as undefined;
    },
  };
}

export interface Setup {
  /** The programs of nodes `n1`, `n2` and so on. Default: three inboxes. */
  readonly programs?: readonly AnyProgram[];
  /** Extra node options. */
  readonly nodes?: readonly (Partial<NodeSpec> | undefined)[];
  readonly link?: Partial<LinkOptions>;
  readonly links?: NetworkOptions['links'];
  readonly faults?: readonly Fault[];
  readonly spec?: Partial<WorldSpec>;
  readonly durationMicros?: Micros;
}

export function scenarioOf(setup: Setup = {}): Scenario {
  const programs = setup.programs ?? [inbox(), inbox(), inbox()];
  return {
    name: 'test/inbox',
    summary: 'nodes that record messages and timers',
    description: '',
    durationMicros: setup.durationMicros ?? 10 * SECOND,
    bugs: [],
    expectedCoverage: [],
    draw: () => ({ settings: {}, faults: setup.faults ?? [] }),
    build: () => ({
      nodes: programs.map((program, id) => ({ name: `n${id + 1}`, program, options: {}, ...setup.nodes?.[id] })),
      network: { defaults: { ...QUIET_LINK, ...setup.link }, ...(setup.links && { links: setup.links }) },
      disk: { syncMinMicros: 1_000, syncMaxMicros: 1_000 },
      ...setup.spec,
    }),
  };
}

/** Creates a world and boots its nodes. */
export function worldOf(setup: Setup = {}, seed = '1', options: WorldOptions = {}): World {
  const world = new WorldSource(scenarioOf(setup), seed, {}).create(options);
  world.bootAll();
  return world;
}

export function hostOf(world: World, node: NodeId): Host {
  return (world.nodes[node] as World['nodes'][number]).host;
}

/** Returns all links, including unused ones. */
export function linksOf({ nodes, network }: World): Link[] {
  return nodes.flatMap((from) => nodes.map((to) => network.link(from.id, to.id)));
}

function stateOf(world: World, node: NodeId): InboxState {
  return world.view.stateOf(node) as InboxState;
}

export function received(world: World, node: NodeId): readonly Received[] {
  return stateOf(world, node).received;
}

/** Returns the text of each note that reached a node, in arrival order. */
export function notes(world: World, node: NodeId): string[] {
  return received(world, node).map(({ message }) => message.text as string);
}

export function fired(world: World, node: NodeId): readonly Fired[] {
  return stateOf(world, node).fired;
}

export function note(text: string): { readonly type: 'Note'; readonly text: string } {
  return { type: 'Note', text };
}

/** Runs the world up to the given time, then sends a note to n2. */
export function sendAt(world: World, atMicros: Micros, text: string, from = 0): void {
  world.runUntil(atMicros);
  hostOf(world, from).send(1, note(text));
}
