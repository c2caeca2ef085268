/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts between the names and values of command dialects, such as pcs and crmsh. */

#include "config/dialect.h"

#include "base/same.h"

static const char *const names[] = {
	[DIALECT_PACEMAKER] = "pacemaker", [DIALECT_PCS] = "pcs",
	[DIALECT_PCS_0_10] = "pcs",        [DIALECT_CRM] = "crm",
	[DIALECT_AUTO] = "auto",
};

const char *dialect_name(enum dialect dialect)
{
	return names[dialect];
}

enum dialect dialect_parse(const char *name)
{
	enum dialect dialect = DIALECT_PACEMAKER;
	while (dialect < DIALECT_AUTO && !same_text(names[dialect], name))
		dialect++;
	return dialect;
}
