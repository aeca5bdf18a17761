//! Drives raft-rs and applies committed entries. A single thread owns the node, so no lock is needed.
use std::collections::BTreeMap;
use std::sync::mpsc::{Receiver, Sender, SyncSender};

use raft::StateRole;
use raft::prelude::*;

use crate::state_line::state_line;
use crate::storage::FileStorage;
use crate::{Result, network};

pub enum Event {
    Tick,
    Message(Message),
    Call(Call),
}

/// An HTTP request. If it is dropped without a reply, the client gets status 503.
pub struct Call {
    pub route: String,
    pub body: String,
    pub reply: Sender<(u16, String)>,
}

impl Call {
    fn respond(self, status: u16, text: &str) {
        self.reply.send((status, text.into())).ok();
    }
}

/// A key and the value to write, or `None` for a read. Reads go through the log too, so they are never stale.
type Command = (String, Option<String>);

pub struct Node {
    raw: RawNode<FileStorage>,
    peers: Vec<String>,
    queues: Vec<SyncSender<Message>>,
    values: BTreeMap<String, String>,
    /// Calls waiting for their entries to commit, keyed by term and index.
    waiting: BTreeMap<(u64, u64), Call>,
}

/// raft-rs numbers its nodes from 1.
fn id_of(name: &str, peers: &[String]) -> Option<u64> {
    peers.iter().position(|peer| peer == name).map(|position| position as u64 + 1)
}

impl Node {
    pub fn start(name: &str, peers: Vec<String>) -> Result<Self> {
        let id = id_of(name, &peers).ok_or("--id must be one of --peers")?;
        let storage = FileStorage::open((1..=peers.len() as u64).collect())?;
        let config = Config {
            election_tick: 10,
            pre_vote: true,
            check_quorum: true,
            max_size_per_msg: 1 << 20,
            applied: storage.snapshot_index(),
            ..Config::new(id)
        };
        let raw = RawNode::new(&config, storage, &slog::Logger::root(slog::Discard, slog::o!()))?;
        let queues = peers.iter().cloned().map(network::connect).collect();
        let mut node = Self { raw, peers, queues, values: BTreeMap::new(), waiting: BTreeMap::new() };
        node.restore(&node.raw.store().snapshot.clone())?;
        Ok(node)
    }

    pub fn run(mut self, events: Receiver<Event>) -> Result<()> {
        let mut printed = String::new();
        loop {
            while self.raw.has_ready() {
                self.handle_ready()?;
            }
            let line = state_line(&self.raw.raft, &self.peers);
            if line != printed {
                println!("{line}");
                printed = line;
            }
            match events.recv()? {
                Event::Tick => _ = self.raw.tick(),
                Event::Message(message) => _ = self.raw.step(message),
                Event::Call(call) => self.handle_call(call)?,
            }
        }
    }

    fn handle_call(&mut self, call: Call) -> Result<()> {
        if let Some(key) = call.route.strip_prefix("PUT /keys/") {
            self.propose((key.into(), Some(call.body.clone())), call)?;
        } else if let Some(key) = call.route.strip_prefix("GET /keys/") {
            self.propose((key.into(), None), call)?;
        } else if let Some(name) = call.route.strip_prefix("POST /transfer?to=") {
            match id_of(name, &self.peers) {
                Some(id) => self.transfer(id, call),
                None => call.respond(400, "unknown node"),
            }
        } else if call.route == "POST /transfer" {
            self.transfer(self.raw.raft.id % self.peers.len() as u64 + 1, call);
        } else if call.route == "POST /snapshot" {
            let index = self.raw.raft.raft_log.applied;
            self.raw.mut_store().compact(index, serde_json::to_vec(&self.values)?)?;
            call.respond(200, "");
        } else {
            call.respond(400, "unknown route");
        }
        Ok(())
    }

    fn is_leader(&self) -> bool {
        self.raw.raft.state == StateRole::Leader
    }

    fn propose(&mut self, command: Command, call: Call) -> Result<()> {
        if self.is_leader() && self.raw.propose(vec![], serde_json::to_vec(&command)?).is_ok() {
            self.waiting.insert((self.raw.raft.term, self.raw.raft.raft_log.last_index()), call);
        }
        Ok(())
    }

    fn transfer(&mut self, id: u64, call: Call) {
        if self.is_leader() {
            self.raw.transfer_leader(id);
            call.respond(202, "");
        }
    }

    fn handle_ready(&mut self) -> Result<()> {
        let mut ready = self.raw.ready();
        // A leader may send entries before it has stored them. Votes and acks must wait for the disk.
        let mut sent_snapshots = self.send(ready.take_messages());
        self.raw.mut_store().persist(&ready)?;
        sent_snapshots.extend(self.send(ready.take_persisted_messages()));
        self.restore(ready.snapshot())?;
        self.apply(ready.take_committed_entries())?;
        let number = ready.number();
        self.raw.advance_append_async(ready);
        self.raw.on_persist_ready(number);
        self.raw.advance_apply();
        // Without this report, the leader would wait forever for a lost snapshot to be acknowledged.
        for id in sent_snapshots {
            self.raw.report_snapshot(id, SnapshotStatus::Finish);
        }
        if !self.is_leader() {
            self.waiting.clear();
        }
        Ok(())
    }

    /// Sends messages and returns the ids of the nodes that were sent a snapshot.
    fn send(&self, messages: Vec<Message>) -> Vec<u64> {
        let ids = messages.iter().filter(|message| message.has_snapshot()).map(|message| message.to).collect();
        for message in messages {
            self.queues[message.to as usize - 1].try_send(message).ok();
        }
        ids
    }

    fn restore(&mut self, snapshot: &Snapshot) -> Result<()> {
        if !snapshot.is_empty() {
            self.values = serde_json::from_slice(&snapshot.data)?;
        }
        Ok(())
    }

    fn apply(&mut self, entries: Vec<Entry>) -> Result<()> {
        // Each leader starts its term with an empty entry.
        for entry in entries.iter().filter(|entry| !entry.data.is_empty()) {
            let (key, value): Command = serde_json::from_slice(&entry.data)?;
            if let Some(value) = value {
                self.values.insert(key.clone(), value);
            }
            let Some(call) = self.waiting.remove(&(entry.term, entry.index)) else { continue };
            match self.values.get(&key) {
                Some(value) => call.respond(200, value),
                None => call.respond(404, ""),
            }
        }
        Ok(())
    }
}
