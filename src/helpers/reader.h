/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The helpers that read a node. The node package has each as a program of its own, which contains
 * no other: a sudo rule for one cannot reach the rest. holter-reader has them all. */

#pragma once

/* The exit status for a helper that is absent or lacks its libraries, as from a shell. */
#define READER_EXIT_UNAVAILABLE 127

/* Makes a function main(), unless the program has another: holter-reader links the same objects. */
#define READER_DEFAULT_MAIN(function) int main(int, char **) __attribute__((weak, alias(#function)))

int holter_channel_main(int argc, char **argv);
int holter_corosync_watch_main(int argc, char **argv);
int holter_haproxy_ask_main(int argc, char **argv);
int holter_service_ask_main(int argc, char **argv);

/* A helper's first call. From then on, the process list shows only `name`, which must be no longer
 * than the helper's own (base/hidden_args.h), and the process holds no directory. Replaces the
 * arguments of main() with a joined copy. */
void reader_begin(const char *name, int *argc, char ***argv);

/* Replaces this process with the helper named argv[0]: in holter-reader from its own image, and
 * otherwise from this program's directory. Returns on failure. */
void reader_exec(char *const *argv);
