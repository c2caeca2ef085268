/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Has the installed HAProxy, keepalived or corosync judge an untrusted file. It runs isolated, on
 * bytes that differ from the file's only where they refer to its host. */

#pragma once

#include <stdbool.h>

#include "base/error.h"

struct bytes;
struct conf_messages;
struct simulator;

/* Adds the messages of `all->daemon`. False with `err` if it gave no verdict. */
bool review_daemon_judge(struct simulator *simulator, const struct bytes *file,
			 struct conf_messages *all, struct error *err);

/* Sets `all->version`, and whether its release series differs from that of a package's version,
 * such as "1:2.2.7-1". */
void review_daemon_compare_version(struct simulator *simulator, const char *package,
				   struct conf_messages *all);
