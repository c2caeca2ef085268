/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/stores/store_words.h"

#define X(id, word) word,
static const char *const accesses[] = { STORE_ACCESSES(X) };
static const char *const roles[] = { STORE_ROLES(X) };
static const char *const conditions[] = { STORE_CONDITIONS(X) };
#undef X

const char *store_words_access(enum store_access access)
{
	return accesses[access];
}

const char *store_words_role(enum store_role role)
{
	return roles[role];
}

const char *store_words_condition(enum store_condition_kind kind)
{
	return conditions[kind];
}

const char *store_words_coverage(enum store_access access)
{
	switch (access) {
	case STORE_CHECKED: return "checked";
	case STORE_PARTLY_CHECKED: return "partly checked: limited access";
	case STORE_NEEDS_LOGIN: return "not checked: database-login is off";
	case STORE_NO_CREDENTIALS: return "not checked: no credentials found";
	case STORE_LOGIN_DENIED: return "not checked: login denied";
	case STORE_NEEDS_ROOT: return "not checked: needs sudo";
	case STORE_UNSUPPORTED: return "not checked: unsupported setup";
	case STORE_NO_RESPONSE: return "not checked: no response";
	case STORE_NOT_ASKED:
	case STORE_ACCESS_COUNT: break;
	}
	return "not checked yet";
}
