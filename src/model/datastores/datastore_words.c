/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names of a database's roles, conditions and access states. */

#include "model/datastores/datastore_words.h"

#include "base/attr.h"

#define X(id, word) word,
static const char *const accesses[] = { DATASTORE_ACCESSES(X) };
static const char *const roles[] = { DATASTORE_ROLES(X) };
static const char *const conditions[] = { DATASTORE_CONDITIONS(X) };
#undef X

const char *datastore_words_access(enum datastore_access access)
{
	return accesses[access];
}

const char *datastore_words_role(enum datastore_role role)
{
	return roles[role];
}

const char *datastore_words_condition(enum datastore_condition_kind kind)
{
	return conditions[kind];
}

const char *datastore_words_coverage(enum datastore_access access)
{
	static const char *const texts[] = {
		[DATASTORE_NOT_ASKED] = "not checked yet",
		[DATASTORE_CHECKED] = "checked",
		[DATASTORE_PARTLY_CHECKED] = "partly checked: limited access",
		[DATASTORE_NEEDS_LOGIN] = "not checked: database-login is off",
		[DATASTORE_NO_CREDENTIALS] = "not checked: no credentials found",
		[DATASTORE_LOGIN_DENIED] = "not checked: login denied",
		[DATASTORE_NEEDS_ROOT] = "not checked: needs sudo",
		[DATASTORE_UNSUPPORTED] = "not checked: unsupported setup",
		[DATASTORE_NO_RESPONSE] = "not checked: no response",
	};
	_Static_assert(ARRAY_SIZE(texts) == DATASTORE_ACCESS_COUNT, "each access has a text");
	return texts[access];
}
