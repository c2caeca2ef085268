/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports when the certificates of a host's daemons expire. */

#include "helpers/certificate_watch.h"

#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/remote_mounts.h"
#include "model/profile_names.h"
#include "parsers/pem.h"

#define SEARCH_MS        10000
#define CONFIGS_MAX      256
#define CERTIFICATES_MAX 64

#define SEPARATORS " \t\r=\"',;:<>"

struct named_certificate {
	const char *daemon;
	const char *file;
	struct pem_validity validity; /* `until_ms` 0: it is no certificate */
};

/* NULL if the paths in its files are not this host's, or if its socket tells more. */
static const char *certificate_watch_name(const struct network_daemon *daemon, struct arena *arena)
{
	if (daemon->socket_count == 0 || daemon->container != NULL ||
	    same_text(daemon->program, "haproxy"))
		return NULL;
	if (daemon->unit != NULL && daemon->shared_unit == SHARED_UNIT_NONE)
		return arena_strndup(arena, daemon->unit, strcspn(daemon->unit, "@."));
	return daemon->program;
}

/* A list of const char *, for the caller to free. Most daemons read /etc/NAME without an argument. */
static struct vec certificate_watch_list_configs(const struct network_daemon *daemon,
						 const char *name,
						 const struct remote_mounts *mounts,
						 struct arena *arena)
{
	struct vec paths = { 0 };
	for (size_t i = 0; i < daemon->configs.count; i++)
		VEC_PUSH(&paths, const char *, daemon->configs.items[i]);
	if (strpbrk(name, "/*?[{\\") == NULL && !profile_names_is_interpreter(name) &&
	    !remote_mounts_contain(mounts, arena_printf(arena, "/etc/%s", name), arena))
		output_glob(arena_printf(arena, "/etc/%s/{{,*.d/}*.{conf,cf,cnf},sites-enabled/*}",
					 name),
			    arena, &paths);
	paths.count = paths.count > CONFIGS_MAX ? CONFIGS_MAX : paths.count;
	return paths;
}

/* A setting for a server's own certificate, such as "ssl_cert" or "SSLCertificateFile". */
static bool certificate_watch_is_key(const char *key)
{
	static const char *const others[] = { "ca_",   "ca-",       "cacert", "client",  "trust",
					      "proxy", "chainfile", "smtp_",  "keyfile", "_key" };
	for (size_t i = 0; i < ARRAY_SIZE(others); i++) {
		if (strcasestr(key, others[i]) != NULL)
			return false;
	}
	return strcasestr(key, "cert") != NULL;
}

static void certificate_watch_add(struct certificate_watch *watch, const char *daemon,
				  const char *file)
{
	VEC_FOREACH (const struct named_certificate, known, &watch->named) {
		if (same_text(known->daemon, daemon) && same_text(known->file, file))
			return;
	}
	if (watch->named.count < CERTIFICATES_MAX)
		VEC_ADD(&watch->named, struct named_certificate, arena_strdup(watch->arena, daemon),
			arena_strdup(watch->arena, file), { 0, 0 });
}

static void certificate_watch_read_config(struct certificate_watch *watch, const char *daemon,
					  char *text)
{
	for (char *line; (line = output_next_line(&text)) != NULL;) {
		line[strcspn(line, "#")] = '\0';
		line += strspn(line, " \t");
		const char *key = strsep(&line, SEPARATORS);
		if (line == NULL || !certificate_watch_is_key(key))
			continue;
		line += strspn(line, SEPARATORS);
		if (*line == '/')
			certificate_watch_add(watch, daemon, strsep(&line, SEPARATORS));
	}
}

/* Returns a stamp of all configurations. Reads them unless `watch` is NULL. */
static uint64_t certificate_watch_scan(struct certificate_watch *watch,
				       const struct network_facts *facts,
				       const struct remote_mounts *mounts, struct arena *arena)
{
	uint64_t stamp = 1;
	for (size_t i = 0; i < facts->daemon_count; i++) {
		const char *name = certificate_watch_name(&facts->daemons[i], arena);
		if (name == NULL)
			continue;
		struct vec paths =
			certificate_watch_list_configs(&facts->daemons[i], name, mounts, arena);
		VEC_FOREACH (const char *const, path, &paths) {
			struct stat info;
			if (remote_mounts_contain(mounts, *path, arena) || stat(*path, &info) == -1)
				continue;
			stamp = hash_mix(hash_text(hash_text(stamp, name), *path),
					 (uint64_t)info.st_ctim.tv_sec ^
						 (uint64_t)info.st_ctim.tv_nsec);
			if (watch != NULL && info.st_size > 0)
				certificate_watch_read_config(watch, name,
							      output_read_text(arena, *path));
		}
		vec_done(&paths);
	}
	return stamp;
}

static void certificate_watch_search(struct certificate_watch *watch,
				     const struct network_facts *facts, struct arena *arena)
{
	const struct remote_mounts mounts = remote_mounts_read(getpid(), arena);
	if (watch->arena == NULL ||
	    certificate_watch_scan(NULL, facts, &mounts, arena) != watch->stamp) {
		arena_free(watch->arena);
		watch->arena = arena_new();
		watch->named.count = 0;
		watch->stamp = certificate_watch_scan(watch, facts, &mounts, arena);
	}
	VEC_FOREACH (struct named_certificate, one, &watch->named) {
		struct stat info;
		/* The kernel's files have no size, and reading one can have an effect. */
		const bool is_readable = !remote_mounts_contain(&mounts, one->file, arena) &&
					 stat(one->file, &info) == 0 && info.st_size > 0;
		const char *text = is_readable ? output_read_text(arena, one->file) : "";
		if (!pem_read_validity(text, strlen(text), &one->validity))
			one->validity.until_ms = 0;
	}
}

void certificate_watch_report(struct certificate_watch *watch, struct arena *arena,
			      struct network_facts *facts)
{
	struct vec found = { 0 };
	if (clock_mono_ms() >= watch->due_ms) {
		certificate_watch_search(watch, facts, arena);
		watch->due_ms = clock_mono_ms() + SEARCH_MS;
	}
	for (size_t i = 0; watch->named.count > 0 && i < facts->daemon_count; i++) {
		const struct network_daemon *daemon = &facts->daemons[i];
		const char *name = certificate_watch_name(daemon, arena);
		VEC_FOREACH (const struct named_certificate, one, &watch->named) {
			if (one->validity.until_ms > 0 && same_text(one->daemon, name))
				VEC_ADD(&found, struct network_certificate, one->file, one->daemon,
					one->validity.from_ms, one->validity.until_ms,
					daemon->is_clustered, daemon->sockets,
					daemon->socket_count);
		}
	}
	facts->certificate_count = found.count;
	facts->certificates = vec_give(&found, sizeof(*facts->certificates), arena);
}
