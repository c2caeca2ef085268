/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the overriding settings, and the values with which they take effect. */

#include "model/override.h"

#include "base/same.h"
#include "base/text.h"
#include "model/pacemaker.h"

#define SET_IF_TRUE  "standby|maintenance|maintenance-mode|stop-all-resources"
#define SET_IF_FALSE "is-managed|stonith-enabled|fencing-enabled"
#define TARGET_ROLE  "target-role"

bool override_is_setting(const char *name)
{
	return text_is_choice(SET_IF_TRUE "|" SET_IF_FALSE "|" TARGET_ROLE, name);
}

bool override_is_set(const char *name, const char *value)
{
	const enum pcmk_role role = value_role(value);
	if (same_text(name, TARGET_ROLE))
		return role == PCMK_ROLE_STOPPED || role == PCMK_ROLE_UNPROMOTED;
	return value != NULL &&
	       text_is_choice(value_true(value) ? SET_IF_TRUE : SET_IF_FALSE, name);
}
