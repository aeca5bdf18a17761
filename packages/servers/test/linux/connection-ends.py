"""A TCP client and server. The client exits with 5 if connections close the way they do on Linux."""
import socket
import sys
import time

if sys.argv[1] == 'server':
    listener = socket.create_server(('0.0.0.0', 7000))
    first = listener.accept()[0]
    request = first.makefile('rb').read()
    time.sleep(0.1)
    first.send(request)
    listener.accept()[0].close()
    third = listener.accept()[0]
    time.sleep(100)


def sends_forever():
    connection = socket.create_connection(('server', 7000))
    try:
        for _ in range(15):
            time.sleep(0.3)
            connection.send(b'x')
        return True
    except ConnectionError:
        return False


time.sleep(0.1)
first = socket.create_connection(('server', 7000))
first.send(b'late')
first.shutdown(socket.SHUT_WR)
assert first.recv(9) == b'late'
assert not sends_forever(), 'after a close'
assert not sends_forever(), 'after a reboot'
sys.exit(5)
