/** Builds the programs for a BarkFS cluster, optionally with a known bug. */
import type { AnyProgram } from '@barksim/authoring/protocols';
import {
  correctChunkServerRules,
  correctFileClientRules,
  correctMasterRules,
  makeChunkServerProgram,
  makeMasterProgram,
  metadataMachine,
  type ChunkServerRules,
  type FileClientRules,
  type MasterProgram,
  type MasterRules,
  type MetadataMachine,
} from '@barksim/barkfs-nodes/barkfs';
import { correctRaftRules, type RaftRules } from '@barksim/barkfs-nodes/raft';
import type { Wrapper } from '../wrappers.ts';
import { makeFileClientProgram, type FileClientProgram } from './workload/client-program.ts';

export interface BarkfsPrograms {
  readonly master: AnyProgram;
  readonly chunkServer: AnyProgram;
  readonly fileClient: AnyProgram;
}

/** Injects a bug by overriding a program's decision functions or, if that isn't enough, by wrapping its handlers. */
export interface ProgramChanges {
  readonly masterRules?: Partial<MasterRules>;
  readonly chunkServerRules?: Partial<ChunkServerRules>;
  readonly fileClientRules?: Partial<FileClientRules>;
  /** Overrides for the masters' Raft rules. */
  readonly raftRules?: Partial<RaftRules>;
  readonly wrapMetadata?: Wrapper<MetadataMachine>;
  readonly wrapMaster?: Wrapper<MasterProgram>;
  readonly wrapChunkServer?: Wrapper<ReturnType<typeof makeChunkServerProgram>>;
  readonly wrapFileClient?: Wrapper<FileClientProgram>;
}

export function makeBarkfsPrograms(changes: ProgramChanges = {}): BarkfsPrograms {
  const master = makeMasterProgram(
    { ...correctMasterRules, ...changes.masterRules },
    { ...correctRaftRules, ...changes.raftRules },
    changes.wrapMetadata?.(metadataMachine),
  );
  const chunkServer = makeChunkServerProgram({ ...correctChunkServerRules, ...changes.chunkServerRules });
  const fileClient = makeFileClientProgram({ ...correctFileClientRules, ...changes.fileClientRules });
  return {
    master: changes.wrapMaster?.(master) ?? master,
    chunkServer: changes.wrapChunkServer?.(chunkServer) ?? chunkServer,
    fileClient: changes.wrapFileClient?.(fileClient) ?? fileClient,
  };
}
