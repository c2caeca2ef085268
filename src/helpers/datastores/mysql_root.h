/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* MySQL counts a login without a password toward FAILED_LOGIN_ATTEMPTS, however it ends, and does
 * not reveal an account's method beforehand. So only its process and files can show what is safe. */

#pragma once

#include <stdbool.h>

struct arena;
struct datastore_target;

/* Whether the server has loaded auth_socket, as on Ubuntu, and shows no sign of a lockout policy. */
bool mysql_root_may_use_socket(const struct datastore_target *target, struct arena *arena);

/* Whether an account locks after failed logins, or that cannot be ruled out. */
bool mysql_root_may_lock_out(const struct datastore_target *target, struct arena *arena);
