/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reminds a host of what it had, so that it reports on that even if it is down. The host looks at
 * each again: nothing is restarted on memory alone. */

#pragma once

#include "model/inventory/inventory.h"

/* Appends arguments for its network report (helpers/network_answer.h). */
void inventory_recall_host(const struct inventory *inventory, const char *host, struct bytes *out);

/* Appends words to a query about a port (model/units/service_wire.h). NULL appends none. */
void inventory_recall_listener(const struct inventory_item *listener, struct bytes *out);
