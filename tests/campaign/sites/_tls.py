# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Certificates, and clients that verify them.

import contextlib
import http.client
import ssl
import subprocess
import tempfile

from clients import Service


class Https:
    """A request that trusts only the certificates that it has issued."""

    def __init__(self) -> None:
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.context.check_hostname = False

    def issue(self, name: str, days: int) -> str:
        """Returns a certificate with its key. One for 0 days expires at once."""
        script = (f"openssl req -new -newkey ed25519 -nodes -keyout key -subj /CN={name} -out request; "
                  f"openssl x509 -req -in request -signkey key -days {days}; cat key")
        with tempfile.TemporaryDirectory() as directory:
            pem = subprocess.run(["sh", "-ec", script], cwd=directory, capture_output=True, text=True, check=True).stdout
        self.context.load_verify_locations(cadata=pem)
        return pem

    def issue_apart(self, name: str, days: int) -> tuple[str, str]:
        """The certificate, and its key."""
        certificate, end, key = self.issue(name, days).partition("-----END CERTIFICATE-----\n")
        return certificate + end, key

    def __call__(self, service: Service, path: str = "/", source: str = "") -> None:
        connection = http.client.HTTPSConnection(service.address, service.port, timeout=service.timeout, context=self.context, source_address=(source, 0))
        with contextlib.closing(connection):
            connection.request("GET", path)
            if (status := connection.getresponse().status) != 200:
                raise OSError(f"HTTP {status}")
