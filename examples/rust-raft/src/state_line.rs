//! Formats the state line that barksim's Raft kit reads.
use raft::{Raft, StateRole};
use serde_json::json;

use crate::storage::FileStorage;

/// Describes the node's state. Call this only after all of its entries have been stored.
pub fn state_line(raft: &Raft<FileStorage>, peers: &[String]) -> String {
    let role = match raft.state {
        StateRole::Follower => "follower",
        StateRole::PreCandidate => "pre-candidate",
        StateRole::Candidate => "candidate",
        StateRole::Leader => "leader",
    };
    let voted_for = raft.vote.checked_sub(1).map(|position| &peers[position as usize]);
    let commit_index = raft.raft_log.committed;
    let first_index = commit_index.saturating_sub(8).max(raft.raft_log.first_index());
    let entries = raft.store().entries.iter().filter(|entry| entry.index >= first_index);
    let log = entries.map(|entry| json!({ "term": entry.term, "data": String::from_utf8_lossy(&entry.data) }));
    let view = json!({
        "term": raft.term, "role": role, "votedFor": voted_for,
        "commitIndex": commit_index, "firstIndex": first_index, "log": Vec::from_iter(log),
    });
    format!("barksim-raft {view}")
}
