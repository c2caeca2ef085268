# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# usage: kube-apiserver.py --secure-port=PORT --tls-cert-file=PEM   Stands in for Kubernetes' API. It has no etcd while /run/etcd-lost exists.

import contextlib
import os
import signal
import socket
import ssl
import sys
import threading


def log(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def respond(connection: socket.socket, peer: tuple[str, int]) -> None:
    with contextlib.suppress(OSError):
        try:
            secure = context.wrap_socket(connection, server_side=True)
        except ssl.SSLError as error:
            if "ALERT" in str(error):
                log(f"http: TLS handshake error from {peer[0]}:{peer[1]}: remote error: tls: bad certificate")
            return
        with secure:
            secure.recv(4096)
            status, body = "200 OK", "ok"
            if os.path.exists("/run/etcd-lost"):
                status, body = "500 Internal Server Error", "[-]etcd failed: error getting data from etcd: context deadline exceeded"
                log(body)
            secure.sendall(f"HTTP/1.0 {status}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())


flags = dict(word.split("=") for word in sys.argv[1:])
if unknown := flags.keys() - {"--secure-port", "--tls-cert-file"}:
    sys.exit(f"Error: unknown flag: {min(unknown)}")
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(flags["--tls-cert-file"])
listener = socket.create_server(("", int(flags["--secure-port"])))
while True:
    threading.Thread(target=respond, args=listener.accept(), daemon=True).start()
