"""A durable register over UDP, and its client. The arguments are the role and a bug name or `none`."""
import json
import os
import select
import socket
import sys
import threading
import time

role, mistake = sys.argv[1:]
channel = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)


def serve():
    channel.bind(('0.0.0.0', 7000))
    if mistake == 'uses-tmp':
        os.chdir('/tmp')
    if mistake == 'has-pid-file':
        open('/tmp/pid', 'w').close()
    if os.path.exists('value'):
        print('recovers', os.path.getsize('value'), 'bytes', flush=True)
    file = os.open('value', os.O_RDWR | os.O_CREAT)
    os.fsync(file)
    while True:
        request, client = channel.recvfrom(100)
        number, f = request.split()
        print('serves a request', flush=True)
        if f == b'write':
            os.pwrite(file, number, 0)
        if mistake != 'answers-first':
            os.fsync(file)
        channel.sendto(number + b' ' + os.pread(file, 100, 0).strip(b'\0'), client)
        if mistake == 'answers-first' and f == b'write':
            os.fsync(file)


def note(**event):
    print(json.dumps({'process': 1, **event}), flush=mistake != 'no-flush')


def use():
    """Only writes after a successful read, so that a new write never hides a lost one."""
    f = 'write'
    for number in range(1000, 1300):
        time.sleep(0.1)
        note(type='invoke', f=f, value=number if f == 'write' else None)
        channel.sendto(f'{number} {f}'.encode(), ('server', 7000))
        reply = []
        while reply[:1] != [number] and select.select([channel], [], [], 0.2)[0]:
            reply = [int(word) for word in channel.recv(100).split()]
        is_ok = reply[:1] == [number]
        note(type='ok' if is_ok else 'info', value=(reply + [None, None])[1])
        f = 'write' if is_ok and f == 'read' else 'read'


def race():
    """Exits with 3 if two inputs arrive together, and with 4 if one thread stalls while the other keeps running."""
    channel.bind(('0.0.0.0', 7000))
    beats = []

    def beat():
        while True:
            beats.append(time.sleep(0.01))

    threading.Thread(target=beat).start()
    while channel.recv(100):
        before = len(beats)
        if select.select([channel], [], [], 0)[0] and mistake == 'inputs':
            os._exit(3)
        if len(beats) > before + 3:
            os._exit(4)


{'server': serve, 'client': use, 'race': race}[role]()
