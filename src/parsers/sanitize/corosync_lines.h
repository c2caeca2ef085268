/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prepares a copy of corosync.conf for `corosync -t`. Pure. */

#pragma once

/* Turns the lines that set one of the keys "a|b|c", in any section, into comments. The other lines
 * keep their numbers. */
void corosync_lines_comment_out(char *text, const char *keys);
