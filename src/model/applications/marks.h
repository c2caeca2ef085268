/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes an application by its node attributes, for a status that does not name its agent. */

#pragma once

#include "model/pacemaker.h"

struct application_kind;

/* The kind of a clone's resource, or NULL if the attributes do not show it. */
const struct application_kind *marks_find_kind(const struct pacemaker *status,
					       const struct pcmk_resource *resource);

/* Whether a status has SAP HANA's attributes, but no resources. */
bool marks_show_only_hana(const struct pacemaker *status);
