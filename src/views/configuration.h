/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws the lines of a configuration, for its view and for the page of a resource. */

#pragma once

#include "diagnosis/listing/listing.h"
#include "model/cluster.h"
#include "ui/page.h"

/* Adds a line that is no heading. */
void view_configuration_add(struct page *page, const struct cluster *cluster,
			    const struct listing_line *line);
