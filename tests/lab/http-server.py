#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# What the HAProxy of a lab stands in front of: an HTTP server on port 8080 and a greeting on TCP port 8081.
# usage: http-server.py NODE

import socketserver
import sys
import threading
import time

NODE = sys.argv[1].encode() + b"\n"


class Page(socketserver.StreamRequestHandler):
    """Answers a request, whatever it is: each HAProxy asks many times a second."""

    def handle(self):
        path = self.rfile.readline().split(b" ")[1]
        while self.rfile.readline().strip():
            pass
        if path == b"/endless":
            self.stream()
        body = b"ok\n" if path == b"/health" else NODE
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s" % (len(body), body))

    def stream(self):
        """A download that lasts until a write fails, because the client has left."""
        self.wfile.write(b"HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n")
        while True:
            self.wfile.write(NODE)
            time.sleep(0.5)


class Greeting(socketserver.BaseRequestHandler):
    def handle(self):
        self.request.sendall(NODE)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True

    def handle_error(self, request, client_address):
        pass  # a health check that leaves at once is no error


threading.Thread(target=Server(("", 8081), Greeting).serve_forever, daemon=True).start()
Server(("", 8080), Page).serve_forever()
