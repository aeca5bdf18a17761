/** Records that link a violation to the calls involved, so that its report can show those calls. */

export type CallSubject = RequestFact | WaitingCallFact | RaceSubject;

/** Links a violation to a request that its node received. */
export interface RequestFact {
  readonly type: 'request';
  /** The request's method and path, such as `POST /orders`. */
  readonly title: string;
}

/** Links a violation to the kind of call that its node is waiting on. */
export interface WaitingCallFact {
  readonly type: 'waiting-call';
  readonly kind: string;
}

/** Links a violation to the first two requests that the workload sends at or after `startMicros`. */
export interface RaceSubject {
  readonly type: 'race';
  readonly startMicros: number;
}

export function aboutRequest(title: string): RequestFact[] {
  return [{ type: 'request', title }];
}
