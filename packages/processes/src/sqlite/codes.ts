/** Constants from SQLite's C API, without the `SQLITE_` prefix. See https://sqlite.org/c3ref/constlist.html. */
export const OK = 0;
export const BUSY = 5;
export const LOCKED = 6;
export const IOERR = 10;
export const NOTFOUND = 12;
export const FULL = 13;
export const CANTOPEN = 14;
export const ROW = 100;
export const DONE = 101;

export const IOERR_READ = 266;
export const IOERR_SHORT_READ = 522;
export const IOERR_WRITE = 778;
export const IOERR_FSYNC = 1_034;
export const IOERR_TRUNCATE = 1_546;
export const IOERR_FSTAT = 1_802;
export const IOERR_DELETE = 2_570;
export const IOERR_ACCESS = 3_338;
export const IOERR_DELETE_NOENT = 5_898;

export const OPEN_READONLY = 0x1;
export const OPEN_READWRITE = 0x2;
export const OPEN_CREATE = 0x4;
export const OPEN_DELETEONCLOSE = 0x8;
export const OPEN_URI = 0x40;
export const OPEN_MAIN_JOURNAL = 0x800;
export const OPEN_SUPER_JOURNAL = 0x4000;
export const OPEN_WAL = 0x80000;

export const FCNTL_FILE_POINTER = 7;
export const FCNTL_PRAGMA = 14;
export const IOCAP_POWERSAFE_OVERWRITE = 0x1000;

export const SHM_UNLOCK = 1;
export const SHM_EXCLUSIVE = 8;

export const DBCONFIG_ENABLE_FKEY = 1_002;
export const DBCONFIG_DEFENSIVE = 1_010;
/** The options that allow double-quoted string literals: `DBCONFIG_DQS_DML` and `DBCONFIG_DQS_DDL`. */
export const DBCONFIG_DOUBLE_QUOTES: readonly number[] = [1_013, 1_014];

export const INTEGER = 1;
export const FLOAT = 2;
export const TEXT = 3;
export const BLOB = 4;

export const UTF8 = 1;
export const DETERMINISTIC = 0x800;
export const DIRECTONLY = 0x80000;
/** Tells SQLite to copy a value. */
export const TRANSIENT = -1;

export const DESERIALIZE_FREEONCLOSE = 1;
export const DESERIALIZE_RESIZEABLE = 2;
export const DESERIALIZE_READONLY = 4;
