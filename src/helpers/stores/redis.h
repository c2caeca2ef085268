/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The part of redis_asker that follows the login. */

#pragma once

#include "helpers/stores/asker.h"

/* Sends INFO on the poll's open link. STORE_NEEDS_LOGIN: the server wants a password. */
enum store_access redis_query(struct store_poll *poll);
