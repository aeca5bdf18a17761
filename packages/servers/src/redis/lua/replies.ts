/** Converts replies to Lua values, and the result of a script to a reply. */
import type { PlainReply, Reply } from '../reply.ts';
import { lua, type LuaState } from './lua-51.ts';
import { numbered, pushTable, pushText, readField, textAt } from './values.ts';

export function pushReply(state: LuaState, reply: PlainReply): void {
  if (typeof reply === 'string') return pushText(state, reply);
  if (reply === null) return lua.lua_pushboolean(state, false);
  if (typeof reply !== 'object') return lua.lua_pushnumber(state, Number(reply));
  if (!('kind' in reply)) return pushTable(state, numbered(reply), (item) => pushReply(state, item));
  if (reply.kind === 'null-array') return lua.lua_pushboolean(state, false);
  pushTable(state, [[reply.kind === 'error' ? 'err' : 'ok', reply.text]], (text) => pushText(state, text));
}

/** Reads the value at the top of the stack. An array ends at the first nil. */
export function readReply(state: LuaState): Reply {
  switch (lua.lua_type(state, -1)) {
    case lua.LUA_TSTRING:
      return textAt(state, -1);
    case lua.LUA_TNUMBER:
      return Math.trunc(lua.lua_tonumber(state, -1));
    case lua.LUA_TBOOLEAN:
      return lua.lua_toboolean(state, -1) ? 1 : null;
    case lua.LUA_TTABLE:
      return readTable(state);
    default:
      return null;
  }
}

function readTable(state: LuaState): Reply {
  const textOf = (key: string): string | undefined =>
    readField(state, key, (index) => (lua.lua_isstring(state, index) ? textAt(state, index) : undefined));
  const [error, text] = [textOf('err'), textOf('ok')];
  if (error !== undefined) return { kind: 'error', text: error };
  if (text !== undefined) return { kind: 'status', text };
  const items: Reply[] = [];
  for (;;) {
    const item = readField(state, items.length + 1, (index) =>
      lua.lua_isnil(state, index) ? undefined : readReply(state),
    );
    if (item === undefined) return items;
    items.push(item);
  }
}
