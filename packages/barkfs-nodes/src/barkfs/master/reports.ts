/** The leader's reports for operators. Each is a point-in-time view that is sent in pieces. */
import type { NodeId } from '@barksim/authoring';
import type { ReportSubject, RequestOf } from '../messages.ts';
import { takeCheckpoint, type MetadataCheckpoint } from '../metadata/checkpoint.ts';
import type { ChunkHandle, FileId } from '../metadata/operations.ts';
import { isHiddenPath } from '../metadata/path.ts';
import { lacksBlock } from './damaged-chunks.ts';
import { coordinationOf, currentServers } from './master-context.ts';
import type { Master } from './master-state.ts';

export interface DamagedFile {
  readonly path: string;
  /** `lost`: some block has no intact copy on a registered server. `degraded`: a chunk has too few good replicas. */
  readonly damage: 'lost' | 'degraded';
}

export interface DeletedFile {
  readonly fileId: FileId;
  /** The file's path before it was deleted. */
  readonly path: string;
}

/** The metadata, excluding client sessions. */
export type MetadataBackup = Omit<MetadataCheckpoint, 'replies'>;

export interface Reports {
  readonly 'damaged-files': readonly DamagedFile[];
  /** The deleted files, in order of deletion. */
  readonly 'deleted-files': readonly DeletedFile[];
  readonly backup: MetadataBackup;
}

/**
 * Sends the next piece of a report that an operator requested, such as the list of damaged files. If this leader
 * doesn't have that report, generates a new one and sends it from the start.
 */
export function onAskReport(master: Master, message: RequestOf<'ask-report'>, client: NodeId): void {
  const { leading, currentTerm, options, host } = master;
  const { request, subject } = message;
  // Chunk servers may not have registered yet.
  if (subject === 'damaged-files' && host.clock.monotonic() < leading.settledAt)
    return host.send(client, { type: 'overloaded', request });
  let report = leading.reports.get(client);
  if (report === undefined || (report.id !== message.id && report.request !== request)) {
    leading.reportCount += 1;
    const text = JSON.stringify(reportOn(master, subject));
    report = { id: `${currentTerm}.${leading.reportCount}`, request, text };
    leading.reports.set(client, report);
  }
  const { id, text } = report;
  const offset = id === message.id ? message.offset : 0;
  const end = offset + options.barkfs.chunkBytes;
  const isLast = end >= text.length;
  if (isLast) leading.reports.delete(client);
  host.send(client, { type: 'report-piece', request, id, offset, text: text.slice(offset, end), isLast });
}

function reportOn(master: Master, subject: ReportSubject): Reports[ReportSubject] {
  const { machine } = master;
  if (subject === 'damaged-files') return damagedFiles(master);
  if (subject === 'deleted-files')
    return Array.from(machine.deletedFiles, (fileId) => ({ fileId, path: machine.files.get(fileId)!.deletedFrom }));
  const { replies: _replies, ...backup } = takeCheckpoint(machine);
  return backup;
}

function damagedFiles(master: Master): DamagedFile[] {
  const { namespace, files } = master.machine;
  const damaged: DamagedFile[] = [];
  for (const [path, entry] of namespace) {
    if (entry.kind !== 'file' || isHiddenPath(path)) continue;
    const damages = files.get(entry.fileId)!.chunks.map((handle) => damageOf(master, handle));
    if (damages.includes('lost')) damaged.push({ path, damage: 'lost' });
    else if (damages.includes('degraded')) damaged.push({ path, damage: 'degraded' });
  }
  return damaged;
}

function damageOf(master: Master, handle: ChunkHandle): DamagedFile['damage'] | undefined {
  const { chunks } = master.machine;
  // A copied chunk relies on the source chunk's replicas until it has its own.
  const chunk = chunks.get(chunks.get(handle)!.origin?.source ?? handle);
  if (chunk === undefined || chunk.version === 0) return undefined;
  const coordination = coordinationOf(master, chunk.handle);
  const { length } = currentServers(master.rules, coordination, chunk);
  if (lacksBlock(coordination, chunk)) return 'lost';
  return length < chunk.replicationGoal ? 'degraded' : undefined;
}
