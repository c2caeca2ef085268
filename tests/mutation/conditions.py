# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Finds the conditions in C code that clang-format has laid out, and wraps each in a call of mutant()."""

import dataclasses
import re

TOKEN = re.compile(r"""(?P<skip>/\*.*?\*/|//[^\n]*|^\#(?:\\\n|[^\n])*)|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])+'|\w+|&&|\|\||<<=|>>=|[-+*/%&|^<>=!]=|\S""",
                   re.DOTALL | re.MULTILINE)
LOGICAL = {"&&", "||"}
# What binds less tightly than a condition, and so ends it.
ENDS = LOGICAL | {"?", ":", ",", ";", "return", "=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>="}
NESTING = {"(": 1, "[": 1, "{": 1, ")": -1, "]": -1, "}": -1}


@dataclasses.dataclass(frozen=True)
class Condition:
    path: str
    line: int
    start: int
    end: int
    text: str
    neutral: bool | None  # the value with which && or || ignores it; None: it stands alone


def extent(words, at, step):
    """The index of the last token of the operand that lies before (step -1) or after (step 1) a token."""
    depth = 0
    while True:
        word = words[at + step]
        depth += NESTING.get(word, 0) * step
        if depth < 0 or (depth == 0 and word in ENDS):
            return at
        at += step


def operands(words):
    """Yields the first and last token of what `if`, `while`, `?`, && and || test."""
    for at, word in enumerate(words):
        if word in LOGICAL or word == "?":
            yield extent(words, at, -1), at - 1
        if word in LOGICAL:
            yield at + 1, extent(words, at, 1)
        if word in ("if", "while"):
            yield at + 2, extent(words, at + 1, 1)


def find(path, text):
    """The conditions in the functions of a file that contain no other condition, in order."""
    found = []
    for body in re.finditer(r"^\{$.*?^\}$", text, re.DOTALL | re.MULTILINE):
        tokens = [token for token in TOKEN.finditer(text, *body.span()) if not token["skip"]]
        words = [token[0] for token in tokens]
        for first, last in sorted(set(operands(words))):
            if {"&&", "||", "?"} & set(words[first:last + 1]):
                continue
            neighbors = {words[first - 1], words[last + 1]} & LOGICAL
            start, end = tokens[first].start(), tokens[last].end()
            found.append(Condition(path, text.count("\n", 0, start) + 1, start, end, " ".join(text[start:end].split()),
                                   "&&" in neighbors if neighbors else None))
    return found


def wrap(text, conditions, first_number):
    for number, condition in reversed(list(enumerate(conditions, first_number))):
        text = f"{text[:condition.start]} mutant({number}, {text[condition.start:condition.end]}){text[condition.end:]}"
    return text
