/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The wall's words for the impact of some problems. */

#pragma once

#include "console/wall/impact_letters.h"

static inline struct impact_letters letters_of(const struct problems *problems)
{
	return impact_letters_choose(&problems->impact, problems->arena);
}
