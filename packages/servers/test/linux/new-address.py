"""Looks up the node `peer` every second, and exits with 5 once it answers at a new address."""
import os
import socket
import sys
import time

listener = socket.create_server(('0.0.0.0', 7000))
if socket.gethostname() == 'peer':
    time.sleep(1000)

first_address = socket.gethostbyname('peer')
first_time = os.stat('/etc/hosts').st_mtime
while socket.gethostbyname('peer') == first_address:
    time.sleep(1)
assert os.stat('/etc/hosts').st_mtime > first_time, 'Go only reads the file again if it looks modified'
time.sleep(1)
socket.create_connection(('peer', 7000))
sys.exit(5)
