//! The threads that talk to peers and clients. They pass everything to the node's thread.
use std::io::Write;
use std::net::{TcpListener, TcpStream};
use std::sync::mpsc::{self, Sender, SyncSender};
use std::thread;
use std::time::Duration;

use protobuf::{CodedInputStream, Message as _};
use raft::prelude::Message;
use tiny_http::{Request, Response, Server};

use crate::Result;
use crate::node::{Call, Event};

pub const RAFT_PORT: u16 = 7000;
const MAX_QUEUED_MESSAGES: usize = 64;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(1);

/// Returns the send queue for a peer. Messages that can't be sent are dropped, because Raft will retry.
pub fn connect(host: String) -> SyncSender<Message> {
    let (queue, messages) = mpsc::sync_channel::<Message>(MAX_QUEUED_MESSAGES);
    let send_until_error = move || -> Result<()> {
        let mut message = messages.recv()?;
        let mut stream = TcpStream::connect((host.as_str(), RAFT_PORT))?;
        stream.set_nodelay(true)?;
        loop {
            stream.write_all(&message.write_length_delimited_to_bytes()?)?;
            message = messages.recv()?;
        }
    };
    thread::spawn(move || {
        loop {
            send_until_error().ok();
        }
    });
    queue
}

pub fn serve_peers(listener: TcpListener, events: Sender<Event>) {
    for mut stream in listener.incoming().flatten() {
        let events = events.clone();
        thread::spawn(move || -> Result<()> {
            let mut input = CodedInputStream::new(&mut stream);
            loop {
                events.send(Event::Message(Message::parse_from_bytes(&input.read_bytes()?)?))?;
            }
        });
    }
}

pub fn serve_clients(server: Server, events: Sender<Event>) {
    for request in server.incoming_requests() {
        let events = events.clone();
        thread::spawn(move || respond(request, events));
    }
}

fn respond(mut request: Request, events: Sender<Event>) -> Result<()> {
    let body = std::io::read_to_string(request.as_reader())?;
    let (reply, replies) = mpsc::channel();
    events.send(Event::Call(Call { route: format!("{} {}", request.method(), request.url()), body, reply }))?;
    let (status, text) = replies.recv_timeout(REQUEST_TIMEOUT).unwrap_or((503, "not the leader, or no quorum".into()));
    Ok(request.respond(Response::from_string(text).with_status_code(status))?)
}
