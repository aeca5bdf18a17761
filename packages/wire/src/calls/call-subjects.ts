/** The calls that a violation is about, as facts. The rules of services write them, and stories read them. */

export type CallSubject = RequestFact | WaitingCallFact | RaceSubject;

/** A fact of a violation: it is about a request that its node has got. */
export interface RequestFact {
  readonly type: 'request';
  /** As in the trace line that starts the call. */
  readonly title: string;
}

/** A fact of a violation: its node waits for the reply to a call of this kind. */
export interface WaitingCallFact {
  readonly type: 'waiting-call';
  readonly kind: string;
}

/** A violation is about the first two requests that the workload sends from this time on. */
export interface RaceSubject {
  readonly type: 'race';
  readonly startMicros: number;
}

/** Returns the `about` of a finding that names this request. */
export function aboutRequest(title: string): RequestFact[] {
  return [{ type: 'request', title }];
}
