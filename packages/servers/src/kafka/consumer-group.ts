/**
 * A consumer group: its members, and how they agree on an assignment. All members join, the first one assigns the
 * partitions, and all get their assignments. When members come or leave, they join again.
 */
import type { ValueOf } from './codec.ts';
import {
  ILLEGAL_GENERATION,
  INCONSISTENT_GROUP_PROTOCOL,
  NONE,
  REBALANCE_IN_PROGRESS,
  UNKNOWN_MEMBER_ID,
  type Messages,
} from './messages.ts';

type JoinRequest = ValueOf<Messages['joinGroup']['request']>;
type JoinResponse = ValueOf<Messages['joinGroup']['response']>;
type SyncRequest = ValueOf<Messages['syncGroup']['request']>;
type SyncResponse = ValueOf<Messages['syncGroup']['response']>;

interface Member {
  readonly id: string;
  request: JoinRequest;
  /** Set while the member waits for the others. */
  respondToJoin: ((response: JoinResponse) => void) | undefined;
  respondToSync: ((response: SyncResponse) => void) | undefined;
  assignment: Buffer;
  /** Removes the member if it sends nothing for the time of its session, unless it waits for the others. */
  session: NodeJS.Timeout | undefined;
}

const EMPTY = Buffer.alloc(0);

const refuseJoin = (error: number, member: string): JoinResponse => ({
  throttleMillis: 0,
  error,
  generation: -1,
  protocol: '',
  leader: '',
  member,
  members: [],
});

export class ConsumerGroup {
  readonly #members = new Map<string, Member>();
  #phase: 'joining' | 'syncing' | 'stable' = 'joining';
  #generation = 0;
  #protocol = '';
  #leader = '';
  #joinDeadline: NodeJS.Timeout | undefined = undefined;

  join(request: JoinRequest, clientId: string): Promise<JoinResponse> {
    const known = this.#members.get(request.member);
    if (request.member !== '' && known === undefined)
      return Promise.resolve(refuseJoin(UNKNOWN_MEMBER_ID, request.member));
    const others = [...this.#members.values()].filter((member) => member !== known);
    if (findProtocol([...others.map((member) => member.request), request]) === undefined)
      return Promise.resolve(refuseJoin(INCONSISTENT_GROUP_PROTOCOL, request.member));

    const id = known?.id ?? `${clientId}-${crypto.randomUUID()}`;
    const member: Member = known ?? {
      id,
      request,
      respondToJoin: undefined,
      respondToSync: undefined,
      assignment: EMPTY,
      session: undefined,
    };
    const hasChanged = known === undefined || !isSameRequest(known.request, request);
    member.request = request;
    this.#members.set(id, member);
    // A member that has missed the response gets it again. The leader joins again to change the assignment.
    const isRetry = !hasChanged && (this.#phase === 'syncing' || (this.#phase === 'stable' && id !== this.#leader));
    if (isRetry) {
      this.#renewSession(member);
      return Promise.resolve(this.#describe(member));
    }
    return new Promise((resolve) => {
      clearTimeout(member.session);
      member.respondToJoin = resolve;
      this.#startRebalance();
    });
  }

  sync({ member: id, generation, assignments }: SyncRequest): Promise<SyncResponse> {
    const error = this.#check(id, generation);
    if (error !== NONE) return Promise.resolve({ error, assignment: EMPTY });
    const member = this.#members.get(id)!;
    this.#renewSession(member);
    if (this.#phase === 'joining') return Promise.resolve({ error: REBALANCE_IN_PROGRESS, assignment: EMPTY });
    if (this.#phase === 'stable') return Promise.resolve({ error: NONE, assignment: member.assignment });
    return new Promise((resolve) => {
      clearTimeout(member.session);
      member.respondToSync = resolve;
      if (id !== this.#leader) return;
      this.#phase = 'stable';
      const byMember = new Map(assignments.map((each) => [each.member, Buffer.from(each.assignment)]));
      for (const each of this.#members.values()) {
        each.assignment = byMember.get(each.id) ?? EMPTY;
        this.#respondToSync(each, { error: NONE, assignment: each.assignment });
      }
    });
  }

  heartbeat(id: string, generation: number): number {
    const error = this.#check(id, generation);
    if (error !== NONE) return error;
    this.#renewSession(this.#members.get(id)!);
    return this.#phase === 'joining' ? REBALANCE_IN_PROGRESS : NONE;
  }

  leave(id: string): number {
    const member = this.#members.get(id);
    if (member === undefined) return UNKNOWN_MEMBER_ID;
    this.#remove(member);
    return NONE;
  }

  /** Whether a member may commit offsets. Consumers without a group have no member id, and no generation. */
  checkCommit(id: string, generation: number): number {
    if (generation < 0 && this.#members.size === 0) return NONE;
    const error = this.#check(id, generation);
    if (error !== NONE) return error;
    this.#renewSession(this.#members.get(id)!);
    return this.#phase === 'syncing' ? REBALANCE_IN_PROGRESS : NONE;
  }

  #check(id: string, generation: number): number {
    if (!this.#members.has(id)) return UNKNOWN_MEMBER_ID;
    return generation === this.#generation ? NONE : ILLEGAL_GENERATION;
  }

  #renewSession(member: Member): void {
    if (member.respondToJoin !== undefined || member.respondToSync !== undefined) return;
    clearTimeout(member.session);
    member.session = setTimeout(() => this.#remove(member), member.request.sessionMillis);
  }

  #remove(member: Member): void {
    this.#members.delete(member.id);
    member.respondToJoin?.(refuseJoin(UNKNOWN_MEMBER_ID, member.id));
    this.#respondToSync(member, { error: UNKNOWN_MEMBER_ID, assignment: EMPTY });
    clearTimeout(member.session);
    this.#startRebalance();
  }

  #respondToSync(member: Member, response: SyncResponse): void {
    if (member.respondToSync === undefined) return;
    member.respondToSync(response);
    member.respondToSync = undefined;
    this.#renewSession(member);
  }

  /** Members learn from their next heartbeat that they have to join again. Those that do not are removed. */
  #startRebalance(): void {
    const members = [...this.#members.values()];
    if (this.#phase !== 'joining' || this.#joinDeadline === undefined) {
      this.#phase = 'joining';
      for (const member of members) this.#respondToSync(member, { error: REBALANCE_IN_PROGRESS, assignment: EMPTY });
      const waitMillis = Math.max(0, ...members.map(({ request }) => request.rebalanceMillis));
      this.#joinDeadline = setTimeout(() => this.#completeJoin(), waitMillis);
    }
    if (members.every(({ respondToJoin }) => respondToJoin !== undefined)) this.#completeJoin();
  }

  #completeJoin(): void {
    clearTimeout(this.#joinDeadline);
    this.#joinDeadline = undefined;
    for (const member of this.#members.values()) {
      if (member.respondToJoin !== undefined) continue;
      clearTimeout(member.session);
      this.#members.delete(member.id);
    }
    this.#generation += 1;
    if (this.#members.size === 0) return;
    this.#phase = 'syncing';
    if (!this.#members.has(this.#leader)) this.#leader = [...this.#members.keys()][0]!;
    this.#protocol = findProtocol([...this.#members.values()].map(({ request }) => request))!;
    for (const member of this.#members.values()) {
      const respond = member.respondToJoin!;
      member.respondToJoin = undefined;
      this.#renewSession(member);
      respond(this.#describe(member));
    }
  }

  #describe({ id }: Member): JoinResponse {
    const members = [...this.#members.values()].map((member) => ({
      member: member.id,
      metadata: member.request.protocols.find(({ name }) => name === this.#protocol)!.metadata,
    }));
    return {
      throttleMillis: 0,
      error: NONE,
      generation: this.#generation,
      protocol: this.#protocol,
      leader: this.#leader,
      member: id,
      members: id === this.#leader ? members : [],
    };
  }
}

/** Returns the first protocol for assignments that all members know. */
function findProtocol(requests: readonly JoinRequest[]): string | undefined {
  return requests[0]!.protocols.find(({ name }) =>
    requests.every(({ protocols }) => protocols.some((protocol) => protocol.name === name)),
  )?.name;
}

function isSameRequest(a: JoinRequest, b: JoinRequest): boolean {
  return (
    a.protocols.length === b.protocols.length &&
    a.protocols.every(
      ({ name, metadata }, at) => name === b.protocols[at]!.name && metadata.equals(b.protocols[at]!.metadata),
    )
  );
}
