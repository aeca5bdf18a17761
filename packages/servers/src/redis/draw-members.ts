import { RedisError } from './reply.ts';

/** Draws different members, or, if `count` is negative, members that may repeat. */
export function drawMembers<Member>(members: readonly Member[], count: number): readonly Member[] {
  if (!Number.isSafeInteger(count)) throw new RedisError('ERR value is out of range');
  if (members.length === 0) return [];
  const draw = (length: number): number => Math.floor(Math.random() * length);
  if (count < 0) return Array.from({ length: -count }, () => members[draw(members.length)]!);
  const rest = [...members];
  return Array.from({ length: Math.min(count, members.length) }, () => rest.splice(draw(rest.length), 1)[0]!);
}
