/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Maps URL paths to the pages of `holter serve`, and caches each until its data changes. */

#include "cli/serve/pages.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/labels.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "cli/serve/body.h"
#include "cli/serve/events_json.h"
#include "cli/serve/live.h"
#include "cli/serve/live_script.h"
#include "cli/serve/redacted.h"
#include "config/cluster.h"
#include "report/html.h"
#include "report/html_report.h"
#include "report/report.h"

/* Selects the clusters that have some labels, as for "/?site=berlin". Pure. */

static bool pages_is_label_known(const struct world *world, const char *name)
{
	for (size_t i = 0; i < world->count; i++) {
		const struct labels *labels = world->clusters[i].labels;
		if (labels != NULL && labels_value(labels, name) != NULL)
			return true;
	}
	return false;
}

static bool pages_is_label_among(const struct label *items, size_t count, const struct label *label)
{
	for (size_t i = 0; i < count; i++) {
		if (strcmp(items[i].name, label->name) == 0 &&
		    strcmp(items[i].value, label->value) == 0)
			return true;
	}
	return false;
}

/* Returns the arguments of a URL that are labels of a cluster, in the arena. */
static struct labels pages_labels(const struct world *world, const struct labels *asked,
				  struct arena *arena)
{
	struct label *items = arena_array(arena, asked->count, sizeof(*items));
	size_t count = 0;
	struct labels known;
	struct error err;
	for (size_t i = 0; i < asked->count; i++) {
		if (pages_is_label_known(world, asked->items[i].name) &&
		    !pages_is_label_among(items, count, &asked->items[i]))
			items[count++] = asked->items[i];
	}
	/* Two values of one label are an error, which is ignored: no cluster has both. */
	labels_make(items, count, arena, &known, &err);
	return known;
}

static bool pages_has_labels(const struct labels *labels, const struct labels *wanted)
{
	for (size_t i = 0; i < wanted->count; i++) {
		const struct label *label = &wanted->items[i];
		if (labels == NULL || !same_text(labels_value(labels, label->name), label->value))
			return false;
	}
	return true;
}

/* Returns the part of the world that has all these labels, in the arena. `count` is 0 if no cluster has them. */
static struct world *pages_select(const struct world *world, const struct labels *labels,
				  struct arena *arena)
{
	struct world *part = arena_copy(arena, world, 1, sizeof(*world));
	struct world_cluster *clusters = arena_array(arena, world->count, sizeof(*clusters));
	size_t *order = arena_array(arena, world->count, sizeof(*order));
	part->count = 0;
	part->current = 0;
	/* Sorts the clusters by gravity, so that the index is the rank. */
	for (size_t i = 0; i < world->count; i++) {
		const size_t at = world->worst_first == NULL ? i : world->worst_first[i];
		if (!pages_has_labels(world->clusters[at].labels, labels))
			continue;
		clusters[part->count] = world->clusters[at];
		clusters[part->count].world = part;
		order[part->count] = part->count;
		part->count++;
	}
	part->clusters = clusters;
	part->worst_first = order;
	return part;
}

/* Pause between two writings of a page, in ms, and as a multiple of the time that the last one took: it limits the cost,
 * however many clients ask and however often the data changes. */
#define APART_MS 100
#define COST     10

/* A page counts as being read for this long after a request. A browser without scripts reloads it after ten seconds. */
#define READ_MS 15000

/* Number of selections of clusters that are kept. All together they cost no more than one other page. */
#define SELECTIONS 8

#define TEXT "text/plain; charset=utf-8"

/* Policy for content that is no page for a browser. */
#define NOTHING "default-src 'none'; frame-ancestors 'none'"

/* Of rows with the same path, the first that fits the request is used. */
struct kind {
	const char *path;
	const char *accept; /* only for clients that accept this type; NULL: for all */
	const char *format; /* a report format … */
	bool (*write)(const struct world *world, FILE *out,
		      struct error *err); /* … or a function … */
	/* … or a function for one cluster, whose name ends the path */
	bool (*write_one)(const struct world *world, size_t index, FILE *out, struct error *err);
	const char *type;
	int64_t keep_ms; /* how long the ages in it stay right */
	bool live; /* has the script that updates it */
};

static const struct kind kinds[] = {
	{
		.path = "/",
		.write = html_first_page,
		.type = "text/html; charset=utf-8",
		.keep_ms = 10000,
		.live = true,
	},
	{
		.path = "/" HTML_CLUSTER_PATH,
		.write_one = html_cluster_page,
		.type = "text/html; charset=utf-8",
		.keep_ms = 10000,
		.live = true,
	},
	{
		.path = "/metrics",
		.accept = "application/openmetrics-text",
		.format = "openmetrics",
		.type = "application/openmetrics-text; version=1.0.0; charset=utf-8",
		.keep_ms = 1000,
	},
	{
		.path = "/metrics",
		.format = "prometheus",
		.type = "text/plain; version=0.0.4; charset=utf-8",
		.keep_ms = 1000,
	},
	{
		.path = "/snapshot.json",
		.format = "json",
		.type = "application/json",
		.keep_ms = 1000,
	},
	{
		.path = "/events.json",
		.write = events_json_write,
		.type = "application/json",
		.keep_ms = 60000,
	},
};

/* The last written version of a page. */
struct written {
	struct body *page; /* NULL: never */
	uint64_t change; /* number of the last change in it */
	int64_t at_ms;
	int64_t took_ms;
	int64_t asked_ms; /* a cluster's page: last request; 0: never */
};

struct pages {
	struct pages_options options;
	bool open;
	uint64_t change; /* number of the last change */
	struct written written[ARRAY_SIZE(kinds)];
	struct selection {
		char *labels; /* "site:berlin", or "/CLUSTER/SERVICE"; NULL: unused */
		struct written written;
	} selections[SELECTIONS]; /* of the first page, or of one service */
	struct written *of_clusters; /* of the kind that has a page for each cluster */
	size_t cluster_count;
	unsigned listing; /* of the world that they belong to */
	struct incident_pages *incidents;
	struct body *script;
	struct body *note; /* the last answer that is not in the table */
};

struct pages *pages_new(const struct pages_options *options)
{
	struct pages *pages = xcalloc(1, sizeof(*pages));
	pages->options = *options;
	pages->incidents = incident_pages_new(options->io);
	pages->script = body_new("text/javascript; charset=utf-8", NOTHING, live_script,
				 strlen(live_script));
	return pages;
}

static void pages_drop_clusters(struct pages *pages)
{
	for (size_t i = 0; pages->of_clusters != NULL && i < pages->cluster_count; i++)
		body_drop(pages->of_clusters[i].page);
	free(pages->of_clusters);
	pages->of_clusters = NULL;
	pages->cluster_count = 0;
}

void pages_free(struct pages *pages)
{
	if (pages == NULL)
		return;
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++)
		body_drop(pages->written[i].page);
	for (size_t i = 0; i < SELECTIONS; i++) {
		body_drop(pages->selections[i].written.page);
		free(pages->selections[i].labels);
	}
	pages_drop_clusters(pages);
	incident_pages_free(pages->incidents);
	body_drop(pages->script);
	body_drop(pages->note);
	free(pages);
}

void pages_open(struct pages *pages)
{
	pages->open = true;
}

void pages_changed(struct pages *pages)
{
	pages->change++;
}

static struct body *pages_make_note(struct pages *pages, unsigned *status, unsigned as,
				    const char *text)
{
	*status = as;
	body_drop(pages->note);
	pages->note = body_new(TEXT, NOTHING, text, strlen(text));
	return pages->note;
}

static struct body *pages_make_live_page(const struct kind *kind, const char *data, size_t len)
{
	char nonce[33];
	char policy[BODY_POLICY_SIZE];
	struct bytes whole = { 0 };
	uint64_t random[2];
	if (getrandom(random, sizeof(random), GRND_NONBLOCK) != sizeof(random))
		return NULL;
	snprintf(nonce, sizeof(nonce), "%016" PRIx64 "%016" PRIx64, random[0], random[1]);
	live_page(data, len, nonce, &whole);
	live_policy(nonce, policy, sizeof(policy));
	struct body *page = body_new(kind->type, policy, whole.data, whole.len);
	/* The tag is without the nonce, which always differs: the page is the same. */
	body_tag(page, data, len);
	bytes_done(&whole);
	return page;
}

/* The content of a page: all clusters, or a part of them. */
struct subject_of_page {
	const struct world *selected; /* NULL: all clusters */
	const char *labels; /* of the selected clusters */
	size_t cluster; /* index, for a kind that has a page for each cluster */
	const char *service; /* only its details; or NULL */
};

static struct body *pages_write_page(const struct pages *pages, const struct kind *kind,
				     const struct subject_of_page *of)
{
	struct error err = { "out of memory" };
	struct bytes draft = { 0 };
	FILE *out = body_open_draft(&draft);
	if (out == NULL)
		return NULL;
	const struct world whole = pages->options.look(pages->options.user);
	const struct world *world = of->selected != NULL ? of->selected : &whole;
	struct redacted redacted = { 0 };
	if (pages->options.is_for_strangers)
		world = redacted_make(&redacted, world,
				      kind->write_one != NULL ? of->cluster : REDACTED_ALL);
	bool ok;
	if (of->selected != NULL)
		ok = html_selected_page(world, of->labels, out, &err);
	else if (of->service != NULL)
		ok = html_service_page(world, of->cluster, of->service, out, &err);
	else if (kind->write_one != NULL)
		ok = kind->write_one(world, of->cluster, out, &err);
	else if (kind->write != NULL)
		ok = kind->write(world, out, &err);
	else
		ok = report_format_find(kind->format)->write(world, out, &err);
	redacted_done(&redacted);
	if (fclose(out) != 0 || !ok) {
		log_error("cannot generate %s: %s", kind->path, err.text);
		bytes_done(&draft);
		return NULL;
	}
	struct body *page = body_from_draft(kind->type, NOTHING, &draft);
	if (!kind->live)
		return page;
	struct body *live = pages_make_live_page(kind, page->data, page->len);
	body_drop(page);
	return live;
}

/* Whether it is too early to write the page again. `alike`: number of pages that share the cost of one. */
static bool pages_is_recent(const struct written *written, size_t alike, int64_t now_ms)
{
	int64_t age_ms = now_ms - written->at_ms;
	return written->page != NULL &&
	       (age_ms < APART_MS || age_ms < written->took_ms * COST * (int64_t)alike);
}

static struct body *pages_renew(struct pages *pages, const struct kind *kind,
				struct written *written, size_t alike,
				const struct subject_of_page *of)
{
	int64_t now_ms = clock_mono_ms();
	written->asked_ms = now_ms;
	if (pages_is_recent(written, alike, now_ms) ||
	    (written->page != NULL && written->change == pages->change &&
	     now_ms - written->at_ms < kind->keep_ms))
		return written->page;
	/* Freed before the next one is written, since a page may be large. */
	body_drop(written->page);
	written->page = pages_write_page(pages, kind, of);
	if (written->page == NULL)
		return NULL;
	written->change = pages->change;
	written->at_ms = now_ms;
	written->took_ms = clock_mono_ms() - now_ms;
	return written->page;
}

/* `cluster`: index, for a kind that has a page for each cluster. */
static struct body *pages_get(struct pages *pages, size_t index, size_t cluster)
{
	const struct kind *kind = &kinds[index];
	const struct subject_of_page of = { .cluster = cluster };
	if (kind->write_one != NULL)
		return pages_renew(pages, kind, &pages->of_clusters[cluster], pages->cluster_count,
				   &of);
	return pages_renew(pages, kind, &pages->written[index], 1, &of);
}

/* Returns the entry of a selection: its own, or the oldest. NULL: all were written just now. */
static struct selection *pages_find_selection(struct pages *pages, const char *labels)
{
	struct selection *oldest = &pages->selections[0];
	for (size_t i = 0; i < SELECTIONS; i++) {
		struct selection *selection = &pages->selections[i];
		if (same_text(selection->labels, labels))
			return selection;
		if (selection->written.at_ms < oldest->written.at_ms)
			oldest = selection;
	}
	if (pages_is_recent(&oldest->written, SELECTIONS, clock_mono_ms()))
		return NULL;
	body_drop(oldest->written.page);
	free(oldest->labels);
	*oldest = (struct selection){ .labels = xstrdup(labels) };
	return oldest;
}

/* Returns a page that shares the cache and the cost of the selections. */
static struct body *pages_get_selection(struct pages *pages, const struct kind *kind,
					const char *key, const struct subject_of_page *of,
					unsigned *status)
{
	struct selection *selection = pages_find_selection(pages, key);
	if (selection == NULL)
		return pages_make_note(pages, status, 503,
				       "too many different pages are in use; try again later\n");
	return pages_renew(pages, kind, &selection->written, SELECTIONS, of);
}

static struct body *pages_service_page(struct pages *pages, const struct kind *kind, size_t cluster,
				       const char *service, unsigned *status)
{
	const struct subject_of_page of = { .cluster = cluster, .service = service };
	struct bytes key = { 0 };
	/* It needs the cluster's counters, too. */
	if (kind->write_one != NULL)
		pages->of_clusters[cluster].asked_ms = clock_mono_ms();
	bytes_printf(&key, "/%zu/%s", cluster, service);
	struct body *page = pages_get_selection(pages, kind, key.data, &of, status);
	bytes_done(&key);
	return page;
}

/* Returns the first page with only those clusters that have these labels. */
static struct body *pages_selected_page(struct pages *pages, const struct world *world,
					const struct labels *labels, struct arena *arena,
					unsigned *status)
{
	const struct subject_of_page of = {
		.selected = pages_select(world, labels, arena),
		.labels = labels->text,
	};
	if (of.selected->count == 0)
		return pages_make_note(pages, status, 404, "no cluster has these labels\n");
	return pages_get_selection(pages, &kinds[0], labels->text, &of, status);
}

static struct body *pages_first_page(struct pages *pages, const struct labels *asked,
				     unsigned *status)
{
	struct arena *arena = arena_new();
	const struct world world = pages->options.look(pages->options.user);
	const struct labels labels = pages_labels(&world, asked, arena);
	struct body *page = labels.count == 0
				    ? pages_get(pages, 0, 0)
				    : pages_selected_page(pages, &world, &labels, arena, status);
	arena_free(arena);
	return page;
}

/* Finds a cluster by its name, and makes room for the pages of all clusters. */
static bool pages_find_cluster(struct pages *pages, const char *name, size_t *index)
{
	const struct world world = pages->options.look(pages->options.user);
	if (pages->of_clusters == NULL || pages->listing != world.listing) {
		pages_drop_clusters(pages);
		pages->of_clusters = xcalloc(world.count, sizeof(*pages->of_clusters));
		pages->cluster_count = world.count;
		pages->listing = world.listing;
	}
	const struct world_cluster *wc = FIND_BY(world.clusters, world.count, name, name);
	if (wc == NULL && world.count == 1 && cluster_settings_is_unnamed(name))
		wc = world.clusters;
	*index = wc == NULL ? world.count : (size_t)(wc - world.clusters);
	return wc != NULL;
}

bool pages_is_read(const struct pages *pages, size_t cluster)
{
	const int64_t asked_ms =
		cluster < pages->cluster_count ? pages->of_clusters[cluster].asked_ms : 0;
	return asked_ms != 0 && clock_mono_ms() - asked_ms < READ_MS;
}

/* Returns the page of an incident, which has the path of its cluster's page. */
static struct body *pages_find_incident(struct pages *pages, const struct kind *kind,
					size_t cluster, const char *asked, unsigned *status)
{
	if (pages->options.is_for_strangers)
		return pages_make_note(pages, status, 403,
				       "another user's recording needs a login: set login-file for "
				       "holter serve\n");
	const struct world world = pages->options.look(pages->options.user);
	const char *recording = kind->write_one != NULL || world.count == 1
					? pages->options.recording(pages->options.user, cluster)
					: NULL;
	char time[2 * INCIDENT_LINK_SIZE];
	snprintf(time, sizeof(time), "%s", asked);
	struct incident_link link = { .tag = incident_link_take_tag(time) };
	if (recording == NULL || !clock_parse(time, NULL, &link.at_ms))
		return pages_make_note(pages, status, 404, "no recording covers this incident\n");
	const char *const *options = pages->options.report_options(pages->options.user, cluster);
	return incident_pages_find(pages->incidents, recording, options, link, status);
}

static bool pages_fits_query(struct pages *pages, const struct kind *kind,
			     const struct server_query *query, size_t *cluster)
{
	if (kind->accept != NULL && strstr(query->accept, kind->accept) == NULL)
		return false;
	if (kind->write_one == NULL)
		return strcmp(kind->path, query->path) == 0;
	return text_has_prefix(query->path, kind->path) &&
	       pages_find_cluster(pages, query->path + strlen(kind->path), cluster);
}

static struct body *pages_answer(struct pages *pages, const struct server_query *query,
				 unsigned *status)
{
	bool health = strcmp(query->path, "/healthz") == 0;
	size_t cluster = 0;
	size_t i = 0;
	if (strcmp(query->path, LIVE_SCRIPT_PATH) == 0)
		return pages->script;
	while (i < ARRAY_SIZE(kinds) && !pages_fits_query(pages, &kinds[i], query, &cluster))
		i++;
	if (i == ARRAY_SIZE(kinds) && !health)
		return pages_make_note(pages, status, 404,
				       "page not found; available pages: /, /cluster/NAME, "
				       "/metrics, /snapshot.json, /events.json and /healthz\n");
	if (!pages->open)
		return pages_make_note(pages, status, 503,
				       "waiting for the first poll of the cluster\n");
	if (!health && kinds[i].live && query->incident[0] != '\0')
		return pages_find_incident(pages, &kinds[i], cluster, query->incident, status);
	const bool first = i == 0 && query->labels != NULL && query->labels->count > 0;
	/* On the first page of several clusters, "details" can only be a label. */
	const bool is_of_service = query->details != NULL && !health && kinds[i].live &&
				   (i > 0 || pages->options.look(pages->options.user).count == 1);
	struct body *page = health          ? pages_make_note(pages, status, 200, "ok\n")
			    : is_of_service ? pages_service_page(pages, &kinds[i], cluster,
								 query->details, status)
			    : first         ? pages_first_page(pages, query->labels, status)
					    : pages_get(pages, i, cluster);
	return page != NULL ? page
			    : pages_make_note(pages, status, 500, "cannot generate the page\n");
}

/* Turns the text of an error into a page with a way back. Returns `error` if that fails. */
static struct body *pages_explain(struct pages *pages, struct body *error)
{
	struct slice text = { error->data, error->len };
	const struct slice line = slice_take(&text, '\n');
	struct bytes draft = { 0 };
	FILE *out = body_open_draft(&draft);
	if (out == NULL)
		return error;
	html_begin(out, "This page is not available");
	fputs("<p>", out);
	html_textf(out, "%.*s", (int)line.len, line.s);
	fputs("</p>\n<nav><a href=\"/\">Current status</a></nav>\n", out);
	html_end(out);
	fclose(out);
	body_drop(pages->note);
	pages->note = body_from_draft("text/html; charset=utf-8", BODY_STATIC_POLICY, &draft);
	return pages->note;
}

struct body *pages_find(struct pages *pages, const struct server_query *query, unsigned *status)
{
	struct body *page = pages_answer(pages, query, status);
	return *status >= 400 && strstr(query->accept, "text/html") != NULL
		       ? pages_explain(pages, page)
		       : page;
}
