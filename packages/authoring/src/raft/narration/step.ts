/** One event on a Raft node, with its state before and after, and the report sentences that describe it. */
import type { NarratedEvent, NodeId, Sentence } from '@barksim/sim-core';
import { isPacket, type Sent } from '../packets.ts';
import type { MessageOf } from '../view-reader.ts';
import type { KitOptions, RaftMessageView, RaftNode, RaftView } from '../views.ts';

interface StepViews extends Pick<Step, 'before' | 'after'> {
  /** The name of the message that arrives in the event, if it has one. */
  readonly messageName: string | undefined;
}

export class Step {
  readonly kit: KitOptions;
  readonly event: NarratedEvent;
  readonly before: RaftView;
  readonly after: RaftView;
  /** The names of the group's nodes, in order. */
  readonly servers: readonly string[];
  /**
   * The Raft message handled in this event. Only set for state machines, because a process may read a message from its
   * socket long after it arrives.
   */
  readonly received: RaftMessageView | undefined;
  /** The name of the node that sent `received`. */
  readonly from: string;
  readonly sentences: Sentence[] = [];
  readonly #messageName: string | undefined;

  constructor(kit: KitOptions, ids: readonly NodeId[], event: NarratedEvent, views: StepViews) {
    const { header, nodeNames } = event;
    this.kit = kit;
    this.event = event;
    this.before = views.before;
    this.after = views.after;
    this.#messageName = views.messageName;
    this.servers = ids.map((id) => nodeNames[id]!);
    this.from = header.from ?? '';
    this.received = header.kind === 'message' ? this.#read(header.data as Sent, this.from) : undefined;
  }

  /** Adds a sentence that consists of the node's name followed by `text`. */
  say(importance: Sentence['importance'], text: string): void {
    this.sentences.push({ text: `${this.event.node} ${text}`, importance });
  }

  /** Returns a clause such as `, after receiving ack from n1`. Only the event's first sentence gets one. */
  describeCause(): string {
    if (this.#messageName === undefined || this.sentences.length > 0) return '';
    return `, after receiving ${this.#messageName} from ${this.from}`;
  }

  nameOf(node: RaftNode | null | undefined): string | undefined {
    return typeof node === 'number' ? this.event.nodeNames[node] : (node ?? undefined);
  }

  /** Returns the Raft messages of one type that the node sends in this event. */
  sent<Type extends RaftMessageView['type']>(type: Type): (MessageOf<Type> & { readonly to: string })[] {
    return this.event.lines.flatMap(({ kind, from, to, data }) => {
      const view = kind === 'send' && from === this.event.node ? this.#read(data as Sent, to!) : undefined;
      return view?.type === type ? [{ ...(view as MessageOf<Type>), to: to! }] : [];
    });
  }

  /** Returns text such as `2 of 3 votes (n1, n2)`. A joint configuration has two counts. */
  countAmongVoters(names: readonly string[], noun: string): string {
    const { voters = this.servers, outgoing = [] } = this.after.members ?? {};
    const among = (nodes: readonly RaftNode[]): string[] =>
      this.servers.filter((name) => names.includes(name) && nodes.some((node) => this.nameOf(node) === name));
    const count = (nodes: readonly RaftNode[]): string => `${among(nodes).length} of ${nodes.length}`;
    const counts = outgoing.length === 0 ? count(voters) : `${count(voters)} new and ${count(outgoing)} old`;
    return `${counts} ${noun} (${among([...voters, ...outgoing]).join(', ') || 'none'})`;
  }

  #read(message: Sent, peer: string): RaftMessageView | undefined {
    if (this.kit.message === undefined || !this.servers.includes(peer) || isPacket(message)) return undefined;
    return [this.kit.message(message)].flat()[0] ?? undefined;
  }
}
