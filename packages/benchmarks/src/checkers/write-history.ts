/**
 * Writes a history of 100,000 puts and gets, for timing `barksim check` end to end:
 *
 *     node packages/benchmarks/dist/checkers/write-history.js edn > /tmp/history.edn
 *     /usr/bin/time -v node packages/barksim/bundle/main.js check /tmp/history.edn
 *
 * Use `edn` for Porcupine's key-value log format, which both tools read, or `jsonl` for barksim's own format.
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
