"""A TCP client and server. The client exits with 5 if connections close the way they do on Linux."""
import socket
import struct
import sys
import time

if sys.argv[1] == 'server':
    listener = socket.create_server(('0.0.0.0', 7000))
    first = listener.accept()[0]
    request = first.makefile('rb').read()
    time.sleep(0.1)
    first.send(request)
    listener.accept()[0].close()
    for is_lingering in (False, True):
        aborted = listener.accept()[0]
        time.sleep(0.05)
        if is_lingering:
            aborted.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
        aborted.close()
    last = listener.accept()[0]
    time.sleep(100)


def send_until_error():
    """Returns the number of successful writes, and the type of the error."""
    connection = socket.create_connection(('server', 7000))
    for count in range(15):
        time.sleep(0.3)
        try:
            connection.send(b'x')
        except ConnectionError as error:
            return count, type(error)


def is_reset(request):
    connection = socket.create_connection(('server', 7000))
    connection.send(request)
    try:
        connection.recv(9)
    except ConnectionResetError:
        return True


time.sleep(0.1)
first = socket.create_connection(('server', 7000))
first.send(b'late')
first.shutdown(socket.SHUT_WR)
assert first.recv(9) == b'late'
assert send_until_error() == (1, BrokenPipeError), 'after a close'
assert is_reset(b'unread'), 'a close with unread input'
assert is_reset(b''), 'a close that lingers for 0 seconds'
assert send_until_error()[1] is ConnectionResetError, 'after a reboot'

local = socket.create_server(('127.0.0.1', 7001))
for request, error in (b'', BrokenPipeError), (b'unread', ConnectionResetError):
    own = socket.create_connection(('127.0.0.1', 7001))
    own.send(request)
    local.accept()[0].close()
    count = 0
    try:
        while count < 9:
            count += own.send(b'x')
    except error:
        assert count == (0 if request else 1), 'on loopback'
    else:
        sys.exit(6)
sys.exit(5)
