# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Which functions of a module are tests, and how one says that it cannot be run here.

import signal

# For tests whose subject is holter's result, not its timing. A later --timeout overrides it.
LONG_TIMEOUT = "--timeout=90s"
# The crashes of holter during the current test, which then fails.
CRASHES = []


def note_crash(status, what):
    """`status` is that of a process, or what a shell makes of it."""
    number = status - 128 if status > 0 else -status
    if number in (signal.SIGSEGV, signal.SIGABRT, signal.SIGBUS, signal.SIGFPE, signal.SIGILL):
        CRASHES.append(f"CRASH: {signal.Signals(number).name}: {what}")


class Tests(list):
    """As a decorator it keeps the function that it is given; `run` calls each with a Lab, in the order of the list."""

    def __call__(self, function):
        self.append(function)
        return function


class Skip(Exception):
    """What the machine lacks for a test."""
