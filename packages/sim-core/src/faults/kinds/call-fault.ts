import type { Micros } from '../../time.ts';
import { ACTIONS_BY_MEDIUM, CALL_ACTIONS, stopsCaller, type CallAction } from '../calls.ts';
import type { FaultDefinition, FaultWindow, Target } from '../fault-definition.ts';
import { drawServer } from '../fault-drawing.ts';

/**
 * Affects calls that the nodes make while the fault lasts. It counts the calls of all its nodes together. When it affects
 * one, `call` and `occurrence` are set to that call, and `follows` is removed.
 */
export interface CallFault extends FaultWindow {
  readonly kind: 'call-fault';
  readonly nodes: readonly Target[];
  readonly action: CallAction;
  /** Default: any kind of call. */
  readonly call?: string;
  /** Default: 1. */
  readonly occurrence?: number;
  /** Default: 1. */
  readonly count?: number;
  /** Default: 0. */
  readonly durationMicros?: Micros;
  /** Default: the kind of the held call. */
  readonly awaits?: string;
  /** Default: all calls count. */
  readonly follows?: 'any-call' | 'new-call';
}

export const callFault: FaultDefinition<CallFault> = {
  kind: 'call-fault',
  family: 'processes',
  summary: 'a request, file operation or message fails or is late, its reply is lost, or the caller stops after it',
  source: 'Filibuster (Meiklejohn et al., SoCC 2021); lineage-driven fault injection (Alvaro et al., SIGMOD 2015)',
  fields: [
    { name: 'nodes', type: 'targets', description: 'callers' },
    { name: 'action', type: 'choice', choices: CALL_ACTIONS, description: 'what happens to the call or the caller' },
    { name: 'call', type: 'text', default: null, description: 'kind of call, such as `GET shop/cart/*`; absent: any' },
    { name: 'occurrence', type: 'count', min: 1, default: 1, description: 'affect the Nth such call' },
    { name: 'count', type: 'count', min: 1, default: 1, description: 'number of calls in a row to affect' },
    {
      name: 'durationMicros',
      type: 'micros',
      default: 0,
      description: 'length of a delay, pause or outage; maximum length of a hold; time until an abort',
    },
    {
      name: 'awaits',
      type: 'text',
      default: null,
      description: 'kind of call that ends a hold; absent: the same kind',
    },
    {
      name: 'follows',
      type: 'choice',
      choices: ['any-call', 'new-call'],
      default: null,
      description: 'count only calls, or new kinds of calls, after the previous fault of the plan has affected one',
    },
  ],
  isOptional: true,
  draw(drawing) {
    const { random, at, until } = drawing;
    const action = random.pick(ACTIONS_BY_MEDIUM.message);
    return [{ kind: 'call-fault', nodes: [drawServer(drawing)], action, durationMicros: until - at, at, until }];
  },
  impairs: ({ nodes, action }) => (stopsCaller(action) ? nodes : []),
  begin: (fault, _nodes, { faults }) => faults.calls.begin(faults.faults.indexOf(fault)),
  step: (_fault, effect, _nodes, { faults }) => faults.calls.endEffect(effect),
  end: (fault, nodes, { faults }) => faults.calls.end(faults.faults.indexOf(fault), nodes),
};
