/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#pragma once

#include <stddef.h>

#include "base/text.h"
#include "model/cib.h"
#include "model/corosync.h"
#include "model/snapshot.h"

/* The name that a section of corosync or of the CIB gives its cluster, borrowed. NULL for any other section, and for NULL. */
static inline const char *collector_cluster_name(const struct section *section)
{
	const char *name = NULL;
	if (section != NULL && section->kind == SECTION_COROSYNC)
		name = section->data.corosync->cluster_name;
	else if (section != NULL && section->kind == SECTION_CIB)
		name = cib_value(&section->data.cib->properties, "cluster-name");
	return text_if_empty(name, NULL);
}
