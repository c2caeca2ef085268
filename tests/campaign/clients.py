# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Clients that send real requests all the time. Their log is the truth that holter is scored against.

import contextlib
import dataclasses
import http.client
import itertools
import json
import socket
import struct
import threading
import time
from typing import Callable


@dataclasses.dataclass
class Service:
    name: str
    address: str
    port: int
    request: Callable  # takes the service, and raises an exception if it fails
    resources: tuple = ()  # Pacemaker resources that it cannot work without
    interval: float = 0.2
    timeout: float = 2

    def probe(self, schemes):
        """The closest to its clients' requests among these."""
        if getattr(self.request, "write", None) is postgresql_write and "postgresql" in schemes:
            return f"postgresql://app@{self.address}:{self.port}/postgres"
        host = f"[{self.address}]" if ":" in self.address else self.address
        return f"{'http' if self.request is http_request else 'tcp'}://{host}:{self.port}"


class Ledger:
    """A request that writes a new number each time, with `write(service, number)`. The script `listing` prints those that a node has."""

    def __init__(self, write, listing):
        self.write, self.listing = write, listing
        self.numbers, self.acknowledged = itertools.count(1), []

    def __call__(self, service):
        number = next(self.numbers)
        self.write(service, number)
        self.acknowledged.append(number)

    def missing(self, lab):
        """The acknowledged writes that no server has. None: no server can be read."""
        expected = set(self.acknowledged)
        listings = [done.stdout.split() for done in lab.attempt_all(self.listing, 3).values() if done.returncode == 0]
        listings = [words for words in listings if all(map(str.isdigit, words))]
        return sorted(expected - {int(word) for words in listings for word in words}) if listings else None


def http_request(service, path="/", body=None, token=""):
    with contextlib.closing(http.client.HTTPConnection(service.address, service.port, timeout=service.timeout)) as connection:
        connection.request("POST" if body else "GET", path, body, {"Content-Type": "application/json", "X-Auth-Token": token})
        response = connection.getresponse()
        response.read()
    if response.status >= 300:
        raise OSError(f"HTTP {response.status}")
    return response


def issue_token(service):
    admin = {"name": "admin", "domain": {"id": "default"}}
    login = {"identity": {"methods": ["password"], "password": {"user": {**admin, "password": "lab"}}}, "scope": {"project": admin}}
    return http_request(service, "/v3/auth/tokens?nocatalog", json.dumps({"auth": login})).headers["X-Subject-Token"]


def keystone_request(service):
    """Uses the token too, usually on another server than the one that issued it."""
    http_request(service, "/v3/projects", token=issue_token(service))


class PlacementRequest:
    """Keeps its token, as OpenStack's clients do."""

    def __init__(self, keystone):
        self.keystone, self.token = keystone, None

    def __call__(self, service):
        self.token = self.token or issue_token(self.keystone)
        http_request(service, "/resource_providers", token=self.token)


def mysql_write(service, number):
    mysql_query(service, f"insert into written values ({number})")


def mysql_query(service: Service, statement: str = "select max(n) from written", user: str = "openstack") -> None:
    import pymysql  # the sample runs without it
    timeouts = dict.fromkeys(("connect_timeout", "read_timeout", "write_timeout"), service.timeout)
    with pymysql.connect(host=service.address, port=service.port, user=user, password="lab", database="campaign", autocommit=True,
                         **timeouts) as database:
        database.query(statement)


@contextlib.contextmanager
def amqp_channel(service, address):
    import amqp  # only the scenes with a broker need it
    timeouts = dict.fromkeys(("connect_timeout", "read_timeout", "write_timeout"), service.timeout)
    connection = amqp.Connection(f"{address}:{service.port}", confirm_publish=True, **timeouts)
    try:
        connection.connect()
        yield connection.channel()
        connection.close()
    finally:
        connection.collect()


def amqp_publish(service, body="x", exchange="amq.fanout", key=""):
    import amqp
    with amqp_channel(service, service.address) as channel:
        channel.basic_publish(amqp.Message(body), exchange, key, timeout=service.timeout, confirm_timeout=service.timeout)


class AmqpDelivery:
    """A confirmed message must reach a consumer on each of these brokers in turn."""

    def __init__(self, *brokers):
        self.brokers, self.numbers = brokers, itertools.count()

    def __call__(self, service):
        number = next(self.numbers)
        with amqp_channel(service, self.brokers[number % len(self.brokers)]) as consumer:
            queue = consumer.queue_declare(exclusive=True).queue
            amqp_publish(service, str(number), "", queue)
            message = consumer.basic_get(queue, no_ack=True)
        if message is None or int(message.body) != number:
            raise OSError("a confirmed message was not delivered")


def redis_write(service, number):
    with socket.create_connection((service.address, service.port), service.timeout) as connection, connection.makefile("rb") as replies:
        connection.sendall(b"SADD written %d\r\n" % number)
        if not (reply := replies.readline()).startswith(b":"):
            raise OSError(reply.decode().strip() or "connection closed")


def postgresql_write(service, number):
    postgresql_query(service, f"insert into written values ({number})")


def postgresql_query(service, statement="select 1", user="app"):
    """Speaks the wire protocol, because libpq has no timeout for a server that hangs after the login."""
    def exchange(kind, payload):
        connection.sendall(kind + struct.pack("!i", len(payload) + 4) + payload)
        while kind != b"Z":
            kind, length = struct.unpack("!ci", replies.read(5))
            body = replies.read(length - 4)
            if kind == b"E":
                raise OSError(body.partition(b"\0M")[2].partition(b"\0")[0].decode())

    with socket.create_connection((service.address, service.port), service.timeout) as connection, connection.makefile("rb") as replies:
        exchange(b"", b"\0\3\0\0user\0%s\0database\0postgres\0\0" % user.encode())
        exchange(b"Q", statement.encode() + b"\0")
        connection.sendall(b"X\0\0\0\4")


class Clients:
    """Each request has its own thread and connection, so one that hangs does not delay the next."""

    def __init__(self, services):
        self.services = services
        self.log = []  # [service, start, end, error or None], in the order of their ends
        self.waiting = set()  # (service, start) of the requests that have not ended
        for service in services:
            threading.Thread(target=self.keep_sending, args=(service,), daemon=True).start()

    def keep_sending(self, service):
        while True:
            threading.Thread(target=self.send, args=(service,), daemon=True).start()
            time.sleep(service.interval)

    def send(self, service):
        start, failure = time.time(), None
        self.waiting.add((service.name, start))
        try:
            service.request(service)
        except Exception as error:  # each library has its own
            failure = f"{type(error).__name__}: {error}"[:100]
        self.log.append([service.name, round(start, 2), round(time.time(), 2), failure])
        self.waiting.discard((service.name, start))

    def since(self, moment):
        return [request for request in self.log if request[2] >= moment]

    def failing(self, since=0):
        """The services that have not served all of their last requests: enough of them to have reached each server, recent ones, and
        begun after `since`. One that three later ones have overtaken may yet time out."""
        def serves(service):
            last = [request for request in recent if request[0] == service.name and request[1] >= since][-6:]
            if len(last) < 6 or any(name == service.name and since <= start < last[-3][1] for name, start in self.waiting.copy()):
                return False
            return not any(error for *_, error in last) and time.time() - last[-1][2] < service.timeout

        recent = self.log[-300:]
        return [service.name for service in self.services if not serves(service)]
