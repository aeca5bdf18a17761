/** Turns a Linux program's output into the state that `raftKit` checks (docs/reference/raft-kit.md). */
import type { RaftView } from '@barksim/authoring/raft';
import type { DeviceHost } from '@barksim/services/internal';
import { ScenarioError } from '@barksim/sim-core';

/** Derives a node's Raft state from a line of its output. See the `raftView` option of `linuxServer`. */
export type ReadRaftView = (line: string, previous: RaftView | undefined) => RaftView | null | undefined;

/** Matches a line that reports Raft state. It isn't anchored, because a logger may add a prefix. */
const RAFT_LINE = /(?<![\w/-])barksim-raft (.*)/;

/** Tracks a node's Raft state during one boot. */
export class RaftLines {
  readonly #host: DeviceHost;
  readonly #readView: ReadRaftView | undefined;
  #view: RaftView | undefined = undefined;

  /** Throws ScenarioError if `readView` is set but the scenario doesn't use `raftKit`. */
  constructor(host: DeviceHost, readView: ReadRaftView | undefined) {
    if (readView !== undefined && !host.hasKit)
      throw new ScenarioError(`\`raftView\` has no effect without the Raft kit. ${adviseKit(host)}`);
    this.#host = host;
    this.#readView = readView;
  }

  /** Updates the Raft state from a line of output. Returns true if it was a valid `barksim-raft` line. */
  read(line: string): boolean {
    const json = RAFT_LINE.exec(line)?.[1];
    const view = json === undefined ? this.#map(line) : this.#parse(json);
    if (view === undefined) return false;
    if (this.#view === undefined && !this.#host.hasKit) this.#warnOfMissingKit();
    this.#view = view;
    this.#host.expose('raft', () => this.#view);
    return json !== undefined;
  }

  /** Warns that nothing checks the printed Raft state. It isn't an error, since other scenarios may check it. */
  #warnOfMissingKit(): void {
    this.#host.report({
      rule: 'process/has-kit',
      subject: 'prints its Raft state, but has no Raft kit',
      expected: 'raftKit() checks the Raft state that the server prints',
      seen: `Raft's rules are not checked for ${this.#host.name}. ${adviseKit(this.#host)}`,
      isWarning: true,
    });
  }

  #map(line: string): RaftView | undefined {
    try {
      return this.#readView?.(line, this.#view) ?? undefined;
    } catch (error) {
      throw new ScenarioError(`\`raftView\` threw ${String(error)} on this line from ${this.#host.name}: ${line}`);
    }
  }

  #parse(json: string): RaftView | undefined {
    try {
      const view = JSON.parse(json);
      // Go prints '' for an unset string and null for a nil slice.
      for (const field of ['votedFor', 'leader']) if (view[field] === '') view[field] = null;
      for (const field of ['voters', 'outgoing', 'learners'])
        if (view.members?.[field] === null) view.members[field] = [];
      return view.log === null ? { ...view, log: [] } : view;
    } catch {
      // A crash may cut a line short, and `raftKit` doesn't need every line.
      if (!this.#host.probe.isUndisturbed()) return undefined;
      throw new ScenarioError(
        `${this.#host.name} prints "barksim-raft ${json}": expected one JSON object on the rest of the line, ` +
          'such as barksim-raft {"term":1,"role":"leader"}',
      );
    }
  }
}

function adviseKit({ name, place: { hosts } }: DeviceHost): string {
  const group = Object.keys(hosts).find((each) => hosts[each]!.includes(name));
  return `Import raftKit from 'barksim/raft', and add raftKit({ group: '${group}' }) to the scenario's \`checks\``;
}
