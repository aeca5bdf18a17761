/**
 * Writes a history of 100,000 puts and gets, for measuring `barksim check` as a whole:
 *
 *     node packages/benchmarks/dist/checkers/write-history.js edn > /tmp/history.edn
 *     /usr/bin/time -v node packages/barksim/dist/main.js check /tmp/history.edn
 *
 * `edn` is the format of Porcupine's key-value logs, which Porcupine also reads. `jsonl` is barksim's own format.
 */
import { generateHistory } from './generate-history.ts';

function main(format = 'edn'): void {
  const history = generateHistory({ operations: 100_000, clients: 5, keys: 100, writes: 'unique' });
  const lines: string[] = [];
  for (const { client, f, key, value, result, invokedOrder, returnedOrder } of history) {
    const text = String((f === 'put' ? value : result) ?? '');
    if (format === 'jsonl') {
      lines.push(
        JSON.stringify({ client, f, key: String(key), value: text, invoked: invokedOrder, returned: returnedOrder }),
      );
      continue;
    }
    const event = (type: string, seen: string): string =>
      `{:process ${client}, :type ${type}, :f :${f}, :key "${key}", :value ${seen}}`;
    lines[invokedOrder] = event(':invoke', f === 'put' ? `"${text}"` : 'nil');
    lines[returnedOrder] = event(':ok', `"${text}"`);
  }
  if (format === 'jsonl') lines.unshift('{"model":"key-value","initial":""}');
  process.stdout.write(`${lines.join('\n')}\n`);
}

main(process.argv[2]);
