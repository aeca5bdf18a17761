/**
 * Reads assertions from the open-source Antithesis SDKs. When running outside Antithesis, an SDK writes each assertion
 * as a JSON line to the file named by an environment variable
 * (https://antithesis.com/docs/using_antithesis/sdk/fallback/).
 */
import type { DeviceHost } from '@barksim/services/internal';
import { REPORT_FILE } from '../supervised/launch.ts';
import { formatJson, parseObject } from './json-lines.ts';

export const SDK_ENVIRONMENT: Readonly<Record<string, string>> = { ANTITHESIS_SDK_LOCAL_OUTPUT: REPORT_FILE };

interface Assertion {
  readonly assert_type: 'always' | 'sometimes' | 'reachability';
  readonly message: string;
  /** Whether the assertion was evaluated. If false, the line only declares that the assertion exists. */
  readonly hit: boolean;
  /** Whether the program is expected to reach the assertion. False for `Unreachable` and `AlwaysOrUnreachable`. */
  readonly must_hit: boolean;
  readonly condition: boolean;
  readonly location?: { readonly file?: string; readonly begin_line?: number } | null;
  readonly details?: unknown;
}

/** Checks the Antithesis SDK assertion in a line of output. Ignores lines that don't contain one. */
export function checkAssertion({ name, probe }: Pick<DeviceHost, 'name' | 'probe'>, line: string): void {
  const assertion = readAssertion(line);
  if (assertion === undefined) return;
  const { assert_type: type, message, hit, must_hit: mustHit, condition, location, details } = assertion;
  const isUnreachable = type === 'reachability' && !mustHit;
  if (!hit) {
    if (type === 'always' && mustHit) probe.declareCheck(message);
  } else if (type === 'always' || isUnreachable) {
    const place = location?.file ? ` at ${location.file.split('/').at(-1)}:${location.begin_line}` : '';
    const values = details === undefined || details === null ? '' : `, with ${formatJson(details)}`;
    const [expected, seen] = isUnreachable ? ['is never reached', 'reaches'] : ['always holds', 'fails'];
    const holds = !isUnreachable && condition === true;
    probe.always(holds, message, `the assertion ${expected}`, `${name} ${seen} it${place}${values}`);
  } else if (condition) {
    probe.sometimes(message);
  }
}

function readAssertion(line: string): Assertion | undefined {
  const assertion: Assertion | undefined = line.includes('"antithesis_assert"')
    ? parseObject(line)?.['antithesis_assert']
    : undefined;
  return assertion ? { ...assertion, message: assertion.message || 'an assertion without a message' } : undefined;
}
