/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Learns durations from Pacemaker's log. The CIB has only the last operation of a resource on a node, so the stop after a demotion
 * erases its duration, and a restart of the node erases all. But each node logs each change of the CIB, whichever node it is about. */

#pragma once

struct durations;

/* Selects the lines that logged_learn() uses, as an extended regular expression. */
#define LOGGED_LINES "_last_0.]:|eligible to fence|Operation .* targeting "

/* Cuts `text`. Fencings count only if none is known yet, since one from a recording would count twice. */
void logged_learn(struct durations *durations, char *text);
