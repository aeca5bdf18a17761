/** Sends requests to the members of a cluster, as code of the test process. It does not know which member leads. */
import { MILLISECOND, SECOND, type HistoryWriter, type Micros } from '@barksim/sim-core';
import { isSuccess } from '@barksim/wire';
import type { StepContext, TestContext } from '../workload/test-options.ts';
import type { HttpError, HttpRequest, HttpResult } from './http-pool.ts';
import type { RequestTemplate } from './request-template.ts';

export const CLIENT_HOST = Symbol('client host');

/** The test process, as a ready-made client needs it. */
export interface ClientHost {
  readonly history: HistoryWriter;
  /** The time of `recoversWithin`. */
  readonly patienceMicros: Micros;
  /** Whether the rule `reads/fresh` is on. */
  readonly expectsFreshReads: boolean;
  /** Returns the store whose check and bursts the scenario has. */
  findStore(): object | undefined;
  nowMicros(): Micros;
  countFaultChanges(): number;
  send(request: HttpRequest, timeoutMicros: Micros): Promise<HttpResult>;
  sleep(micros: Micros): Promise<void>;
  membersOf(group: string): readonly string[];
  /** Says where a node listens, and what it has printed last. */
  describe(member: string): string;
  /** Ends the run with a usage error. */
  refuse(problem: string): never;
}

/** The argument that the test process gives to `setup`, the steps and `finalCheck`. */
export interface ClientContext extends TestContext {
  readonly [CLIENT_HOST]: ClientHost;
}

export interface ClientSettings {
  readonly missing: RegExp | undefined;
  readonly refusal: RegExp | undefined;
  readonly timeoutMicros: Micros;
}

export interface Reply {
  /** `missing` says that there is no value, and `silent` is no reply at all. Only `ok` shows that a write has happened. */
  readonly outcome: 'ok' | 'missing' | 'refused' | 'silent';
  /** Why the member is silent. */
  readonly error?: HttpError;
  /** The distinct values in its body. */
  readonly values: readonly string[];
  /** Such as `kv2 answers 503 "not the leader"`. */
  readonly text: string;
}

/** One try of an operation. Each gets a value of its own, because an earlier try may still take effect. */
export type Try = (member: string, value: string) => Promise<Reply>;

/** The id of a step, and the number of its try. No parser is needed to find these in a body. */
const VALUES = /id\d+x\d+/g;
/** Stands for a step outside of the workload, whose ids start at 1. */
const OWN_ID = 'id0';
const START = { pauseMicros: 500 * MILLISECOND, limitMicros: 60 * SECOND };
/** A client that finds no leader pauses, so that an election does not use up its steps. */
const BACKOFF_MICROS: Micros = 100 * MILLISECOND;
const SHOWN_BODY_LENGTH = 100;

export class ClusterClient {
  readonly host: ClientHost;
  readonly members: readonly string[];
  readonly #settings: ClientSettings;
  /** The number of values with `OWN_ID`. */
  #ownCount = 0;

  constructor(host: ClientHost, group: string, settings: ClientSettings) {
    this.host = host;
    this.members = this.host.membersOf(group);
    this.#settings = settings;
  }

  /** Never rejects. It follows no redirect, because that may turn a write into a read which succeeds. */
  async send(template: RequestTemplate, member: string, key: string, value = ''): Promise<Reply> {
    const { missing, refusal, timeoutMicros } = this.#settings;
    const response = await this.host.send(template.fill(member, key, value), timeoutMicros);
    if ('error' in response) return silentReply(member, response.error);
    const { status, body, mayBeCutOff } = response;
    const needsBody = !template.hasValue || refusal !== undefined;
    if (mayBeCutOff && needsBody) return silentReply(member, 'it died during its response');
    const matches = (pattern: RegExp | undefined): boolean => pattern !== undefined && body.search(pattern) >= 0;
    const values = [...new Set(body.match(VALUES))];
    const isMissing = status === 404 || (!template.hasValue && values.length === 0 && matches(missing));
    const result = isMissing ? 'missing' : isSuccess(response) ? 'ok' : 'refused';
    return {
      outcome: matches(refusal) ? 'refused' : result,
      values,
      text: `${member} answers ${status} ${JSON.stringify(body.trim().slice(0, SHOWN_BODY_LENGTH))}`,
    };
  }

  /** Tries the members in turn, until one succeeds. A step starts at any of them, so that it also meets a former leader. */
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
   * Runs a step. If no member succeeds, its outcome is unknown. Before the first fault, that would make the run
   * inconclusive, so the step retries: a healthy cluster may change its leader too.
   */
  step(context: StepContext, call: Try): Promise<void> {
    return context.attempt(async () => {
      const endMicros = this.#deadlineMicros();
      for (let tries = 0; ; tries += this.members.length) {
        if (hasSuccess(await this.#tryMembers(call, context, tries))) return;
        await this.host.sleep(BACKOFF_MICROS);
        if (this.host.countFaultChanges() > 0 || this.host.nowMicros() >= endMicros)
          throw new Error('no member has accepted the request');
      }
    });
  }

  /** Returns when to stop retrying. Once `recoversWithin` has passed, the run would only report a hanging test. */
  #deadlineMicros(): Micros {
    return this.host.nowMicros() + Math.min(START.limitMicros, this.host.patienceMicros / 2);
  }

  /** Waits for a first success. Without one, the templates or the command are wrong. `what` is such as `a write`. */
  async waitFor(what: string, call: Try): Promise<void> {
    const endMicros = this.#deadlineMicros();
    for (;;) {
      const replies = await this.#tryMembers(call);
      if (hasSuccess(replies)) return;
      if (this.host.nowMicros() >= endMicros)
        this.host.refuse(
          `${what} never succeeds, even without faults (${describeReplies(replies)}): expected a port and a request that the program serves, and \`args\` with which the nodes form a cluster.${this.members.map((member) => `\n  | ${this.host.describe(member)}`).join('')}`,
        );
      await this.host.sleep(START.pauseMicros);
    }
  }

  /** Throws unless each member answers, and one succeeds. A follower may well refuse. */
  expectReads(replies: readonly Reply[]): void {
    const silent = replies.filter(({ outcome }) => outcome === 'silent');
    if (silent.length > 0) throw new Error(describeReplies(silent));
    if (!hasSuccess(replies)) throw new Error(`no member serves a read: ${describeReplies(replies)}`);
  }

  /** Throws unless a member accepts it. */
  async expectWrite(call: Try): Promise<void> {
    const replies = await this.#tryMembers(call);
    if (!hasSuccess(replies)) throw new Error(`no member accepts a write: ${describeReplies(replies)}`);
  }

  /** Returns a new value for a write outside of a step. */
  nextValue(): string {
    this.#ownCount += 1;
    return `${OWN_ID}x${this.#ownCount}`;
  }
}

function silentReply(member: string, error: HttpError): Reply {
  return { outcome: 'silent', error, values: [], text: `${member} does not answer (${error})` };
}

function hasSuccess(replies: readonly Reply[]): boolean {
  return replies.some(({ outcome }) => outcome === 'ok');
}

export function describeReplies(replies: readonly Reply[]): string {
  return replies.map(({ text }) => text).join('; ');
}
