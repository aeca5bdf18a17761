"""Implements every Maelstrom workload. The arguments are the workload and an optional bug name."""
import json
import os
import select
import sys
import time

workload, mistake = (sys.argv[1:] + [None])[:2]
name, neighbors, count, start_nanos = None, [], 0, time.time_ns()
callbacks, messages, unconfirmed, cache = {}, set(), set(), {}


def send(dest, body, callback=None):
    global count
    count += 1
    callbacks[count] = callback
    line = json.dumps({'src': name, 'dest': dest, 'body': {**body, 'msg_id': count}})
    print(line, flush=mistake != 'no-flush')


def gossip(peer, message):
    send(peer, {'type': 'broadcast', 'message': message}, lambda _: unconfirmed.discard((peer, message)))


def add(delta, done):
    def replace(read):
        old = read.get('value', 0)
        cas = {'type': 'cas', 'key': 'sum', 'from': old, 'to': old + delta, 'create_if_not_exists': True}
        send(store, cas, lambda result: done() if result['type'] == 'cas_ok' else add(delta, done))

    store = 'lww-kv' if mistake == 'lww' else 'seq-kv'
    send(store, {'type': 'read', 'key': 'sum'}, replace)


def handle(src, body):
    global name, neighbors
    kind = body['type']

    def reply(**fields):
        send(src, {'type': kind + '_ok', **fields, 'in_reply_to': body['msg_id']})

    def read_sum(_=None):
        store = 'lww-kv' if mistake == 'lww' else 'seq-kv'
        send(store, {'type': 'read', 'key': 'sum'}, lambda read: reply(value=read.get('value', 0)))

    def pass_on(result):
        if result['type'] == 'read_ok':
            cache[body['key']] = result
        reply(**result)

    if 'in_reply_to' in body:
        callbacks.pop(body['in_reply_to'])(body)
    elif kind == 'init':
        name = body['node_id']
        print('starts', file=sys.stdout if mistake == 'logs-to-stdout' else sys.stderr)
        send('lin-kv', {'type': 'read', 'key': 'any'}, lambda _: reply())
    elif kind == 'topology':
        neighbors = body['topology'][name]
        reply()
    elif mistake == 'drops' and body['msg_id'] == 2:
        pass
    elif kind == 'echo':
        reply(echo=body['ecko' if mistake == 'crashes' else 'type' if mistake == 'wrong-echo' else 'echo'])
    elif kind == 'generate':
        reply(id=count if mistake == 'local-ids' else start_nanos + count)
    elif kind == 'broadcast':
        for peer in [] if body['message'] in messages else [peer for peer in neighbors if peer != src]:
            unconfirmed.add((peer, body['message']))
            gossip(peer, body['message'])
        messages.add(body['message'])
        reply()
    elif workload == 'broadcast':
        reply(messages=sorted(messages))
    elif kind == 'add':
        add(body['delta'], reply)
    elif workload == 'g-counter' and mistake == 'stale-sum':
        read_sum()
    elif workload == 'g-counter':
        send('seq-kv', {'type': 'write', 'key': name, 'value': count}, read_sum)
    elif mistake == 'cached-reads' and kind == 'read' and body['key'] in cache:
        reply(**cache[body['key']])
    elif mistake == 'no-cas' and kind == 'cas':
        reply(type='error', code=10)
    else:
        send('lin-kv', body, pass_on)


rest, retry_time = b'', 0
while True:
    if select.select([0], [], [], 1)[0]:
        *lines, rest = (rest + os.read(0, 65536)).split(b'\n')
        for message in map(json.loads, lines):
            handle(message['src'], message['body'])
    if time.monotonic() > retry_time and mistake != 'no-retry':
        retry_time = time.monotonic() + 1
        for each in sorted(unconfirmed):
            gossip(*each)
