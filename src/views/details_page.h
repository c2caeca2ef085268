/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the pages of the details view share: the page that is being made, and what its files add to it. */

#pragma once

#include <stdint.h>

#include "actions/jobs/dry_run.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "diagnosis/wording/observations.h"
#include "model/remedy.h"
#include "model/stamp.h"
#include "model/subject.h"
#include "model/why.h"
#include "model/world.h"
#include "report/problems/related_problems.h"
#include "report/tables/table.h"
#include "ui/page.h"

struct live_incident;

/* A page that is being made. */
struct details {
	struct page *page;
	const struct world_cluster *wc;
	const struct cluster *cluster;
	struct arena *arena; /* ends when the page is made */
	int64_t now_ms;
	bool ascii;
	const struct merged_row *merged; /* the page is of this backend in all instances; or NULL */
	bool brief; /* beside the rows of another view: without what would have to be asked for it, or is not there */
	enum mark mark; /* of its title */
	bool has_command; /* only the first one is the command to run next */
	char *clients; /* gets the subject whose clients the page shows: SUBJECT_KEY_SIZE bytes, or NULL */
	const char *service; /* the one whose status the page has stated, or NULL */
	bool is_history;
	struct dry_run_query wanted; /* gets the dry run that the page shows */
	const struct dry_run_query *answered; /* what `result` is of; NULL on a brief page */
	const struct dry_run_result *result; /* or NULL */
	bool in_card; /* rows stand below a headline, until the section ends */
	bool told; /* the problems of the cluster stand above it */
	/* Of a brief page: where the section began, and how many of its lines only say that there is nothing. */
	size_t section;
	size_t heading; /* lines of its title */
	size_t nothing;
	size_t room; /* the most lines that can be drawn; 0: the page scrolls */
	struct bytes missing; /* titles of sections that nobody can answer here: "Why, Scores" … */
	const char *missing_reason; /* … and why not */
};

/* details_page.c */

/* The first line: how the entity stands, what it is and how it is called. */
void details_title(struct details *d, enum mark mark, const char *name, const char *fmt, ...)
	PRINTF_LIKE(4, 5);

/* Whether a brief page is sure to overflow its place, so that the rest need not be made. */
bool details_is_full(const struct details *d);

/* The way to an entity, for a title: "Resources › haproxy-clone › haproxy › ctl2" of
 * "haproxy-clone/haproxy@ctl2". Returns `out`. */
const char *details_way(const char *view, const char *key, char *out, size_t size);

/* A section's title, with what says so behind it. Of a brief page the section before is taken back where it said
 * nothing; so does the end of one. */
void details_section_end(struct details *d);
void details_section(struct details *d, const char *title, const char *note);

/* The same, with the state of the source of this kind: "pacemaker, live". */
void details_section_of(struct details *d, const char *title, enum section_kind kind);

/* The host at which tools and logs are asked. */
const char *details_host(const struct details *d);

/* A command to run next; of a replay what would have helped then. Nothing where it is NULL. */
void details_command(struct details *d, const char *label, const struct remedy_step *step);

/* A label and its text; nothing where that is NULL or empty. The second takes a format. */
void details_row(struct details *d, const char *label, enum role role, const char *text);
void details_rowf(struct details *d, const char *label, enum role role, const char *fmt, ...)
	PRINTF_LIKE(4, 5);

/* A row with the path of a service; nothing if that is NULL or has none. */
void details_path(struct details *d, const char *service);

/* A row with a mark in front of the text. The second takes the role of the text. */
void details_marked(struct details *d, enum mark mark, const char *label, const char *text);
void details_marked_as(struct details *d, enum mark mark, const char *label, enum role role,
		       const char *text);

/* The headline of a problem, over the whole width. The rows that follow stand close below it. */
void details_card(struct details *d, enum mark mark, enum role role, const char *headline);

/* A sentence by itself, and one that is not important. */
void details_say(struct details *d, enum role role, const char *fmt, ...) PRINTF_LIKE(3, 4);

/* What was added last leads to this entity. */
void details_link(struct details *d, enum subject_kind kind, const char *key);
void details_link_resource(struct details *d, const char *id); /* the first of this id */
void details_link_row(struct details *d, const struct table *table, size_t row);

/* "3 min ago (24 Nov 21:15)"; "" where nothing was said. Returns `out`. */
char *details_when(const struct details *d, const struct stamp *stamp, char *out, size_t size);

/* An age or what is left of a time, in whole seconds: "4 s", "3 min 20 s". Returns `out`. */
char *details_age(int64_t ms, char *out, size_t size);

/* Of a brief page nothing; else the title of what is asked on demand, with its state and age, and the answer; NULL: the page says why there
 * is none, at its end where nobody can answer. `source` says who answers. */
const struct section *details_asked(struct details *d, const char *title, const char *source,
				    enum section_kind kind, const char *subject);

/* Names in one line at the end of a page what could not be asked. */
void details_missing(struct details *d);

/* Every column of a row of a table, by its title. */
void details_columns(struct details *d, const struct table *table, size_t row);

/* The state of the CIB, for sections that come from it: "CIB, read 3 min ago". False, and the page says why,
 * where it was not read. */
bool details_section_cib(struct details *d, const char *title);

/* details_common.c: what names an entity. */

/* The command of the problem with this index, and the steps that follow it or stand in its place. */
void details_steps(struct details *d, size_t index);

void details_observations(struct details *d, struct observations all);

/* The section of problems: those that name an entity, or those that
 * report/problems/related_problems.h has chosen. */
void details_problems(struct details *d, const char *name);
void details_problems_of(struct details *d, const enum problem_relation *relations);

/* The same, unless they are told elsewhere. Then `relations`, a search of all problems, is not evaluated. */
#define DETAILS_PROBLEMS_OF(d, relations) ((d)->told ? (void)0 : details_problems_of(d, relations))

void details_events(struct details *d, const char *name);
void details_logs(struct details *d, const char *name);
/* What a node is for an application: "SAP HANA QAS  secondary of SUED, SOK". */
void details_application_part(struct details *d, const struct application *application,
			      const struct application_node *part);
void details_constraint(struct details *d, const struct cib_constraint *constraint);

/* The page of what the newest readings do not have. */
void details_gone(struct details *d, const struct subject *subject);

/* A row of HAProxy that leads to its page; `index` is into cluster.proxies. */
void details_proxy_row(struct details *d, const char *label, size_t index);

/* The same for a backend or server in all HAProxy instances, with those that disagree. */
void details_merged_row(struct details *d, const char *label, const struct merged_row *row);

/* The key of a resource, and for a VIP what it serves. */
const char *details_resource_label(const struct details *d, size_t index);

/* Failed requests, sessions and stick tables, on all HAProxy instances. `server` may be NULL. */
void details_clients(struct details *d, const struct cluster_service *service, const char *server);

/* What a backend is taken to be for, why, and how to override that. */
void details_proxy_add_purpose(struct details *d, const struct cluster_service *s);

/* Plots a backend's trend. If any requests fail, also their share above the usual one, on one scale. */
void details_proxy_add_failures(struct details *d, const struct cluster_service *s);

/* A section with a service's trend over TREND_SPAN_MS or CLOCK_DAY_MS, if that is known. */
void details_trend(struct details *d, const char *title, const char *service, int64_t span_ms);

/* The same for the services that an incident has hit, back to its start. Only a few are plotted. */
void details_trend_of_incident(struct details *d, const struct live_incident *incident);
void details_trend_of_event(struct details *d, const struct subject *subject);

/* How that row stands: a backend as people have the service. */
enum mark details_proxy_mark(const struct details *d, size_t index);
const char *details_proxy_word(const struct details *d, size_t index);

/* The service of a backend or of one of its servers, or NULL. */
const struct cluster_service *details_service_of(const struct details *d, size_t index);

/* The service of a backend, which is what people have or miss. NULL: it is another row. */
const struct cluster_service *details_served_by(const struct details *d, size_t index);

/* A score: "INFINITY", "-INFINITY", "100", "" where there is none. Returns `out`. */
char *details_score(int32_t score, char *out, size_t size);

/* details_answers.c: the answers that a page opens with. A brief page has none. */

/* Returns whether the page has answers. */
bool details_answer_begin(struct details *d);

/* The rows for a dry run, or that it is being checked. A page has at most one. `node` may be NULL. */
void details_answer_dry_run(struct details *d, const char *label, enum dry_run_kind kind,
			    const char *name, const char *node);

void details_answer_service(struct details *d, const char *name);
void details_answer_proxy(struct details *d, size_t index);
void details_placement_answers(struct details *d, size_t index); /* details_placement.c */

/* One file a page. */

void details_resource(struct details *d, size_t index); /* details_resource.c */
void details_places(struct details *d, size_t index); /* details_scores.c */
void details_scores(struct details *d, size_t index);
void details_service(struct details *d, const struct cluster_proxy *proxy); /* details_service.c */
void details_history(struct details *d, size_t index); /* details_history.c */
void details_configuration(struct details *d, size_t index);
void details_traffic(struct details *d, size_t index); /* details_traffic.c */
void details_node(struct details *d, const struct cluster_node *node); /* details_node.c */
void details_proxy(struct details *d, size_t index); /* details_proxy.c */
void details_hops(struct details *d, const struct subject *subject); /* details_hops.c */
void details_incident(struct details *d, const struct subject *subject); /* details_incident.c */
void details_other(struct details *d, const struct subject *subject); /* details_other.c */

/* The id that tools know a resource by: a replica has but a number, and is asked for as its bundle. May be NULL. */
const char *details_tool_name(const struct cluster *cluster, size_t index);

/* The name that logs have a resource by: of a clone it is that of its instances. NULL where it has none. */
const char *details_log_name(const struct cluster *cluster, size_t index);

/* The resource of this key, or cluster.resource_count. */
size_t details_find_resource(const struct cluster *cluster, const char *key);
