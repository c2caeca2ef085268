#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The manual's lists of options, operator commands, keys, problems, views and applications match the program's tables.

usage: manual.py [--update]     --update regenerates them

Each list entry begins with two generated lines: the name and a one-line description. The rest of the entry is written
manually and is preserved.
"""
import itertools
import os
import re
import sys
from collections import namedtuple

SRCDIR = os.environ.get("HOLTER_SRCDIR") or os.path.join(os.path.dirname(os.path.abspath(__file__)), "../..")
CONSOLE, DO, PROBLEMS, CONF = "doc/holter-console.1", "doc/holter-do.1", "doc/holter-problems.7", "doc/holter.conf.5"
# Commands with more to say have a page of their own.
PAGES = ("doc/holter.1", CONSOLE, DO, "doc/holter-job.1", "doc/holter-check.1", "doc/holter-serve.1", "doc/holter-past.1")

# Sections of options that are not named after the commands that have them.
SHARED = ("Sources", "Settings")

Row = namedtuple("Row", "tag text commands")
complaints = []


def read(name):
    with open(os.path.join(SRCDIR, name), encoding="utf-8") as file:
        return file.read()


def table(name, macro):
    """The rows of an X-macro: each a list of its arguments, strings without their quotes."""
    body = re.search(r"#define " + macro + r"\(X\)((?:.*\\\n)*.*)\n", read(name))[1]
    rows, depth = [], 0
    for string, word, mark in re.findall(r'"((?:[^"\\]|\\.)*)"|(\w+)|([(),|])', body.replace("\\\n", " ")):
        if mark in "()" and mark:
            depth += 1 if mark == "(" else -1
            if mark == "(" and depth == 1:
                rows.append([""])
        elif mark == ",":
            rows[-1].append("")
        elif depth > 0:
            rows[-1][-1] += string.replace('\\"', '"') if string or not (word or mark) else word + mark
    assert len(rows) == body.count("X("), f"a row of {macro} has another form"
    return rows


def roff(text):
    """Text as the manual has it: what may be typed has real dashes."""
    text = re.sub(r"--[a-z-]+", lambda m: m[0].replace("-", "\\-"), text.replace("…", "..."))
    return re.sub(r"(?<![\w\\])-|-(?=\d)", r"\\-", text)


def sentence(text, fallback):
    # A file name keeps its case.
    if not re.match(r"\w+\.\w", text):
        text = text[0].upper() + text[1:]
    # A theme is called "default", too.
    return roff(text if fallback in ("NULL", "default") else f"{text} (default: {fallback})") + "."


def formats(macro):
    """The names in a list of src/report/list.h, which may include other lists."""
    body = re.search(r"#define " + macro + r"\(X\)((?:.*\\\n)*.*)\n", read("src/report/list.h"))[1]
    return [name for outer, inner in re.findall(r"(\w+)\((\w+)\)", body) for name in ([inner] if outer == "X" else formats(outer))]


def option_rows():
    """Each option as the first manual has it, with the commands that know it, and its name in the configuration, or None."""
    sets = dict(re.findall(r"\b(FOR_[A-Z]+) =\s*([^,;}]+)", read("src/config/option.h")))

    def commands(words):
        found = set()
        for word in re.findall(r"FOR_[A-Z]+", words):
            found |= {word[4:].lower()} if "<<" in sets[word] else commands(sets[word])
        return found

    for _, name, kind, argument, which, configurable, fallback, text in table("src/config/option.h", "OPTIONS"):
        if argument.startswith("FORMAT_CHOICES"):
            argument = "|".join(["text", *formats(argument[len("FORMAT_CHOICES"):])])
        called, shown = name.replace("-", r"\-"), argument.replace("…", "...")
        text = sentence(text, "NULL" if kind == "OPTION_SWITCH" else fallback)
        tag = rf".BI \-\-{called}= {shown}"
        if name == "help":
            tag = r'.BR \-h ", " \-\-help'
        elif argument == "NULL":
            tag = rf".B \-\-{called}"
        elif shown[0] + shown[-1] == "[]":
            tag = rf".BR \-\-{called} [ =\fI{shown[1:-1]}\fP ]"
        conf = called if configurable == "true" else None
        yield Row(tag, text, commands(which)), conf


def key_rows():
    for _, name, key, *_, text in table("src/ui/binding.h", "BINDINGS"):
        shown = key.replace("-", r"\-")
        shown = shown if len(key) > 1 or key.isalnum() else f'"{shown}"'
        called = name.replace("-", r"\-")
        yield Row(f".B {shown}" if name == "NULL" else f'.BR {shown} " (" {called} ")"', roff(text), None)


def command_words(block, names):
    """The words that a command is called with: each with whether it is typed as it stands."""
    yield re.search(r'\.name = "([^"]*)"', block)[1], True
    for kind, rest in re.findall(r"\{ \.kind = ARGUMENT_(\w+)([^}]*)\}", block):
        choices = re.search(r'\.choices = "([^"]*)"', rest)
        word = choices[1] if choices else names[kind]
        yield f"[{word}]" if ".optional = true" in rest else word, bool(choices)
    for option, word in (("COMMAND_LIFETIME", "[--lifetime=DURATION]"), ("COMMAND_KEEP", "[--keep]"), ("COMMAND_OFF", "[--off]"),
                         ("COMMAND_FORCE", "[--force]")):
        if option in block:
            yield word, True


def command_rows():
    """The operator commands, in the order of `holter do --help`."""
    folder = "src/actions/commands/"
    sources = [read(folder + name) for name in sorted(os.listdir(os.path.join(SRCDIR, folder))) if name.endswith(".c")]
    names = dict(re.findall(r'\[ARGUMENT_(\w+)\] = "([^"]*)"', read(folder + "command.c")))
    for family in re.findall(r"X\((\w+)\)", read(folder + "list.h")):
        source = next(text for text in sources if f"const struct command_family {family} = " in text)
        rows = re.search(r"^static const struct command commands\[\] = \{\n(.*?)^\};", source, re.M | re.S)[1]
        blocks = re.findall(r"^\t\{\n(.*?)^\t\},", rows, re.M | re.S)
        assert blocks and len(blocks) == rows.count(".name = "), f"a row of {family} has another form"
        for block in blocks:
            block = re.sub(r'" "', "", " ".join(block.split()))
            parts = []
            for _, words in itertools.groupby(command_words(block, names), lambda word: word[1]):
                parts.append(" ".join(word for word, _ in words))
            tag = " ".join(f'"{part} "' for part in parts[:-1]) + f' "{parts[-1]}"'
            yield Row(".BI " + tag.strip().replace("-", r"\-"), roff(re.search(r'\.help = "([^"]*)"', block)[1]) + ".", None)


def condition_rows():
    """What the stages of jobs can ask for."""
    source = re.sub(r'"\s+"', "", read("src/actions/jobs/conditions.c"))
    body = re.search(r"^static const struct job_condition conditions\[\] = \{\n(.*?)^\};", source, re.M | re.S)[1]
    subjects = {"NONE": "", "NODE": r" NODE", "RESOURCE": " RESOURCE"}
    rows = re.findall(r'\{ "([a-z-]+)",\s*"([^"]*)",\s*JOB_SUBJECT_(\w+)', body)
    assert len(rows) == body.count("{ "), "a condition has another form"
    for name, text, subject in rows:
        called = name.replace("-", r"\-")
        # A description may end with the form of its argument: "…: on RESOURCE@NODE".
        text, _, form = text.partition(f": {name} ")
        argument = f" {form}" if form else subjects[subject]
        yield Row(f'.BI {called} "{argument}"' if argument else f".B {called}", sentence(text, "NULL"), None)


def section(lines, title):
    """Where a section begins, and where the next one does."""
    start = lines.index(title)
    return start, next(i for i in range(start + 1, len(lines) + 1) if i == len(lines) or lines[i].startswith(".SH "))


def entries(lines, start, end):
    """The places of the entries between two lines: of the line behind each .TP."""
    return [i + 1 for i in range(start, end) if lines[i] == ".TP"]


def take(lines, at, row):
    """Gives an entry the words of its row."""
    if lines[at + 1] != row.text:
        complaints.append(f"{lines[at]}: {row.text}")
        lines[at + 1] = row.text


def add(lines, at, row):
    complaints.append(f"missing: {row.tag}")
    lines[at:at] = [".TP", row.tag, row.text]


def option_parts(name, lines):
    """Whose options stand where in a page. One without headings has those of the command that it is named after."""
    start, end = section(lines, ".SH OPTIONS")
    marks = [i for i in range(start, end) if lines[i].startswith(".SS ")] + [end]
    if len(marks) == 1:
        return [([re.search(r"holter-(\w+)", name)[1]], lines, start, end)]
    return [(lines[a][len(".SS "):].split(", "), lines, a, b) for a, b in zip(marks, marks[1:])]


def option_name(tag):
    """The tag of an option without its argument."""
    return tag.split("=")[0]


def update_options(pages):
    """Each option is listed in a shared section, or in the section of each command that has it."""
    rows = [row for row, _ in option_rows()]
    parts = [part for name, lines in pages.items() for part in option_parts(name, lines)]
    # By name, so that an option whose argument has changed stays in its section.
    shared = {option_name(lines[i]) for titles, lines, a, b in parts if titles[0] in SHARED for i in entries(lines, a, b)}
    alone = {command for titles, *_ in parts for command in titles}
    for titles, lines, a, b in reversed(parts):
        here = [row for row in rows if titles[0] in SHARED or (option_name(row.tag) not in shared and row.commands & set(titles))]
        known = entries(lines, a, b)
        for i in known:
            fits = [row for row in here if row.tag == lines[i]]
            if not fits:
                complaints.append(f"{titles[0]} has no such option: {lines[i]}")
                # Perhaps only its argument has changed.
                present = [option_name(lines[k]) for k in known if k != i]
                fits = [row for row in here if option_name(row.tag) == option_name(lines[i]) not in present]
                lines[i] = fits[0].tag if fits else lines[i]
            if fits and lines[i + 1] not in [row.text for row in fits]:
                take(lines, i, fits[0])
        for row in here if titles[0] not in SHARED else []:
            if row.tag not in [lines[i] for i in known]:
                add(lines, b, row)
    for row in rows:
        if option_name(row.tag) not in shared and not row.commands <= alone:
            complaints.append(f"no section for {row.tag} of {', '.join(sorted(row.commands - alone))}")


def update_list(lines, title, rows, form=r'\.BR .* " \(" [a-z\\-]+ "\)"$'):
    """A list that has these rows in their order, each with what was written by hand behind it. `form`: of the lines that name
    a row."""
    end = section(lines, title)[1]
    before = next((i for i in range(lines.index(title), end) if lines[i] == ".TP"), end)
    for row in rows:
        at = next((i for i in entries(lines, before, end) if lines[i] == row.tag), None)
        if at is None:
            add(lines, before, row)
            at, end = before + 1, end + 3
        take(lines, at, row)
        before = next(i for i in range(at + 2, end + 1) if i == end or lines[i] in (".TP", ".PP"))
    known = {row.tag for row in rows}
    for i in reversed(entries(lines, *section(lines, title))):
        if re.match(form, lines[i]) and lines[i] not in known:
            complaints.append(f"{title} has no such thing: {lines[i]}")
            # An entry with handwritten text has to be moved or removed manually.
            if lines[i + 2].startswith((".TP", ".PP", ".SH")):
                del lines[i - 1:i + 2]


def update_clusters(lines):
    """What a cluster's section may hold: the form of its values is written by hand."""
    start, end = section(lines, ".SH CLUSTERS")
    for _, name, kind, fallback, text in table("src/config/option.h", "CLUSTER_OPTIONS"):
        begin = ".BI " + name.replace("-", r"\-") + ' " = '
        at = next((i for i in entries(lines, start, end) if lines[i].startswith(begin)), None)
        row = Row(begin + ('SWITCH"' if kind == "CLUSTER_SWITCH" else 'VALUE"'), sentence(text, fallback), None)
        if at is None:
            add(lines, end, row)
            end += 3
        else:
            take(lines, at, row)


def update_problems(lines):
    start, end = section(lines, ".SH PROBLEMS")
    wanted = [".SH PROBLEMS", "Each code has its usual severity. That of an outage depends on the service path, as above."]
    for macro in ("PROBLEM_RULES", "PROBLEM_HISTORY_RULES", "PROBLEM_SCHEDULER_RULES"):
        for _, code, severity, _, _, text, *_ in table("src/diagnosis/rules/list.h", macro):
            name = code.removeprefix("PROBLEM_").lower().replace("_", r"\-")
            wanted += [".TP", f'.BR {name} " (" {severity[len("SEVERITY_"):].lower()} )', text]
    if lines[start:end] != wanted:
        complaints.append("PROBLEMS is not the table of src/diagnosis/rules/list.h")
        lines[start:end] = wanted


def titles(folder, macro):
    """What the descriptors of a folder's table are called on the screen, in its order, each once. Of views: those with a number."""
    names = sorted(os.listdir(os.path.join(SRCDIR, folder)))
    source = "".join(read(folder + name) for name in names if name.endswith(".c"))
    found = []
    for symbol, in table(folder + "list.h", macro):
        block = re.search(rf"^const struct \w+ {symbol} = {{\n(.*?)^}};", source, re.M | re.S)[1]
        if macro != "VIEWS" or re.search(r"\.digit = '[1-9]'", block):
            found.append(re.search(r'\.title = "([^"]*)"', block)[1])
    return list(dict.fromkeys(found))


def update_words(lines, before, words, after):
    """Puts the words of a table into the one line that has what stands around them."""
    at, = (i for i, line in enumerate(lines) if before in line)
    head, rest = lines[at].split(before)
    line = head + before + words + after + rest.split(after, 1)[1]
    if lines[at] != line:
        complaints.append(f"{before}{words}")
        lines[at] = line


def write(name, lines):
    if complaints and "--update" in sys.argv:
        with open(os.path.join(SRCDIR, name), "w", encoding="utf-8") as file:
            file.write("\n".join(lines))


def update(name, *steps):
    lines = read(name).split("\n")
    for step in steps:
        step(lines)
    write(name, lines)


def update_pages():
    pages = {name: read(name).split("\n") for name in PAGES}
    update_options(pages)
    for name, lines in pages.items():
        write(name, lines)


def main():
    general = [conf for _, conf in option_rows() if conf]
    views, applications = titles("src/views/", "VIEWS"), titles("src/model/applications/", "APPLICATION_KINDS")
    update_pages()
    update(DO, lambda lines: update_list(lines, ".SH OPERATOR COMMANDS", list(command_rows()), r"\.BI "))
    update(PROBLEMS, update_problems)
    update(CONSOLE, lambda lines: update_list(lines, ".SH KEYS", list(key_rows())),
           lambda lines: update_words(lines, "The views are ", " and ".join([", ".join(views[:-1]), views[-1]]), "."),
           lambda lines: update_words(lines, "runs a supported application: ", ", ".join(applications), "."))
    update("doc/guide.md", lambda lines: update_words(lines, "| the views: ", ", ".join(views), " |"))
    update(CONF, lambda lines: update_words(lines, "The names are ", ", ".join(general), "."), update_clusters,
           lambda lines: update_list(lines, ".SH CONDITIONS", list(condition_rows()), r"\.BI? "))
    for complaint in complaints:
        print("updated:" if "--update" in sys.argv else "FAIL:", complaint)
    if complaints and "--update" not in sys.argv:
        print("run tests/style/manual.py --update to regenerate the lists from the tables")
    return bool(complaints) and "--update" not in sys.argv


if __name__ == "__main__":
    sys.exit(main())
