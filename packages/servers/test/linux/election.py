"""One term of a Raft election over UDP, and a client. The arguments are the node's name, and then any flags."""
import json
import os
import socket
import sys
import time

name, *flags = sys.argv[1:]
channel = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
channel.bind(('0.0.0.0', 7000))
# node3 only votes.
election_time = time.monotonic() + {'node1': 1, 'node2': 3}.get(name, 100)
file = os.open('vote', os.O_RDWR | os.O_CREAT)


def has_voted():
    return os.fstat(file).st_size > 0


def vote(role):
    os.write(file, b'voted')
    if 'no-sync' not in flags:
        os.fsync(file)
    show(role)


def show(role):
    term = int(has_voted())
    state = json.dumps({'term': term, 'role': role})
    print(f'became {role} at term {term}' if 'prose' in flags else f'barksim-raft {state}', flush=True)


def serve():
    show('follower')
    while True:
        message, sender = channel.recvfrom(100)
        if message == b'vote':
            show('leader')
        elif message == b'request' and not has_voted():
            vote('follower')
            channel.sendto(b'vote', sender)
        elif time.monotonic() > election_time and not has_voted():
            vote('candidate')
            channel.sendto(b'request', ('node3', 7000))


def ping():
    while True:
        time.sleep(0.2)
        print('pings', flush=True)
        for node in ['node1', 'node2']:
            channel.sendto(b'ping', (node, 7000))


(ping if name == 'client' else serve)()
