/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the name of a parameter, an option or a variable says about its value. Only for base/secret.c. */

#pragma once

#include <stddef.h>

/* The stronger a name, the less syntax it takes to believe it. */
enum secret_name {
	SECRET_NAME_OPEN, /* "ip", "bypass" */
	SECRET_NAME_SOURCE, /* where a secret is kept, or how it is used: "passwd_script", "keyfile", "auth_url" */
	SECRET_NAME_WEAK, /* also a common word or a resource's name: "key", "auth", "login" */
	SECRET_NAME_TOKEN, /* also a term in messages: "token", "cookie", "client_secret" */
	SECRET_NAME_PASSWORD, /* "passwd", "DBPASS", "rootpw", "api_key" */
};

/* Ignores case, and the difference between "a_b", "a-b", "a.b" and "aB". */
enum secret_name secret_name_judge(const char *name, size_t len);
