//! Stores Raft's state in one file that is replaced on every change. This is slow, but safe from torn writes.
use std::fs::{self, File};
use std::io::Write;

use protobuf::{CodedInputStream, Message as _};
use raft::prelude::*;
use raft::{GetEntriesContext, StorageError};

use crate::Result;

const FILE: &str = "raft.db";
const NEW_FILE: &str = "raft.db.new";

#[derive(Default)]
pub struct FileStorage {
    pub hard_state: HardState,
    pub snapshot: Snapshot,
    /// The entries after the snapshot.
    pub entries: Vec<Entry>,
}

impl FileStorage {
    pub fn open(voters: Vec<u64>) -> Result<Self> {
        let mut storage = Self::default();
        storage.snapshot.mut_metadata().mut_conf_state().voters = voters;
        if fs::exists(FILE)? {
            let bytes = fs::read(FILE)?;
            let mut input = CodedInputStream::from_bytes(&bytes);
            storage.hard_state = input.read_message()?;
            storage.snapshot = input.read_message()?;
            while !input.eof()? {
                storage.entries.push(input.read_message()?);
            }
        }
        // The previous process may have died between its rename and its sync.
        File::open(".")?.sync_all()?;
        Ok(storage)
    }

    pub fn snapshot_index(&self) -> u64 {
        self.snapshot.get_metadata().index
    }

    pub fn persist(&mut self, ready: &Ready) -> Result<()> {
        if !ready.snapshot().is_empty() {
            self.snapshot = ready.snapshot().clone();
            self.entries.clear();
        }
        if let Some(first) = ready.entries().first() {
            self.entries.retain(|entry| entry.index < first.index);
            self.entries.extend_from_slice(ready.entries());
        }
        if let Some(hard_state) = ready.hs() {
            self.hard_state = hard_state.clone();
        }
        if ready.must_sync() { self.save() } else { Ok(()) }
    }

    /// Replaces the entries up to `index` with a snapshot.
    pub fn compact(&mut self, index: u64, data: Vec<u8>) -> Result<()> {
        self.snapshot.mut_metadata().term = self.term(index)?;
        self.snapshot.mut_metadata().index = index;
        self.snapshot.data = data.into();
        self.entries.retain(|entry| entry.index > index);
        self.save()
    }

    fn save(&self) -> Result<()> {
        let mut bytes = self.hard_state.write_length_delimited_to_bytes()?;
        bytes.extend(self.snapshot.write_length_delimited_to_bytes()?);
        for entry in &self.entries {
            bytes.extend(entry.write_length_delimited_to_bytes()?);
        }
        let mut file = File::create(NEW_FILE)?;
        file.write_all(&bytes)?;
        file.sync_all()?;
        fs::rename(NEW_FILE, FILE)?;
        File::open(".")?.sync_all()?;
        Ok(())
    }

    fn position_of(&self, index: u64) -> raft::Result<usize> {
        Ok(index.checked_sub(self.first_index()?).ok_or(StorageError::Compacted)? as usize)
    }
}

impl Storage for FileStorage {
    fn initial_state(&self) -> raft::Result<RaftState> {
        Ok(RaftState::new(self.hard_state.clone(), self.snapshot.get_metadata().get_conf_state().clone()))
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max_bytes: impl Into<Option<u64>>,
        _: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        let mut entries = self.entries[self.position_of(low)?..self.position_of(high)?].to_vec();
        raft::util::limit_size(&mut entries, max_bytes.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        if index == self.snapshot_index() {
            return Ok(self.snapshot.get_metadata().term);
        }
        Ok(self.entries.get(self.position_of(index)?).ok_or(StorageError::Unavailable)?.term)
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.snapshot_index() + 1)
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.snapshot_index() + self.entries.len() as u64)
    }

    fn snapshot(&self, _request_index: u64, _to: u64) -> raft::Result<Snapshot> {
        Ok(self.snapshot.clone())
    }
}
