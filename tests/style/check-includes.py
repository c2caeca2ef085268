#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Each file in src includes only what include-rules allows, and no includes form a cycle."""

import collections
import configparser
import fnmatch
import graphlib
import os
import pathlib
import re
import sys

TOP = pathlib.Path(os.environ.get("HOLTER_SRCDIR", pathlib.Path(__file__).resolve().parents[2]))
SRC = TOP / "src"
INCLUDE = re.compile(r'^#\s*include\s*(["<])([^">]+)', re.MULTILINE)


def read_rules():
    parser = configparser.ConfigParser()
    parser.read_string((TOP / "tests/style/include-rules").read_text(encoding="utf-8"))
    return [{key: words.split() for key, words in parser[section].items()} for section in ("sources", "libraries")]


def is_among(file, names):
    """A directory's name stands for its own files, and not for those of its subdirectories."""
    return os.path.dirname(file) in names or any(fnmatch.fnmatchcase(file, name) for name in names)


def rule_of(file, sources):
    return file if file in sources else os.path.dirname(file) or "cli"


def may_include(rule, names, header):
    if names[:2] == ["all", "but"]:
        return not is_among(header, names[2:])
    return is_among(header, ["config.h", "base", re.sub(r"\.c$", ".h", rule), *names])


def may_use_library(file, header, libraries):
    for patterns, names in libraries.items():
        if is_among(header, patterns.split()):
            return is_among(file, names)
    return True


def forbidden_includes(includes, sources, libraries):
    layers = list(dict.fromkeys(rule.split("/")[0] for rule in sources))
    for file, headers in includes.items():
        rule = rule_of(file, sources)
        if rule not in sources:
            yield f"tests/style/include-rules has no rule for {file}"
            continue
        higher = layers[layers.index(rule.split("/")[0]) + 1:]
        for quote, header in headers:
            if quote == "<":
                if not may_use_library(file, header, libraries):
                    yield f"{file} includes <{header}>"
            elif not may_include(rule, sources[rule], header) or header.split("/")[0] in higher:
                yield f"{file} includes {header}"


def cycles(includes, what, part_of):
    parts = collections.defaultdict(set)
    for file, headers in includes.items():
        parts[part_of(file)] |= {part_of(header) for quote, header in headers if quote == '"' and header in includes} - {part_of(file)}
    try:
        graphlib.TopologicalSorter(parts).prepare()
    except graphlib.CycleError as error:
        yield f"these {what} include one another: " + ", ".join(error.args[1])


def stale_names(sources, libraries):
    for name in sorted(set(sources).union(*sources.values(), *libraries.values()) - {"all", "but"}):
        if not any(SRC.glob(name)):
            yield f"tests/style/include-rules names {name}, which does not exist"
    for page in ("doc/dev/architecture.md", "CONTRIBUTING.md"):
        for path in re.findall(r"`([a-z][\w./-]*/[\w./-]*)`", (TOP / page).read_text(encoding="utf-8")):
            # x.c stands for a new file, and a tarball lacks some scripts.
            if not (path.endswith("/x.c") or path.startswith("scripts/") or (SRC / path).exists() or (TOP / path).exists()):
                yield f"{page} names {path}, which does not exist"


def main():
    sources, libraries = read_rules()
    includes = {str(path.relative_to(SRC)): INCLUDE.findall(path.read_text(encoding="utf-8")) for path in sorted(SRC.rglob("*.[ch]"))}
    failures = [*forbidden_includes(includes, sources, libraries), *stale_names(sources, libraries),
                *cycles(includes, "modules", lambda file: file[:-2]), *cycles(includes, "directories", os.path.dirname)]
    for failure in failures:
        print("FAIL:", failure)
    return bool(failures)


if __name__ == "__main__":
    sys.exit(main())
