/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The servers that the node reader asks, one row each: X(driver, members of struct datastore_kind). */

#pragma once

#define DATASTORE_KINDS(X) \
	X(rabbitmq_driver, .profile = "RabbitMQ", .programs = "beam|beam.smp", \
	  .required = "rabbit", .peer_ports = "15671|15672|15691|15692|25672") \
	X(mysql_driver, .profile = "MySQL", .programs = "mariadbd|mysqld", \
	  .peer_ports = "4444|4567|4568") \
	X(postgresql_driver, .profile = "PostgreSQL", .programs = "postgres|postmaster") \
	X(redis_driver, .profile = "Redis", .programs = "keydb-server|redis-server|valkey-server", \
	  .excluded = "--sentinel|[sentinel]")
