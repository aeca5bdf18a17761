/** Sends requests from the test process to the members of a cluster, without knowing which one is the leader. */
import { MILLISECOND, SECOND, type HistoryWriter, type Micros } from '@barksim/sim-core';
import { isSuccess, withoutPadding } from '@barksim/wire';
import type { StepContext, TestContext } from '../workload/test-options.ts';
import type { HttpRequest, HttpResult } from './http-pool.ts';
import type { RequestTemplate } from './request-template.ts';
import { ValuePadding } from './value-padding.ts';

export const CLIENT_HOST = Symbol('client host');

/** The test process API that built-in cluster clients, such as `httpKeyValue`, use. */
export interface ClientHost {
  readonly history: HistoryWriter;
  /** How long the cluster may take to recover after the last fault, from the `recoversWithin` option. */
  readonly recoveryLimitMicros: Micros;
  /** Whether the `reads/fresh` rule is on. */
  readonly expectsFreshReads: boolean;
  /** The size limit for this run's values. */
  readonly valueBytes: number;
  /** Whether every value reaches that limit. Default: false. */
  readonly hasFullValues?: boolean;
  /** Returns the object that identifies the scenario's `httpKeyValue` call, or undefined if there is none. */
  findStore(): object | undefined;
  nowMicros(): Micros;
  countFaultChanges(): number;
  send(request: HttpRequest, timeoutMicros: Micros): Promise<HttpResult>;
  sleep(micros: Micros): Promise<void>;
  membersOf(group: string): readonly string[];
  /** Describes which ports a node is listening on, and what it last printed. */
  describe(member: string): string;
  /** If the run has a fault at a node's first boot, the time by which that node has restarted. */
  readonly bootFaultEndMicros?: Micros | undefined;
  /** Ends the run with a usage error. */
  refuse(problem: string): never;
}

/** The argument that the test process passes to `setup`, the steps and `finalCheck`. */
export interface ClientContext extends TestContext {
  readonly [CLIENT_HOST]: ClientHost;
}

export interface ClientSettings {
  readonly missing: RegExp | undefined;
  readonly refusal: RegExp | undefined;
  readonly timeoutMicros: Micros;
}

export interface Reply {
  /** `missing`: the key has no value. `silent`: there was no reply. Only `ok` proves that a write took effect. */
  readonly outcome: 'ok' | 'missing' | 'refused' | 'silent';
  /** Why there was no reply. */
  readonly error?: string;
  /** The distinct values in the response body that look like ones this client writes, such as `id3x1`. */
  readonly values: readonly string[];
  /** A description for reports, such as `kv2 answers 503 "not the leader"`. */
  readonly text: string;
}

/** One attempt at an operation. Each gets a new value, because an attempt that seemed to fail may yet take effect. */
export type Try = (member: string, value: string) => Promise<Reply>;

/** The step id for writes outside the workload. Real step ids start at 1. */
const OWN_ID = 'id0';
const START = { pauseMicros: 500 * MILLISECOND, limitMicros: 60 * SECOND };
/** How long a client pauses if it can't find a leader, so that it doesn't waste its whole workload on one election. */
const BACKOFF_MICROS: Micros = 100 * MILLISECOND;
const SHOWN_BODY_LENGTH = 100;

export class ClusterClient {
  readonly host: ClientHost;
  readonly #group: string;
  readonly #settings: ClientSettings;
  readonly #padding: ValuePadding;
  /** The number of values generated for writes that aren't part of a workload step. */
  #ownCount = 0;

  constructor(host: ClientHost, group: string, settings: ClientSettings) {
    this.host = host;
    this.#group = group;
    this.#settings = settings;
    this.#padding = new ValuePadding(host.hasFullValues === true ? host.valueBytes : 0, host.valueBytes);
  }

  /** The members that haven't failed permanently. */
  get members(): readonly string[] {
    return this.host.membersOf(this.#group);
  }

  /** Sends one request, and never rejects. Redirects aren't followed, because they can turn a write into a read. */
  async send(template: RequestTemplate, member: string, key: string, value?: string): Promise<Reply> {
    const { missing, refusal, timeoutMicros } = this.#settings;
    const request = template.fill(member, key, value === undefined ? '' : this.#padding.pad(value));
    const response = await this.host.send(request, timeoutMicros);
    if ('error' in response) return silentReply(member, response.error);
    const { status, body, mayBeCutOff } = response;
    const needsBody = !template.hasValue || refusal !== undefined;
    if (mayBeCutOff && needsBody) return silentReply(member, 'it died while responding');
    const text = withoutPadding(body);
    const matches = (pattern: RegExp | undefined): boolean => pattern !== undefined && text.search(pattern) >= 0;
    const values = this.#padding.findValues(body);
    const isMissing = status === 404 || (!template.hasValue && values.length === 0 && matches(missing));
    let outcome: Reply['outcome'] = isSuccess(response) ? 'ok' : 'refused';
    if (isMissing) outcome = 'missing';
    if (matches(refusal)) outcome = 'refused';
    return {
      outcome,
      values,
      text: `${member} answers ${status} ${JSON.stringify(text.trim().slice(0, SHOWN_BODY_LENGTH))}`,
    };
  }

  /**
   * Tries each member until one succeeds. Workload steps start at a random member, so that some requests reach a
   * deposed leader that still thinks it's in charge.
   */
  async #tryMembers(call: Try, step?: StepContext, earlierTries = 0): Promise<Reply[]> {
    const { members } = this;
    const first = step?.random.int(0, members.length - 1) ?? 0;
    const replies: Reply[] = [];
    for (const member of [...members.slice(first), ...members.slice(0, first)]) {
      const value = step === undefined ? this.nextValue() : `${step.id}x${earlierTries + replies.length + 1}`;
      replies.push(await call(member, value));
      if (hasSuccess(replies)) break;
    }
    return replies;
  }

  /**
   * Runs a step. If no member succeeds, the step's outcome is unknown. Before the first fault, the step retries
   * instead, because even a healthy cluster can change leaders, and an unknown outcome would make the run inconclusive.
   */
  step(context: StepContext, call: Try): Promise<void> {
    return context.attempt(async () => {
      const endMicros = this.#deadlineMicros();
      for (let tries = 0; ; tries += this.members.length) {
        if (hasSuccess(await this.#tryMembers(call, context, tries))) return;
        await this.host.sleep(BACKOFF_MICROS);
        if (this.host.countFaultChanges() > 0 || this.host.nowMicros() >= endMicros)
          throw new Error('no member accepted the request');
      }
    });
  }

  /** Returns when to stop retrying. This is well within `recoversWithin`, so the test isn't reported as hanging. */
  #deadlineMicros(): Micros {
    return this.host.nowMicros() + Math.min(START.limitMicros, this.host.recoveryLimitMicros / 2);
  }

  /**
   * Retries until `call` succeeds. Giving up is a usage error, unless a fault has hit the first boot. `what` describes
   * the call, such as `a write`.
   */
  async waitFor(what: string, call: Try): Promise<void> {
    const { bootFaultEndMicros, recoveryLimitMicros } = this.host;
    const hasFault = bootFaultEndMicros !== undefined;
    const endMicros = hasFault ? bootFaultEndMicros + recoveryLimitMicros : this.#deadlineMicros();
    for (;;) {
      const triedMicros = this.host.nowMicros();
      const replies = await this.#tryMembers(call);
      if (hasSuccess(replies)) return;
      if ((hasFault ? triedMicros : this.host.nowMicros()) >= endMicros) {
        const details = this.members.map((member) => `\n  | ${this.host.describe(member)}`).join('');
        if (hasFault) throw new Error(`${what} never succeeds (${describeReplies(replies)})${details}`);
        this.host.refuse(
          `${what} never succeeds, even without faults (${describeReplies(replies)}). Check that the program ` +
            `serves this port and request, and that its \`args\` let the nodes form a cluster.${details}`,
        );
      }
      await this.host.sleep(START.pauseMicros);
    }
  }

  /** Throws unless every member replied and at least one read succeeded. Followers are allowed to refuse reads. */
  expectReads(replies: readonly Reply[]): void {
    const silent = replies.filter(({ outcome }) => outcome === 'silent');
    if (silent.length > 0) throw new Error(describeReplies(silent));
    if (!hasSuccess(replies)) throw new Error(`no member serves a read: ${describeReplies(replies)}`);
  }

  /** Throws unless some member accepts the write. */
  async expectWrite(call: Try): Promise<void> {
    const replies = await this.#tryMembers(call);
    if (!hasSuccess(replies)) throw new Error(`no member accepts a write: ${describeReplies(replies)}`);
  }

  /** Returns a unique value for a write that isn't part of the workload, such as one made during setup. */
  nextValue(): string {
    this.#ownCount += 1;
    return `${OWN_ID}x${this.#ownCount}`;
  }
}

function silentReply(member: string, error: string): Reply {
  return { outcome: 'silent', error, values: [], text: `${member} does not answer (${error})` };
}

function hasSuccess(replies: readonly Reply[]): boolean {
  return replies.some(({ outcome }) => outcome === 'ok');
}

export function describeReplies(replies: readonly Reply[]): string {
  return replies.map(({ text }) => text).join('; ');
}
