/** A snapshot holds every node's data at one point in a run, as JSON. */
import { parseJson } from '../../recorded-requests/exchange.ts';

/** The placeholder node whose tables hold the responses to a trial's final reads, one table for each route. */
export const FINAL_READS = 'replies';

export type Cell = null | boolean | number | string | readonly Cell[] | { readonly [key: string]: Cell };
export type Row = Readonly<Record<string, Cell>>;
/** Rows keyed by table name. Row order doesn't matter, and a missing table is the same as an empty one. */
export type Tables = Readonly<Record<string, readonly Row[]>>;

export interface Snapshot {
  /** The tables of each group that stores data. */
  readonly nodes: Readonly<Record<string, Tables>>;
  /** The entries that have a TTL, by group. They depend on timing, so they're never compared between runs. */
  readonly expiring?: Snapshot['nodes'];
  /** Nodes whose data couldn't be read, each with the reason. If there are any, the snapshot can't be compared. */
  readonly unreadable: Readonly<Record<string, string>>;
}

/** Selects one of two non-overlapping ranges from which databases assign ids to new rows. */
export type IdVariant = 0 | 1;

/** A server that stores data. */
export interface DataSource {
  /** Returns the committed data, or the reason why it can't be read right now. JSON values can be left unparsed. */
  readTables(variant: IdVariant): Tables | string;
  /** Returns the expiring data, which `readTables` leaves out. */
  readExpiring?(): Tables | string;
  /** Gives each auto-increment sequence its own range of ids, so that no two rows share an id. */
  shiftIds?(variant: IdVariant): void;
  /** Called when one of two concurrent requests got a 5xx, so that the server can report any cause it knows of. */
  noteFailedRace?(): void;
  /** Whether the server knows of a failover in progress. The final check waits for it to finish. */
  isFailingOver?(): boolean;
}

/** Parses a string that holds a JSON object or array. Any other string is returned unchanged. */
export function cellOfText(text: string): Cell {
  return (parseJson(text) as Cell | undefined) ?? text;
}
