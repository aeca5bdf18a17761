/** Translates an implementation's own node ids and role names. The log is passed through unchanged. */
import type { KitOptions, RaftNode, RaftView } from './views.ts';

/** Wraps the `view` and `disk` options to translate custom node ids and role names, if `ids` or `roles` is set. */
export function withKitSpelling(options: KitOptions): KitOptions {
  const { view, disk, ids, roles } = options;
  if (ids === undefined && roles === undefined) return options;
  const roleOf = new Map(Object.entries(roles ?? {}).flatMap(([role, own]) => [own].flat().map((one) => [one, role])));
  const names = new Map(Object.entries(ids ?? {}).map(([name, id]) => [String(id), name]));
  // An unknown id becomes a string, so that it's rejected rather than mistaken for one of barksim's ids.
  const nameOf = (id: RaftNode | null | undefined): any =>
    id === undefined ? id : (names.get(String(id)) ?? (!id || id === -1 ? null : String(id)));
  const listOf = (byId: any): any => {
    if (Array.isArray(byId) && byId.length > names.size)
      throw new RangeError(
        '`matchIndex` or `nextIndex` has more items than there are nodes: to index it by id, use an object or a Map',
      );
    if (typeof byId !== 'object' || byId === null || Array.isArray(byId)) return byId;
    return Object.values(ids!).map((id) => (typeof byId.get === 'function' ? byId.get(id) : byId[id]));
  };
  const translate = (own: RaftView): RaftView => {
    const result: any = { ...own, role: roleOf.get(own.role) ?? own.role };
    if (ids === undefined) return result;
    for (const field of ['votedFor', 'leader'] as const) if (field in own) result[field] = nameOf(own[field]);
    for (const field of ['matchIndex', 'nextIndex'] as const) if (field in own) result[field] = listOf(own[field]);
    if (own.members?.voters === undefined) return result;
    const { voters, outgoing, learners } = own.members;
    const members = { voters: voters.map(nameOf), outgoing: outgoing?.map(nameOf), learners: learners?.map(nameOf) };
    return { ...result, members };
  };
  return {
    ...options,
    view(state) {
      const own = view(state);
      return typeof own === 'object' && own !== null ? translate(own) : own;
    },
    ...(ids !== undefined &&
      typeof disk === 'object' && {
        disk: {
          ...disk,
          hardState(durable) {
            const stored = disk.hardState(durable);
            return stored && { term: stored.term, votedFor: nameOf(stored.votedFor) };
          },
        },
      }),
  };
}
