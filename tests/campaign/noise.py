# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The bad requests that any healthy site gets. They are not in the clients' log, so an alarm about
# them is a false one.

import contextlib
import dataclasses
import http.client
import random
import socket
import struct
import threading
import time

from clients import http_request, mysql_query, mysql_write, postgresql_query, postgresql_write, redis_write
from scenes import address_of

ERROR_PAUSE_S = (2, 8)  # between two everyday errors of one kind
WAVE_PAUSE_S, WAVE_S, WAVE_SIZE = (60, 400), 20, 30


def missing_page(service):
    http_request(service, "/missing/.env")


def broken_page(service):
    http_request(service, "/broken")


def send_and_reset(service, data):
    with socket.create_connection((service.address, service.port), service.timeout) as connection:
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        connection.sendall(data)


def abort(service):
    send_and_reset(service, b"GET / HTTP/1.1\r\nHost: site\r\n\r\n")


def invalid_request(service):
    send_and_reset(service, b"SSH-2.0-scanner\r\n\r\n")


def port_scan(service):
    send_and_reset(service, b"")


# How many of each come with 100 of a service's regular requests.
ANY = {port_scan: 1}
HTTP = {**ANY, missing_page: 4, broken_page: 1, abort: 2, invalid_request: 1}


def schedule(service, seed, mix=None):
    """Yields a pause in seconds and the request that follows it, forever."""
    mix = mix or (HTTP if service.request is http_request else ANY)
    chance = random.Random(f"{seed} {service.name}")
    rate = sum(mix.values()) / 100 / service.interval
    while True:
        yield chance.expovariate(rate), chance.choices(list(mix), list(mix.values()))[0]


def keep_sending(service, seed, mix):
    for pause_s, request in schedule(service, seed, mix):
        time.sleep(pause_s)
        with contextlib.suppress(OSError, http.client.HTTPException):
            request(service)


def start(services, seed, mix=None):
    for service in services:
        threading.Thread(target=keep_sending, args=(service, seed, mix), daemon=True).start()


def forbidden_page(service):
    http_request(service, "/.htpasswd")


def unknown_mysql_user(service):
    mysql_query(service, user="grafana")


def unknown_postgresql_user(service):
    postgresql_query(service, user="grafana")


def bad_statement(service):
    postgresql_query(service, random.choice(("select * from sessions_old", "select 1/0", "select 'n/a'::int")))


def provoke(service, request):
    with contextlib.suppress(Exception):  # each library has its own
        request(service)


def in_waves(request):
    """Every few minutes, a botnet sends about as many of these as the clients send requests."""
    def wave(service):
        time.sleep(random.uniform(*WAVE_PAUSE_S))
        for _ in range(WAVE_SIZE):
            threading.Thread(target=provoke, args=(service, request), daemon=True).start()
            time.sleep(WAVE_S / WAVE_SIZE)

    return wave


def everyday_errors(scene):
    """Yields a service and a request for which a real daemon logs an error."""
    yield from scene.everyday
    mysql, postgresql = [unknown_mysql_user], [unknown_postgresql_user, bad_statement]
    by_client = {mysql_write: mysql, mysql_query: mysql, postgresql_write: postgresql, postgresql_query: postgresql, redis_write: [http_request],
                 http_request: [forbidden_page] if "/usr/sbin/apache2ctl" in scene.programs else []}
    for service in scene.services:
        for request in by_client.get(getattr(service.request, "write", service.request), ()):
            yield service, request
    for node in scene.nodes:
        if "patroni" in scene.units(node):  # its API logs a traceback
            yield dataclasses.replace(scene.services[0], name=node, address=address_of(node), port=8008), abort


def keep_provoking(service, request, seed):
    chance = random.Random(f"{seed} {service.name} {request.__name__}")
    while True:
        provoke(service, request)
        time.sleep(chance.uniform(*ERROR_PAUSE_S))


def start_errors(scene, seed):
    for number, (service, request) in enumerate(everyday_errors(scene)):
        threading.Thread(target=keep_provoking, args=(service, request, f"{seed} {number}"), daemon=True).start()
