/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/dead_hosts.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/mem.h"

struct dead_host {
	struct dead_host *next;
	char *name;
	char *reason;
	int64_t expires_ms; /* monotonic */
};

static struct dead_host *dead_hosts;

/* Returns the pointer to the host's entry, or the NULL that ends the list. */
static struct dead_host **dead_hosts_find(const char *host)
{
	struct dead_host **at = &dead_hosts;
	while (*at != NULL && strcmp((*at)->name, host) != 0)
		at = &(*at)->next;
	return at;
}

void dead_hosts_remove(const char *host)
{
	struct dead_host **at = dead_hosts_find(host);
	struct dead_host *dead = *at;
	if (dead == NULL)
		return;
	*at = dead->next;
	free(dead->name);
	free(dead->reason);
	free(dead);
}

void dead_hosts_add(const char *host, const char *reason)
{
	struct dead_host *dead = xcalloc(1, sizeof(*dead));
	dead->name = xstrdup(host);
	dead->reason = xstrdup(reason);
	dead->expires_ms = clock_mono_ms() + DEAD_HOSTS_MS;
	dead_hosts_remove(host);
	dead->next = dead_hosts;
	dead_hosts = dead;
}

const char *dead_hosts_reason(const char *host)
{
	const struct dead_host *dead = *dead_hosts_find(host);
	return dead != NULL && clock_mono_ms() < dead->expires_ms ? dead->reason : NULL;
}
