# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Two QEMU guests, their networks and their disks. A state of both, with memory and disks, can be saved and loaded in seconds.

The process moves into a network namespace without a route out, and the guests end with it. nodeN has 10.77.0.N (public), 10.77.1.N (ring) and 10.77.2.N
(drbd); the host has 10.77.0.254."""

import ctypes
import hashlib
import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, TypeVar

from image import BOOT_MARK, call, write

NODES = ("node1", "node2")
NETWORKS = ("public", "ring", "drbd")
# Sizes in MiB. In a guest, a disk is /dev/disk/lab/NAME.
OWN_DISKS = {"data": 128, "data2": 128}
SHARED_DISKS = {"sbd": 8, "shared": 512, "shared2": 512}
KERNEL_OPTIONS = ("root=/dev/vda rw console=ttyS0 quiet net.ifnames=0 systemd.show_status=0 systemd.default_timeout_start_sec=300 "
                  "mitigations=off norandmaps init_on_alloc=0 audit=0 apparmor=0 cryptomgr.notests no_timer_check")
SSH_FAILED = 255
CLONE_NEWNET = 0x40000000
T = TypeVar("T")


class Failure(Exception):
    """A scenario cannot continue."""


def wait(what: str, condition: Callable[[], object], seconds: float = 120, interval: float = 1) -> None:
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise Failure(f"timed out after {seconds:.0f}s waiting for {what}")
        time.sleep(interval)


def accelerator() -> str:
    """Some hosts have a /dev/kvm without the CPU's support, on which an ordinary kernel does not boot."""
    supported = re.search(r"^flags.* (vmx|svm)\b", Path("/proc/cpuinfo").read_text(encoding="utf-8"), re.M)
    return "kvm" if supported and os.access("/dev/kvm", os.R_OK | os.W_OK) else "tcg"


class Guest:
    def __init__(self, name: str, home: Path, live: Path) -> None:
        self.name, self.home, self.live = name, home, live
        self.number = int(name.removeprefix("node"))
        self.qemu: subprocess.Popen[bytes] | None = None
        self.ssh = ["ssh", "-F", "none", "-i", str(home / "key"), *(f"-o{option}" for option in (
            f"UserKnownHostsFile={home}/root/root/.ssh/known_hosts", "BatchMode=yes", "LogLevel=error", "ConnectTimeout=15",
            "ServerAliveInterval=5", "ServerAliveCountMax=4", "ControlMaster=auto", f"ControlPath={live}/{name}.ssh",
            "ControlPersist=10m")), f"root@10.77.0.{self.number}"]

    def devices(self) -> list[str]:
        words = ["-drive", f"if=virtio,file={self.live}/{self.name}.qcow2,cache=unsafe", "-device", "virtio-rng-pci",
                 "-device", "i6300esb", "-action", "watchdog=reset", "-device", "virtio-scsi-pci"]
        for index, network in enumerate(NETWORKS):
            words += ["-netdev", f"tap,id={network},ifname={self.name}-{network},script=no,downscript=no",
                      "-device", f"virtio-net-pci,netdev={network},mac=52:54:00:77:0{index}:0{self.number},romfile="]
        for disk in (*OWN_DISKS, *SHARED_DISKS):
            file = disk if disk in SHARED_DISKS else f"{self.name}-{disk}"
            words += ["-drive", f"if=none,id={disk},file={self.live}/{file}.disk,format=raw,cache=unsafe,file.locking=off",
                      "-device", f"scsi-hd,drive={disk},vendor=holter,product={disk},serial={disk},share-rw=on"]
        return words

    def power_on(self, memory: Path | None = None) -> None:
        """The guest is paused until resume(). Its clock runs only while it does, so a pause expires no timeout."""
        identity = f"systemd.hostname={self.name} systemd.machine_id={hashlib.sha256(self.name.encode()).hexdigest()[:32]}"
        (self.live / f"{self.name}.qmp").unlink(missing_ok=True)
        self.qemu = subprocess.Popen([
            "setpriv", "--pdeathsig", "KILL", "qemu-system-x86_64", "-name", self.name, "-accel", accelerator(), "-m", "768", "-S",
            "-nodefaults", "-display", "none", "-rtc", "clock=vm", "-kernel", f"{self.home}/vmlinux", "-initrd", f"{self.home}/initrd",
            "-append", f"{KERNEL_OPTIONS} {identity}", "-qmp", f"unix:{self.live}/{self.name}.qmp,server=on,wait=off",
            "-chardev", f"file,id=console,path={self.live}/{self.name}.console,append=on", "-serial", "chardev:console", *self.devices(),
            *(["-incoming", f"exec:cat {shlex.quote(str(memory))}"] if memory else [])], stdin=subprocess.DEVNULL)

    def is_ready(self) -> bool:
        if self.qemu is None or self.qemu.poll() is not None:
            raise Failure(f"QEMU has exited for {self.name}")
        try:
            return bool(self.qmp("query-status")["status"] != "inmigrate")
        except OSError:
            return False

    def power_off(self) -> None:
        self.disconnect()
        if self.qemu is not None:
            self.qemu.kill()
            self.qemu.wait()
            self.qemu = None

    def qmp(self, command: str, arguments: dict[str, Any] | None = None) -> Any:
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect(f"{self.live}/{self.name}.qmp")
            with connection.makefile("rw") as stream:
                for request in ({"execute": "qmp_capabilities"}, {"execute": command, "arguments": arguments or {}}):
                    print(json.dumps(request), file=stream, flush=True)
                    reply = next((one for one in map(json.loads, stream) if "return" in one or "error" in one), {"error": "no reply"})
                    if "error" in reply:
                        raise Failure(f"QEMU of {self.name}: {command}: {reply['error']}")
                return reply["return"]

    def pause(self) -> None:
        self.qmp("stop")

    def resume(self) -> None:
        self.qmp("cont")

    def save_memory(self, to: Path) -> None:
        self.qmp("migrate-set-parameters", {"max-bandwidth": 1 << 34})
        self.qmp("migrate", {"uri": f"exec:cat >{shlex.quote(str(to))}"})
        wait(f"the memory of {self.name} to be saved", lambda: self.qmp("query-migrate").get("status") == "completed", interval=0.1)

    def disconnect(self) -> None:
        """Closes the shared ssh connection, which would otherwise take its timeout to notice a reset."""
        subprocess.run([*self.ssh[:-1], "-O", "exit", self.name], capture_output=True, check=False)

    def attempt(self, script: str, stdin: str | bytes = b"", seconds: float = 120) -> tuple[int, str]:
        """Runs a shell script as root. Returns its exit status, and its output and errors."""
        try:
            done = subprocess.run([*self.ssh, script], input=stdin.encode() if isinstance(stdin, str) else stdin, timeout=seconds,
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        except subprocess.TimeoutExpired as late:
            return SSH_FAILED, (late.output or b"").decode(errors="replace") + f"\ntimed out after {seconds:.0f}s"
        return done.returncode, done.stdout.decode(errors="replace")

    def run(self, script: str, stdin: str | bytes = b"", seconds: float = 120) -> str:
        """The same, but each command must succeed."""
        status, output = self.attempt(f"set -e; {script}", stdin, seconds)
        if status != 0:
            raise Failure(f"{self.name}: exit status {status} of `{script.strip()[:200]}`: {output.strip()[-1000:]}")
        return output

    def put(self, path: str, content: str | bytes) -> None:
        self.run(f"cat >{shlex.quote(path)}", content)

    def wait(self, script: str, seconds: float = 75) -> None:
        """Waits until the script succeeds."""
        wait(f"`{script}` on {self.name}", lambda: self.attempt(script, seconds=30)[0] == 0, seconds, interval=2)

    def boots(self) -> int:
        """How often the guest has booted since the state was loaded. It costs the guest nothing, and works while it hangs."""
        return (self.live / f"{self.name}.console").read_text(errors="replace").count(BOOT_MARK)

    def wait_for_reset(self, boots: int = 1, seconds: float = 75) -> None:
        wait(f"a reset of {self.name}", lambda: self.boots() >= boots, seconds, interval=0.5)
        self.disconnect()

    def cut(self, network: str) -> None:
        """Packets vanish, and the carrier stays."""
        call("ip", "link", "set", f"{self.name}-{network}", "nomaster")

    def reconnect(self, network: str) -> None:
        call("ip", "link", "set", f"{self.name}-{network}", "master", network)

    def set_disk(self, disk: str, state: str) -> None:
        """All I/O fails while the state is "offline", until it is "running" or the guest boots."""
        self.run(f"d=$(realpath /dev/disk/lab/{disk}); echo {state} >/sys/block/${{d##*/}}/device/state")


class Guests:
    def __init__(self, home: Path) -> None:
        self.home, self.live = home, home / "live"
        self.all = [Guest(name, home, self.live) for name in NODES]
        self.node1, self.node2 = self.all
        if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), "cannot create a network namespace")
        commands = ["link set lo up"]
        for index, network in enumerate(NETWORKS):
            # A fixed address keeps the ARP caches of a saved state valid.
            commands += [f"link add {network} address 52:54:00:77:0{index}:fe up type bridge"]
            for name in NODES:
                commands += [f"tuntap add {name}-{network} mode tap", f"link set {name}-{network} up"]
        subprocess.run(["ip", "-batch", "-"], input="\n".join([*commands, "address add 10.77.0.254/24 dev public\n"]), text=True, check=True)

    def each(self, work: Callable[[Guest], T], guests: list[Guest] | None = None) -> list[T]:
        """Does the work for all guests at the same time."""
        with ThreadPoolExecutor() as pool:
            return list(pool.map(work, guests or self.all))

    def both(self, script: str, stdin: str | bytes = b"", seconds: float = 120) -> list[str]:
        return self.each(lambda guest: guest.run(script, stdin, seconds))

    def power_off(self) -> None:
        for guest in self.all:
            guest.power_off()

    def clear(self) -> None:
        self.power_off()
        shutil.rmtree(self.live, ignore_errors=True)
        self.live.mkdir()

    def start(self, saved: Path | None) -> None:
        for guest in self.all:
            write(self.live / "bin" / guest.name, f'#!/bin/sh\nexec {shlex.join(guest.ssh)} "$@"\n', 0o755)
            for network in NETWORKS:
                guest.reconnect(network)
            guest.power_on(saved and saved / f"{guest.name}.memory")
        for guest in self.all:
            wait(f"QEMU to start {guest.name}", guest.is_ready, interval=0.1)
        self.each(Guest.resume)
        self.each(lambda guest: guest.wait("true"))

    def boot(self) -> None:
        """Boots from the image, with empty disks."""
        self.clear()
        for name in NODES:
            call("qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b", self.home / "root.img", self.live / f"{name}.qcow2")
        for disk, size in {**SHARED_DISKS, **{f"{name}-{own}": size for name in NODES for own, size in OWN_DISKS.items()}}.items():
            call("truncate", f"--size={size}M", self.live / f"{disk}.disk")
        self.start(None)

    def is_saved(self, state: str) -> bool:
        return (self.home / "states" / state).exists()

    def load(self, state: str) -> None:
        self.clear()
        copy_disks(self.home / "states" / state, self.live)
        self.start(self.home / "states" / state)

    def save(self, state: str) -> None:
        """The guests continue afterward. A cut network is not part of a state."""
        partial, saved = self.home / "states/.partial", self.home / "states" / state
        shutil.rmtree(partial, ignore_errors=True)
        partial.mkdir(parents=True)
        self.each(Guest.disconnect)
        self.each(Guest.pause)
        self.each(lambda guest: guest.save_memory(partial / f"{guest.name}.memory"))
        copy_disks(self.live, partial)
        shutil.rmtree(saved, ignore_errors=True)
        partial.rename(saved)
        self.each(Guest.resume)


def copy_disks(source: Path, to: Path) -> None:
    call("cp", "--sparse=always", "--reflink=auto", *source.glob("*.qcow2"), *source.glob("*.disk"), to)
