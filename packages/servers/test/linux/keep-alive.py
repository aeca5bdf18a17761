"""A publisher that never sends anything, and its subscriber. The first argument names the role, and the second says
which of them turns on which timeout. That one exits once its connection has timed out."""
import socket
import sys
import time

role, mode = sys.argv[1:]


def keep_alive(own, idle=3, interval=2, count=2):
    own.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option, value in (socket.TCP_KEEPIDLE, idle), (socket.TCP_KEEPINTVL, interval), (socket.TCP_KEEPCNT, count):
        own.setsockopt(socket.IPPROTO_TCP, option, value)


listener = socket.create_server(('0.0.0.0', 7000))
if role == 'publisher':
    if mode == 'listener':
        keep_alive(listener)
    connection = listener.accept()[0]
else:
    connection = socket.socket()
    if mode == 'before-connect':
        keep_alive(connection)
    time.sleep(0.1)
    connection.connect(('publisher', 7000))
    if mode in ('after-connect', 'turned-off'):
        keep_alive(connection)
    if mode == 'like-go':
        keep_alive(connection, 15, 15, 9)
    if mode == 'turned-off':
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 0)
    if mode == 'user-timeout':
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 5000)
        time.sleep(2)
        connection.send(b'x')
try:
    connection.recv(1)
except TimeoutError:
    sys.exit(0 if mode == 'like-go' else 5)
time.sleep(1000)
