# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# usage: overcloud-api.py ADDRESS PORT DATABASE-ADDRESS [LOG]   Stands in for an OpenStack API: GET / needs the database, /missing/* does not
# exist, /broken fails, and all else is a health check. It has no handler for SIGINT, and so leaves a traceback in its log when it is stopped.

import socketserver
import sys

import pymysql

address, port, database_address = sys.argv[1:4]
if sys.argv[4:]:
    sys.stderr = open(sys.argv[4], "a")


def query():
    try:
        with pymysql.connect(host=database_address, user="openstack", password="lab", database="campaign", connect_timeout=2, read_timeout=2) as database:
            database.query("select 1 from written limit 1")
    except pymysql.Error as error:
        print(f"ERROR oslo_db.exception.DBConnectionError: {error}", file=sys.stderr, flush=True)
        return b"500 Internal Server Error"
    return b"200 OK"


def status_of(request):
    if request.startswith(b"GET / "):
        return query()
    if request.startswith(b"GET /broken "):
        return b"500 Internal Server Error"
    return b"404 Not Found" if request.startswith(b"GET /missing/") else b"200 OK"


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        request = self.rfile.readline()
        while self.rfile.readline().strip():
            pass
        self.wfile.write(b"HTTP/1.1 %s\r\nContent-Length: 0\r\nConnection: close\r\n\r\n" % status_of(request))


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True

    def handle_error(self, request, client_address):
        pass  # clients that time out


Server((address, int(port)), Handler).serve_forever()
