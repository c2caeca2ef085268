/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A site whose hosts report their daemons. The nodes n1 and n2 have 10.0.0.1 and 10.0.0.2. */

#pragma once

#include "model/inventory/links.h"
#include "support/builder.h"

/* Reports are written with spaces for tabs. */
#define SITE_DAEMON(lines, socket) "daemon d running\n" lines "socket " socket " any\n"
#define SITE_UNIT(name, socket)    SITE_DAEMON("unit " name " none\n", socket)
#define SITE_DOWN(name, setup)     "daemon d failed\nunit " name " none\nsetup " setup "\n"

/* Adds a backend of one or two servers. An address that begins with '!' is DOWN. */
struct hap_row *site_backend(struct builder *b, const char *name, const char *first,
			     const char *second);

/* Adds a primitive. `node` NULL: it is stopped. */
struct pcmk_resource *site_resource(struct builder *b, struct pcmk_resource *parent, const char *id,
				    const char *agent, const char *node);

/* Ends the builder. A host without lines is silent, and `known` may be NULL. */
struct snapshot *site_snapshot(struct builder *b, const char *n1, const char *n2,
			       const struct inventory *known);
struct cluster *site_join(struct builder *b, const char *n1, const char *n2,
			  const struct inventory *known);

/* Updates an inventory `after_s` after BUILDER_NOW_MS, by way of its text. Takes the cluster. */
void site_learn(struct inventory *known, struct cluster *cluster, int64_t after_s,
		struct arena *arena);
