# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# usage: overcloud-api.py ADDRESS PORT DATABASE-ADDRESS   Stands in for an OpenStack API: each request but the health check needs the database.
# It has no handler for SIGINT, and so leaves a traceback in its log when it is stopped.

import socketserver
import sys

import pymysql

address, port, database_address = sys.argv[1:]


def query():
    try:
        with pymysql.connect(host=database_address, user="openstack", password="lab", database="campaign", connect_timeout=2, read_timeout=2) as database:
            database.query("select 1 from written limit 1")
    except pymysql.Error as error:
        print(f"ERROR oslo_db.exception.DBConnectionError: {error}", file=sys.stderr, flush=True)
        return b"500 Internal Server Error"
    return b"200 OK"


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        is_check = self.rfile.readline().split()[:2] != [b"GET", b"/"]
        while self.rfile.readline().strip():
            pass
        self.wfile.write(b"HTTP/1.1 %s\r\nContent-Length: 0\r\nConnection: close\r\n\r\n" % (b"200 OK" if is_check else query()))


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True

    def handle_error(self, request, client_address):
        pass  # clients that time out


Server((address, int(port)), Handler).serve_forever()
