/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "actions/lock.h"
#include "actions/share.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/io/main_loop.h"
#include "base/text.h"
#include "base/user.h"
#include "cli/check_rules.h"
#include "config/settings.h"
#include "diagnosis/changes/history.h"
#include "engine/read_once.h"
#include "engine/stored/accepted.h"
#include "engine/stored/acks.h"
#include "engine/stored/owners.h"
#include "engine/stored/state.h"
#include "model/cluster.h"
#include "report/problems/shared_ack.h"

#define TIMEOUT_MS 10000

/* Subjects that are named where the one that was given is none of them. */
#define NAMED_MOST 5

enum { EXIT_NOT_WRITABLE = 2 };

/* What is to be acknowledged or accepted. One name can be of both a problem and a finding of a review (node-not-fenceable). */
struct request_words {
	struct check_match match;
	int64_t for_ms;
	const char *by;
	const char *reason; /* or NULL */
	bool acknowledges; /* the problem */
	bool accepts; /* the finding */
	bool lists; /* neither: --list */
};

static bool read_words(const struct settings *settings, struct request_words *out,
		       struct error *err)
{
	const char *by = settings_text(settings, OPT_BY);
	bool timed = settings_text(settings, OPT_FOR) != NULL;
	if (settings_bool(settings, OPT_LIST)) {
		*out = (struct request_words){ .lists = true };
		if (settings->arg_count > 0 || timed || by != NULL ||
		    settings_is_given(settings, OPT_REASON))
			return error_set(err, "--list takes no problem, --for, --by or --reason");
		return settings_check_one_cluster(settings, err);
	}
	out->lists = false;
	if (settings->arg_count == 0)
		return error_set(err, "which problem? holter ack CODE[:SUBJECT] --for=DURATION");
	if (!settings_check_one_cluster(settings, err))
		return false;
	bool is_finding = accept_is_finding(settings);
	bool is_problem = check_match_parse(settings->args[0], settings->arena, &out->match, err);
	if (!is_finding && !is_problem)
		return false;
	out->for_ms = settings_ms(settings, OPT_FOR, 0);
	out->by = by != NULL ? by : user_name();
	out->reason = settings_text(settings, OPT_REASON);
	out->acknowledges = is_problem && timed;
	out->accepts = is_finding && (out->reason != NULL || (timed && out->for_ms == 0));
	if (out->acknowledges || out->accepts)
		return true;
	return error_set(
		err, is_problem ? "for how long? --for=2h, or --for=0 to remove the acknowledgement"
				: "why? add --reason=TEXT, which is shown in later reviews");
}

static void print_name(const char *code, const char *subject)
{
	char shown[256];
	fputs(code, stdout);
	if (subject != NULL)
		printf(":%s", text_clean(subject, shown, sizeof(shown)));
}

static void print_until(int64_t until_ms, const char *by)
{
	char shown[256];
	printf(" until %s by %s", CLOCK_RFC3339(until_ms), text_clean(by, shown, sizeof(shown)));
}

/* What is acknowledged for one subject can be so for all as well, and the other way round: that stays. */
static void print_ended(const struct check_match *match, const struct history *known)
{
	printf("the acknowledgement of ");
	print_name(match->code, match->subject);
	printf(" was removed");
	for (size_t i = 0; i < known->acks.count; i++) {
		const struct history_ack *ack = known->acks.items[i];
		if (ack->until_ms <= clock_wall_ms() || strcmp(ack->code, match->code) != 0 ||
		    (ack->subject != NULL && match->subject != NULL))
			continue;
		printf("; the acknowledgement of ");
		print_name(ack->code, ack->subject);
		printf(" remains");
		print_until(ack->until_ms, ack->by);
	}
}

/* Whether a problem of this code would have been found. */
static bool is_judged(const struct world_cluster *wc, const char *code)
{
	const struct cluster *cluster = wc->cluster;
	if (cluster->pacemaker == NULL && cluster->corosync == NULL && cluster->proxy_count == 0)
		return false;
	return !text_is_among(wc->problems->skipped, wc->problems->skipped_count, code);
}

/* Says so where nothing is acknowledged by it now: a subject may be mistyped. */
static void print_unmatched(const struct world_cluster *wc, const struct check_match *match)
{
	const struct problem *others[NAMED_MOST];
	size_t count = 0;
	for (size_t i = 0; i < wc->problems->count; i++) {
		const struct problem *problem = &wc->problems->items[i];
		if (strcmp(problem->code, match->code) != 0)
			continue;
		if (problem_has_subject(problem, match->subject))
			return;
		if (count < NAMED_MOST)
			others[count] = problem;
		count++;
	}
	if (!is_judged(wc, match->code))
		return;
	printf("no such problem is active%s", count > 0 ? "; active with this code:" : "");
	for (size_t i = 0; i < count && i < NAMED_MOST; i++) {
		fputs(i == 0 ? " " : ", ", stdout);
		print_name(others[i]->code, others[i]->subject);
	}
	if (count > NAMED_MOST)
		printf(" and %zu more", count - NAMED_MOST);
	putchar('\n');
}

/* The subject that is meant: that of the one problem whose subject is the same but for capitals, else the word itself. */
static const char *meant_subject(const struct world_cluster *wc, const struct check_match *match)
{
	const char *found = NULL;
	for (size_t i = 0; match->subject != NULL && i < wc->problems->count; i++) {
		const struct problem *problem = &wc->problems->items[i];
		if (strcmp(problem->code, match->code) != 0 ||
		    strcasecmp(problem->subject, match->subject) != 0)
			continue;
		if (found != NULL || strcmp(problem->subject, match->subject) == 0)
			return match->subject;
		found = problem->subject;
	}
	return text_or(found, match->subject);
}

/* Warns of a subject that may be mistyped. It is never refused: scripts acknowledge ahead of their
 * work, even for things that do not exist yet. */
static void ack_suggest_subject(const struct world_cluster *wc, const struct check_match *match,
				struct arena *arena)
{
	struct error warning;
	const char **active = arena_array(arena, wc->problems->count + 1, sizeof(*active));
	size_t count = 0;
	for (size_t i = 0; i < wc->problems->count; i++) {
		const struct problem *problem = &wc->problems->items[i];
		if (strcmp(problem->code, match->code) != 0)
			continue;
		if (problem_has_subject(problem, match->subject))
			return;
		active[count++] = problem->subject;
	}
	if (match->subject == NULL)
		return;
	const char *meant = count == 1 ? active[0] : text_nearest(match->subject, active);
	if (meant == NULL)
		return;
	error_set(&warning, "%s:%s is not active; did you mean %s%s%s?", match->code,
		  match->subject, match->code, meant[0] == '\0' ? "" : ":", meant);
	error_tell(&warning, EXIT_SUCCESS);
}

/* These lines differ from the user's own, since they silence nothing. Returns their number. */
static size_t ack_list_shared(const struct world_cluster *wc, int64_t now_ms)
{
	size_t count = 0;
	for (size_t i = 0; i < wc->problems->count; i++) {
		const struct item item = item_of_problem(wc->problems, i);
		const struct shared_entry *ack;
		const enum shared_cover cover = shared_ack_find(&item, now_ms, &ack);
		if (cover == SHARED_COVERS_NOT)
			continue;
		printf("shared: %s", ack->what);
		print_until(ack->until_ms, ack->user);
		if (ack->reason[0] != '\0')
			printf(" (%s)", ack->reason);
		puts(cover == SHARED_COVERS ? "" : ", possibly for an earlier incident");
		count++;
	}
	return count;
}

static int ack_list(const struct world_cluster *wc, struct arena *arena)
{
	const char *cluster = owners_find(OWNERS_ACKS(wc->name), wc->site, arena);
	struct error err;
	struct history *known = NULL;
	char reason[512];
	size_t count = 0;
	size_t active = 0;
	const int64_t now_ms = clock_wall_ms();
	const char *path = state_path("acknowledged-", cluster, arena, &err);
	bool ok = path != NULL && state_read(path, cluster, &known, &err);
	for (size_t i = 0; known != NULL && i < known->acks.count; i++) {
		const struct history_ack *ack = known->acks.items[i];
		if (ack->until_ms <= now_ms)
			continue;
		active++;
		print_name(ack->code, ack->subject);
		printf(" is acknowledged");
		print_until(ack->until_ms, ack->by);
		putchar('\n');
	}
	history_free(known);
	const struct accepted *accepted =
		ok ? accepted_read(cluster, now_ms, arena, &count, &err) : NULL;
	if (accepted == NULL)
		return error_tell(&err, EXIT_NOT_READ);
	for (size_t i = 0; i < count; i++) {
		accept_print(&accepted[i], now_ms);
		printf(" (%s)\n", text_clean(accepted[i].reason, reason, sizeof(reason)));
	}
	if (active + count + ack_list_shared(wc, now_ms) == 0)
		printf("nothing is acknowledged in %s\n",
		       text_clean(text_or(wc->label, wc->name), reason, sizeof(reason)));
	return EXIT_SUCCESS;
}

static int acknowledge(struct request_words *words, const struct world_cluster *wc,
		       struct arena *arena)
{
	struct error err;
	struct history *known = NULL;
	const char *notice;
	words->match.subject = meant_subject(wc, &words->match);
	if (words->for_ms > 0)
		ack_suggest_subject(wc, &words->match, arena);
	const struct ack_request ack = {
		.cluster = wc->cluster,
		.code = words->match.code,
		.subject = words->match.subject,
		.until_ms = clock_wall_ms() + words->for_ms,
		.by = words->by,
		.reason = words->reason,
	};
	bool ok = acks_write(acks_claim_name(wc->site, wc->name, arena), &ack, arena, &known,
			     &notice, &err);
	if (notice != NULL)
		fprintf(stderr, "holter: %s\n", notice);
	if (!ok) {
		history_free(known);
		return error_tell(&err, EXIT_NOT_WRITABLE);
	}
	if (words->for_ms == 0) {
		print_ended(&words->match, known);
		putchar('\n');
	} else {
		print_name(words->match.code, words->match.subject);
		printf(" is acknowledged");
		print_until(clock_wall_ms() + words->for_ms, words->by);
		putchar('\n');
		print_unmatched(wc, &words->match);
	}
	history_free(known);
	return EXIT_SUCCESS;
}

struct ack_sharing {
	struct main_loop *loop;
	bool is_removal;
	bool is_done;
};

static void ack_on_shared(void *user, const char *failure)
{
	struct ack_sharing *sharing = user;
	char shown[sizeof(struct error)];
	if (failure != NULL)
		printf("%s: %s\n",
		       sharing->is_removal ? "other operators may still see it"
					   : "not shared with other operators",
		       text_clean(failure, shown, sizeof(shown)));
	else if (!sharing->is_removal)
		puts("shared with other operators");
	sharing->is_done = true;
	main_loop_stop(sharing->loop);
}

/* The user's own acknowledgment holds either way, so a failure is no error. */
static void ack_share(const struct request_words *words, struct read_once *reading,
		      struct arena *arena)
{
	const struct engine *engine = read_once_engine(reading, 0);
	const int64_t now_ms = clock_wall_ms();
	const struct shared_entry like = { .from_ms = now_ms,
					   .until_ms = now_ms + words->for_ms,
					   .user = words->by,
					   .reason = words->reason };
	struct ack_sharing sharing = { .loop = read_once_loop(reading),
				       .is_removal = words->for_ms == 0 };
	if (sharing.is_removal && !action_lock_has_cluster(engine))
		return;
	struct share *share = share_begin(&(struct share_options){
		.io = sharing.loop->io,
		.engine = engine,
		.change = shared_ack_make(read_once_world(reading).clusters, words->match.code,
					  words->match.subject, like, arena),
		.done = ack_on_shared,
		.user = &sharing,
	});
	while (!sharing.is_done)
		main_loop_run(sharing.loop);
	share_free(share);
}

int ack_run(const struct settings *settings)
{
	struct error err;
	struct request_words words;
	if (!read_words(settings, &words, &err))
		return error_tell(&err, EXIT_USAGE);
	/* Whose problem it is, the cluster itself says. */
	const struct read_once_options options = {
		.timeout_ms = settings_ms(settings, OPT_TIMEOUT, TIMEOUT_MS),
		.counts = words.for_ms > 0, /* to see the incident as a console does */
		.acts = words.acknowledges,
		.explains_fencing = words.lists, /* this also reads the shared state */
	};
	struct read_once *reading = read_once_run(settings, &options, &err);
	if (reading == NULL)
		return error_tell(&err, EXIT_USAGE);
	struct world_cluster meant = read_once_world(reading).clusters[0];
	const struct world_cluster *wc = &meant;
	struct site_id site = *meant.site;
	int status = EXIT_SUCCESS;
	meant.site = &site;
	if (!owners_resolve(&site)) {
		error_set(&err,
			  "which cluster? this host has read several; add its --host or sources");
		status = error_tell(&err, EXIT_USAGE);
	}
	if (status == EXIT_SUCCESS && words.lists)
		status = ack_list(wc, settings->arena);
	if (status == EXIT_SUCCESS && words.acknowledges)
		status = acknowledge(&words, wc, settings->arena);
	if (status == EXIT_SUCCESS && words.accepts)
		status = accept_write(settings,
				      acks_claim_name(wc->site, wc->name, settings->arena));
	if (status == EXIT_SUCCESS && words.acknowledges)
		ack_share(&words, reading, settings->arena);
	read_once_free(reading);
	return status;
}
