/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The command language of a site's runbooks. holter only shows commands in it: it always runs Pacemaker's own tools. */

#pragma once

enum dialect {
	DIALECT_PACEMAKER = 0,
	DIALECT_PCS,
	DIALECT_PCS_0_10, /* as in RHEL 8; it is also named "pcs" */
	DIALECT_CRM,
	DIALECT_AUTO, /* only in options: that of the nodes */
};

/* As in --dialect: "pcs". */
const char *dialect_name(enum dialect dialect);

/* Any other name, or NULL, is DIALECT_AUTO. */
enum dialect dialect_parse(const char *name);
