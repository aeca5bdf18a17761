/** Runs the scripts of EVAL and EVALSHA. */
import { createHash } from 'node:crypto';
import { RedisError, toPlain, type Reply } from '../reply.ts';
import { JSON_FUNCTIONS } from './json.ts';
import { createLuaState, lauxlib, lua, runChunk, type LuaState } from './lua-51.ts';
import { MESSAGE_PACK_FUNCTIONS } from './message-pack.ts';
import { pushReply, readReply } from './replies.ts';
import { numbered, pushTable, pushText, textAt } from './values.ts';

/** Executes a command of a script. */
export type RunCommand = (words: readonly string[]) => Reply | undefined;

/** `redis`, `cjson` and `cmsgpack` have the functions that JavaScript provides. */
const LIBRARY = `
  redis.call = function(...)
    local reply = redis.pcall(...)
    if type(reply) == 'table' and reply.err then error(reply) end
    return reply
  end
  redis.error_reply = function(text)
    if not string.find(text, '^-?%S+ ') then text = 'ERR ' .. text end
    return { err = string.gsub(text, '^-', '') .. '' }
  end
  redis.status_reply = function(text) return { ok = text } end
  redis.log = function() end
  redis.replicate_commands = function() return true end
  redis.LOG_DEBUG, redis.LOG_VERBOSE, redis.LOG_NOTICE, redis.LOG_WARNING = 0, 1, 2, 3
  KEYS, ARGV = {}, {}
  setmetatable(_G, {
    __newindex = function() error('Attempt to modify a readonly table', 2) end,
    __index = function(_, name)
      error("Script attempted to access nonexistent global variable '" .. tostring(name) .. "'", 2)
    end,
  })
`;

function sha1(text: string): string {
  return createHash('sha1').update(text, 'latin1').digest('hex');
}

export class ScriptEngine {
  /** Undefined until the first script runs. */
  #state: LuaState = undefined;
  /** Compiled scripts by their SHA-1: references in the registry of Lua. */
  readonly #scripts = new Map<string, number>();
  #runCommand: RunCommand = () => null;

  has(sha: string): boolean {
    return this.#scripts.has(sha);
  }

  clear(): void {
    this.#scripts.clear();
  }

  /** Compiles a script and returns its SHA-1. Throws RedisError if it has errors. */
  load(script: string): string {
    const sha = sha1(script);
    if (this.#scripts.has(sha)) return sha;
    const state = (this.#state ??= this.#createState());
    const code = new Uint8Array(Buffer.from(script, 'latin1'));
    if (lauxlib.luaL_loadbuffer(state, code, code.length, Buffer.from('@user_script')) !== lua.LUA_OK)
      throw new RedisError(`ERR Error compiling script (new function): ${popText(state)}`);
    this.#scripts.set(sha, lauxlib.luaL_ref(state, lua.LUA_REGISTRYINDEX));
    return sha;
  }

  /** Runs a script that has been loaded. */
  run(sha: string, keys: readonly string[], args: readonly string[], runCommand: RunCommand): Reply {
    const state = this.#state;
    this.#runCommand = runCommand;
    for (const [name, values] of Object.entries({ KEYS: keys, ARGV: args })) {
      pushTable(state, numbered(values), (value) => pushText(state, value));
      lua.lua_setglobal(state, Buffer.from(name));
    }
    lua.lua_rawgeti(state, lua.LUA_REGISTRYINDEX, this.#scripts.get(sha));
    const hasFailed = lua.lua_pcall(state, 0, 1, 0) !== lua.LUA_OK;
    const reply = readReply(state);
    lua.lua_pop(state, 1);
    if (!hasFailed) return reply;
    const isError = typeof reply === 'object' && reply !== null && 'kind' in reply && reply.kind === 'error';
    throw new RedisError(`${isError ? reply.text : `ERR ${String(reply)}`} script: ${sha}, on @user_script.`);
  }

  #createState(): LuaState {
    const state = createLuaState();
    const redis = {
      pcall: (): number => this.#callCommand(state),
      sha1hex(): number {
        pushText(state, sha1(textAt(state, 1)));
        return 1;
      },
    };
    for (const [name, functions] of Object.entries({
      redis,
      cjson: JSON_FUNCTIONS,
      cmsgpack: MESSAGE_PACK_FUNCTIONS,
    })) {
      pushTable(state, Object.entries(functions), (each) => lua.lua_pushcfunction(state, each));
      lua.lua_setglobal(state, Buffer.from(name));
    }
    lua.lua_getglobal(state, Buffer.from('cjson'));
    lua.lua_pushlightuserdata(state, null);
    lua.lua_setfield(state, -2, Buffer.from('null'));
    lua.lua_pop(state, 1);
    runChunk(state, LIBRARY);
    return state;
  }

  /** `redis.pcall`: its arguments are the words of a command. */
  #callCommand(state: LuaState): number {
    const words: string[] = [];
    for (let index = 1; index <= lua.lua_gettop(state); index += 1) {
      if (!lua.lua_isstring(state, index))
        return lauxlib.luaL_error(state, Buffer.from('Lua redis lib command arguments must be strings or integers'));
      const isNumber = lua.lua_type(state, index) === lua.LUA_TNUMBER;
      words.push(isNumber ? String(lua.lua_tonumber(state, index)) : textAt(state, index));
    }
    if (words.length === 0)
      return lauxlib.luaL_error(state, Buffer.from('Please specify at least one argument for this redis.call() call'));
    pushReply(state, toPlain(this.#runCommand(words) ?? null));
    return 1;
  }
}

function popText(state: LuaState): string {
  const text = textAt(state, -1);
  lua.lua_pop(state, 1);
  return text;
}
