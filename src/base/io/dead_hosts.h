/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The hosts to which an ssh connection has just timed out. The list belongs to the process, because
 * a command such as `review` or `fix` runs several loops in turn, and should wait only once. */

#pragma once

/* An entry expires after this time unless it is added again. */
#define DEAD_HOSTS_MS 30000

/* Copies both strings. */
void dead_hosts_add(const char *host, const char *reason);
void dead_hosts_remove(const char *host);

/* Why the host is listed, valid until the list changes; NULL if it is not. */
const char *dead_hosts_reason(const char *host);
