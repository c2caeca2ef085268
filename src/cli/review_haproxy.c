/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Groups the HAProxy files of a review into one configuration for each daemon. */

#include "cli/review_haproxy.h"

#include <fnmatch.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/review_conf.h"
#include "diagnosis/review/review.h"
#include "parsers/haproxy_model.h"

/* In the order in which a host's files are taken. */
enum piece_origin {
	PIECE_NAMED,
	PIECE_LOADED, /* by a live HAProxy, so nothing has to be guessed */
	PIECE_MAIN, /* haproxy.cfg in a directory, an archive or on a host */
	PIECE_FOUND, /* another *.cfg there */
};

struct piece {
	struct review_conf *conf;
	const char *host; /* "": unknown */
	enum piece_origin origin;
	const struct haproxy_model *model; /* of this file alone */
};

/* The files of one daemon. */
struct daemon_files {
	struct vec confs; /* struct review_conf, borrowed */
	struct map frontends;
	struct map backends;
	const struct piece *first;
	bool has_global;
	bool has_defaults;
	bool has_binds;
};

struct grouping {
	struct review *review;
	struct arena *arena;
	struct vec daemons; /* struct daemon_files */
	bool has_main; /* some file was named, or is called haproxy.cfg */
};

static int review_haproxy_by_location(const void *a, const void *b)
{
	const struct piece *x = a;
	const struct piece *y = b;
	int order = strcmp(x->host, y->host);
	if (order == 0)
		order = (int)x->origin - (int)y->origin;
	if (order == 0 && x->origin == PIECE_FOUND)
		order = strcmp(x->conf->file, y->conf->file);
	return order != 0 ? order : (x->conf > y->conf) - (x->conf < y->conf);
}

static struct piece review_haproxy_read_piece(struct review_conf *conf, struct arena *arena)
{
	struct piece piece = { .conf = conf, .host = "", .origin = PIECE_NAMED };
	piece.model = haproxy_model_of_text(conf->text.data, conf->text.len, arena);
	if (!conf->is_collected)
		return piece;
	const char *suffix = text_or(strrchr(conf->file, '.'), "");
	const bool is_other =
		strcmp(suffix, ".cfg") == 0 && strcasecmp(conf->file, "haproxy.cfg") != 0;
	piece.host = text_or(conf->name, "");
	piece.origin = is_other ? PIECE_FOUND : PIECE_MAIN;
	if (conf->is_loaded)
		piece.origin = PIECE_LOADED;
	return piece;
}

/* Other programs have *.cfg files, too. */
static bool review_haproxy_is_configuration(const struct haproxy_model *model)
{
	return model->line_count > 0 &&
	       (model->section_count == 0 || model->sections[0].head != NULL) &&
	       strchr(model->lines[0].text, '=') == NULL;
}

static bool review_haproxy_repeats_a_name(const struct daemon_files *daemon,
					  const struct haproxy_model *model)
{
	for (size_t i = 0; i < model->proxy_count; i++) {
		const struct haproxy_proxy *proxy = &model->proxies[i];
		if (((proxy->kind & HAPROXY_FRONTEND) != 0 &&
		     map_get(&daemon->frontends, proxy->name) != MAP_NONE) ||
		    ((proxy->kind & HAPROXY_BACKEND) != 0 &&
		     map_get(&daemon->backends, proxy->name) != MAP_NONE))
			return true;
	}
	return false;
}

static bool review_haproxy_belongs(const struct daemon_files *daemon, const struct piece *piece)
{
	const struct haproxy_model *model = piece->model;
	if (piece->origin == PIECE_MAIN || strcmp(daemon->first->host, piece->host) != 0)
		return false;
	if (piece->origin == PIECE_LOADED)
		return true;
	if (fnmatch("*.d/*", piece->conf->file, 0) == 0 && !model->has_global)
		return true;
	const bool has_settings = daemon->has_global || daemon->has_defaults;
	const bool are_complete = has_settings && daemon->has_binds &&
				  !haproxy_model_is_fragment(model) && model->has_binds;
	const bool are_main = daemon->has_global && daemon->has_defaults && model->has_global &&
			      model->has_defaults;
	return !are_complete && !are_main && !review_haproxy_repeats_a_name(daemon, model);
}

/* The main file comes first, even if a shell's wildcard has put it elsewhere. */
static void review_haproxy_join(struct daemon_files *daemon, const struct piece *piece)
{
	const struct haproxy_model *model = piece->model;
	const bool is_in_order =
		daemon->first->origin == PIECE_MAIN || piece->origin == PIECE_LOADED;
	VEC_PUSH(&daemon->confs, struct review_conf, *piece->conf);
	if (!daemon->has_global && !daemon->has_defaults && !haproxy_model_is_fragment(model) &&
	    !is_in_order) {
		struct review_conf *confs = daemon->confs.items;
		memmove(confs + 1, confs, (daemon->confs.count - 1) * sizeof(*confs));
		confs[0] = *piece->conf;
	}
	daemon->has_global |= model->has_global;
	daemon->has_defaults |= model->has_defaults;
	daemon->has_binds |= model->has_binds;
	for (size_t i = 0; i < model->proxy_count; i++) {
		if ((model->proxies[i].kind & HAPROXY_FRONTEND) != 0)
			map_add(&daemon->frontends, model->proxies[i].name, 0);
		if ((model->proxies[i].kind & HAPROXY_BACKEND) != 0)
			map_add(&daemon->backends, model->proxies[i].name, 0);
	}
}

static const char *review_haproxy_label(const struct piece *piece, struct arena *arena)
{
	if (*piece->host == '\0')
		return piece->conf->file;
	return arena_printf(arena, "%s: %s", piece->host, piece->conf->file);
}

/* Whether a file that the user has not named is skipped. `last` is the host's daemon, or NULL. */
static bool review_haproxy_skips(const struct grouping *g, const struct daemon_files *last,
				 const struct piece *piece)
{
	const char *label = review_haproxy_label(piece, g->arena);
	const char *why = NULL;
	if (!review_haproxy_is_configuration(piece->model)) {
		if (last == NULL || piece->model->line_count == 0)
			return true;
		why = "it does not begin with an HAProxy section";
	} else if (g->has_main && (last == NULL || !review_haproxy_belongs(last, piece))) {
		why = "it is not part of a haproxy.cfg; name it to review it";
	}
	if (why != NULL)
		review_note(g->review, arena_printf(g->arena, "%s was skipped: %s", label, why));
	return why != NULL;
}

static void review_haproxy_place(struct grouping *g, const struct piece *piece)
{
	struct daemon_files *last =
		g->daemons.count == 0 ? NULL : vec_last(&g->daemons, sizeof(*last));
	if (last != NULL && strcmp(last->first->host, piece->host) != 0)
		last = NULL;
	if (piece->origin == PIECE_FOUND && review_haproxy_skips(g, last, piece))
		return;
	if (last == NULL || !review_haproxy_belongs(last, piece)) {
		last = vec_add(&g->daemons, sizeof(*last));
		last->first = piece;
	}
	review_haproxy_join(last, piece);
}

static void review_haproxy_add_daemons(struct grouping *g, bool has_saved_history, int64_t until_ms)
{
	struct map texts = { 0 };
	VEC_FOREACH (struct daemon_files, daemon, &g->daemons) {
		struct review_conf *head = daemon->confs.items;
		struct bytes text = { 0 };
		const enum piece_origin origin = daemon->first->origin;
		if (origin == PIECE_FOUND && g->daemons.count > 1)
			head->name = review_haproxy_label(daemon->first, g->arena);
		else if (origin == PIECE_NAMED)
			head->name = has_saved_history || g->daemons.count > 1 ? head->file : NULL;
		VEC_FOREACH (const struct review_conf, conf, &daemon->confs)
			bytes_printf(&text, "%zu %s", conf->raw.len, text_or(conf->text.data, ""));
		/* Most balancers have the same files. */
		head->is_repeated =
			!map_add(&texts, arena_take(g->arena, &text), 0) && head->is_collected;
		review_conf_add_haproxy(g->review, head, daemon->confs.count, until_ms);
		vec_done(&daemon->confs);
		map_done(&daemon->frontends);
		map_done(&daemon->backends);
	}
	map_done(&texts);
}

void review_haproxy_add(struct review *review, struct vec *confs, bool has_saved_history,
			int64_t until_ms)
{
	struct grouping g = { .review = review, .arena = arena_new() };
	struct vec pieces = { 0 };
	VEC_FOREACH (struct review_conf, conf, confs) {
		const struct piece piece = review_haproxy_read_piece(conf, g.arena);
		g.has_main |= piece.origin != PIECE_FOUND;
		VEC_PUSH(&pieces, struct piece, piece);
	}
	vec_sort(&pieces, sizeof(struct piece), review_haproxy_by_location);
	VEC_FOREACH (const struct piece, piece, &pieces)
		review_haproxy_place(&g, piece);
	review_haproxy_add_daemons(&g, has_saved_history, until_ms);
	VEC_FOREACH (struct review_conf, conf, confs)
		review_conf_done(conf);
	vec_done(confs);
	vec_done(&pieces);
	vec_done(&g.daemons);
	arena_free(g.arena);
}
