/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names of a database's roles, conditions and access states. */

#include "model/datastores/datastore_words.h"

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
	switch (access) {
	case DATASTORE_CHECKED: return "checked";
	case DATASTORE_PARTLY_CHECKED: return "partly checked: limited access";
	case DATASTORE_NEEDS_LOGIN: return "not checked: database-login is off";
	case DATASTORE_NO_CREDENTIALS: return "not checked: no credentials found";
	case DATASTORE_LOGIN_DENIED: return "not checked: login denied";
	case DATASTORE_NEEDS_ROOT: return "not checked: needs sudo";
	case DATASTORE_UNSUPPORTED: return "not checked: unsupported setup";
	case DATASTORE_NO_RESPONSE: return "not checked: no response";
	case DATASTORE_NOT_ASKED:
	case DATASTORE_ACCESS_COUNT: break;
	}
	return "not checked yet";
}
