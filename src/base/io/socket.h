/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A local SOCKET request with `is_probe` is a dialog: it has no payload, and its `data` callback gets
 * an empty piece as soon as it is connected. */

#pragma once

#include <stddef.h>

struct io_job;

/* Sends a few bytes on any local SOCKET request, which must fit the socket's buffer. A broken connection shows when reading. */
void socket_reply(struct io_job *job, const char *data, size_t len);
