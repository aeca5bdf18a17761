/** Replaces a master using a Raft membership change (docs/internals/barkfs.md, Replacing a master). */
import type { NodeId } from '@barksim/authoring';
import type { ChangeStep } from '../../raft/membership/change.ts';
import { isJoint } from '../../raft/membership/configuration.ts';
import type { RequestOf } from '../messages.ts';
import type { Master } from './master-state.ts';

/** Advances the replacement by one step per request. The client repeats the request until the change is committed. */
export function onReplaceMaster({ host }: Master, message: RequestOf<'replace-master'>, client: NodeId): void {
  const { request, leaving, joining } = message;
  const { configuration } = host;
  const { voters, learners } = configuration;
  if (isJoint(configuration)) return host.send(client, { type: 'overloaded', request });
  // The number of voters must not change. This also rejects a delayed duplicate that arrives after a later replacement.
  if (voters.includes(leaving) === voters.includes(joining))
    return host.send(client, { type: 'operator-result', request, isRefused: true });
  // Also remove any learners left over from abandoned replacements.
  const removed = voters.includes(leaving) ? [leaving, ...learners.filter((node) => node !== joining)] : [];
  const aims: ChangeStep[] = [
    { kind: 'add-voter', node: joining },
    ...removed.map((node) => ({ kind: 'remove', node }) as const),
  ];
  if (!host.changeMembers(aims)) return host.send(client, { type: 'overloaded', request });
  host.probe.sometimes('barkfs/master-replaced');
  host.send(client, { type: 'operator-result', request, isRefused: false });
}
