/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Knows the names of meta attributes, and reads cluster options by their current names. Pacemaker 3.0.2 renamed some. It still reads the earlier names, but if both are
 * set, only the new one counts; before 3.0.2 only the earlier ones do. Source: lib/common/options.c of Pacemaker 3.0.2. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct cib;
struct cluster;

/* A crm_feature_set as a number that grows with it. CIB_FEATURES(3, 19, 0) came with Pacemaker 2.1.7. */
#define CIB_FEATURES(major, minor, patch) ((major)*1000000 + (minor)*1000 + (patch))

/* Converts "3.19.0" to that number; 0 if it is invalid. NULL is fine. */
int32_t cib_features(const char *feature_set);

/* The earlier name of an option ("stonith-enabled" of "fencing-enabled"), or NULL. */
const char *cib_option_earlier(const char *name);

/* Whether a Pacemaker with these features may read the new names; 0, which is not known, may. */
static inline bool cib_options_are_renamed(int32_t features)
{
	return features == 0 || features >= CIB_FEATURES(3, 20, 5);
}

/* The value that an option has in a CIB, as by cib_value(). NULL is fine. */
const char *cib_option_value(const struct cib *cib, const char *name);

/* The name by which a cluster's Pacemaker reads the option, for commands that set it. */
const char *cib_option_name(const struct cluster *cluster, const char *name);

/* The meta attributes that Pacemaker reads from a resource. Ends with NULL. */
extern const char *const cib_option_metas[];

bool cib_option_is_meta(const char *name);

/* If Pacemaker would ignore this value, returns what it expects instead ("true or false"); else NULL. */
const char *cib_option_check_meta(const char *name, const char *value);
