/** The data of all nodes at one moment of a run, as JSON. */

export type Cell = null | boolean | number | string | readonly Cell[] | { readonly [key: string]: Cell };
export type Row = Readonly<Record<string, Cell>>;
/** The order of rows does not count. A missing table is the same as an empty one. */
export type Tables = Readonly<Record<string, readonly Row[]>>;

export interface Snapshot {
  /** By group. Only the nodes that keep data. */
  readonly nodes: Readonly<Record<string, Tables>>;
  /** The data that expires, by group. It depends on timing, so runs are not compared by it. Only a survey reads it. */
  readonly expiring?: Snapshot['nodes'];
  /** The reason for each node whose data is unknown. A snapshot with such a node cannot be compared. */
  readonly unreadable: Readonly<Record<string, string>>;
}

/** Selects the ids that databases give to new rows. The two variants have no such id in common. */
export type IdVariant = 0 | 1;

/** A server that keeps data. */
export interface DataSource {
  /** Returns the committed data, or the reason why it cannot be read now. JSON may stay text. */
  readTables(variant: IdVariant): Tables | string;
  /** The same for the data that `readTables` leaves out because it expires. */
  readExpiring?(): Tables | string;
  /** Gives each sequence its own range, so that an id names one row. */
  shiftIds?(variant: IdVariant): void;
  /** One of two requests at once has got a 5xx. The server reports the causes that it knows. */
  noteFailedRace?(): void;
  /** Whether it knows of a failover that has not ended. The final check waits for its end. */
  isFailingOver?(): boolean;
}

/** Returns the object or the array that a text has as JSON, or else the text. */
export function cellOfText(text: string): Cell {
  if (!/^\s*[[{]/.test(text)) return text;
  try {
    return JSON.parse(text) as Cell;
  } catch {
    return text;
  }
}
