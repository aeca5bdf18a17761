/** Reports temporary files wiped by a restart, to explain data loss in a server that keeps its data in `/tmp`. */
import fs from 'node:fs';
import path from 'node:path';
import { ignoringErrors } from '@barksim/processes';
import type { DeviceHost } from '@barksim/services/internal';
import { REPORT_FILE } from './launch.ts';
import type { LostFiles } from './supervisor-messages.ts';

const MAX_PATHS = 12;
/** The folders that a restart wipes. Keep this in sync with `native/supervisor/core/machine.c`. */
const TEMPORARY_FOLDERS = ['/tmp', '/var/tmp', '/dev/shm'];

/** Lists the temporary files that a restart is about to wipe. `givenFiles` lists the initial files in `/data`. */
export function findLostFiles(directory: string, givenFiles: readonly string[]): LostFiles | undefined {
  const machine = path.join(directory, 'machine');
  const files = TEMPORARY_FOLDERS.flatMap((folder) => listFiles(machine, folder));
  const paths = files.filter((file) => file !== REPORT_FILE).sort();
  if (paths.length === 0) return undefined;
  const hasData = listDataFiles(directory).some((file) => !givenFiles.includes(file));
  return { paths, hasData };
}

export function listDataFiles(directory: string): string[] {
  return listFiles(directory, '/data');
}

/** Logs the files that a restart wiped, and warns if the server hasn't created any files in `/data`. */
export function reportLostFiles(host: DeviceHost, { paths, hasData }: LostFiles): void {
  const more = paths.length > MAX_PATHS ? ` and ${paths.length - MAX_PATHS} more` : '';
  const shown = paths.slice(0, MAX_PATHS).join(', ') + more;
  const loss = `restarts with only /data, and loses the ${paths.length === 1 ? 'file' : 'files'} ${shown}`;
  host.probe.note(loss);
  if (hasData) return;
  host.report({
    rule: 'process/keeps-files',
    subject: 'writes to a temporary folder but does not create any files in /data',
    expected: 'a store keeps its data in /data, which is its working directory',
    seen: `${host.name} ${loss}. If that data must survive a restart, set the data directory to /data in \`args\``,
    isWarning: true,
  });
}

/** Lists files recursively, skipping symlinks and unreadable folders. */
function listFiles(root: string, folder: string): string[] {
  const entries = ignoringErrors(() => fs.readdirSync(root + folder, { withFileTypes: true })) ?? [];
  return entries.flatMap((entry) => {
    const file = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return listFiles(root, file);
    return entry.isFile() ? [file] : [];
  });
}
