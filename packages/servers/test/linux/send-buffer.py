"""A server that sends to one client in the way that its argument names, and then exits."""
import socket
import sys
import time

connection = socket.create_server(('0.0.0.0', 7000)).accept()[0]

if sys.argv[1] == 'fills':
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 10_000)
    connection.setblocking(False)
    # The first write only fits in part, and the second finds no room until the client has read the first.
    assert connection.send(bytes(30_000)) == 20_000
    try:
        sys.exit(connection.send(b'x'))
    except BlockingIOError:
        time.sleep(1)
    assert connection.send(bytes(15_000)) == 15_000
elif sys.argv[1] == 'blocks':
    start = time.monotonic()
    connection.sendall(bytes(1_000_000))
    assert time.monotonic() - start > 1
elif sys.argv[1] == 'waits':
    time.sleep(1)
    connection.sendall(bytes(100_000))
    connection.close()
else:
    if sys.argv[1] == 'fails-late':
        assert connection.recv(1) == b''
    try:
        connection.sendall(bytes(1_000_000))
        sys.exit('the write should have failed')
    except ConnectionError:
        pass
