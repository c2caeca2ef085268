/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Feeds the errors that the servers of a TCP backend log into its count of failed requests. */

#pragma once

#include "diagnosis/changes/history.h"

/* Adds them to the increase of a backend's new reading, which took `more->ms`. */
void server_logs_count(const struct history *history, const struct cluster *cluster,
		       const struct served_proxy *backend, struct request_increase *more);
