/** Makes Fengari, which is Lua 5.3, count like the Lua 5.1 of Redis: all numbers are doubles. */
import { createRequire } from 'node:module';

/** Formats a number like `%.14g` in C, as Lua does. */
export function formatNumber(value: number): string {
  if (Number.isNaN(value)) return 'nan';
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf';
  const [digits, exponent] = value.toExponential(13).split('e') as [string, string];
  if (Number(exponent) >= -4 && Number(exponent) < 14) return String(Number(value.toPrecision(14)));
  return `${Number(digits)}e${exponent.replace(/^([+-])(\d)$/, '$10$2')}`;
}

// Fengari has no types.
const require = createRequire(import.meta.url);

// The other modules copy these settings when they are loaded. `luaconf.js` itself needs `defs.js`.
require('fengari/src/defs.js');
const settings = require('fengari/src/luaconf.js');
settings.LUA_COMPAT_FLOATSTRING = true;
settings.lua_number2str = formatNumber;

const { lauxlib, lua, lualib } = withoutTerminal(() => require('fengari'));
const numbers = require('fengari/src/lobject.js');

/** Fengari loads a package for its debugger that looks for a terminal. Simulated processes have none. */
function withoutTerminal<Result>(load: () => Result): Result {
  const internals = process as unknown as { binding: unknown };
  const { binding } = internals;
  internals.binding = () => ({});
  try {
    return load();
  } finally {
    internals.binding = binding;
  }
}

/** Converts literals and strings to numbers. Fengari would make integers of 32 bits, which overflow. */
const toNumber = numbers.luaO_str2num;
numbers.luaO_str2num = (text: Uint8Array, target: any): number => {
  const length = toNumber(text, target);
  if (length > 0 && target.ttisinteger()) target.setfltvalue(target.value);
  return length;
};

/** Functions that Lua 5.1 has and 5.3 lacks, and functions that return integers or expect them. */
const COMPATIBILITY = `
  unpack, loadstring = table.unpack, load
  math.pow = function(x, y) return x ^ y end
  math.mod = math.fmod
  table.getn = function(list) return #list end
  for _, name in ipairs({ 'floor', 'ceil' }) do
    local round = math[name]
    math[name] = function(x) return round(x) + 0.0 end
  end
  local format = string.format
  string.format = function(text, ...)
    local converted = string.gsub(text, '%%([^%a%%]*)([%a%%])', function(flags, kind)
      if kind == 'd' or kind == 'i' then return '%' .. flags .. '.0f' end
    end)
    return format(converted, ...)
  end
  dofile, loadfile, print, collectgarbage = nil, nil, nil, nil
`;

const LIBRARIES = {
  _G: lualib.luaopen_base,
  string: lualib.luaopen_string,
  table: lualib.luaopen_table,
  math: lualib.luaopen_math,
};

export type LuaState = any;

export function createLuaState(): LuaState {
  const state = lauxlib.luaL_newstate();
  for (const [name, open] of Object.entries(LIBRARIES)) {
    lauxlib.luaL_requiref(state, Buffer.from(name), open, 1);
    lua.lua_pop(state, 1);
  }
  runChunk(state, COMPATIBILITY);
  return state;
}

/** Runs code of this package, which has no errors. */
export function runChunk(state: LuaState, code: string): void {
  if (lauxlib.luaL_dostring(state, Buffer.from(code)) !== lua.LUA_OK) throw new Error(lua.lua_tojsstring(state, -1));
}

export { lauxlib, lua };
