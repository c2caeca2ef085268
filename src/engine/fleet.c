/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/fleet.h"

#include <assert.h>
#include <langinfo.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "config/chosen.h"
#include "engine/day_summary.h"
#include "engine/discover.h"
#include "engine/simulation_recorder.h"
#include "engine/stored/owners.h"
#include "engine/stored/recordings.h"
#include "engine/stored/watched_files.h"
#include "engine/watched.h"
#include "model/day.h"

/* How often the lists of clusters are checked for changes. */
#define LISTS_MS 5000

/* From this number of clusters on, unused memory is given back after the first readings. */
#define MANY 50

/* Longer than sshd waits for a dead name server, and well within the 10s of `holter check`. */
#define LOGIN_WAIT_MS 6000

/* Until the report of a replay's last 24 hours is ready, that of a moment this close is shown, so
 * that the columns stay in place. */
#define NEARBY_MS (10 * CLOCK_MINUTE_MS)

struct member {
	struct recordings_watch *recorders; /* NULL: not checked */
	const struct cluster_settings *settings;
	struct engine *engine;
	struct watched *watched; /* or NULL */
	const char *label; /* see site_label() */
	struct site_id site; /* as it was known at the last search for its recording */
	struct arena *arena; /* strings of a cluster that was added later, or NULL */
	struct labels labels; /* the current ones */
	struct arena *label_arena; /* of `labels`; NULL: they are those of the settings */
};

struct fleet {
	struct io *io;
	struct engine_options options;
	const struct settings *settings;
	const struct simulation *simulation;
	struct simulation_recorder recorder; /* of that, once it has a recording */
	struct day_summary *replayed_day; /* it outlasts the engines of each moment; or NULL */
	struct query_scheduler scheduler; /* of `replayed_day` */
	bool ascii;
	bool slow_link;
	size_t current; /* the cluster that is shown */
	int64_t held_ms; /* when the display was paused, or -1 */
	struct member *members;
	size_t count;
	struct world_cluster *worlds;
	size_t *worst_first;
	struct world *world;
	uint64_t lists_stamp;
	int64_t lists_ms; /* when the lists were checked; monotonic */
	unsigned listing;
	/* Where fleet_is_joined() and fleet_is_settled() resume. */
	size_t unjoined;
	size_t unsettled;
	bool gave_back; /* unused memory, once */
	char list_trouble[sizeof(((struct error *)NULL)->text)];
	/* Strings of the discovered sources. */
	struct arena **arenas;
	size_t arena_count;
};

static struct arena *fleet_keep_arena(struct fleet *fleet, struct arena *arena)
{
	fleet->arenas =
		xreallocarray(fleet->arenas, fleet->arena_count + 1, sizeof(struct arena *));
	fleet->arenas[fleet->arena_count++] = arena;
	return arena;
}

/* A failing recorder must not hold up an action, nor show in the report on a saved file. */
static bool fleet_watches_recorder(const struct fleet *fleet, const struct discovery *found)
{
	const struct engine_options *options = &fleet->options;
	if (fleet->simulation != NULL || options->records || options->for_job ||
	    (options->is_one_shot && options->acts))
		return false;
	for (size_t i = 0; i < found->count; i++) {
		const enum source_kind kind = found->items[i].source.kind;
		if (kind != SOURCE_OFF && kind != SOURCE_FILE && kind != SOURCE_CIB)
			return true;
	}
	return !options->once || found->locator != NULL;
}

static void fleet_check_recorder(const struct member *member)
{
	struct error err;
	if (member->recorders == NULL)
		return;
	const bool works = recordings_check_recorders(member->recorders, &err);
	engine_set_fault(member->engine, OWN_RECORD, works ? NULL : err.text);
}

static bool fleet_uses_recording(const struct fleet *fleet, const struct member *member)
{
	return member->settings->follow == NULL && fleet->simulation == NULL &&
	       (fleet->options.wants_day || fleet->options.acts);
}

static const char *fleet_find_recording(const struct fleet *fleet, const struct member *member,
					struct arena *arena)
{
	struct error err;
	const char *path = recordings_find(fleet->settings, &member->site, arena, &err);
	return path != NULL && access(path, R_OK | X_OK) == 0 ? path : NULL;
}

/* A reading can show that the cluster is recorded by another route. */
static void fleet_retry_recording(struct fleet *fleet, struct member *member)
{
	if (!fleet_uses_recording(fleet, member) || engine_recording(member->engine) != NULL ||
	    !site_update(&member->site, engine_world(member->engine).site))
		return;
	struct arena *arena = arena_new();
	const char *path = fleet_find_recording(fleet, member, arena);
	if (path == NULL) {
		arena_free(arena);
		return;
	}
	fleet_keep_arena(fleet, arena);
	engine_take_recording(member->engine, path);
}

static bool fleet_has_simulated_history(const struct fleet *fleet)
{
	return fleet->simulation != NULL && fleet->simulation->recording != NULL &&
	       (fleet->options.recalls || fleet->options.wants_day);
}

/* `arena` gets the discovered sources, and must live as long as the engine. */
static void fleet_make_engine(struct fleet *fleet, size_t index,
			      const struct discover_paths *places, struct arena *arena)
{
	struct member *member = &fleet->members[index];
	const struct discovery found = discover(member->settings, places, arena);
	struct engine_options own = fleet->options;
	own.tap.cluster = index;
	if (fleet_uses_recording(fleet, member)) {
		member->site = owners_recall(member->settings);
		own.recording = fleet_find_recording(fleet, member, arena);
		own.report_options =
			settings_select_cluster(fleet->settings, member->settings, arena);
	}
	member->labels = member->settings->labels;
	member->label = site_label(member->settings, arena);
	if (own.keeps_watched && member->settings->follow == NULL) {
		member->watched = watched_new(member->settings);
		own.tap = watched_hook(member->watched);
	}
	if (fleet_has_simulated_history(fleet))
		own.tap = simulation_recorder_hook(&fleet->recorder);
	member->engine = engine_new(fleet->io, member->settings, &found, &own);
	if (member->watched != NULL)
		watched_attach(member->watched, member->engine);
	if (member->settings->follow == NULL && fleet_watches_recorder(fleet, &found)) {
		member->recorders =
			recordings_watch_new(fleet->settings, fleet_site(fleet, index), arena);
		fleet_check_recorder(member);
	}
}

/* When a simulation shows the past, the clock stands at that time and the rules get the history before it. */
static void fleet_make_engines(struct fleet *fleet, const struct cluster_settings *clusters)
{
	const struct simulation *simulation = fleet->simulation;
	struct arena *arena = fleet_keep_arena(fleet, arena_new());
	const struct discover_paths places = discover_here(arena);
	for (size_t i = 0; i < fleet->count; i++) {
		struct member *member = &fleet->members[i];
		member->settings =
			simulation != NULL ? simulation->cluster(simulation->user) : &clusters[i];
		fleet_make_engine(fleet, i, &places, arena);
		if (simulation != NULL && simulation->past != NULL)
			engine_take_history(member->engine,
					    simulation->past->history(simulation->user));
		if (simulation != NULL && simulation->fill_trends != NULL && !fleet->options.once)
			simulation->fill_trends(simulation->user, engine_history(member->engine));
	}
}

static void fleet_drop_member(struct member *member)
{
	watched_free(member->watched);
	engine_free(member->engine);
	arena_free(member->arena);
	arena_free(member->label_arena);
	*member = (struct member){ 0 };
}

static void fleet_drop_engines(struct fleet *fleet)
{
	for (size_t i = 0; i < fleet->count; i++)
		fleet_drop_member(&fleet->members[i]);
	for (size_t i = 0; i < fleet->arena_count; i++)
		arena_free(fleet->arenas[i]);
	fleet->arena_count = 0;
}

static void fleet_make_worlds(struct fleet *fleet)
{
	free(fleet->worlds);
	free(fleet->worst_first);
	fleet->worlds = xcalloc(fleet->count, sizeof(*fleet->worlds));
	fleet->worst_first = xcalloc(fleet->count, sizeof(*fleet->worst_first));
}

/* Raises the limit of open files: each cluster keeps a connection open, and its history. Most systems allow 1,024 at first, and more on request. */
static void fleet_raise_file_limit(const struct fleet *fleet, size_t clusters)
{
	enum { OTHERS = 256 };
	const size_t files =
		clusters * (1 + (size_t)fleet->options.keeps_watched * WATCHED_OPEN_FILES) + OTHERS;
	struct rlimit limit;
	if (getrlimit(RLIMIT_NOFILE, &limit) == -1 || limit.rlim_cur >= files)
		return;
	limit.rlim_cur = MIN(files, limit.rlim_max);
	if (setrlimit(RLIMIT_NOFILE, &limit) == -1 || limit.rlim_cur < files)
		log_warning("the open file limit is too low for %zu clusters (ulimit -n)",
			    clusters);
}

static void fleet_configure_io(const struct settings *settings, struct io *io)
{
	io_use_readers(io, ask_helper_directories, settings_bool(settings, OPT_SEND_READER));
	for (size_t i = 0; i < settings->cluster_count; i++) {
		if (settings->clusters[i].pacemaker.sudo)
			io_expect_sudo(io);
	}
	/* Only the hosts of one cluster can be expected to be equally fast. */
	if (settings->cluster_count == 1)
		io_set_login_wait(io,
				  MAX(LOGIN_WAIT_MS, settings_ms(settings, OPT_TIMEOUT, 0) / 2));
}

struct fleet *fleet_new(struct io *io, const struct settings *settings,
			const struct simulation *simulation, const struct engine_options *options)
{
	struct fleet *fleet = xcalloc(1, sizeof(*fleet));
	fleet->io = io;
	fleet->options = *options;
	fleet->options.dialect = dialect_parse(settings_text(settings, OPT_DIALECT));
	fleet->options.database_login = settings_bool(settings, OPT_DATABASE_LOGIN);
	fleet->options.query_timeout_ms = settings_ms(settings, OPT_TIMEOUT, 0);
	fleet->settings = settings;
	fleet->simulation = simulation;
	fleet->held_ms = -1;
	fleet_configure_io(settings, io);
	if (simulation != NULL && simulation->past != NULL) {
		/* A command that prints once does not wait for simulations. */
		fleet->options.still = !options->once;
		fleet->options.once = true;
	}
	fleet->count = simulation != NULL ? 1 : settings->cluster_count;
	fleet->ascii =
		settings_bool(settings, OPT_ASCII) || strcmp(nl_langinfo(CODESET), "UTF-8") != 0;
	fleet->slow_link = settings_bool(settings, OPT_SLOW_LINK);
	fleet->members = xcalloc(fleet->count, sizeof(*fleet->members));
	fleet_make_worlds(fleet);
	if (settings->choice != NULL)
		fleet->lists_stamp = chosen_stamp(settings->choice);
	fleet->world = xcalloc(1, sizeof(*fleet->world));

	fleet_raise_file_limit(fleet, fleet->count);
	if (options->keeps_watched)
		watched_files_expire();
	fleet_make_engines(fleet, settings->clusters);
	return fleet;
}

void fleet_free(struct fleet *fleet)
{
	if (fleet == NULL)
		return;
	simulation_recorder_stop(&fleet->recorder);
	fleet_drop_engines(fleet);
	day_summary_free(fleet->replayed_day);
	free(fleet->arenas);
	free(fleet->worlds);
	free(fleet->worst_first);
	free(fleet->world);
	free(fleet->members);
	free(fleet);
}

void fleet_renew(struct fleet *fleet)
{
	fleet_drop_engines(fleet);
	fleet_make_engines(fleet, NULL);
	fleet_start(fleet);
}

/* A single cluster is always open. */
static void fleet_open_single(struct fleet *fleet)
{
	if (fleet->count == 1)
		engine_open(fleet->members[0].engine, true);
}

void fleet_start(struct fleet *fleet)
{
	fleet_open_single(fleet);
	for (size_t i = 0; i < fleet->count; i++)
		engine_start(fleet->members[i].engine);
}

void fleet_refresh(struct fleet *fleet)
{
	for (size_t i = 0; i < fleet->count; i++)
		engine_refresh(fleet->members[i].engine);
}

void fleet_want(struct fleet *fleet, size_t index, const struct need *needs, size_t count)
{
	for (size_t i = 0; i < fleet->count; i++) {
		engine_want(fleet->members[i].engine, needs, i == index ? count : 0);
		engine_open(fleet->members[i].engine, i == index);
	}
}

void fleet_open(struct fleet *fleet, size_t index, bool open)
{
	engine_open(fleet->members[index].engine, open);
}

/* Takes the recording of a simulation as soon as there is one, and continues it. */
static void fleet_check_recording(struct fleet *fleet)
{
	const struct simulation *simulation = fleet->simulation;
	struct engine *engine = fleet->members[0].engine;
	if (!fleet_has_simulated_history(fleet) || engine_recording(engine) != NULL)
		return;
	const char *path = simulation->recording(simulation->user);
	if (path == NULL)
		return;
	fleet_open_single(fleet);
	engine_take_recording(engine, path);
	simulation_recorder_start(&fleet->recorder, engine, path);
}

static void fleet_tick_replayed_day(struct fleet *fleet)
{
	const struct simulation *simulation = fleet->simulation;
	const struct settings *settings = fleet->settings;
	day_summary_tick(fleet->replayed_day, (uint64_t)clock_wall_ms());
	if (fleet->replayed_day != NULL || simulation == NULL || simulation->past == NULL)
		return;
	struct day_summary_options options = {
		.scheduler = &fleet->scheduler,
		.id = QUERY_REPLAYED_DAY,
		.path = simulation->past->recording(simulation->user),
		.length_ms = CLOCK_DAY_MS,
		.state = (uint64_t)clock_wall_ms(),
		.changed = fleet->options.changed,
		.user = fleet->options.user,
	};
	if (options.path == NULL)
		return;
	if (settings->arg_count == 0)
		options.words =
			settings_select_cluster(settings, settings->clusters, settings->arena);
	if (options.words == NULL)
		options.words = engine_report_options(fleet->members[0].engine);
	query_start_alone(&fleet->scheduler, fleet->io);
	fleet->replayed_day = day_summary_new(&options);
}

void fleet_tick(struct fleet *fleet)
{
	fleet_tick_replayed_day(fleet);
	fleet_check_recording(fleet);
	for (size_t i = 0; i < fleet->count; i++) {
		fleet_retry_recording(fleet, &fleet->members[i]);
		fleet_check_recorder(&fleet->members[i]);
		engine_tick(fleet->members[i].engine);
		watched_tick(fleet->members[i].watched);
	}
	simulation_recorder_tick(&fleet->recorder);
	/* The first readings of many clusters leave more than half of the memory unused. */
	if (!fleet->gave_back && fleet->count >= MANY && fleet_is_settled(fleet)) {
		fleet->gave_back = true;
		mem_give_back();
	}
}

void fleet_clock_set(struct fleet *fleet)
{
	for (size_t i = 0; i < fleet->count; i++)
		engine_clock_set(fleet->members[i].engine);
}

/* Whether every engine passes the test. It is called after each change of any of them, so the
 * search resumes at `*next`, which is the last one that failed. */
static bool fleet_all_pass(const struct fleet *fleet, bool (*test)(const struct engine *engine),
			   size_t *next)
{
	for (size_t i = 0; i < fleet->count; i++) {
		*next %= fleet->count; /* there may be fewer than before */
		if (!test(fleet->members[*next].engine))
			return false;
		++*next;
	}
	return true;
}

bool fleet_is_joined(struct fleet *fleet)
{
	return fleet_all_pass(fleet, engine_is_joined, &fleet->unjoined);
}

bool fleet_is_settled(struct fleet *fleet)
{
	return fleet_all_pass(fleet, engine_is_settled, &fleet->unsettled);
}

void fleet_give_up(struct fleet *fleet, const char *reason)
{
	for (size_t i = 0; i < fleet->count; i++)
		engine_give_up(fleet->members[i].engine, reason);
}

size_t fleet_count(const struct fleet *fleet)
{
	return fleet->count;
}

const char *fleet_name(const struct fleet *fleet, size_t index)
{
	return cluster_settings_name(fleet->members[index].settings);
}

const struct site_id *fleet_site(const struct fleet *fleet, size_t index)
{
	return engine_world(fleet->members[index].engine).site;
}

const char *fleet_stored_name(const struct fleet *fleet, const char *name)
{
	const struct member *only = &fleet->members[0];
	if (fleet->count == 1 && strcmp(engine_world(only->engine).name, name) == 0)
		return cluster_settings_name(only->settings);
	return name;
}

const struct cluster_settings *fleet_settings(const struct fleet *fleet, size_t index)
{
	return fleet->members[index].settings;
}

struct engine *fleet_engine(struct fleet *fleet, size_t index)
{
	return fleet->members[index].engine;
}

const char *fleet_flush_watched(struct fleet *fleet, size_t index, struct arena *arena)
{
	watched_flush(fleet->members[index].watched);
	return watched_files_find(fleet_settings(fleet, index), fleet_site(fleet, index), arena);
}

struct history *fleet_history(const struct fleet *fleet, size_t index)
{
	return engine_history(fleet->members[index].engine);
}

void fleet_take_history(struct fleet *fleet, size_t index, struct history *history)
{
	engine_take_history(fleet->members[index].engine, history);
}

void fleet_read_acks(struct fleet *fleet)
{
	for (size_t i = 0; i < fleet->count; i++)
		engine_read_acks(fleet->members[i].engine);
}

void fleet_discover(struct fleet *fleet)
{
	struct arena *arena = arena_new();
	const struct discover_paths places = discover_here(arena);
	bool adopted = false;
	for (size_t i = 0; i < fleet->count; i++) {
		const struct discovery found = discover(fleet->members[i].settings, &places, arena);
		adopted = engine_add(fleet->members[i].engine, &found) || adopted;
	}
	if (adopted)
		fleet_keep_arena(fleet, arena);
	else
		arena_free(arena);
}

/* Whether the engine must stay until the end, because actions may use it. */
static bool fleet_must_keep(const struct fleet *fleet, const struct member *member)
{
	return fleet->options.acts && member->settings->follow == NULL;
}

static void fleet_set_labels(struct member *member, const struct labels *now)
{
	const char *before = member->labels.text;
	if (same_or_none(before, now->text))
		return;
	struct arena *arena = arena_new();
	member->labels = labels_copy(now, arena);
	arena_free(member->label_arena);
	member->label_arena = arena;
}

/* The next list of members. */
struct renewal {
	struct member *members;
	size_t count;
	size_t *from; /* the old index of each; MAP_NONE: it is new */
};

/* Finds the old member of each cluster in the new lists, and copies the settings of new and changed clusters. False with `err` if that fails. */
static bool fleet_match_members(const struct fleet *fleet, const struct settings *now,
				struct renewal *out, struct error *err)
{
	struct map names = { 0 };
	bool ok = true;
	for (size_t i = 0; i < fleet->count; i++)
		map_add(&names, fleet_name(fleet, i), i);
	for (size_t i = 0; ok && i < now->cluster_count; i++) {
		const struct cluster_settings *cluster = &now->clusters[i];
		const size_t at = map_get(&names, cluster->name);
		struct member *member = &out->members[out->count];
		const struct member *before = at == MAP_NONE ? NULL : &fleet->members[at];
		out->from[out->count++] = MAP_NONE;
		if (before != NULL && (fleet_must_keep(fleet, before) ||
				       cluster_settings_same(before->settings, cluster))) {
			out->from[out->count - 1] = at;
			continue;
		}
		member->arena = arena_new();
		member->settings =
			chosen_copy(fleet->settings->choice, cluster, member->arena, err);
		ok = member->settings != NULL;
	}
	map_done(&names);
	return ok;
}

/* Replaces the members. Clusters that are still there keep their data, and the same one is shown. */
static void fleet_replace_members(struct fleet *fleet, const struct settings *now,
				  struct renewal *renewal)
{
	size_t current = 0;
	for (size_t i = 0; i < renewal->count; i++) {
		const size_t at = renewal->from[i];
		if (at == MAP_NONE)
			continue;
		renewal->members[i] = fleet->members[at];
		fleet->members[at] = (struct member){ 0 };
		if (i < now->cluster_count)
			fleet_set_labels(&renewal->members[i], &now->clusters[i].labels);
		if (at == fleet->current)
			current = i;
	}
	for (size_t i = 0; i < fleet->count; i++)
		fleet_drop_member(&fleet->members[i]);
	free(fleet->members);
	fleet->members = renewal->members;
	fleet->count = renewal->count;
	fleet->current = current;
	fleet->listing++;
	fleet_make_worlds(fleet);
	fleet_raise_file_limit(fleet, fleet->count);
	for (size_t i = 0; i < fleet->count; i++) {
		struct arena *arena = fleet->members[i].arena;
		if (renewal->from[i] != MAP_NONE)
			continue;
		const struct discover_paths places = discover_here(arena);
		fleet_make_engine(fleet, i, &places, arena);
		engine_start(fleet->members[i].engine);
	}
	fleet_open_single(fleet);
}

/* Appends the clusters that stay though they are no longer in the lists. */
static void fleet_add_kept(const struct fleet *fleet, struct renewal *out)
{
	bool *taken = xcalloc(fleet->count, sizeof(*taken));
	for (size_t i = 0; i < out->count; i++) {
		if (out->from[i] != MAP_NONE)
			taken[out->from[i]] = true;
	}
	for (size_t i = 0; i < fleet->count; i++) {
		if (!taken[i] && fleet_must_keep(fleet, &fleet->members[i]))
			out->from[out->count++] = i;
	}
	free(taken);
}

static bool fleet_update_clusters(struct fleet *fleet, const struct settings *now,
				  struct error *err)
{
	const size_t most = now->cluster_count + fleet->count;
	struct renewal renewal = {
		.members = xcalloc(most, sizeof(*renewal.members)),
		.from = xcalloc(most, sizeof(*renewal.from)),
	};
	/* Without clusters, the settings would be those of this machine. */
	bool ok = now->choice == NULL ? error_set(err, "no clusters are left")
				      : fleet_match_members(fleet, now, &renewal, err);
	if (ok) {
		fleet_add_kept(fleet, &renewal);
		fleet_replace_members(fleet, now, &renewal);
	} else {
		for (size_t i = 0; i < renewal.count; i++)
			arena_free(renewal.members[i].arena);
		free(renewal.members);
	}
	free(renewal.from);
	return ok;
}

enum fleet_lists fleet_look_at_lists(struct fleet *fleet)
{
	const struct choice *choice = fleet->settings->choice;
	const int64_t now_ms = clock_mono_ms();
	if (choice == NULL || fleet->simulation != NULL || now_ms - fleet->lists_ms < LISTS_MS)
		return LISTS_SAME;
	fleet->lists_ms = now_ms;
	const uint64_t stamp = chosen_stamp(choice);
	if (stamp == fleet->lists_stamp)
		return LISTS_SAME;
	struct error err = { "" };
	struct settings now;
	bool taken = settings_load_again(fleet->settings, &now, &err) &&
		     fleet_update_clusters(fleet, &now, &err);
	config_settings_done(&now);
	fleet->lists_stamp = stamp;
	snprintf(fleet->list_trouble, sizeof(fleet->list_trouble), "%s", taken ? "" : err.text);
	if (!taken)
		log_error("keeping the current clusters: %s", err.text);
	fleet->options.changed(fleet->options.user);
	return taken ? LISTS_TAKEN : LISTS_REFUSED;
}

void fleet_choose(struct fleet *fleet, size_t index)
{
	assert(index < fleet->count);
	fleet->current = index;
}

void fleet_hold(struct fleet *fleet, bool hold)
{
	fleet->held_ms = hold ? clock_wall_ms() : -1;
	for (size_t i = 0; i < fleet->count; i++)
		engine_hold(fleet->members[i].engine, hold);
}

/* Returns the time to show: now, or when the display was paused; over a slow link the last whole step. */
static int64_t fleet_shown_ms(const struct fleet *fleet, int64_t now_ms)
{
	if (fleet->held_ms != -1)
		return fleet->held_ms;
	return fleet->slow_link ? now_ms - now_ms % WORLD_SLOW_STEP_MS : now_ms;
}

struct world fleet_world(const struct fleet *fleet)
{
	for (size_t i = 0; i < fleet->count; i++) {
		fleet->worlds[i] = engine_world(fleet->members[i].engine);
		fleet->worlds[i].world = fleet->world;
		fleet->worlds[i].labels = &fleet->members[i].labels;
		if (cluster_settings_is_unnamed(fleet->worlds[i].name))
			fleet->worlds[i].label = fleet->members[i].label;
		fleet->worlds[i].demo =
			fleet->simulation != NULL && fleet->simulation->past == NULL;
		fleet->worlds[i].demo_text =
			fleet->simulation != NULL ? fleet->simulation->mark : NULL;
	}
	world_sort(fleet->worlds, fleet->count, fleet->worst_first);
	int64_t now_ms = clock_wall_ms();
	const struct day *day = day_summary_get(fleet->replayed_day);
	if (day != NULL && llabs(day->to_ms - now_ms) <= NEARBY_MS)
		fleet->worlds[0].day = day;
	const struct world_past *past = NULL;
	if (fleet->simulation != NULL && fleet->simulation->past != NULL)
		past = fleet->simulation->past->world(fleet->simulation->user,
						      &fleet->worlds[0].events);
	*fleet->world = (struct world){
		.past = past,
		.clusters = fleet->worlds,
		.count = fleet->count,
		.worst_first = fleet->worst_first,
		.listing = fleet->listing,
		.list_error = text_if_empty(fleet->list_trouble, NULL),
		.group_by = settings_text(fleet->settings, OPT_GROUP_BY),
		.current = fleet->current,
		.now_ms = fleet_shown_ms(fleet, now_ms),
		.is_held = fleet->held_ms != -1,
		.held_for_ms = now_ms - fleet_shown_ms(fleet, now_ms),
		.slow_link = fleet->slow_link,
		.read_only = engine_is_read_only(fleet->members[fleet->current].engine),
		.ascii = fleet->ascii,
	};
	return *fleet->world;
}

/* Whether a source may be reached by ssh. */
static bool fleet_uses_ssh(const struct settings *settings)
{
	/* The lists of clusters may name a host later. */
	if (settings->choice != NULL || settings_text(settings, OPT_HOSTS) != NULL)
		return true;
	for (size_t i = 0; i < settings->cluster_count; i++) {
		const struct cluster_settings *cluster = &settings->clusters[i];
		if (cluster->host_count > 0 || cluster->pacemaker.kind == SOURCE_SSH ||
		    cluster->corosync.kind == SOURCE_SSH)
			return true;
		for (size_t k = 0; k < cluster->haproxy_count; k++) {
			if (cluster->haproxy[k].host_count > 0)
				return true;
		}
	}
	return false;
}

void fleet_prepare_ssh(const struct settings *settings, struct io *io)
{
	fleet_configure_io(settings, io);
	if (fleet_uses_ssh(settings))
		io_allow_ssh(io);
}
