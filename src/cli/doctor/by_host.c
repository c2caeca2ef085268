/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gives `holter doctor` separate settings for each host, so that each is tested on its own. */

#include "cli/doctor/by_host.h"

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"

static void by_host_add_login(struct vec *logins, const char *login)
{
	VEC_FOREACH (const char *const, known, logins) {
		if (same_or_none(*known, login))
			return;
	}
	VEC_PUSH(logins, const char *, login);
}

static bool by_host_is_on(const struct source *source, const char *login)
{
	if (login == NULL)
		return source->kind != SOURCE_OFF && source->host_count == 0;
	return text_is_among(source->hosts, source->host_count, login);
}

static void by_host_add_source(struct vec *logins, const struct source *source)
{
	if (by_host_is_on(source, NULL))
		by_host_add_login(logins, NULL);
	for (size_t i = 0; i < source->host_count; i++)
		by_host_add_login(logins, source->hosts[i]);
}

struct vec by_host_logins(const struct cluster_settings *cluster)
{
	struct vec logins = { 0 };
	by_host_add_source(&logins, &cluster->pacemaker);
	by_host_add_source(&logins, &cluster->corosync);
	for (size_t i = 0; i < cluster->haproxy_count; i++)
		by_host_add_source(&logins, &cluster->haproxy[i]);
	for (size_t i = 0; i < cluster->host_count; i++)
		by_host_add_login(&logins, cluster->hosts[i]);
	if (logins.count == 0)
		by_host_add_login(&logins, NULL);
	return logins;
}

static struct source by_host_source(struct source source, const char *const *login)
{
	if (!by_host_is_on(&source, *login))
		return (struct source){
			.kind = SOURCE_OFF,
			.section = source.section,
			.name = source.name,
			.spec = "off",
		};
	if (*login != NULL) {
		source.hosts = login;
		source.host_count = 1;
		source.host = *login;
	}
	return source;
}

struct cluster_settings by_host_settings(const struct cluster_settings *cluster,
					 const char *const *login, struct arena *arena)
{
	struct cluster_settings own = {
		.name = cluster->name,
		.pacemaker = by_host_source(cluster->pacemaker, login),
		.corosync = by_host_source(cluster->corosync, login),
		.haproxy = arena_array(arena, cluster->haproxy_count, sizeof(*own.haproxy)),
		.hosts = login,
		.host_count = *login != NULL,
		.config = cluster->config,
	};
	for (size_t i = 0; i < cluster->haproxy_count; i++) {
		if (by_host_is_on(&cluster->haproxy[i], *login))
			own.haproxy[own.haproxy_count++] =
				by_host_source(cluster->haproxy[i], login);
	}
	return own;
}
