/**
 * The members of a cluster (dissertation, chapter 4). A joint configuration has two sets of voters, and every decision
 * needs a majority of both (4.3). Configurations are immutable. Their lists are in ascending order.
 */
import type { NodeId } from '@barksim/authoring';

export interface Configuration {
  /** The voters. In a joint configuration, these are the voters in C_new. */
  readonly voters: readonly NodeId[];
  /** The voters in C_old. Empty unless the configuration is joint. */
  readonly outgoing: readonly NodeId[];
  /** Nodes that receive the log, but do not vote. */
  readonly learners: readonly NodeId[];
  /** Voters in C_old that will become learners when the cluster leaves the joint configuration. */
  readonly learnersNext: readonly NodeId[];
  /** Whether the leader leaves the joint configuration automatically. */
  readonly autoLeave: boolean;
}

export const EMPTY_CONFIGURATION: Configuration = {
  voters: [],
  outgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
};

/** Returns a configuration without learners. */
export function votersOnly(voters: readonly NodeId[]): Configuration {
  return { ...EMPTY_CONFIGURATION, voters: [...voters].sort((a, b) => a - b) };
}

export function isJoint(configuration: Configuration): boolean {
  return configuration.outgoing.length > 0;
}

/** Whether the node is in either set of voters. */
export function isVoter(configuration: Configuration, node: NodeId): boolean {
  const { voters, outgoing } = configuration;
  // Followers ask this for every message. Until the membership changes, a voter's position is its id.
  if (node >= 0 && node < voters.length && voters[node] === node) return true;
  return voters.includes(node) || outgoing.includes(node);
}

/** Returns all nodes that receive the log, in ascending order. */
export function membersOf(configuration: Configuration): NodeId[] {
  const { voters, outgoing, learners } = configuration;
  const members = [...voters];
  for (const node of outgoing) if (!members.includes(node)) members.push(node);
  for (const node of learners) if (!members.includes(node)) members.push(node);
  return members.sort((a, b) => a - b);
}

/** Formats a configuration as etcd does: `voters=(1 2)&&(1) learners=(3) learners_next=(4) autoleave`. */
export function formatConfiguration(configuration: Configuration): string {
  const { voters, outgoing, learners, learnersNext, autoLeave } = configuration;
  let text = `voters=(${voters.join(' ')})`;
  if (outgoing.length > 0) text += `&&(${outgoing.join(' ')})`;
  if (learners.length > 0) text += ` learners=(${learners.join(' ')})`;
  if (learnersNext.length > 0) text += ` learners_next=(${learnersNext.join(' ')})`;
  return autoLeave ? `${text} autoleave` : text;
}
