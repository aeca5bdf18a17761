/** Configurations and their quorums. A set of nodes is a bit set of their positions in the group. */

export const MAX_SERVERS = 30;

export const NOBODY = -1;

export interface Members {
  readonly voters: number;
  /** The old voters during joint consensus. Empty otherwise. */
  readonly outgoing: number;
  readonly learners: number;
}

export function allOf({ voters, outgoing, learners }: Members): number {
  return voters | outgoing | learners;
}

export function has(set: number, node: number): boolean {
  return (set & (1 << node)) !== 0;
}

/** Whether the set has a majority of the voters, and of the outgoing voters if there are any (dissertation 4.3). */
export function isQuorum(set: number, { voters, outgoing }: Members): boolean {
  return isMajority(set, voters) && (outgoing === 0 || isMajority(set, outgoing));
}

/** Returns text such as `2 of 5 voters`. */
export function countIn(set: number, { voters, outgoing }: Members): string {
  const text = `${sizeOf(set & voters)} of ${sizeOf(voters)} voters`;
  return outgoing === 0 ? text : `${text}, and ${sizeOf(set & outgoing)} of ${sizeOf(outgoing)} outgoing voters`;
}

function isMajority(set: number, voters: number): boolean {
  return sizeOf(set & voters) * 2 > sizeOf(voters);
}

function sizeOf(set: number): number {
  let size = 0;
  for (let rest = set; rest !== 0; rest &= rest - 1) size += 1;
  return size;
}
