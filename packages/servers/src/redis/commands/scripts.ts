import { parseInteger } from '../arguments.ts';
import type { Call, CommandTable } from '../command.ts';
import { OK, RedisError, type Reply } from '../reply.ts';

/** Commands that would change the connection of the client. */
const NOT_IN_SCRIPTS =
  /^(auth|hello|select|quit|reset|client|multi|exec|discard|watch|unwatch|[ps]?(un)?subscribe|eval(sha)?(_ro)?|script)$/i;

function runScript({ client, server }: Call, sha: string, count: string, args: readonly string[]): Reply {
  const keyCount = parseInteger(count);
  if (keyCount < 0) throw new RedisError("ERR Number of keys can't be negative");
  if (keyCount > args.length) throw new RedisError("ERR Number of keys can't be greater than number of args");
  const run = (words: readonly string[]): Reply | undefined =>
    NOT_IN_SCRIPTS.test(words[0]!)
      ? { kind: 'error', text: 'ERR This Redis command is not allowed from script' }
      : server.run(client, words);
  return server.runAtomically(() => server.scripts.run(sha, args.slice(0, keyCount), args.slice(keyCount), run));
}

const evaluate = (call: Call, script: string, count: string, ...args: string[]): Reply =>
  runScript(call, call.server.scripts.load(script), count, args);

function evaluateLoaded(call: Call, text: string, count: string, ...args: string[]): Reply {
  const sha = text.toLowerCase();
  if (!call.server.scripts.has(sha)) throw new RedisError('NOSCRIPT No matching script. Please use EVAL.');
  return runScript(call, sha, count, args);
}

function manage({ server }: Call, subcommand: string, ...args: string[]): Reply {
  switch (subcommand.toLowerCase()) {
    case 'load':
      return server.scripts.load(args[0] ?? '');
    case 'exists':
      return args.map((sha) => Number(server.scripts.has(sha.toLowerCase())));
    case 'flush':
      server.scripts.clear();
      return OK;
    default:
      throw new RedisError(`ERR unknown subcommand '${subcommand}'. Try SCRIPT HELP.`);
  }
}

export const SCRIPT_COMMANDS: CommandTable = {
  eval: [-3, evaluate],
  eval_ro: [-3, evaluate],
  evalsha: [-3, evaluateLoaded],
  evalsha_ro: [-3, evaluateLoaded],
  script: [-2, manage],
};
