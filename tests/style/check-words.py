#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What users read has none of the words that doc/dev/words.md retires: the program's texts, the catalog's explanations, and the manuals.
The prose of a step has no command line and no placeholder. No name in src has a private word, and each .c file there opens with a comment.
The pages that a new user reads first stay short, and the pages for users name releases, not commits."""

import os
import pathlib
import re
import sys

TOP = pathlib.Path(os.environ.get("HOLTER_SRCDIR", pathlib.Path(__file__).resolve().parents[2]))

RETIRED = ("mend(s|ed|ing)?", "folders?", "persons?", "people", "somebody", "nobody", "(is|are) well", "well again", "time limits?", "not known", "by hand",
           "by (itself|themselves)", "for good", "time line", "telephone", "processors?", "switch(es|ed)? (on|off)", "go(es)? on with", "what helps",
           "will hurt", "verdict", "colours?", "honours?", "afterwards")
# A word within a name, such as an option or a problem code, is not prose.
PATTERN = re.compile(rf"(?<![\w=./\"-])({'|'.join(RETIRED)})(?![\w=-])", re.IGNORECASE)

# The private words that have left the names of files, types and functions. Some are harmless elsewhere in a name, but not as its module.
PRIVATE = ("ailing", "ailments?", "askers?", "bonds?", "census", "companions?", "cures?", "distress", "dut(y|ies)", "folders?", "foresee", "inquir(y|ies)",
           "keepers?", "lapses?", "ledger", "lineup", "mends?", "messenger", "novelty", "papers?", "roster", "said", "sayings?", "sightings?", "spells?",
           "stopgaps?", "succession", "surveys?", "suspicions?", "testimony", "things?", "tolls?", "trials?", "troubles?", "twins?", "voices?", "wiring")
PRIVATE_MODULES = ("account", "blame", "complaint", "concern", "contrast", "courses?", "daemon_remains", r"followed(?=\.)", "neutral", "opinions", "proof",
                   r"readied(?=\.)", "rivals", "scene", "story", "tie")
PRIVATE_NAME = re.compile(rf"(?<![a-z])({'|'.join(PRIVATE)})(?![a-z])|(?:^|/)({'|'.join(PRIVATE_MODULES)})[_.]", re.IGNORECASE)
KEPT_NAMES = {"PROBLEM_STOPGAP_LEFT", "rule_stopgap_left", "PROOF_MS"}  # the first two follow a released problem code

# Where steps are worded. A literal that begins with its program is a typed command, or quotes one as evidence.
STEP_SOURCES = ("src/diagnosis/remedy/*.c", "src/diagnosis/requests/*.[ch]", "src/diagnosis/rules/*.c", "src/model/applications/*.c", "src/model/profile*.c",
                "src/diagnosis/rules/[!l]*.h")
SUBCOMMANDS = ("systemctl [a-z]+", "ip (address|link|route) [a-z]+", "pcs (cluster|node|resource|stonith)", "drbdadm [a-z]+",
               "(podman|docker) (exec|logs|restart)", "(nc|ping|ssh) [A-Z]{2,}", "openssl [a-z]+_[a-z]+")
COMMAND = re.compile(rf"(`|(?<=[ (])(?:[a-z][\w-]+ --?[a-zA-Z][\w-]*|{'|'.join(SUBCOMMANDS)}))")
PLACEHOLDER = re.compile(r"(?<![\w{$])(NODE|HOST|FILE|DISK|DEVICE|RESOURCE|SERVER|UNIT|PORT|PATH|NAME|USER|VALUE|OTHER)\b")

# In the catalog's advice, a program of any of its commands is taken for a command. These are also daemons or words, so they need an option.
NOUNS = {"booth", "cat", "corosync", "curl", "docker", "find", "free", "haproxy", "hostname", "ip", "iptables", "keepalived", "last", "nginx", "pacemakerd",
         "podman", "sbd", "targetcli", "which"}
OTHER_TOOLS = {"crm", "hdbnsutil", "pcs", "ssh"}

WORD_LIMITS = {"doc/guide.md": 1800, "doc/setup.md": 2000}  # as `wc -w` counts them, with the examples
USER_PAGES = ("README.md", "doc/*.md", "doc/*.[157]")
# Builds before 1.0 have no other name.
NAME_COMMITS = ("doc/upgrade.md",)
COMMIT = re.compile(r"\b(?=\d*[a-f])(?=[a-f]*\d)[\da-f]{7,40}\b")

# Other programs' messages, and released values.
KEPT = {
    ("src/diagnosis/causes/relevance.c", "A processor failed"),  # corosync
    ("src/history/timeline/log_nodes.c", "A processor failed"),  # corosync
    ("src/actions/jobs/recover_cluster.c", "switched off: {other}"),  # typed to confirm
    ("src/history/recording/cib.h", "not known"),  # stored in recordings
    ("src/report/tables/words.c", "NOT KNOWN"),  # a status in CSV
    ("src/diagnosis/rules/vip_holders.c", ": haproxy -c: "),  # evidence
    ("src/model/applications/hana.c", "(hdbnsutil -sr_enable or -sr_register)"),  # what was never done
}

OPENING_COMMENT = re.compile(r"(?:/\* (?:SPDX|Copyright).*\n)+\n/\* \S")

LITERAL = r'"(?:\\.|[^"\\\n])*"'
C_TOKEN = re.compile(rf"/\*.*?\*/|'(?:\\.|[^'\\])+'|(?P<text>{LITERAL}(?:[\s\\]*{LITERAL})*)", re.DOTALL)


def source_literals(source):
    """Adjacent literals are one."""
    for token in C_TOKEN.finditer(source):
        text = "".join(literal[1:-1] for literal in re.findall(LITERAL, token["text"] or ""))
        if text:
            yield source.count("\n", 0, token.start()) + 1, text.replace("\\n", " ")


def source_texts(source):
    """A single word may be a key."""
    return ((number, text) for number, text in source_literals(source) if " " in text)


def catalog_texts(source):
    return ((number, line) for number, line in enumerate(source.splitlines(), 1) if line.startswith(("means:", "advice:")))


def page_texts(source):
    return ((number, re.sub("`[^`]*`", "", line).replace("\\-", "-")) for number, line in enumerate(source.splitlines(), 1))


def catalog_advice(source):
    return ((number, line) for number, line in catalog_texts(source) if line.startswith("advice:"))


def catalog_command():
    """Matches a command in an advice, also that of an unknown program. A manual page, such as sbd(8), is none."""
    commands = "".join(path.read_text(encoding="utf-8") for path in TOP.glob("messages/*.messages"))
    tools = {*re.findall(r"^(?:look|run): ([\w-]+)", commands, re.M), *OTHER_TOOLS} - NOUNS
    return re.compile(rf"(`|(?<![\w/.-])(?:(?:{'|'.join(sorted(tools))})(?![\w(/.-])|(?!(?:that|the|with) -\w)[a-z][\w-]+ --?[a-zA-Z][\w-]*|"
                      rf"{'|'.join(SUBCOMMANDS)}|run (?!(?:the|it|them|only|on|Pacemaker)\b|\"show )\S+))")


def findings():
    prose = (("src/**/*.[ch]", source_texts), ("messages/*.messages", catalog_texts), ("*.md", page_texts), ("doc/*.md", page_texts),
             ("doc/formats/*.md", page_texts), ("doc/*.[157]", page_texts), ("examples/*.conf", page_texts))
    steps = [(pattern, source_texts) for pattern in STEP_SOURCES]
    advice = [("messages/*.messages", catalog_advice)]
    fixes = [("src/diagnosis/review/*.c", source_literals)]
    for wrong, sources, fault in ((PATTERN, prose, "is retired"), (COMMAND, steps, "belongs in a step's command"),
                                  (catalog_command(), advice, "belongs in a look, change or run"), (PLACEHOLDER, steps + advice + fixes, "is a placeholder")):
        for pattern, texts in sources:
            paths = sorted(TOP.glob(pattern))
            assert paths, f"no file matches {pattern}"
            for path in paths:
                for number, text in texts(path.read_text(encoding="utf-8")):
                    if match := wrong.search(text):
                        yield str(path.relative_to(TOP)), number, f'"{match[1]}" {fault}', text


def exempt_files():
    return set((TOP / ".ci/lint-exempt").read_text(encoding="utf-8").splitlines())


def files_without_comment():
    exempt = exempt_files()
    for path in sorted(TOP.glob("src/**/*.c")):
        name = str(path.relative_to(TOP))
        if name not in exempt and not OPENING_COMMENT.match(path.read_text(encoding="utf-8")):
            yield name


def private_names():
    """The files of the first release keep their names, and so does the code that uses those."""
    exempt = exempt_files()
    exempt |= {path[:-1] + "h" for path in exempt if path.endswith(".c")}
    names = {str(path.relative_to(TOP)): set(re.findall(r"\w+", C_TOKEN.sub(" ", path.read_text(encoding="utf-8")))) for path in TOP.glob("src/**/*.[ch]")}
    kept = KEPT_NAMES.union(*(names[path] for path in exempt & names.keys()))
    for path in sorted(names.keys() - exempt):
        yield from ((path, name) for name in (path, *sorted(names[path] - kept)) if PRIVATE_NAME.search(name))


def page_faults():
    for name, limit in WORD_LIMITS.items():
        if (count := len((TOP / name).read_text(encoding="utf-8").split())) > limit:
            yield f"{name} has {count} words, and its limit is {limit}: move details to the reference"
    for path in sorted(path for pattern in USER_PAGES for path in TOP.glob(pattern)):
        name = str(path.relative_to(TOP))
        if name not in NAME_COMMITS and (match := COMMIT.search(path.read_text(encoding="utf-8"))):
            yield f"{name} names the commit {match[0]}: name a release, or link to doc/upgrade.md"


def main():
    unused, failed = set(KEPT), False
    for fault in page_faults():
        print(f"FAIL: {fault}")
        failed = True
    for path in files_without_comment():
        print(f"FAIL: {path} does not open with a comment that says what it does (CONTRIBUTING.md)")
        failed = True
    for path, name in private_names():
        print(f"FAIL: {path}: {name} has a private word (doc/dev/words.md)")
        failed = True
    for path, number, fault, text in findings():
        kept = {(file, part) for file, part in KEPT if file == path and part in text}
        unused -= kept
        if not kept:
            print(f'FAIL: {path}:{number}: {fault} (doc/dev/words.md): {text.strip()[:100]}')
            failed = True
    for path, part in sorted(unused):
        print(f'FAIL: {path} no longer has "{part}": remove it from KEPT')
    return failed or bool(unused)


if __name__ == "__main__":
    sys.exit(main())
