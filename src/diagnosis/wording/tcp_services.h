/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The services that HAProxy relays in TCP mode. Their sessions can last for hours, and HAProxy
 * cannot see a request fail within one. */

#pragma once

#include "model/cluster.h"
#include "model/statement.h"

/* Those with a counter above 0, such as HAP_SCUR, each once and by its shared name. */
struct names tcp_services_find(const struct cluster *cluster, enum hap_number counter,
			       struct arena *arena);

/* What follows a count of failed requests: ", not counting errors in sessions of imap and smtp".
 * "" without services. */
const char *tcp_services_caveat(struct names services, struct arena *arena);
