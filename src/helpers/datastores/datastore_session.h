/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a session with a server in a child process, so that root never parses a response. */

#pragma once

#include "helpers/datastores/driver.h"

/* The caller can have no descriptor from this number on. */
#define DATASTORE_SESSION_FD_LIMIT 16

struct datastore_session {
	int (*talk)(struct datastore_poll *poll, const void *argument);
	const void *argument;
	int failure; /* the result if the child fails */
	/* So many bytes of the poll's memory are copied back. Root cannot trust them afterward, so
	 * it must use none as a pointer, index or string. */
	size_t memory_size;
	const struct login_client *client; /* one that `talk` uses, or NULL */
};

/* Calls `talk` on the poll's open link, and returns its result. Its findings and `access` replace
 * those in the report. The link is closed afterward. */
int datastore_session_run(struct datastore_poll *poll, struct datastore_session session);
