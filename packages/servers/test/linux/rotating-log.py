"""An HTTP store that loses every value when it compacts its log. Its argument says how, or how it syncs."""
import os
import socket
import sys

mistake = sys.argv[1]
server = socket.create_server(('0.0.0.0', 7000))


def compact():
    os.close(os.open('table', os.O_WRONLY | os.O_CREAT))
    if mistake == 'removes':
        os.rename('log', 'old')
        os.unlink('old')
    elif mistake == 'replaces':
        os.truncate('log', 100)
        os.rename('table', 'log')
    elif mistake == 'truncates':
        os.truncate('log', 0)


while True:
    connection, _ = server.accept()
    request = connection.recv(4096)
    if not request:
        continue
    method, path, _ = request.split(b' ', 2)
    if method == b'PUT':
        log = os.open('log', os.O_WRONLY | os.O_CREAT)
        os.write(log, path)
        os.write(log, b'\n')
        if mistake == 'syncs-all':
            os.sync()
        elif mistake != 'syncs-late':
            os.fsync(log)
    elif path == b'/compact':
        compact()
    connection.sendall(b'HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n')
    if method == b'PUT' and mistake == 'syncs-late':
        os.fsync(log)
    connection.close()
