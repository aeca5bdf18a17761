/** Runs a single program in a unit test. The test delivers messages, fires timers and completes syncs. */
import { learnAndDraw } from '../run/build-world.ts';
import type { NodeId, Typed } from '../values/ids.ts';
import type { NodeProgram } from '../contract/node-contract.ts';
import type { Scenario } from '../run/scenario.ts';
import { ScriptedHost } from './scripted-host.ts';

/** A single node whose messages, timers and disk the test controls. */
export class ScriptedNode<State, Message extends Typed, Timer extends Typed, Options> {
  readonly host: ScriptedHost<Message, Timer>;
  state: State;
  readonly #program: NodeProgram<State, Message, Timer, Options>;
  readonly #options: Options;

  /** Formats the disk and boots the program. */
  constructor(program: NodeProgram<State, Message, Timer, Options>, options: Options, id: NodeId = 0) {
    this.#program = program;
    this.#options = options;
    this.host = new ScriptedHost(id);
    program.format?.(this.host.disk, id, options);
    this.host.disk.endSync();
    this.state = program.start(this.host, options);
  }

  receive(from: NodeId, message: Message): void {
    this.#program.onMessage(this.state, message, from, this.host);
  }

  /** Fires a pending timer. Throws if there is none of this type. */
  fire(type: Timer['type']): void {
    this.#program.onTimer(this.state, this.host.takeTimer(type), this.host);
  }

  /** Makes all writes durable and releases everything that was waiting for the sync. */
  endSync(): void {
    for (const notification of this.host.endSync()) this.#program.onTimer(this.state, notification, this.host);
  }

  /** Fails the sync and calls the program's `onSyncFailed` handler. Throws DiskError if there is no such handler. */
  failSync(): void {
    const error = this.host.failSync();
    if (this.#program.onSyncFailed === undefined) throw error;
    this.#program.onSyncFailed(this.state, error, this.host);
  }

  /** Crashes the node and boots it again. */
  restart(): void {
    this.host.crash();
    this.state = this.#program.start(this.host, this.#options);
  }
}

/**
 * Boots one of a scenario's nodes on its own, using the settings for `seed`. The node knows about its peers, but they
 * don't run. Throws RangeError if there is no node with this name.
 *
 * @example
 * import { scriptNode } from 'barksim/protocols';
 * import scenario from './counter.sim.ts';
 *
 * const server = scriptNode(scenario, 'server');
 * server.receive(1, { type: 'add', id: 1, value: 5 });
 * server.endSync();
 * console.log(server.host.sent);
 */
export function scriptNode(scenario: Scenario, name: string, seed = '0'): ScriptedNode<any, any, any, unknown> {
  const { nodes } = scenario.build(learnAndDraw(scenario, seed));
  const id = nodes.findIndex((node) => node.name === name);
  const spec = nodes[id];
  if (spec === undefined) {
    const names = nodes.map((node) => node.name).join(', ');
    throw new RangeError(`${scenario.name} has no node ${name}: expected one of ${names}`);
  }
  return new ScriptedNode(spec.program, spec.options, id);
}
