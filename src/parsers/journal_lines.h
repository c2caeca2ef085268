/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Selects a program's lines from the output of journalctl, whose own option for that would put the
 * program's name into the process list (base/hidden_args.h). Pure. */

#pragma once

struct bytes;

/* Removes the lines of other programs from `text`, which is in one of the short-iso formats. Of a
 * message with several lines, it keeps only the first. */
void journal_lines_keep(struct bytes *text, const char *identifier);
