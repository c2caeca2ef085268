# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A console in a terminal that tests can read and type in: tmux 3.2 or later, with a server of its own.

import contextlib
import os
import pty
import re
import select
import subprocess
import time

from cases import note_crash

WELL = "[●+] OK"  # the verdict on a cluster without a problem
# Who gives a busy machine more time for the lab gives it to all that is waited for.
PATIENCE = max(1, float(os.environ.get("HOLTER_LAB_DEADLINE", "90")) / 90)
LOOK = 0.01  # between two looks at a screen, which cost little


class Timeout(AssertionError):
    pass


def until(what, seconds, look, pause=0.05):
    """Looks until it answers something true, which is returned; `what` says what was waited for."""
    end = time.monotonic() + seconds * PATIENCE
    while True:
        answer = look()
        if answer:
            return answer
        if time.monotonic() > end:
            raise Timeout(f"waited {seconds * PATIENCE:.0f} s for {what}")
        time.sleep(pause)


def answered(command, typed, seconds):
    """Runs a command on a terminal of its own. `typed`: (what is waited for, what is typed then). Returns its exit status, or None where not
    all of that was asked in time, and all that it has shown."""
    pid, terminal = pty.fork()
    if pid == 0:
        os.execv(command[0], command)
    shown, seen, left, end = "", 0, list(typed), time.monotonic() + seconds
    while time.monotonic() < end:
        if select.select([terminal], [], [], 1)[0]:
            try:
                shown += os.read(terminal, 4096).decode(errors="replace")
            except OSError:  # it has ended
                break
        if left and left[0][0] in shown[seen:]:
            seen = len(shown)
            os.write(terminal, left.pop(0)[1].encode() + b"\n")
    os.close(terminal)
    status = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
    return None if left else status, shown


class Client:
    """A client of tmux that stays, in its control mode: one more process for each look at a screen would cost more than what is tested."""

    def __init__(self, tmux, environment):
        attach = ["-C", "attach-session", "-f", "no-output,ignore-size"]
        self.process = subprocess.Popen(tmux + attach, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                                        encoding="utf-8")

    def ask(self, words):
        """What a command prints: nothing where it fails, or tmux has ended."""
        quoted = ("'" + word.replace("'", "'\\''") + "'" for word in words)
        try:
            print(*quoted, file=self.process.stdin, flush=True)
        except (OSError, ValueError):  # ValueError: it was closed
            return ""
        # The answer to its own start has another last number, and what tmux tells unasked has none.
        begin = next((line for line in self.process.stdout if re.fullmatch(r"%begin \d+ \d+ 1\n", line)), "%begin")
        number = begin[len("%begin"):]
        printed = []
        for line in self.process.stdout:
            if line == "%end" + number:
                return "".join(printed)
            if line == "%error" + number:
                break
            printed.append(line)
        return ""

    def close(self):
        """After tmux itself has ended."""
        self.process.communicate()


class Console:
    def __init__(self, folder, command, columns=120, lines=40):
        """folder: an empty one, for the socket of tmux and such."""
        self.folder = folder
        self.tmux = ["tmux", "-S", f"{folder}/tmux", "-f", "/dev/null"]
        self.environment = environment = dict(os.environ, TERM="xterm-256color", LC_ALL="C.UTF-8")
        environment.pop("TMUX", None)
        # How one console is left is nothing to the next.
        environment["XDG_STATE_HOME"] = f"{folder}/state"
        # In the foreground, so that the server is our child, which does not outlive us.
        self.server = subprocess.Popen(
            ["setpriv", "--pdeathsig", "KILL"] + self.tmux + ["-D"],
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        )
        until("tmux to start", 60, lambda: os.path.exists(f"{folder}/tmux"))
        # tmux at times forgets to ask how its child ended, so a shell writes it down.
        status = f"{folder}/status"
        with open(status, "w"):
            pass
        wrapped = ["sh", "-c", 'status=$1; shift; "$@"; echo $? >"$status"', "sh", status] + command
        new_session = ["new-session", "-d", "-x", str(columns), "-y", str(lines), "--"]
        # Its screen stays when the program ends.
        keep = [";", "set-option", "-g", "remain-on-exit", "on"]
        subprocess.run(self.tmux + new_session + wrapped + keep, check=True, env=environment)
        self.client = Client(self.tmux, environment)

    def _tmux(self, *words):
        return self.client.ask(words).rstrip("\n")

    def screen(self):
        return self._tmux("capture-pane", "-p")

    def coloured(self):
        """The same with the colours, as a terminal is told them."""
        return self._tmux("capture-pane", "-e", "-p")

    def written(self):
        """The lines of the screen that are not empty."""
        return "\n".join(line for line in self.screen().splitlines() if line)

    def keys(self, *keys):
        self._tmux("send-keys", *keys)

    def mouse(self, button, pattern):
        """Presses a button, and lets it go, where the first text that fits stands, in the way that the program has asked
        the terminal for. 64 and 65 are the wheel's, which are not let go."""
        lines = self.screen().splitlines()
        y = next((y for y, line in enumerate(lines, 1) if re.search(pattern, line)), None)
        assert y is not None, f"/{pattern}/ is not on the screen:\n{self.written()}"
        x = re.search(pattern, lines[y - 1]).start() + 1
        any_way, sgr = self._tmux("display-message", "-p", "#{mouse_any_flag} #{mouse_sgr_flag}").split()
        assert any_way == "1", "the program has not asked for a mouse"
        ends = "M" if button >= 64 else "Mm"
        if sgr == "1":
            sent = "".join(f"\033[<{button};{x};{y}{end}" for end in ends)
        else:
            sent = "".join("\033[M" + "".join(chr(32 + n) for n in (button if end == "M" else 3, x, y)) for end in ends)
        self.keys("-H", *(f"{ord(c):x}" for c in sent))

    def see(self, pattern, seconds=90, lost=None):
        """Waits until a line of the screen fits the regular expression, and at that time none fits `lost`."""
        expression = re.compile(pattern)

        def look():
            lines = self.screen().splitlines()
            if lost is not None and any(re.search(lost, line) for line in lines):
                return None
            return next((line for line in lines if expression.search(line)), None)

        without = "" if lost is None else f" without /{lost}/"
        try:
            return until(f"/{pattern}/{without} on the screen", seconds, look, LOOK)
        except Timeout as timeout:
            raise Timeout(f"{timeout}; it shows:\n{self.written()}") from None

    def lose(self, pattern, seconds=90):
        """Waits until no line of the screen fits."""
        expression = re.compile(pattern)
        try:
            until(f"/{pattern}/ to leave the screen", seconds, lambda: not expression.search(self.screen()), LOOK)
        except Timeout as timeout:
            raise Timeout(f"{timeout}; it shows:\n{self.written()}") from None

    def ended(self, seconds=15):
        """Waits until the program has ended and answers its exit status, or 128 and the signal that ended it."""

        def status():
            with open(f"{self.folder}/status") as file:
                return file.read().strip()

        return int(until("the program to end", seconds, status))

    def resize(self, columns, lines):
        self._tmux("resize-window", "-x", str(columns), "-y", str(lines))

    def reattach(self):
        self._tmux("detach-client")
        self.client.close()
        self.client = Client(self.tmux, self.environment)

    def hang_up(self):
        """As when a terminal window is closed."""
        self._tmux("kill-session")

    def kill(self):
        """As when the terminal is killed."""
        self.server.kill()
        self.server.wait()
        self.client.close()

    def close(self):
        with contextlib.suppress(OSError, ValueError), open(f"{self.folder}/status") as file:
            note_crash(int(file.read()), "the console")
        self._tmux("kill-server")
        self.kill()
