# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""usage: kill_at.py TEXT COMMAND...

Kills a command at the moment it prints TEXT, and waits for its children to exit. The kernel suspends
the command at each write, so it cannot run ahead on a busy host. Fails if TEXT never comes."""

import contextlib
import ctypes
import fcntl
import os
import signal
import sys

PR_SET_CHILD_SUBREAPER = 36


def start(command):
    """Returns its PID, and its output as a nonblocking pipe."""
    reader, writer = os.pipe()
    fcntl.fcntl(reader, fcntl.F_SETSIG, signal.SIGSTOP)
    fcntl.fcntl(reader, fcntl.F_SETFL, os.O_ASYNC | os.O_NONBLOCK)
    pid = os.fork()
    if pid == 0:
        fcntl.fcntl(reader, fcntl.F_SETOWN, os.getpid())
        os.dup2(writer, 1)
        os.dup2(writer, 2)
        os.execvp(command[0], command)
    return pid, open(reader, "rb", buffering=0)


def main(text, *command):
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    pid, pipe = start(command)
    output = b""
    while os.WIFSTOPPED(os.waitpid(pid, os.WUNTRACED)[1]):
        output += pipe.read() or b""
        os.kill(pid, signal.SIGKILL if text.encode() in output else signal.SIGCONT)
    with contextlib.suppress(ChildProcessError):
        while True:
            os.wait()
    if text.encode() not in output:
        sys.exit(f"it never printed {text!r}:\n{output.decode()}")
    sys.stdout.buffer.write(output)


if __name__ == "__main__":
    main(*sys.argv[1:])
