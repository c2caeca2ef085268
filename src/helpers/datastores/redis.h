/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The part of redis_driver that follows the login. */

#pragma once

#include "helpers/datastores/driver.h"

/* Sends INFO on the poll's open link. DATASTORE_NEEDS_LOGIN: the server wants a password. */
enum datastore_access redis_query(struct datastore_poll *poll);
