# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Plays the faults of `run cards` in front of a real console. What it prints does not reveal them.

import concurrent.futures
import contextlib
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import tempfile
import time
from typing import Callable, Iterator

from card_score import Novel, card_of, shows
from holter import CRASHES, Holter, verdict_of
from inject import Injector
from nodes import LabError, execute, wait_for
from stage import Stage
from timeline import Json

EFFECT_S = 30  # for a fault to break the scene and log its line
COLD_S, LIMIT_S = 6, 15  # from then until the cold start, and until the last look at the card
LOG_FILES = "find /var/log -type f -name '*.log' ! -name '*access*' -exec tail --verbose --lines=400 {} +"
JOURNAL = "journalctl --output=short-iso-precise --no-pager"


@contextlib.contextmanager
def own_state(holter: Holter, has_notes: bool = True) -> Iterator[tuple[str, ...]]:
    """Yields the command for a holter that shares no state with the others."""
    with tempfile.TemporaryDirectory(dir=holter.home, ignore_cleanup_errors=True) as state:
        if has_notes:
            shutil.copytree(holter.learned, state, dirs_exist_ok=True)
        yield "env", f"XDG_STATE_HOME={state}", "holter"


@contextlib.contextmanager
def console(holter: Holter) -> Iterator[Callable[[], str]]:
    """Yields a function that returns the screen of a new console at 80x24."""
    def capture() -> str:
        return execute([*tmux, "capture-pane", "-p"], 10, env=holter.environment).stdout

    def screen() -> str:
        """Two equal captures, so that it is not half of a frame."""
        seen = [capture()]
        wait_for(lambda: seen.append(capture()) or seen[-1] == seen[-2], 2, 0.05)
        return seen[-1]

    with tempfile.TemporaryDirectory(dir=holter.home) as directory, own_state(holter) as program:
        tmux = ["tmux", "-u", "-S", f"{directory}/tmux", "-f", "/dev/null"]
        server = subprocess.Popen(["setpriv", "--pdeathsig=KILL", *tmux, "-D"], env=holter.environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
        try:
            wait_for(lambda: os.path.exists(f"{directory}/tmux"), 20, 0.05)
            subprocess.run([*tmux, "new-session", "-d", "-x80", "-y24", "--", *holter.lab.on_jump(*program)], env=holter.environment, check=True)
            yield screen
            if execute([*tmux, "send-keys", "q"], 10).returncode != 0:
                CRASHES.append("the console has exited")
            wait_for(lambda: not capture(), 5)
        finally:
            server.terminate()
            server.wait()


def warm_up(holter: Holter, seconds: int) -> None:
    """The logs get their everyday errors, and holter takes the notes that each fault starts with."""
    os.mkdir(holter.learned)
    with holter.running(recorder=False):
        time.sleep(seconds)
    shutil.copytree(holter.state, holter.learned, dirs_exist_ok=True)


def cold_status(holter: Holter, form: str, has_notes: bool) -> str:
    with own_state(holter, has_notes) as program:
        return holter.run(*program, "status", f"--format={form}", timeout=60).stdout


class CardPlay:
    def __init__(self, fault: Novel, stage: Stage, holter: Holter, results: str):
        self.fault, self.stage, self.lab, self.holter = fault, stage, stage.lab, holter
        self.directory = pathlib.Path(results, fault.name)
        words = {"balancers": " ".join(stage.scene.balancers), **stage.scene.current_words(stage.lab)}
        self.injector = Injector(stage, holter, words)
        self.record: Json = {"case": fault.name, "words": words}

    def play(self, dry_run: bool) -> str:
        """Returns the outcome. Only a fault that took effect in front of holter gets a record."""
        shutil.rmtree(self.directory, ignore_errors=True)
        self.directory.mkdir(parents=True)
        try:
            if dry_run:
                self.inject()
                return "took effect"
            self.watch()
        except LabError as error:
            self.keep("not-played.txt", f"{error}\n")
            return "not played"
        finally:
            for node, done in self.lab.attempt_all(f"{JOURNAL} --lines=3000; {LOG_FILES}").items():
                self.keep(f"{node}.log", done.stdout)
        self.record.update(load=os.getloadavg()[0], crashes=CRASHES.copy())
        CRASHES.clear()
        self.keep("record.json", json.dumps(self.record))
        return ", CRASH ".join(["played", *self.record["crashes"]])

    def keep(self, name: str, text: str) -> str:
        (self.directory / name).write_text(text, encoding="utf-8")
        return text

    def is_logged(self) -> bool:
        """Not by sudo, which logs the files that holter reads."""
        script = f"({JOURNAL} --since=-1min; {LOG_FILES}) | grep -av COMMAND= | grep -aiqE {shlex.quote(self.fault.line)}"
        return self.lab.attempt(self.injector.fill(self.fault.place), script).returncode == 0

    def inject(self) -> None:
        if self.is_logged():
            raise LabError("the decisive line was logged before the fault")
        self.record["injected"] = time.time()
        self.injector.inject(self.fault)
        if not wait_for(self.is_logged, EFFECT_S, 0.7):
            raise LabError("the decisive line was not logged")
        if not wait_for(lambda: not self.stage.healthy(), EFFECT_S, 0.7):
            raise LabError("the scene is still healthy")
        self.record["in_place"] = time.time()

    def watch(self) -> None:
        """The console is new, because one that saw the earlier faults would rightly report flapping.
        `holter serve` runs beside it, because only its tape can be judged again."""
        with console(self.holter) as screen, self.holter.running(recorder=False, taped=True), concurrent.futures.ThreadPoolExecutor() as pool:
            time.sleep(self.stage.scene.warm_up_s)
            self.keep("screen-before.txt", screen())
            self.inject()
            time.sleep(COLD_S)
            text, snapshot, stateless = pool.map(lambda how: cold_status(self.holter, *how), (("text", True), ("json", True), ("text", False)))
            wait_for(lambda: shows(self.fault, card_of(screen())), self.record["in_place"] + LIMIT_S - time.time(), 0.5)
            self.record.update(screen=self.keep("screen.txt", screen()), watched=time.time())
            self.keep("running.json", json.dumps(self.holter.served()))
        self.keep("status.json", snapshot)
        self.record.update(status=self.keep("status.txt", text), cold=verdict_of(json.loads(snapshot)) if snapshot else {"problems": []},
                           stateless=self.keep("status-stateless.txt", stateless), requests=self.stage.clients.since(self.record["injected"]))
        if os.path.exists(self.holter.tape):
            shutil.move(self.holter.tape, self.directory / "tape")

    def undo(self) -> None:
        self.injector.undo()
        if not self.stage.reset(self.stage.scene.reset_s):
            self.keep("not-undone.txt", f"{self.stage.complaint()}\n")
            raise LabError(f"{self.fault.name} could not be undone; the same command resumes in a new lab")
