import { CALL_ACTIONS, stopsCaller } from '../../values/calls.ts';
import type { CallFault } from '../../engine/faults/call-interceptor.ts';
import type { FaultDefinition } from '../fault-definition.ts';

export const callFault: FaultDefinition<CallFault> = {
  kind: 'call-fault',
  needsItsEnd: true,
  family: 'processes',
  summary: 'a request, file operation or message fails or is late, its reply is lost, or a node stops after it',
  source: 'Filibuster (Meiklejohn et al., SoCC 2021); lineage-driven fault injection (Alvaro et al., SIGMOD 2015)',
  fields: [
    { name: 'nodes', type: 'targets', description: 'callers' },
    { name: 'action', type: 'choice', choices: CALL_ACTIONS, description: 'what happens to the call or the caller' },
    {
      name: 'call',
      type: 'text',
      default: null,
      description: 'kind of call, such as `GET shop/cart/*`',
      details: 'absent: any',
    },
    { name: 'occurrence', type: 'count', min: 1, default: 1, description: 'affect the Nth such call' },
    { name: 'count', type: 'count', min: 1, default: 1, description: 'number of calls in a row to affect' },
    {
      name: 'durationMicros',
      type: 'micros',
      default: 0,
      description: 'length of a delay, pause or outage',
      details: 'maximum length of a hold; time until an abort',
    },
    {
      name: 'code',
      type: 'count',
      default: null,
      description: 'code with which a proxy answers',
      details: 'required for `answer`',
    },
    {
      name: 'awaits',
      type: 'text',
      default: null,
      description: 'kind of call that ends a hold',
      details: 'absent: the same kind',
    },
    {
      name: 'callees',
      type: 'targets',
      default: null,
      description: 'count only the calls to these nodes',
      details: 'required for `crash-callee`',
    },
    {
      name: 'follows',
      type: 'choice',
      choices: ['any-call', 'new-call'],
      default: null,
      description: 'count only calls, or new kinds of calls, after the previous fault of the plan has affected one',
    },
  ],
  problem: ({ action, callees }) =>
    action === 'crash-callee' && callees === undefined
      ? 'callees is missing: expected the nodes that may lose power after their reply'
      : undefined,
  impairs: ({ nodes, action, callees }) => (action === 'crash-callee' ? callees! : stopsCaller(action) ? nodes : []),
  begin: (fault, _nodes, { faults }) => faults.calls.begin(faults.faults.indexOf(fault)),
  step: (_fault, effect, _nodes, { faults }) => faults.calls.step(effect),
  end: (fault, nodes, { faults }) => faults.calls.end(faults.faults.indexOf(fault), nodes),
};
