# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A console in a terminal that tests can read and type in: tmux 3.2 or later, with a server of its own.

import collections
import contextlib
import os
import pty
import queue
import re
import select
import subprocess
import threading
import time

from cases import note_crash

WELL = "[●+] OK"  # the verdict on a cluster without a problem
# Who gives a busy machine more time for the lab gives it to all that is waited for.
PATIENCE = max(1, float(os.environ.get("HOLTER_LAB_DEADLINE", "90")) / 90)
LOOK = 0.01  # between two looks at a screen, which cost little
# holter's marks around a large frame, as tmux quotes them.
FRAME_BEGIN, FRAME_END = rb"\033[?2026h", rb"\033[?2026l"
FRAME_S = 30  # a program that was killed or stopped within a frame never ends it

Answer = collections.namedtuple("Answer", "text in_frame")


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
    """A client of tmux that stays, in its control mode: one more process for each look at a screen
    would cost more than what is tested.

    tmux shows a frame piece by piece, as the pty hands it over. It also copies those pieces to this
    client, in order with its answers, so each answer is known to be from within a frame or not."""

    def __init__(self, tmux, environment):
        attach = ["-C", "attach-session", "-f", "ignore-size"]
        self.process = subprocess.Popen(tmux + attach, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.answers = queue.SimpleQueue()
        # tmux blocks the program while a client leaves its output unread.
        self.reader = threading.Thread(target=self._read, daemon=True)
        self.reader.start()

    def _read(self):
        output, in_frame = b"", False
        for line in self.process.stdout:
            if line.startswith(b"%output "):
                # The tail of the last piece can hold the first half of a mark.
                output = output[-len(FRAME_BEGIN):] + line[:-1].split(b" ", 2)[2]
                if FRAME_BEGIN in output or FRAME_END in output:
                    in_frame = output.rfind(FRAME_BEGIN) > output.rfind(FRAME_END)
            # The answer to the client's own start has another last number.
            elif begin := re.fullmatch(rb"%begin( \d+ \d+ 1\n)", line):
                self.answers.put(Answer(self._read_answer(begin[1]), in_frame))
        self.answers.put(None)

    def _read_answer(self, number):
        printed = []
        for line in self.process.stdout:
            if line == b"%end" + number:
                return b"".join(printed).decode()
            if line == b"%error" + number:
                break
            printed.append(line)
        return ""

    def ask(self, words):
        """What a command prints: nothing where it fails, or tmux has ended."""
        quoted = " ".join("'" + word.replace("'", "'\\''") + "'" for word in words)
        try:
            self.process.stdin.write(quoted.encode() + b"\n")
            self.process.stdin.flush()
        except (OSError, ValueError):  # ValueError: it was closed
            return Answer("", False)
        answer = self.answers.get()
        if answer is None:
            self.answers.put(None)
        return answer or Answer("", False)

    def close(self):
        """After tmux itself has ended."""
        with contextlib.suppress(OSError):
            self.process.stdin.close()
        self.reader.join()
        self.process.stdout.close()
        self.process.wait()


def live(sources=None, via=None):
    """A pattern for the title of a console whose sources are all live, or else for these `sources` in the line that lists them."""
    title = r"^ holter .* live\b" if via is None else rf"^ holter .* live via {via}(  |$)"
    return title if sources is None else f"{title}|{sources}"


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
        wrapped = ["sh", "-c", 'trap : INT; status=$1; shift; "$@"; echo $? >"$status"', "sh", status] + command
        new_session = ["new-session", "-d", "-x", str(columns), "-y", str(lines), "--"]
        # Its screen stays when the program ends.
        keep = [";", "set-option", "-g", "remain-on-exit", "on"]
        subprocess.run(self.tmux + new_session + wrapped + keep, check=True, env=environment)
        self.client = Client(self.tmux, environment)

    def _tmux(self, *words):
        return self.client.ask(words).text.rstrip("\n")

    def _capture(self, *options):
        """The screen between two frames, so that it is never half of one page and half of another."""
        end = time.monotonic() + FRAME_S
        while (answer := self.client.ask(["capture-pane", "-p", *options])).in_frame and time.monotonic() < end:
            time.sleep(LOOK)
        return answer.text.rstrip("\n")

    def screen(self):
        return self._capture()

    def coloured(self):
        """The same with the colours, as a terminal is told them."""
        return self._capture("-e")

    def written(self):
        """The lines of the screen that are not empty."""
        return "\n".join(line for line in self.screen().splitlines() if line)

    def _wait(self, what, seconds, look):
        try:
            return until(what, seconds, look, LOOK)
        except Timeout as timeout:
            raise Timeout(f"{timeout}; it shows:\n{self.written()}") from None

    def keys(self, *keys):
        self._tmux("send-keys", *keys)

    def mouse(self, button, pattern):
        """Presses a button, and lets it go, where the first text that fits stands, in the way that the program has asked
        the terminal for. 64 and 65 are the wheel's, which are not let go."""

        def find_place():
            lines = enumerate(self.screen().splitlines(), 1)
            return next(((found.start() + 1, y) for y, line in lines if (found := re.search(pattern, line))), None)

        x, y = self._wait(f"/{pattern}/ on the screen", 90, find_place)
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
        return self._wait(f"/{pattern}/{without} on the screen", seconds, look)

    def lose(self, pattern, seconds=90):
        """Waits until no line of the screen fits."""
        expression = re.compile(pattern)
        self._wait(f"/{pattern}/ to leave the screen", seconds, lambda: not expression.search(self.screen()))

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
