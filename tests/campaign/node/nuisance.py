# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# usage: nuisance.py idle ADDRESS PORT COUNT   keeps this many connections open, and sends nothing
#        nuisance.py claim ADDRESS             keeps announcing that the address is on this host's eth0

import socket
import sys
import time


def idle(address, port, count):
    while True:
        connections = [socket.socket() for _ in range(int(count))]
        for connection in connections:
            connection.setblocking(False)
            connection.connect_ex((address, int(port)))
        time.sleep(28)  # the scenes' `timeout client` is 30s
        for connection in connections:
            connection.close()


def claim(address):
    arp, everybody = 0x0806, b"\xff" * 6
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM) as link:
        link.bind(("eth0", arp))
        sender = link.getsockname()[4] + socket.inet_aton(address)
        while True:
            link.sendto(bytes.fromhex("0001 0800 06 04 0001") + sender * 2, ("eth0", arp, 0, 0, everybody))
            time.sleep(0.2)


{"idle": idle, "claim": claim}[sys.argv[1]](*sys.argv[2:])
