// The language in which cases.mjs describes a store. files.c implements it again, for Linux programs.
//
//   recover      one of the READERS below and its files. It finds the stored version at boot
//   create       steps to run at boot if the store is at version 0. It then syncs its files
//   repair       the same for later versions
//   save         steps that save a version, separated by semicolons. The store replies after the last one
//   saveFirst    replaces `save` for version 1
//   saveEven     replaces `save` for even versions
//   recordBytes  the size of a version's record
//   mappedBytes  the size of a memory-mapped file
//
// Each step opens and closes its file. An error ends the process.
//
//   overwrite FILE      writes the version's record at the start of the file
//   append FILE [MODE]  writes it after the previous version's record. The modes are:
//                         unchecked   ignores errors
//                         dsync       opens the file with O_DSYNC
//                         late-dsync  sets O_DSYNC too late, with fcntl. Node.js has no fcntl, and omits the flag
//                         keep-open   in C, leaves the descriptor open for the next fsync
//                         mapped      in C, writes through mmap
//   rewrite FILE        writes the records of all versions so far
//   truncate FILE       empties the file
//   rename FILE TARGET
//   fsync FILE [retry]  with `retry`, calls fsync again if it fails
//   msync FILE          only in C

/** The version of a store whose data makes no sense. */
export const CORRUPT = -1;
const LINE_BYTES = 8;

/** A record repeats its version, so any mix of old, new and missing bytes is visible. */
function recordOf(version, recordBytes) {
  return `${String(version).padStart(LINE_BYTES - 1, '0')}\n`.repeat(recordBytes / LINE_BYTES);
}

/** Returns the version in a file with one record, or 0 if the file is empty. */
function versionIn(text, recordBytes) {
  if (text === '') return 0;
  const version = parseInt(text, 10);
  return text === recordOf(version, recordBytes) ? version : CORRUPT;
}

/** Returns the number of intact records at the start of a log. */
function countIntact(log, recordBytes) {
  let count = 0;
  while (log.startsWith(recordOf(count + 1, recordBytes), count * recordBytes)) count += 1;
  return count;
}

/** Each reader takes the contents of its files, and returns the stored version. */
const READERS = {
  'only-record': ([text], size) => versionIn(text, size),
  'newer-record': ([first, second], size) => Math.max(0, versionIn(first, size), versionIn(second, size)),
  'marked-record': ([text, marker], size) => (marker === '' ? 0 : versionIn(text, size)),
  'intact-records': ([log], size) => countIntact(log, size),
  'file-length': ([log], size) => Math.floor(log.length / size),
  'all-records'([log], size) {
    const count = countIntact(log, size);
    return Math.floor(log.length / size) > count ? CORRUPT : count;
  },
  'indexed-records'([data, index], size) {
    const count = countIntact(index, size);
    return count > countIntact(data, size) ? CORRUPT : count;
  },
};

export function filesOf({ recover }) {
  return recover.split(' ').slice(1);
}

/** Returns the stored version. `read` returns a file's contents, which are empty if the file is missing. */
export function recoverVersion(store, read) {
  const [reader] = store.recover.split(' ');
  return READERS[reader](filesOf(store).map(read), store.recordBytes);
}

export function stepsToBoot({ create, repair, recordBytes }, version) {
  const script = version === 0 ? create : repair;
  return script === undefined ? [] : parseSteps(script, version, recordBytes);
}

export function stepsToSave({ save, saveFirst = save, saveEven = save, recordBytes }, version) {
  if (version === 1) return parseSteps(saveFirst, version, recordBytes);
  return parseSteps(version % 2 === 0 ? saveEven : save, version, recordBytes);
}

/** Returns the steps as objects. The three steps that write records all become a `write` with an offset and a text. */
function parseSteps(script, version, recordBytes) {
  return script.split('; ').map((step) => {
    const [action, file, argument = ''] = step.split(' ');
    const write = (offset, text) => ({ action: 'write', file, argument, offset, text });
    if (action === 'overwrite') return write(0, recordOf(version, recordBytes));
    if (action === 'append') return write((version - 1) * recordBytes, recordOf(version, recordBytes));
    if (action !== 'rewrite') return { action, file, argument };
    return write(0, Array.from({ length: version }, (_, index) => recordOf(index + 1, recordBytes)).join(''));
  });
}
