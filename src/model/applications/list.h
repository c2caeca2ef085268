/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All kinds of applications: X(symbol of the descriptor). */

#pragma once

#define APPLICATION_KINDS(X) \
	X(hana_application) \
	X(pgsql_application) \
	X(paf_application) \
	X(drbd_application) \
	X(galera_application) \
	X(mysql_application) \
	X(mariadb_application) \
	X(rabbitmq_application) \
	X(redis_application) \
	X(db2_application) \
	X(etcd_application) \
	X(ping_application)

struct application_kind;

/* Applications that the configuration describes: with a primary, and with equal members. */
extern const struct application_kind described_application;
extern const struct application_kind described_members;

#define X(symbol) extern const struct application_kind symbol;
APPLICATION_KINDS(X)
#undef X
