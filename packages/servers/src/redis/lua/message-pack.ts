/** The library `cmsgpack` of Redis: `pack` and `unpack`. */
import { decodeMulti, encode } from '@msgpack/msgpack';
import { encodeJson, pushJson } from './json.ts';
import { lauxlib, lua, type LuaState } from './lua-51.ts';
import { pushText, textAt } from './values.ts';

export const MESSAGE_PACK_FUNCTIONS: Readonly<Record<string, (state: LuaState) => number>> = {
  pack(state) {
    const count = lua.lua_gettop(state);
    const values = Array.from({ length: count }, (_, at) => encode(JSON.parse(encodeJson(state, at + 1))));
    pushText(state, Buffer.concat(values).toString('latin1'));
    return 1;
  },
  unpack(state) {
    let values: unknown[];
    try {
      values = [...decodeMulti(Buffer.from(textAt(state, 1), 'latin1'))];
    } catch {
      return lauxlib.luaL_error(state, Buffer.from('Bad data format in input.'));
    }
    for (const value of values) pushJson(state, value, lua.lua_pushnil);
    return values.length;
  },
};
