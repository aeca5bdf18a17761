/** The library `cjson` of Redis: `encode`, `decode` and `null`. */
import { formatNumber, lauxlib, lua, type LuaState } from './lua-51.ts';
import { numbered, pushTable, pushText, textAt } from './values.ts';

const fromUtf8 = (text: string): string => Buffer.from(text, 'latin1').toString();
const toUtf8 = (text: string): string => Buffer.from(text).toString('latin1');

/** `cjson.null`, because a table cannot contain nil. */
function pushNull(state: LuaState): void {
  lua.lua_pushlightuserdata(state, null);
}

export function pushJson(state: LuaState, value: unknown, pushNothing = pushNull): void {
  const pushItem = (item: unknown): void => pushJson(state, item, pushNothing);
  if (value === null) pushNothing(state);
  else if (typeof value === 'string') pushText(state, toUtf8(value));
  else if (typeof value === 'number') lua.lua_pushnumber(state, value);
  else if (typeof value === 'boolean') lua.lua_pushboolean(state, value);
  else if (Array.isArray(value)) pushTable(state, numbered(value), pushItem);
  else
    pushTable(
      state,
      Object.entries(value as object).map(([key, item]) => [toUtf8(key), item] as const),
      pushItem,
    );
}

/** Returns the JSON text of a value. */
export function encodeJson(state: LuaState, index: number): string {
  switch (lua.lua_type(state, index)) {
    case lua.LUA_TSTRING:
      return JSON.stringify(fromUtf8(textAt(state, index))).replaceAll('/', '\\/');
    case lua.LUA_TNUMBER:
      return formatNumber(lua.lua_tonumber(state, index));
    case lua.LUA_TBOOLEAN:
      return String(lua.lua_toboolean(state, index));
    case lua.LUA_TTABLE:
      return encodeTable(state, lua.lua_absindex(state, index));
    default:
      return 'null';
  }
}

/** A table whose keys are 1, 2, 3 and so on is an array. An empty table is an object. */
function encodeTable(state: LuaState, index: number): string {
  const entries = new Map<string | number, string>();
  lua.lua_pushnil(state);
  while (lua.lua_next(state, index) !== 0) {
    const isText = lua.lua_type(state, -2) === lua.LUA_TSTRING;
    entries.set(isText ? textAt(state, -2) : lua.lua_tonumber(state, -2), encodeJson(state, -1));
    lua.lua_pop(state, 1);
  }
  const items = Array.from(entries, (_, at) => entries.get(at + 1));
  if (items.length > 0 && !items.includes(undefined)) return `[${items.join()}]`;
  return `{${Array.from(entries, ([key, value]) => `${JSON.stringify(fromUtf8(String(key)))}:${value}`).join()}}`;
}

export const JSON_FUNCTIONS: Readonly<Record<string, (state: LuaState) => number>> = {
  encode(state) {
    pushText(state, toUtf8(encodeJson(state, 1)));
    return 1;
  },
  decode(state) {
    let value: unknown;
    try {
      value = JSON.parse(fromUtf8(textAt(state, 1)));
    } catch (error) {
      return lauxlib.luaL_error(state, Buffer.from((error as Error).message));
    }
    pushJson(state, value);
    return 1;
  },
};
