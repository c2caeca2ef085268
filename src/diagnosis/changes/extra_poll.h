/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What makes a single reading poll again: signs of a fault that some more seconds would
 * confirm or clear. None of them is a problem yet. */

#pragma once

#include <stdbool.h>

struct cluster;
struct history;
struct served_proxy;

/* Whether an HAProxy is in use of which only the totals since its start are known. */
bool extra_poll_lacks_counts(const struct history *history, const struct cluster *cluster);

/* Whether a backend's TCP sessions have only ended without a byte, as both those of a hung server
 * and a pool's spare connections do. Until bytes go out, holter cannot tell which. */
bool extra_poll_for_silence(const struct served_proxy *backend);

/* Whether a backend's requests are waiting or failing, and it is too early to judge them. */
bool extra_poll_for_requests(const struct served_proxy *backend);

/* The same for any backend; or a server stands out, or its accept queue is full. */
bool extra_poll_for_traffic(const struct history *history, const struct cluster *cluster);

/* Whether a host is still examining a database. */
bool extra_poll_for_datastores(const struct cluster *cluster);
