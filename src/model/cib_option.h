/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Knows Pacemaker's cluster options, meta attributes and operation attributes, with their types and defaults. Reads cluster options by
 * their current names. Pacemaker 3.0.2 renamed some. It still reads the earlier names, but if both are
 * set, only the new one counts; before 3.0.2 only the earlier ones do. Source: lib/common/options.c of Pacemaker 3.0.2. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct arena;
struct cib;
struct cluster;
struct error;

/* A crm_feature_set as a number that grows with it. CIB_FEATURES(3, 19, 0) came with Pacemaker 2.1.7. */
#define CIB_FEATURES(major, minor, patch) ((major)*1000000 + (minor)*1000 + (patch))

/* Converts "3.19.0" to that number; 0 if it is invalid. NULL is fine. */
int32_t cib_features(const char *feature_set);

/* The earlier name of an option ("stonith-enabled" of "fencing-enabled"), or NULL. */
const char *cib_option_earlier(const char *name);

/* The current name of an option that may be given by its earlier one. */
const char *cib_option_current(const char *name);

/* Whether a Pacemaker with these features may read the new names; 0, which is not known, may. */
static inline bool cib_options_are_renamed(int32_t features)
{
	return features == 0 || features >= CIB_FEATURES(3, 20, 5);
}

/* The value that an option has in a CIB, as by cib_value(). NULL is fine. */
const char *cib_option_value(const struct cib *cib, const char *name);

/* The name by which the Pacemaker of a CIB reads the option of this current name. */
const char *cib_option_name_in(const struct cib *cib, const char *name);

/* The name by which a cluster's Pacemaker reads the option, for commands that set it. */
const char *cib_option_name(const struct cluster *cluster, const char *name);

/* The meta attributes that Pacemaker reads from a resource. Ends with NULL. */
extern const char *const cib_option_metas[];

bool cib_option_is_meta(const char *name);

enum cib_option_scope { CIB_OPTION_PROPERTY, CIB_OPTION_META, CIB_OPTION_OPERATION };

enum cib_option_type {
	CIB_OPTION_TEXT,
	CIB_OPTION_BOOLEAN,
	CIB_OPTION_INTEGER,
	CIB_OPTION_COUNT, /* not negative */
	CIB_OPTION_SCORE,
	CIB_OPTION_DURATION,
	CIB_OPTION_SIGNED_DURATION,
	CIB_OPTION_PERCENTAGE,
	CIB_OPTION_CHOICE,
};

struct cib_option {
	const char *name; /* the current one */
	enum cib_option_type type;
	const char *
		fallback; /* the default; NULL: none, or it depends on the resource or on how Pacemaker was built */
	const char *choices; /* CHOICE: "stop|freeze" */
	const char *old_choices; /* deprecated ones that are still read, or NULL */
	int32_t since; /* the first feature set that has it in this form */
	int32_t until; /* the first that does not; 0: none */
	bool generated; /* Pacemaker sets it */
};

/* The next option that a Pacemaker with these features (0: unknown) reads, after `at` (NULL: the first); NULL at the end. */
const struct cib_option *cib_option_next(enum cib_option_scope scope, int32_t features,
					 const struct cib_option *at);

/* The option of a current or earlier name, or NULL. */
const struct cib_option *cib_option_find(enum cib_option_scope scope, int32_t features,
					 const char *name);

/* The names of those options, earlier ones included, ending with NULL. */
const char *const *cib_option_names(enum cib_option_scope scope, int32_t features,
				    struct arena *arena);

/* What Pacemaker expects instead of this value: "true or false"; NULL if it is valid. */
const char *cib_option_expected(const struct cib_option *option, const char *value,
				struct arena *arena);

/* False with `err`, which calls the option `name`, if Pacemaker would ignore or misread the value. */
bool cib_option_check(const struct cib_option *option, const char *name, const char *value,
		      struct error *err);
