/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The commands that make HAProxy list its clients, and the limit for their output. */

#pragma once

#include <stddef.h>

#define CLIENTS_WIRE_SESSIONS "show sess"
#define CLIENTS_WIRE_TABLE    "show table " /* and a name */

/* In bytes. Whoever reads the socket hangs up after that, which also ends HAProxy's dump. */
#define CLIENTS_WIRE_MAX ((size_t)1 << 20)
