/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The data of one machine in a cluster, from its files and tools: settings that should be the same on all nodes, and
 * facts that the status of the cluster does not contain. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "parsers/haproxy_model.h"

struct arena;

enum machine_text {
	MACHINE_HAPROXY = 0, /* haproxy.cfg */
	MACHINE_PACKAGES, /* output of dpkg-query --show, dpkg -l or rpm -qa, or from crm report */
	MACHINE_UNITS, /* output of systemctl list-unit-files */
	MACHINE_KERNEL, /* ip_nonlocal_bind, alone or in the output of sysctl -a */
	MACHINE_SBD, /* /etc/sysconfig/sbd */
	MACHINE_CERTIFICATES, /* HAProxy's answers to "show ssl cert FILE", one after the other */
	MACHINE_AGENTS, /* tags <parameter …> of resource agents after their paths, as from grep */
	MACHINE_TEXT_COUNT
};

/* The packages that should have the same version on all nodes of a cluster. */
#define MACHINE_PACKAGE_NAMES 9
extern const char *const machine_packages[MACHINE_PACKAGE_NAMES];

struct machine_package {
	const char *name;
	const char *version;
};

struct machine_agent {
	const char *name; /* "heartbeat:IPaddr2" */
	const char *parameters; /* each between blanks, required ones after "*": " *ip nic " */
};

struct machine_certificate {
	const char *file;
	const char *user; /* "holter serve"; NULL: HAProxy */
	const char *subject; /* "/CN=shop.example.com", or NULL */
	const char *fingerprint; /* or NULL */
	int64_t from_ms;
	int64_t until_ms;
};

struct machine {
	const char *name; /* NULL: not known */
	bool has[MACHINE_TEXT_COUNT]; /* whether it was read */
	const struct haproxy_model *haproxy;
	const struct machine_package *packages; /* those of machine_packages that it has */
	size_t package_count;
	const char *const *units; /* services that start at boot, without ".service" */
	size_t unit_count;
	int8_t binds_foreign; /* programs can listen on an address that it does not have */
	int64_t sbd_watchdog_ms; /* -1: not set */
	bool sbd_disk;
	const struct machine_certificate *certificates; /* in use */
	size_t certificate_count;
	const struct machine_agent *agents; /* with known parameters */
	size_t agent_count;
};

/* Nothing is known about the machine yet. */
void machine_init(struct machine *machine, const char *name);

/* Reads a text of this kind. Skips unknown parts. */
void machine_read(struct machine *machine, enum machine_text what, const char *text, size_t len,
		  struct arena *arena);
