/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What one node says of the cluster: its own copy of the CIB's root, which names the DC and the version, and its
 * corosync's quorum and members. Of the two, one that does not answer is an answer. If neither does, a mistake in
 * corosync.conf may be the reason, so corosync checks that, too. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/channel_wire.h"
#include "base/num.h"
#include "base/same.h"
#include "base/xml/reader.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/cib_wire.h"
#include "model/corosync_wire.h"
#include "model/opinion.h"
#include "model/tri.h"
#include "parsers/corosync_build.h"
#include "parsers/corosync_text.h"

#define INTERVAL_MS ((int64_t)5000)
#define TIMEOUT_MS  ((int64_t)10000)
#define MAX_BYTES   ((size_t)256 * 1024)

/* Quorum lost is exit status 2. */
#define QUORUMTOOL_MAX_STATUS 2

static const char *const cibadmin[] = { CIB_WIRE_ROOT_COMMAND, NULL };
static const char *const quorumtool[] = { "corosync-quorumtool", "-s", NULL };

static const char *const cib_query[] = { CIB_HELPER, NULL };
static const char *const corosync_query[] = { COROSYNC_HELPER, NULL };

static const char *const ping[] = { "true", NULL };
static const char *const ping_query[] = { CHANNEL_HELPER, CHANNEL_PING, NULL };

static const char *const check_conf[] = { CHANNEL_CHECK_CONF };

/* The dialects, and their requests. */
enum { DAEMONS = 0, DAEMONS_AND_CONF };
enum { OF_PACEMAKER = 0, OF_COROSYNC, OF_CONF };

enum { ADMIN_EPOCH, CIB, DC_UUID, EPOCH, HAVE_QUORUM, NUM_UPDATES, WORD_COUNT };

static const char *const words[WORD_COUNT] = {
	[ADMIN_EPOCH] = "admin_epoch", [CIB] = "cib",
	[DC_UUID] = "dc-uuid",         [EPOCH] = "epoch",
	[HAVE_QUORUM] = "have-quorum", [NUM_UPDATES] = "num_updates",
};

/* The root of a CIB while it is being read. */
struct root {
	struct arena *arena;
	const struct xml_attributes *attributes;
	struct opinion *opinion;
};

static size_t opinion_request(const struct source *source, struct arena *arena,
			      struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	if (!source_is_live(source))
		return error_set(err, "cannot query '%s' for its own view of the cluster",
				 source_kind_name(source->kind));
	/* Neither daemon responds, and neither is expected: it only matters that the host is alive. */
	if (source->dialect != DAEMONS && same_text(source->subject, CHANNEL_PING)) {
		requests[0].argv = ping;
		ask_by_channel(&requests[0], ping_query);
		return 1;
	}
	requests[OF_PACEMAKER].kind = REQUEST_COMMAND;
	requests[OF_PACEMAKER].argv = ask_with_rights(source, cibadmin, arena);
	requests[OF_PACEMAKER].reader = cibadmin;
	ask_by_channel(&requests[OF_PACEMAKER], cib_query);
	requests[OF_COROSYNC].kind = REQUEST_COMMAND;
	requests[OF_COROSYNC].argv = ask_corosync(source, quorumtool, arena);
	requests[OF_COROSYNC].reader = quorumtool;
	ask_by_channel(&requests[OF_COROSYNC], corosync_query);
	requests[OF_CONF].kind = REQUEST_COMMAND;
	ask_helper(CHANNEL_HELPER, check_conf, ARRAY_SIZE(check_conf), arena, &requests[OF_CONF]);
	return source->dialect == DAEMONS_AND_CONF ? 3 : 2;
}

static const char *text_of(const struct root *root, int word)
{
	struct slice value = xml_attribute(root->attributes, word);
	return value.len == 0 ? NULL : arena_strndup(root->arena, value.s, value.len);
}

static int64_t number_of(const struct root *root, int word)
{
	int64_t number = -1;
	const char *text = text_of(root, word);
	if (text != NULL)
		num_i64(text, 0, INT64_MAX, &number);
	return number;
}

static bool on_start(void *user, int word, const char *name, struct error *err)
{
	struct root *root = user;
	struct opinion *o = root->opinion;
	if (word != CIB)
		return error_set(err, "the root element is <%s>, not <cib>", name);
	o->admin_epoch = number_of(root, ADMIN_EPOCH);
	o->epoch = number_of(root, EPOCH);
	o->num_updates = number_of(root, NUM_UPDATES);
	o->dc = text_of(root, DC_UUID);
	if (same_text(o->dc, "0"))
		o->dc = NULL;
	int64_t quorum = number_of(root, HAVE_QUORUM);
	o->quorate = quorum < 0 ? TRI_UNKNOWN : quorum > 0 ? TRI_TRUE : TRI_FALSE;
	return true;
}

static bool on_end(UNUSED void *user, UNUSED int word, UNUSED struct error *err)
{
	return true;
}

static bool read_root(const char *text, size_t len, struct arena *arena, struct opinion *opinion,
		      struct error *err)
{
	static const struct xml_handler handler = { .start = on_start, .end = on_end };
	struct root root = { .arena = arena, .opinion = opinion };
	struct xml_reader *reader = xml_reader_new(words, WORD_COUNT, &handler, &root);
	root.attributes = xml_reader_attributes(reader);
	bool ok = xml_reader_feed(reader, text, len, err) && xml_reader_end(reader, err);
	xml_reader_free(reader);
	return ok;
}

static void take_pacemaker(const char *text, size_t len, const struct outcome *outcome,
			   struct arena *arena, struct opinion *opinion)
{
	struct error err;
	if (collector_outcome_check(outcome, 0, &err) && read_root(text, len, arena, opinion, &err))
		return;
	opinion->pacemaker_error = arena_printf(arena, "cibadmin: %s", err.text);
}

static void take_corosync(char *text, const struct outcome *outcome, struct arena *arena,
			  struct opinion *opinion)
{
	struct error err = { "no quorum state in the output" };
	struct corosync_build build;
	struct corosync_found found = { .quorum = false };
	corosync_build_init(&build, arena);
	if (outcome->exit_status == 0 && corosync_is_record(text)) {
		found.quorum =
			corosync_read_record(text, &build, &err) && build.data.provider != NULL;
	} else if (collector_outcome_check(outcome, QUORUMTOOL_MAX_STATUS, &err)) {
		corosync_read_text(text, &build, &found);
		if (!found.quorum && outcome->exit_status != 0)
			collector_outcome_check(outcome, 0, &err);
	}
	if (found.quorum && !found.cut_short)
		opinion->corosync = corosync_build_end(&build);
	else
		opinion->corosync_error = arena_printf(arena, "corosync-quorumtool: %s", err.text);
	corosync_build_done(&build);
}

static void opinion_take_conf(const struct outcome *outcome, struct arena *arena,
			      struct opinion *opinion)
{
	/* A login script or a banner can come first. */
	const char *line = strrchr(outcome->stderr_text, '\n');
	if (outcome->transport == TRANSPORT_OK && outcome->exit_status == CHANNEL_CONF_INVALID)
		opinion->conf_error =
			arena_strdup(arena, line == NULL ? outcome->stderr_text : line + 1);
}

/* Whether the host was heard. If not, the error has the first request's reason. */
static bool check_ways(const struct outcome *outcomes, size_t count, struct error *err)
{
	for (size_t i = 0; i < count; i++) {
		if (outcomes[i].transport == TRANSPORT_OK)
			return true;
	}
	return collector_outcome_check(&outcomes[0], 0, err);
}

/* The configuration is checked only while both daemons are silent. */
static int opinion_next_dialect(const struct source *source, const struct outcome *outcomes,
				size_t count)
{
	bool is_silent = true;
	for (size_t i = 0; i < 2; i++) {
		if (count < 2 || outcomes[i].transport == TRANSPORT_FAILED)
			return -1;
		is_silent = is_silent &&
			    (outcomes[i].transport != TRANSPORT_OK || outcomes[i].bytes == 0);
	}
	const int wanted = is_silent ? DAEMONS_AND_CONF : DAEMONS;
	return source->dialect == wanted ? -1 : wanted;
}

static void opinion_take_all(struct whole_answer *answer, const struct outcome *outcomes,
			     size_t count, struct arena *arena, struct opinion *opinion)
{
	bytes_append(&answer->text, "", 0);
	size_t first = outcomes[0].bytes < answer->text.len ? outcomes[0].bytes : answer->text.len;
	take_pacemaker(answer->text.data, first, &outcomes[OF_PACEMAKER], arena, opinion);
	take_corosync(answer->text.data + first, &outcomes[OF_COROSYNC], arena, opinion);
	opinion->corosync_hangs = outcomes[OF_COROSYNC].transport == TRANSPORT_TIMEOUT;
	if (count > OF_CONF)
		opinion_take_conf(&outcomes[OF_CONF], arena, opinion);
}

static struct section *opinion_end(void *user, const struct outcome *outcomes, size_t count,
				   struct error *err)
{
	struct whole_answer *answer = user; /* of both tools, one after the other */
	struct section *section = NULL;
	if (outcomes != NULL && opinion_next_dialect(answer->source, outcomes, count) >= 0) {
		error_set(err, "the set of responding daemons has changed");
	} else if (outcomes != NULL && count > 0 && check_ways(outcomes, count, err)) {
		struct arena *arena = arena_new();
		struct opinion *opinion = arena_alloc(arena, sizeof(*opinion));
		*opinion = (struct opinion){
			.quorate = TRI_UNKNOWN, .admin_epoch = -1, .epoch = -1, .num_updates = -1
		};
		if (count > OF_COROSYNC)
			opinion_take_all(answer, outcomes, count, arena, opinion);
		else
			opinion->pacemaker_error = opinion->corosync_error = "not in use";
		section = section_new(SECTION_OPINION, arena);
		section->taken_wall_ms = -1;
		section->data.opinion = opinion;
	}
	whole_answer_free(answer);
	return section;
}

const struct collector opinion_collector = {
	.name = "opinion",
	.section = SECTION_OPINION,
	.interval_ms = INTERVAL_MS,
	.timeout_ms = TIMEOUT_MS,
	.max_bytes = MAX_BYTES,
	.request = opinion_request,
	.parse_begin = whole_answer_begin,
	.parse_feed = whole_answer_feed,
	.parse_end = opinion_end,
	.next_dialect = opinion_next_dialect,
};
