# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Builds what the guests boot: a Debian 12 root file system with holter's packages, its kernel, and an initrd.

Under emulation, each process that a boot starts costs about 50ms, so the image starts only what a cluster needs."""

import lzma
import os
import re
import shutil
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[1]
MIRROR = os.environ.get("HOLTER_MIRROR", "http://deb.debian.org/debian")
BOOT_MARK = "holter guest boots"
BOOT_MODULES = ("virtio_pci", "virtio_blk", "virtio_net", "virtio_scsi", "virtio_rng", "sd_mod", "crc32c_generic", "ext4", "i6300esb")
MASKED = """getty.target ldconfig.service modprobe@.service systemd-logind.service systemd-sysusers.service systemd-binfmt.service
    systemd-firstboot.service systemd-journal-catalog-update.service systemd-machine-id-commit.service systemd-modules-load.service
    systemd-random-seed.service systemd-remount-fs.service systemd-repart.service systemd-sysctl.service systemd-update-done.service
    systemd-update-utmp.service systemd-update-utmp-runlevel.service systemd-tmpfiles-clean.timer dev-hugepages.mount dev-mqueue.mount
    sys-fs-fuse-connections.mount sys-kernel-tracing.mount proc-sys-fs-binfmt_misc.automount""".split()

FILES = {
    "etc/hosts": "127.0.0.1 localhost\n10.77.0.1 node1\n10.77.0.2 node2\n",
    "etc/machine-id": "",
    "etc/resolv.conf": "",
    "etc/ssh/sshd_config.d/guest.conf": "UsePAM no\nHostKey /etc/ssh/ssh_host_ed25519_key\nKexAlgorithms curve25519-sha256\n",
    # The kernel names SCSI disks in the order in which they respond.
    "etc/udev/rules.d/70-guest.rules": 'KERNEL=="sd?", ATTRS{vendor}=="holter", SYMLINK+="disk/lab/$attr{model}"\n',
    "etc/systemd/system/systemd-udev-trigger.service.d/guest.conf":
        "[Service]\nExecStart=\nExecStart=udevadm trigger --action=add --subsystem-match=block\n",
    "etc/systemd/system/guest-network.service": """[Unit]
Description=Addresses of the guest
DefaultDependencies=no
Wants=network.target
Before=network.target network-online.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=ip -batch /etc/network-%H

[Install]
WantedBy=multi-user.target
""",
    **{f"etc/network-node{node}": "".join(f"address add 10.77.{net}.{node}/24 dev eth{net}\nlink set eth{net} up\n" for net in range(3))
       for node in (1, 2)},
}


def call(*words: str | Path) -> str:
    return subprocess.run(words, check=True, stdout=subprocess.PIPE, text=True).stdout


def write(path: Path, text: str, mode: int = 0o644) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")
    path.chmod(mode)


def link(path: Path, target: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.unlink(missing_ok=True)
    path.symlink_to(target)


def in_root(root: Path, script: str) -> str:
    """Runs a shell script in the guests' root directory, at the speed of the host."""
    enter = 'mount -t proc proc "$0/proc" && mount --bind /dev/null "$0/dev/null" && exec chroot "$0" /bin/bash -ec "$1"'
    return call("env", "PATH=/usr/sbin:/usr/bin", "unshare", "--mount", "--pid", "--fork", "sh", "-c", enter, root, script)


def bootstrap(root: Path) -> None:
    packages = re.sub(r"#.*", "", (HERE / "guest-packages").read_text(encoding="utf-8")).split()
    partial = root.with_suffix(".partial")
    shutil.rmtree(partial, ignore_errors=True)
    call("mmdebstrap", "--variant=minbase", "--mode=root", "--format=directory", "--include=" + ",".join(packages),
         "--dpkgopt=force-unsafe-io", "--dpkgopt=path-exclude=/usr/share/doc/*", "--dpkgopt=path-exclude=/usr/share/locale/*",
         '--essential-hook=chroot "$1" dpkg-divert --quiet /usr/sbin/update-initramfs',
         '--essential-hook=ln -s /bin/true "$1/usr/sbin/update-initramfs"', "bookworm", partial, f"deb {MIRROR} bookworm main")
    partial.rename(root)


def install_holter(root: Path, packages: Path) -> None:
    if not list(packages.glob("*.deb")):
        call("env", f"OUT={packages}", "DEB_BUILD_OPTIONS=nocheck", SOURCE / "scripts/package", "deb")
    shutil.copytree(packages, root / "tmp/packages", dirs_exist_ok=True)
    in_root(root, "dpkg --install /tmp/packages/*.deb; rm -r /tmp/packages")
    # For a program from a build directory, whose prefix is /usr/local.
    link(root / "usr/local/share/holter", "/usr/share/holter")
    link(root / "usr/local/libexec/holter/readers", "/usr/libexec/holter/readers")


def configure(root: Path, key: Path) -> None:
    for name, text in FILES.items():
        write(root / name, text)
    for name in ("etc/hostname", "etc/corosync/corosync.conf", "var/lib/dbus/machine-id"):
        (root / name).unlink(missing_ok=True)
    (root / "var/log/journal").mkdir(exist_ok=True)
    if not key.exists():
        call("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "holter test bed", "-f", key)
    write(root / "root/.ssh/id_ed25519", key.read_text(encoding="ascii"), 0o600)
    write(root / "root/.ssh/authorized_keys", key.with_suffix(".pub").read_text(encoding="ascii"))
    write(root / "root/.ssh/known_hosts", "* " + (root / "etc/ssh/ssh_host_ed25519_key.pub").read_text(encoding="ascii"))
    for generator in (root / "usr/lib/systemd/system-generators").iterdir():
        link(root / "etc/systemd/system-generators" / generator.name, "/dev/null")
    for rules in ("60-persistent-storage", "69-lvm", "80-drivers"):
        link(root / f"etc/udev/rules.d/{rules}.rules", "/dev/null")
    for enabled in list(root.glob("etc/systemd/system/*.wants/*")):
        enabled.unlink()
    in_root(root, f"usermod --password '*' root; systemctl -q enable guest-network ssh; systemctl -q mask {' '.join(MASKED)}")


def unpack_kernel(packed: Path, to: Path) -> None:
    """QEMU boots the ELF file directly, which saves a guest the decompression."""
    data = packed.read_bytes()
    to.write_bytes(lzma.LZMADecompressor().decompress(data[data.index(b"\xfd7zXZ\0"):]))


def make_initrd(root: Path, version: str, to: Path) -> None:
    """It loads the drivers and mounts the disk, with the tools of klibc."""
    listed = in_root(root, f"modprobe --set-version {version} --all --show-depends {' '.join(BOOT_MODULES)}")
    modules = list(dict.fromkeys(re.findall(r"^insmod (\S+)", listed, re.M)))
    write(root / "tmp/initrd/init", "\n".join(["#!/usr/lib/klibc/bin/sh", "PATH=/usr/lib/klibc/bin", f"echo {BOOT_MARK}",
                                               "mount -t devtmpfs dev /dev",
                                               *(f"insmod {module}" for module in modules), "mount -w -t ext4 /dev/vda /root",
                                               "exec run-init /root /sbin/init", ""]), 0o755)
    in_root(root, f"""cd /tmp/initrd; mkdir -p dev root usr/lib; ln -sfn usr/lib lib
        cp --parents -L /usr/lib/klibc-*.so /usr/lib/klibc/bin/{{sh,mount,insmod,run-init}} {' '.join(modules)} .
        find . | cpio --quiet --create --format=newc >../initrd.cpio; rm -r /tmp/initrd""")
    shutil.move(root / "tmp/initrd.cpio", to)


def build(home: Path) -> None:
    """Reuses `home`/root and `home`/packages if they exist. Saved states are of the previous image, and are removed."""
    root = home / "root"
    call(SOURCE / "scripts/ensure-packages", "machines")
    if not root.exists():
        bootstrap(root)
    install_holter(root, home / "packages")
    configure(root, home / "key")
    kernel = next(root.glob("boot/vmlinuz-*"))
    unpack_kernel(kernel, home / "vmlinux")
    make_initrd(root, kernel.name.removeprefix("vmlinuz-"), home / "initrd")
    shutil.rmtree(home / "states", ignore_errors=True)
    partial = home / "root.img.partial"
    partial.unlink(missing_ok=True)
    call("mke2fs", "-q", "-t", "ext4", "-E", "lazy_itable_init=0", "-d", root, partial, "3G")
    partial.rename(home / "root.img")
