/** Formats the difference between two snapshots for a report. */
import { isSecretName, maskText } from '@barksim/wire';
import { compareSnapshots, type Noise, type RowDifference } from './compare.ts';
import { FINAL_READS, type Cell, type Snapshot } from './snapshot.ts';

const MAX_LINES = 8;
const MAX_COLUMNS = 5;
const MAX_VALUE_LENGTH = 80;
const MASKED = '***';

/** Returns one clause per differing row, such as `balance is 7 instead of 10 in db.accounts (id 1)`. */
export function describeDifference(rows: readonly RowDifference[]): string[] {
  return listSome(rows, (each) => {
    const { kind, fields } = each;
    const row = describeRow(each);
    if (kind === 'extra') return `there is an extra row in ${row}`;
    if (kind === 'missing') return `a row is missing from ${row}`;
    if (kind === 'reference')
      return `${row} is linked to the wrong rows by ${fields.map(({ name }) => name).join(', ') || 'its ids'}`;
    const changes = fields.map(
      ({ name, seen, expected }) => `${name} is ${show(name, seen)} instead of ${show(name, expected)}`,
    );
    return `${changes.join(' and ')} in ${row}`;
  });
}

/** Describes what a partial write changed (`before` to `seen`) and what it left out (`seen` to `complete`). */
export function describePartialWrite(
  { before, seen, complete }: Readonly<Record<'before' | 'seen' | 'complete', Snapshot>>,
  noise: Noise,
): { made: string[]; missing: string[] } {
  return {
    made: listSome(compareSnapshots(seen, before, noise).rows, describeChange),
    missing: listSome(compareSnapshots(complete, seen, noise).rows, describeChange),
  };
}

function describeChange(change: RowDifference): string {
  const { kind, fields } = change;
  const row = describeRow(change);
  if (kind === 'extra') return `a new row in ${row}`;
  if (kind === 'missing') return `the removal of a row from ${row}`;
  if (kind === 'reference') return `${row}: a link to other rows`;
  const changes = fields.map(
    ({ name, seen, expected }) => `${name} from ${show(name, expected)} to ${show(name, seen)}`,
  );
  return `${row}: ${changes.join(', ')}`;
}

function listSome(rows: readonly RowDifference[], describe: (row: RowDifference) => string): string[] {
  const lines = rows.slice(0, MAX_LINES).map(describe);
  const more = rows.length - MAX_LINES;
  return more > 0 ? [...lines, `${more} more ${more === 1 ? 'row differs' : 'rows differ'}`] : lines;
}

/** Returns a label such as `db.users (name 'Ada')`. Generated columns appear only if the row has no others. */
function describeRow(difference: RowDifference): string {
  const { table, row, fields, generated } = asResponse(difference) ?? difference;
  const same = Object.keys(row).filter(
    (key) => row[key] !== null && !fields.some(({ name }) => `${name}.`.startsWith(`${key}.`)),
  );
  const given = same.filter((key) => !generated.includes(key));
  const columns = (given.length > 0 ? given : same).map((key) => `${key} ${show(key, row[key]!)}`);
  if (columns.length > MAX_COLUMNS) columns.splice(MAX_COLUMNS, Infinity, '…');
  return columns.length === 0 ? table : `${table} (${columns.join(', ')})`;
}

/** Relabels a row that holds the response to a final read. Omits the URL if the route already shows it. */
function asResponse(difference: RowDifference): RowDifference | undefined {
  const { target, ...rest } = difference.row;
  const prefix = `${FINAL_READS}.`;
  if (!difference.table.startsWith(prefix) || typeof target !== 'string') return undefined;
  const route = difference.table.slice(prefix.length);
  const row = route.endsWith(` ${target}`) ? rest : { url: target, ...rest };
  return { ...difference, table: `the response to ${route}`, row };
}

/** Formats a value. It's masked before it's truncated, because a partial credential wouldn't be recognized. */
function show(name: string, cell: Cell | undefined): string {
  if (cell === undefined) return 'absent';
  if (cell !== null && name.split('.').some(isSecretName)) return MASKED;
  const whole = maskText(
    typeof cell === 'string' ? cell : JSON.stringify(cell, (key, value) => (isSecretName(key) ? MASKED : value)),
  );
  const text =
    whole.length > MAX_VALUE_LENGTH ? `${whole.slice(0, MAX_VALUE_LENGTH).replace(/[\w+/=.-]+$/, '')}…` : whole;
  return typeof cell === 'string' && !/^-?\d+(?:\.\d+)?$/.test(cell) ? quote(text.replaceAll(/\s+/g, ' ')) : text;
}

function quote(text: string): string {
  return `'${text.replaceAll(/['\\]/g, String.raw`\$&`)}'`;
}
