# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Galera on the hosts themselves, with the data and settings of the scene `tripleo`.

import subprocess
from typing import Callable

import overcloud
from clients import Ledger, mysql_write
from nodes import NODES, Lab

PROGRAMS = ("/usr/sbin/mariadbd", "/usr/lib/galera/libgalera_smm.so", "/usr/bin/rsync", "/usr/lib/python3/dist-packages/pymysql")
BOOT = "install -d -o mysql -g mysql /run/mysqld /var/log/mysql\n"


def writes() -> Ledger:
    return Ledger(mysql_write, "mariadb --no-defaults -NBe 'select n from campaign.written'")


def config(node: str, address_of: Callable[[str], str]) -> str:
    return overcloud.lines("[mysqld]", "datadir=/srv/mysql", *overcloud.GALERA, f"bind-address={address_of(node)}", f"wsrep_node_address={address_of(node)}",
                           f"wsrep_cluster_address=gcomm://{','.join(map(address_of, NODES))}")


def install(lab: Lab) -> None:
    """Only the first node is safe to bootstrap."""
    for node in NODES:
        subprocess.run(["cp", "-a", overcloud.seeded_galera(), lab.path(node, "/srv")], check=True)
    subprocess.run(["sed", "-i", "/safe_to_bootstrap/s/1/0/", *(lab.path(node, "/srv/mysql/grastate.dat") for node in NODES[1:])], check=True)
