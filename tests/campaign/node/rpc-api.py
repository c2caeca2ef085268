# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# usage: rpc-api.py ADDRESS PORT   Stands in for an OpenStack API that needs RabbitMQ. GET publishes a message over a kept connection to
# the broker on ADDRESS, and waits for its confirmation. OPTIONS is the health check.

import http.server
import queue
import sys

import amqp

address, port = sys.argv[1:]
idle = queue.SimpleQueue()  # of channels


def publish():
    try:
        channel = idle.get_nowait()
    except queue.Empty:
        connection = amqp.Connection(address, confirm_publish=True, connect_timeout=2, read_timeout=2)
        connection.connect()
        channel = connection.channel()
    connection = channel.connection
    try:
        channel.basic_publish(amqp.Message("cast"), "amq.fanout", timeout=2, confirm_timeout=2)
    except (OSError, amqp.AMQPError):
        connection.collect()
        raise
    idle.put(channel)


class Handler(http.server.BaseHTTPRequestHandler):
    def respond(self, status):
        self.send_response_only(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_OPTIONS(self):
        self.respond(200)

    def do_GET(self):
        try:
            publish()
        except (OSError, amqp.AMQPError) as error:
            print(f"ERROR oslo_messaging.exceptions.MessageDeliveryFailure: {error}", file=sys.stderr, flush=True)
            self.respond(500)
        else:
            self.respond(200)


class Server(http.server.ThreadingHTTPServer):
    def handle_error(self, request, client_address):
        pass  # clients that time out


Server((address, int(port)), Handler).serve_forever()
