/** Converts values between Lua and JavaScript. Strings have one character for each byte. */
import { lua, type LuaState } from './lua-51.ts';

export function pushText(state: LuaState, text: string): void {
  lua.lua_pushstring(state, new Uint8Array(Buffer.from(text, 'latin1')));
}

export function textAt(state: LuaState, index: number): string {
  return Buffer.from(lua.lua_tostring(state, index) as Uint8Array).toString('latin1');
}

/** Pushes a table. `pushItem` pushes one of its values. */
export function pushTable<Item>(
  state: LuaState,
  entries: Iterable<readonly [string | number, Item]>,
  pushItem: (item: Item) => void,
): void {
  lua.lua_newtable(state);
  for (const [key, item] of entries) {
    if (typeof key === 'number') lua.lua_pushnumber(state, key);
    else pushText(state, key);
    pushItem(item);
    lua.lua_rawset(state, -3);
  }
}

/** Numbers the items from 1, as Lua does. */
export function numbered<Item>(items: readonly Item[]): readonly (readonly [number, Item])[] {
  return items.map((item, at) => [at + 1, item]);
}

/** Calls `read` with the stack index of a field of the table at the top of the stack. */
export function readField<Result>(state: LuaState, key: string | number, read: (index: number) => Result): Result {
  if (typeof key === 'number') lua.lua_pushnumber(state, key);
  else pushText(state, key);
  lua.lua_rawget(state, -2);
  const result = read(-1);
  lua.lua_pop(state, 1);
  return result;
}
