# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The scene `tripleo` with three RabbitMQ brokers and their clients. Each rabbitmqctl starts an Erlang VM, so units run the brokers in
# place of Pacemaker's agent, and the cases use erl_call.

import clients
import overcloud
from clients import Service
from inject import run, until
from overcloud import CONTROLLERS, PUBLIC_VIP, internal
from sites import fault, harmless, routine
from sites.tripleo import Tripleo


def call(function):
    return f"HOME=/var/lib/rabbitmq erl_call -sname rabbit@$(hostname) -a '{function}'"


MEMBERS, ALARMS, PARTITIONS = call("mnesia system_info [running_db_nodes]"), call("rabbit_alarm get_alarms"), call("rabbit_node_monitor partitions")


class Messaging(Tripleo):
    name = "tripleo_rabbitmq"
    is_variant = True
    programs = (*Tripleo.programs, "/usr/lib/rabbitmq/bin/rabbitmq-server", "/usr/bin/erl_call", "/usr/lib/python3/dist-packages/amqp")
    services = (*Tripleo.services,
                Service("nova_osapi", PUBLIC_VIP, 8774, clients.http_request, (f"ip-{PUBLIC_VIP}",), interval=0.5, timeout=4),
                Service("rabbitmq", internal("node1"), 5672, clients.AmqpDelivery(internal("node2"), internal("node3")), interval=1, timeout=3))
    start_s, lab_s = 420, 130

    def units(self, node):
        return (*(f"tripleo_{name}" for name in overcloud.MESSAGING_CONTAINERS if node in CONTROLLERS), *super().units(node))

    def files(self, node):
        return {**super().files(node), **(overcloud.messaging_files(node) if node in CONTROLLERS else {})}

    def defects(self, lab):
        status = lab.attempt("node1", f"{MEMBERS}; {ALARMS}; {PARTITIONS}", 5).stdout
        is_healthy = status.count("rabbit@") == len(CONTROLLERS) and status.endswith("[][]")
        return super().defects(lab) + ([] if is_healthy else [f"RabbitMQ's members, alarms and partitions are {status or 'unknown'}"])


def alarm(resource, setter, limit, normal, tasks):
    steps = [run("{other}", call(f"{setter} [{limit}]"), undo=call(f"{setter} [{normal}]"), manual=tasks), until("{other}", f"{ALARMS} | grep -q {resource}")]
    return fault(f"broker.{resource}-alarm", BROKER, f"{resource} alarm", steps, wrong="partition", grave=True)


SCENE = Messaging()
BROKER = "RabbitMQ@{other} rabbitmq@{other} tripleo_rabbitmq@{other}"
ROTATE_LOG = run("{balancers}", "log=/var/log/containers/rabbitmq/rabbit@$(hostname).log; cp -p $log $log.1; truncate --size=0 $log")
# Resets save the minute that the brokers would take to time out.
FILTER = ("for rule in 'INPUT ! -i' 'OUTPUT ! -o'; do "
          "iptables {} $rule lo -p tcp --tcp-flags RST NONE -m multiport --ports 25672 -j REJECT --reject-with tcp-reset; done")
CASES = [
    routine([ROTATE_LOG], [run("{other}", "systemctl restart tripleo_rabbitmq")]),
    harmless("log-rotation", [ROTATE_LOG]),
    alarm("memory", "vm_memory_monitor set_vm_memory_high_watermark", 0.0001, 0.4, "repair-database"),
    alarm("disk", "rabbit_disk_monitor set_disk_free_limit", '"900000GB"', '"50MB"', "free-space|repair-database"),
    # The process keeps running without its listener, as after `rabbitmqctl stop_app` or with pause_minority.
    fault("broker.paused", BROKER, "not accepting connections",
          [run("{other}", call("rabbit stop"), undo=call("rabbit start"), manual="repair-database")], wrong="alarm|partition"),
    # The network fails briefly. Both sides then run on by themselves, until one restarts.
    fault("broker.partition", BROKER, "partition",
          [run("{other}", FILTER.format("-A")), until("{balancers}", f"! {MEMBERS} | grep -q ',.*,'"), until("{other}", f"! {MEMBERS} | grep -q ,"),
           run("{other}", FILTER.format("-D"), undo=f"{MEMBERS} | grep -q , || systemctl restart tripleo_rabbitmq", manual="repair-database"),
           until("{other}", f"{PARTITIONS} | grep -q ,")], wrong="alarm|corosync", breaks="tripleo_rabbitmq@{other}", grave=True),
]
