import { CALL_ACTIONS, stopsCaller } from '../../values/calls.ts';
import type { CallFault } from '../../engine/faults/call-interceptor.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { optional, SURVIVES_FIELD } from '../fault-fields.ts';

export const callFault: FaultDefinition<CallFault> = {
  kind: 'call-fault',
  needsItsEnd: true,
  family: 'processes',
  summary:
    'a request, file operation or message fails, is delayed, loses its reply, or is followed by a crash or pause',
  source: 'Filibuster (Meiklejohn et al., SoCC 2021); lineage-driven fault injection (Alvaro et al., SIGMOD 2015)',
  fields: [
    { name: 'nodes', type: 'targets', description: 'callers' },
    { name: 'action', type: 'choice', choices: CALL_ACTIONS, description: 'what happens to the call or the caller' },
    optional('call', 'text', 'kind of call, such as `GET shop/cart/*`', 'any call'),
    { name: 'occurrence', type: 'count', min: 1, default: 1, description: 'affect the Nth such call' },
    { name: 'count', type: 'count', min: 1, default: 1, description: 'number of consecutive calls to affect' },
    {
      name: 'durationMicros',
      type: 'micros',
      default: 0,
      description: 'length of a delay, pause or outage',
      details: 'for `hold`, the maximum wait; for `abort`, the time until the reset',
    },
    {
      name: 'restartAfterMicros',
      type: 'micros',
      default: null,
      description: 'time until the calling process is restarted, as after a disk error',
    },
    {
      name: 'code',
      type: 'count',
      default: null,
      description: 'HTTP status that the caller receives',
      details: 'required for `answer`',
    },
    optional('awaits', 'text', 'kind of call that the `hold` action waits for', 'the same kind'),
    {
      name: 'callees',
      type: 'targets',
      default: null,
      description: 'only count calls to these nodes',
      details: 'required for `crash-callee`',
    },
    {
      name: 'follows',
      type: 'choice',
      choices: ['any-call', 'new-call'],
      default: null,
      description: "only count calls (or new kinds of calls) made after the plan's previous fault took effect",
    },
    {
      name: 'knownFileCalls',
      type: 'texts',
      default: null,
      description: 'only count the first file operation of each kind, except for these kinds',
    },
    { name: 'fromBoot', type: 'flag', default: false, description: 'starts before the first boot' },
    SURVIVES_FIELD,
  ],
  problem({ action, nodes, callees, survives, fromBoot, until }, world) {
    const role = nodes.find((node) => typeof node === 'string' && !world.nodes.some(({ name }) => name === node));
    if (fromBoot === true && role !== undefined)
      return `nodes includes '${role}', but no node has a role before it boots: name a node, or remove \`fromBoot\``;
    if (fromBoot === true && until === undefined)
      return 'until is missing, which `fromBoot` requires: set it to a time by which the boot is over';
    if (action === 'crash-callee' && callees === undefined)
      return 'action is `crash-callee`, which requires `callees`: list the nodes that may lose power after replying';
    if (survives !== undefined && action !== 'crash' && action !== 'crash-callee')
      return `action is \`${action}\`, which doesn't cut the power: remove \`survives\`, or use the action \`crash\``;
    return undefined;
  },
  impairs({ nodes, action, callees, restartAfterMicros }) {
    const callers = stopsCaller(action) || restartAfterMicros !== undefined ? nodes : [];
    return action === 'crash-callee' ? [...callees!, ...callers] : callers;
  },
  begin: (fault, _nodes, { faults }) => faults.calls.begin(faults.faults.indexOf(fault)),
  step: (_fault, effect, _nodes, { faults }) => faults.calls.step(effect),
  end: (fault, nodes, { faults }) => faults.calls.end(faults.faults.indexOf(fault), nodes),
};
