/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How a fact is known, from weakest to strongest. */

#pragma once

enum basis {
	BASIS_UNKNOWN = 0,
	BASIS_INFERRED, /* from a name or a port: it may add caution, and never allows an action */
	BASIS_OBSERVED,
	BASIS_DECLARED, /* in holter.conf */
};
