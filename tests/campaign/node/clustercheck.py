# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Galera's health check for HAProxy on port 9200, with the responses of Percona's clustercheck. That one starts a shell and a client for each
# check, which costs too much CPU here.

import socketserver

import pymysql

SYNCED = "select variable_value = 4 and not @@read_only from information_schema.global_status where variable_name = 'wsrep_local_state'"


def synced():
    try:
        with pymysql.connect(unix_socket="/run/mysqld/mysqld.sock", user="clustercheck", read_timeout=2) as database, database.cursor() as cursor:
            cursor.execute(SYNCED)
            return cursor.fetchone() == (1,)
    except pymysql.Error:
        return False


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        while self.rfile.readline().strip():
            pass
        status, word = (b"200 OK", b"") if synced() else (b"503 Service Unavailable", b"not ")
        self.wfile.write(b"HTTP/1.1 %s\r\nConnection: close\r\n\r\nGalera cluster node is %ssynced.\r\n" % (status, word))


socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer(("", 9200), Handler).serve_forever()
