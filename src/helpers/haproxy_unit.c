/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries systemd for HAProxy's unit, its command line, and why it failed. */

#include "helpers/haproxy_unit.h"

#include <inttypes.h>
#include <signal.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hidden_args.h"
#include "base/order.h"
#include "base/text.h"
#include "helpers/haproxy_check.h"
#include "helpers/owner.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/output_read.h"
#include "helpers/unit_show.h"
#include "model/units/unit_name.h"

/* HAProxy retries a bind for two seconds, and systemd needs a moment to give up. */
#define LAST_WORDS_MS 5000

/* As a container, an image or a program. */
static bool haproxy_unit_names_haproxy(const struct names *words)
{
	for (size_t i = 0; i < words->count; i++) {
		if (strcmp(basename(words->items[i]), "haproxy") == 0 &&
		    strchr(words->items[i], ':') == NULL) /* which would be a volume */
			return true;
	}
	return false;
}

/* False if it starts something else, such as an exporter. */
static bool haproxy_unit_read_command(const char *shown, struct haproxy_unit *unit,
				      struct arena *arena)
{
	const char *program = unit_show_program(shown, arena);
	const struct names words = unit_show_command(shown, &unit->environment, arena);
	if (text_is_choice("docker|podman", program))
		return haproxy_unit_names_haproxy(&words);
	if (text_is_choice("haproxy|haproxy-systemd-wrapper", program))
		unit->files = daemons_list_files(&words, arena);
	return unit->files.count > 0;
}

static void haproxy_unit_add(const char *shown, struct arena *arena, struct vec *out)
{
	char *id = unit_show_text(shown, "Id", arena);
	char *suffix = strrchr(id, '.');
	if (suffix == NULL || !unit_name_is_valid(id))
		return;
	*suffix = '\0';
	const char *user = unit_show_text(shown, "User", arena);
	struct haproxy_unit unit = {
		.name = id,
		.environment = unit_show_environment(shown, arena),
		.pid = unit_show_number(shown, "MainPID", arena),
		.changed_ms =
			unit_show_number(shown, "StateChangeTimestampMonotonic", arena) / 1000,
		.is_enabled = strstr(shown, "\nUnitFileState=enabled") != NULL,
		.is_root = *user == '\0' || text_is_choice("root|0", user),
		.has_failed = strstr(shown, "\nResult=success") == NULL,
		.lacks_reload = strstr(shown, "\nCanReload=no") != NULL,
	};
	if (unit_show_number(shown, "ExecMainCode", arena) > CLD_EXITED)
		unit.signal = unit_show_number(shown, "ExecMainStatus", arena);
	if (haproxy_unit_read_command(shown, &unit, arena))
		VEC_PUSH(out, struct haproxy_unit, unit);
}

/* systemd forgets a stopped unit that is not enabled. Then the site's own wins over the package's. */
static int haproxy_unit_by_use(const void *a, const void *b)
{
	const struct haproxy_unit *x = a;
	const struct haproxy_unit *y = b;
	if (x->changed_ms != y->changed_ms)
		return order_of(y->changed_ms, x->changed_ms);
	if (x->is_enabled != y->is_enabled)
		return y->is_enabled - x->is_enabled;
	return (strcmp(x->name, "haproxy") == 0) - (strcmp(y->name, "haproxy") == 0);
}

/* The package's unit and the site's own, which may have any name. */
static void haproxy_unit_add_installed(struct vec *names, struct arena *arena)
{
	struct vec paths = { 0 };
	output_glob("/etc/systemd/system/*[!@].service", arena, &paths);
	output_glob("/{lib,usr/lib,usr/local/lib,run}/systemd/{system,generator*}/haproxy.service",
		    arena, &paths);
	VEC_FOREACH (const char *const, path, &paths) {
		if (strstr(output_read_text(arena, *path), "haproxy") != NULL)
			VEC_PUSH(names, const char *, strrchr(*path, '/') + 1);
	}
	vec_done(&paths);
}

void haproxy_unit_list(bool only_loaded, struct arena *arena, struct vec *out)
{
	static const char properties[] =
		"ExecStart,Environment,EnvironmentFiles,MainPID,Result,ExecMainCode,ExecMainStatus,"
		"UnitFileState,User,StateChangeTimestampMonotonic,CanReload";
	struct vec names = { 0 };
	VEC_PUSH(&names, const char *, "*haproxy*.service");
	haproxy_unit_add_installed(&names, arena);
	const struct names units = only_loaded ? unit_show_loaded(properties, &names, arena)
					       : unit_show_run(properties, &names, arena);
	for (size_t i = 0; i < units.count; i++)
		haproxy_unit_add(units.items[i], arena, out);
	vec_sort(out, sizeof(struct haproxy_unit), haproxy_unit_by_use);
	vec_done(&names);
}

const char *haproxy_unit_read_failure(const struct haproxy_unit *unit, struct arena *arena)
{
	if (!unit->has_failed)
		return NULL;
	if (unit->signal != 0)
		return arena_printf(arena, "killed by signal %" PRId64, unit->signal);
	const int64_t failed_ms = clock_wall_ms() - clock_mono_ms() + unit->changed_ms;
	const char *const argv[] = {
		"journalctl",
		"--quiet",
		"--no-pager",
		"--output=cat",
		arena_printf(arena, "--since=@%" PRId64, (failed_ms - LAST_WORDS_MS) / 1000),
		hidden_args_select_unit(unit->name, arena),
		NULL,
	};
	char *rest = output_run_text(arena, argv);
	for (const char *line; (line = output_next_line(&rest)) != NULL;) {
		/* HAProxy survives the first, and logs the second at each stop, as before a restart. */
		if (text_has_prefix(line, "[ALERT]") &&
		    strstr(line, "has no server available") == NULL &&
		    strstr(line, "exited with code 143") == NULL)
			return haproxy_check_find_alert(line, arena);
	}
	return NULL;
}
