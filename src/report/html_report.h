/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The HTML report. html_report (list.h) writes it as one file. For a browser it is several pages: with several clusters, the
 * first page has a tile for each, which links to the cluster's own page. */

#pragma once

#include <stddef.h>
#include <stdio.h>

#include "base/error.h"
#include "model/world.h"

/* The path of a cluster's page, relative to the first page, is this and its name. */
#define HTML_CLUSTER_PATH "cluster/"

/* Writes the first page, or that of a cluster. Returns false with `err` if writing fails. */
bool html_first_page(const struct world *world, FILE *out, struct error *err);

/* The first page for a part of the clusters: those with these labels, "site:berlin". */
bool html_selected_page(const struct world *world, const char *labels, FILE *out,
			struct error *err);
bool html_cluster_page(const struct world *world, size_t index, FILE *out, struct error *err);

/* The details of one service, for those that a large cluster's page has no room for. */
bool html_service_page(const struct world *world, size_t index, const char *service, FILE *out,
		       struct error *err);
