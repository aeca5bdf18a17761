/**
 * Derives one configuration from another (dissertation 4.1 and 4.3), as `raft/confchange` in etcd does.
 * `rules/membership.ts` decides when a change may start.
 */
import type { NodeId } from '@barksim/authoring';
import { NOBODY } from '../messages.ts';
import type { Configuration } from './configuration.ts';
import { isJoint } from './configuration.ts';

/** A change to one node's role. `update` steps and steps for `NOBODY` have no effect. */
export interface ChangeStep {
  readonly kind: 'add-voter' | 'add-learner' | 'remove' | 'update';
  readonly node: NodeId;
}

/** The new configuration, or the reason why the change was refused (with no trailing period). */
export type ChangeResult =
  | { readonly configuration: Configuration; readonly refusal: null }
  | { readonly configuration: null; readonly refusal: string };

/** Changes any number of learners but at most one voter, so the old and new majorities overlap (dissertation 4.1). */
export function changeSimply(configuration: Configuration, steps: readonly ChangeStep[]): ChangeResult {
  if (isJoint(configuration)) return refuse("can't apply simple config change in joint config");
  const draft = draftOf(configuration);
  applySteps(draft, steps);
  if (draft.voters.length === 0) return refuse('removed all voters');
  if (votersThatDiffer(configuration.voters, draft.voters) > 1) {
    return refuse('more than one voter changed without entering joint config');
  }
  return accept(draft);
}

/** Creates the joint configuration C_old,new with any number of changes (dissertation 4.3). */
export function enterJoint(
  configuration: Configuration,
  steps: readonly ChangeStep[],
  autoLeave: boolean,
): ChangeResult {
  if (isJoint(configuration)) return refuse('config is already joint');
  if (configuration.voters.length === 0) return refuse("can't make a zero-voter config joint");
  const draft = draftOf(configuration);
  draft.outgoing = [...configuration.voters];
  applySteps(draft, steps);
  if (draft.voters.length === 0) return refuse('removed all voters');
  draft.autoLeave = autoLeave;
  return accept(draft);
}

/** Creates C_new from C_old,new (dissertation 4.3). */
export function leaveJoint(configuration: Configuration): ChangeResult {
  if (!isJoint(configuration)) return refuse("can't leave a non-joint config");
  const draft = draftOf(configuration);
  draft.learners = [...draft.learners, ...draft.learnersNext];
  draft.learnersNext = [];
  draft.outgoing = [];
  draft.autoLeave = false;
  return accept(draft);
}

/** Returns the number of nodes that are in only one of the sets. */
export function votersThatDiffer(before: readonly NodeId[], after: readonly NodeId[]): number {
  let count = 0;
  for (const node of before) if (!after.includes(node)) count += 1;
  for (const node of after) if (!before.includes(node)) count += 1;
  return count;
}

interface Draft {
  voters: NodeId[];
  outgoing: NodeId[];
  learners: NodeId[];
  learnersNext: NodeId[];
  autoLeave: boolean;
}

function draftOf(configuration: Configuration): Draft {
  const { voters, outgoing, learners, learnersNext, autoLeave } = configuration;
  return {
    voters: [...voters],
    outgoing: [...outgoing],
    learners: [...learners],
    learnersNext: [...learnersNext],
    autoLeave,
  };
}

function accept(draft: Draft): ChangeResult {
  for (const nodes of [draft.voters, draft.outgoing, draft.learners, draft.learnersNext]) nodes.sort((a, b) => a - b);
  return { configuration: draft, refusal: null };
}

function refuse(refusal: string): ChangeResult {
  return { configuration: null, refusal };
}

function applySteps(draft: Draft, steps: readonly ChangeStep[]): void {
  for (const { kind, node } of steps) {
    if (node === NOBODY) continue;
    if (kind === 'add-voter') makeVoter(draft, node);
    else if (kind === 'add-learner') makeLearner(draft, node);
    else if (kind === 'remove') remove(draft, node);
  }
}

function makeVoter(draft: Draft, node: NodeId): void {
  if (draft.voters.includes(node)) return;
  remove(draft, node);
  draft.voters.push(node);
}

/** Makes a node a learner. For a voter in C_old, this is deferred until the cluster leaves the joint configuration. */
function makeLearner(draft: Draft, node: NodeId): void {
  if (draft.learners.includes(node)) return;
  remove(draft, node);
  (draft.outgoing.includes(node) ? draft.learnersNext : draft.learners).push(node);
}

/** Removes a node from C_new. It stays in `outgoing` if it is a voter in C_old. */
function remove(draft: Draft, node: NodeId): void {
  draft.voters = without(draft.voters, node);
  draft.learners = without(draft.learners, node);
  draft.learnersNext = without(draft.learnersNext, node);
}

function without(nodes: readonly NodeId[], node: NodeId): NodeId[] {
  return nodes.filter((other) => other !== node);
}
