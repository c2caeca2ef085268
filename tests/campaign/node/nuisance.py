# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# usage: nuisance.py idle ADDRESS PORT COUNT   keeps this many connections open, and sends nothing
#        nuisance.py claim ADDRESS             keeps announcing that the address is on this host's eth0
#        nuisance.py leak PROTOCOL HOST FILE   keeps logging in to mysql or postgresql; creates FILE once refused

import socket
import struct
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


def mysql_login(host: str) -> object:
    import pymysql
    try:
        return pymysql.connect(host=host, user="openstack", password="lab")
    except pymysql.Error:
        return None


def postgresql_login(host: str) -> object:
    startup = b"\0\3\0\0user\0app\0database\0postgres\0\0"
    connection, response = socket.create_connection((host, 5432)), b""
    connection.sendall(struct.pack("!i", len(startup) + 4) + startup)
    while received := connection.recv(4096):
        response += received
        if response.endswith(b"Z\0\0\0\5I"):  # ReadyForQuery
            return connection
    return None


def leak(protocol: str, host: str, marker: str) -> None:
    log_in, kept = {"mysql": mysql_login, "postgresql": postgresql_login}[protocol], []
    while True:
        if connection := log_in(host):
            kept.append(connection)
        else:
            open(marker, "w").close()
            time.sleep(0.5)


{"idle": idle, "claim": claim, "leak": leak}[sys.argv[1]](*sys.argv[2:])
