/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The driver of all fuzz targets: HOLTER_FUZZ names a collector, or one of `others`, that reads what comes.
 * Whatever it is, it must be read or refused with words. tests/fuzz/run builds and runs this. */

#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "actions/interruption/graph_run.h"
#include "actions/interruption/transition.h"
#include "actions/jobs/job.h"
#include "actions/jobs/remote_program.h"
#include "actions/jobs/state.h"
#include "actions/jobs/user_jobs.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/error.h"
#include "base/fields.h"
#include "base/intern.h"
#include "base/mem.h"
#include "base/sudo_list.h"
#include "base/text.h"
#include "base/vec.h"
#include "base/xml/edit.h"
#include "cli/findings.h"
#include "cli/past_outages.h"
#include "cli/serve/messages_file.h"
#include "collectors/clients.h"
#include "collectors/collector.h"
#include "collectors/document.h"
#include "collectors/list.h"
#include "collectors/next_status.h"
#include "config/cluster.h"
#include "config/config_file.h"
#include "config/targets.h"
#include "config/theme_file.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/recorded/diagnosis.h"
#include "diagnosis/recorded/stored.h"
#include "diagnosis/review/review.h"
#include "diagnosis/rules/problems.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/sentence.h"
#include "helpers/datastores/erlang_term.h"
#include "helpers/datastores/link.h"
#include "helpers/datastores/mysql_batch.h"
#include "helpers/datastores/mysql_logins.h"
#include "helpers/datastores/mysql_wire.h"
#include "helpers/datastores/pgpass.h"
#include "helpers/datastores/postgresql_wire.h"
#include "helpers/datastores/rabbitmq_state.h"
#include "helpers/datastores/redis.h"
#include "helpers/datastores/redis_cli.h"
#include "helpers/datastores/redis_conf.h"
#include "helpers/log_read.h"
#include "helpers/log_text.h"
#include "helpers/sentinel_conf.h"
#include "history/archives/saved_history.h"
#include "history/outages/incident_log.h"
#include "history/recording/cib.h"
#include "history/recording/normalize.h"
#include "history/recording/reader.h"
#include "history/recording/record.h"
#include "history/recording/stream.h"
#include "history/timeline/audit_read.h"
#include "history/timeline/timeline.h"
#include "model/cib.h"
#include "model/cluster_log.h"
#include "model/join/join.h"
#include "model/network/facts.h"
#include "model/network/keepalived.h"
#include "model/quote.h"
#include "model/shared_state.h"
#include "model/units/log_ranking.h"
#include "model/units/log_select.h"
#include "model/world.h"
#include "parsers/corosync_conf.h"
#include "parsers/declared.h"
#include "parsers/detect/detect.h"
#include "parsers/detect/split.h"
#include "parsers/haproxy_model.h"
#include "parsers/haproxy_stats.h"
#include "parsers/listening.h"
#include "parsers/machine.h"
#include "parsers/pcs_config/pcs_config.h"
#include "parsers/sanitize/haproxy_cfg.h"
#include "parsers/sanitize/haproxy_effects.h"
#include "parsers/sanitize/haproxy_typos.h"
#include "parsers/simulate.h"
#include "report/report.h"
#include "report/timeline.h"
#include "support/pacemaker_dump.h"

int LLVMFuzzerInitialize(int *argc, char ***argv);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

static void fail(const char *why)
{
	fprintf(stderr, "%s\n", why);
	abort();
}

/* Lines that a terminal may be given. */
static void check_clean(char *text)
{
	for (char *line = text; line != NULL && *line != '\0';) {
		char *rest = line;
		strsep(&rest, "\n");
		if (!text_is_clean(line))
			fail("a report has a line that is not clean");
		line = rest;
	}
}

/* Reviews a configuration with all checks. */
static void review_it(const struct cluster *cluster)
{
	static const char conf[] = "nodelist {\nnode {\nname: a\n}\nnode {\nname: b\n}\n}\n";
	struct error err;
	for (int upgrade = 0; upgrade < 2; upgrade++) {
		char *text = NULL;
		size_t size = 0;
		const struct review_wish wish = { .all = true, .upgrade = upgrade == 1 };
		struct review *review = review_new(cluster, 0);
		if (!review_add_conf(review, "a", conf, strlen(conf), &err))
			fail("a corosync.conf is refused");
		struct findings *findings = review_end(review, &wish);
		const struct review_report report = { .cluster = "fuzz", .findings = findings };
		FILE *out = open_memstream(&text, &size);
		if (out == NULL || !findings_write(&report, "text", out, &err))
			fail("findings cannot be written");
		fclose(out);
		check_clean(text);
		free(text);
		review_findings_free(findings);
	}
}

/* What a section comes to: joined, judged and written. */
static char *report_of(struct section *section, const char *format)
{
	char *text = NULL;
	size_t size = 0;
	struct error err;
	struct snapshot *snapshot = snapshot_new(1);
	snapshot->wall_ms = 0;
	snapshot->sources[0] = (struct snapshot_source){
		.name = "fuzz",
		.kind = "file",
		.section_kind = section->kind,
		.status = { .state = FETCH_OK },
	};
	if (section->kind == SECTION_CIB)
		snapshot->cib = section_ref(section);
	else
		snapshot->sources[0].section = section_ref(section);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	struct problems *problems = problems_judge(cluster, NULL, 0, NULL);

	const struct world_cluster wc = {
		.name = "fuzz", .snapshot = snapshot, .cluster = cluster, .problems = problems
	};
	const struct world world = { .clusters = &wc, .count = 1 };
	FILE *out = open_memstream(&text, &size);
	if (out == NULL || !report_format_find(format)->write(&world, out, &err))
		fail("a report cannot be written");
	fclose(out);
	if (cluster->cib != NULL)
		review_it(cluster);
	problems_free(problems);
	cluster_free(cluster);
	snapshot_unref(snapshot);
	return text;
}

static struct section *in_pieces(const struct collector *c, const struct source *source,
				 const char *data, size_t len, struct error *err)
{
	struct outcome outcome = { .transport = TRANSPORT_OK, .bytes = len };
	struct document *document = document_begin(c, source);
	for (size_t at = 0, n; at < len; at += n) {
		n = 1 + (unsigned char)data[at] % 61;
		if (n > len - at)
			n = len - at;
		if (document_feed(document, data + at, n, err))
			continue;
		document_drop(document);
		return NULL;
	}
	return document_end(document, &outcome, 1, err);
}

/* In pieces a document is the same as in one piece, and so it is when it has come before. */
static void feed_source(const struct collector *c, enum source_kind kind, const char *data,
			size_t len)
{
	struct source source = { .kind = kind, .section = c->section, .subject = "web" };
	struct error err = { "" };
	struct section *whole = collector_parse(c, &source, data, len, NULL, &err);
	source.last = whole;
	struct section *pieces = in_pieces(c, &source, data, len, &err);
	if ((whole == NULL) != (pieces == NULL))
		fail("in pieces it is read, and whole it is not, or the other way round");
	if (whole == NULL && err.text[0] == '\0')
		fail("it is refused without a word");
	if (whole != NULL &&
	    c->section <= SECTION_CIB) { /* what is asked on demand is in no report */
		char *of_whole = report_of(whole, "json");
		char *of_pieces = report_of(pieces, "json");
		char *text = report_of(whole, "text");
		if (strcmp(of_whole, of_pieces) != 0)
			fail("in pieces it means something else than whole");
		check_clean(text);
		free(of_whole);
		free(of_pieces);
		free(text);
	}
	section_unref(whole);
	section_unref(pieces);
}

/* Reading a status incrementally must give the same model as parsing it from scratch. */
static void feed_next_status(struct next_status *reader, const struct bytes *text)
{
	static const struct source source = { .kind = SOURCE_FILE, .section = SECTION_PACEMAKER };
	struct bytes expected = { 0 };
	struct bytes found = { 0 };
	struct section *alone =
		collector_parse(&pacemaker_collector, &source, text->data, text->len, NULL, NULL);
	const struct section *next = next_status_read(reader, &source, text->data, text->len, NULL);
	if ((alone == NULL) != (next == NULL))
		fail("the status before decides whether this one is refused");
	if (alone == NULL)
		return;
	pacemaker_dump(alone->data.pacemaker, &expected);
	pacemaker_dump(next->data.pacemaker, &found);
	if (strcmp(expected.data, found.data) != 0)
		fail("the status before changes the meaning of this one");
	bytes_done(&expected);
	bytes_done(&found);
	section_unref(alone);
}

/* Parses a status, then reads variants of it as a recording would: a digit changed or a line removed, at a few places. */
static void feed_status(const char *data, size_t len)
{
	enum { PLACES = 4 };
	feed_source(&pacemaker_collector, SOURCE_FILE, data, len);
	struct next_status *reader = next_status_new();
	struct bytes text = { 0 };
	struct bytes shorter = { 0 };
	bytes_append(&text, data, len);
	feed_next_status(reader, &text);
	for (size_t i = 0; i < PLACES && len > 0; i++) {
		char *at = text.data + len * (2 * i + 1) / PLACES / 2;
		at += strcspn(at, "012345678");
		if (*at == '\0')
			break;
		++*at;
		feed_next_status(reader, &text);
		const char *line = strchrnul(at, '\n');
		const char *rest = strchrnul(line + (*line == '\n'), '\n');
		bytes_reset(&shorter);
		bytes_append(&shorter, text.data, (size_t)(line - text.data));
		bytes_append(&shorter, rest, len - (size_t)(rest - text.data));
		feed_next_status(reader, &shorter);
		feed_next_status(reader, &text);
	}
	bytes_done(&shorter);
	bytes_done(&text);
	next_status_free(reader);
}

/* Pacemaker's status as holter works it out of a CIB. */
static void feed_cib_status(const char *data, size_t len)
{
	feed_source(&pacemaker_collector, SOURCE_CIB, data, len);
}

/* A file in memory that can be opened by its path. */
static const char *file_of(const char *data, size_t len)
{
	static int fd = -1;
	static char path[32];
	if (fd == -1) {
		fd = memfd_create("fuzz", MFD_CLOEXEC);
		snprintf(path, sizeof(path), "/proc/self/fd/%d", fd);
	}
	if (fd == -1 || ftruncate(fd, 0) == -1 || pwrite(fd, data, len, 0) != (ssize_t)len)
		fail("cannot make a file in memory");
	return path;
}

static void feed_config(const char *data, size_t len)
{
	struct error err = { "" };
	struct arena *arena = arena_new();
	struct config_file file;
	if (!config_read(file_of(data, len), arena, &file, NULL, &err) && err.text[0] == '\0')
		fail("it is refused without a word");
	arena_free(arena);
}

static void feed_targets(const char *data, size_t len)
{
	struct error err = { "" };
	struct arena *arena = arena_new();
	struct targets targets = { 0 };
	if (!targets_read(data, len, "list", arena, &targets, &err) && err.text[0] == '\0')
		fail("it is refused without a word");
	for (size_t i = 0; i < targets.count; i++) {
		struct cluster_settings cluster;
		cluster_settings_make(&cluster, &targets.items[i], arena, &err);
	}
	arena_free(arena);
}

static void feed_theme(const char *data, size_t len)
{
	struct error err = { "" };
	struct theme theme;
	if (!theme_file_read(file_of(data, len), &theme, &err) && err.text[0] == '\0')
		fail("it is refused without a word");
}

static char *saved(const struct history *history, size_t *size)
{
	char *text = NULL;
	FILE *out = open_memstream(&text, size);
	if (out == NULL || !file_history_save(history, "local", out))
		fail("a history cannot be written");
	fclose(out);
	return text;
}

/* What was read is written so that it is read as the same. */
static void feed_history(const char *data, size_t len)
{
	struct error err = { "" };
	struct history *first = NULL;
	struct history *second = NULL;
	if (!file_history_load(data, len, "local", &first, &err) && err.text[0] == '\0')
		fail("it is refused without a word");
	size_t size = 0;
	size_t size_again = 0;
	char *text = saved(first, &size);
	if (!file_history_load(text, size, "local", &second, &err))
		fail("what was written cannot be read");
	char *again = saved(second, &size_again);
	if (strcmp(text, again) != 0)
		fail("what was written is read as something else");
	free(text);
	free(again);
	history_free(first);
	history_free(second);
}

static char *kept(const struct notification_filter *filter, const struct waiting_list *waiting)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	if (out == NULL)
		fail("messages cannot be written");
	messages_save(filter, waiting, out);
	fclose(out);
	return text;
}

static void feed_messages(const char *data, size_t len)
{
	struct error err = { "" };
	struct notification_filter filter[2] = { { .cluster = "lab" }, { .cluster = "lab" } };
	struct waiting_list waiting[2] = { 0 };
	if (!messages_load(data, len, &filter[0], &waiting[0], &err) && err.text[0] == '\0')
		fail("it is refused without a word");
	char *text = kept(&filter[0], &waiting[0]);
	if (!messages_load(text, strlen(text), &filter[1], &waiting[1], &err))
		fail("what was written cannot be read");
	char *again = kept(&filter[1], &waiting[1]);
	if (strcmp(text, again) != 0)
		fail("what was written is read as something else");
	free(text);
	free(again);
	for (size_t i = 0; i < 2; i++) {
		notification_filter_done(&filter[i]);
		messages_file_waiting_done(&waiting[i]);
	}
}

/* The same bytes as each kind of document that a time line is made of. */
static void feed_events(const char *data, size_t len)
{
	static const char *const names[] = { "journal.log", "ha.txt",      "cib.xml",
					     "crm_mon.txt", "fencing.xml", "corosync.conf" };
	static const char *const formats[] = { "text", "json" };
	const struct timeline_span span = { CLOCK_UNKNOWN, CLOCK_UNKNOWN };
	const struct cluster_settings cluster = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		struct gathered *gathered = saved_history_gather();
		struct bytes copy = { 0 };
		struct error err;
		char *text = NULL;
		size_t size;
		bytes_append(&copy, data, len);
		saved_history_gather_file(gathered, "mars", names[i], INT64_C(1772500000000),
					  &copy);
		struct saved_history *past = saved_history_gathered(gathered);
		struct past_outages outages =
			past_outages_read(past, &cluster, &span, CLOCK_UNKNOWN);
		for (size_t k = 0; k < ARRAY_SIZE(formats); k++) {
			FILE *out = open_memstream(&text, &size);
			if (out == NULL ||
			    !timeline_write(&outages.incidents, formats[k], out, &err))
				fail("events cannot be written");
			fclose(out);
			free(text);
		}
		past_outages_done(&outages);
		saved_history_free(past);
	}
}

static void feed_corosync_conf(const char *data, size_t len)
{
	struct error err = { "" };
	struct arena *arena = arena_new();
	const struct corosync_conf *conf = corosync_conf_read(data, len, arena, &err);
	if (conf == NULL && err.text[0] == '\0')
		fail("it is refused without a word");
	for (size_t i = 0; conf != NULL && i < conf->count; i++) {
		if (corosync_conf_get(conf, conf->settings[i].name) == NULL)
			fail("a setting that is there is not found");
		corosync_conf_is_on(conf, conf->settings[i].name);
	}
	if (corosync_conf_first(data, len) > len)
		fail("the first file ends behind the text");
	arena_free(arena);
}

/* The output of one tool may be read as that of another. */
static void feed_machine(const char *data, size_t len)
{
	struct arena *arena = arena_new();
	struct machine machine;
	machine_init(&machine, "fuzz");
	for (int what = 0; what < MACHINE_TEXT_COUNT; what++)
		machine_read(&machine, (enum machine_text)what, data, len, arena);
	arena_free(arena);
}

/* The halves of the input are the two files of an HAProxy. */
static void feed_haproxy_model(const char *data, size_t len)
{
	struct arena *arena = arena_new();
	const struct haproxy_file files[] = { { "a", data, len / 2 },
					      { "b", data + len / 2, len - len / 2 } };
	struct haproxy_cfg cfg = { .has_preamble = false };
	struct bytes environment = { 0 };
	size_t count;
	bytes_append(&environment, "PORT=80", sizeof("PORT=80"));
	listening_read(haproxy_model_read(files, 2, &environment, arena), arena, &count);
	listening_read(haproxy_model_of_text(data, len, arena), arena, &count);
	const struct declared_proxy *read =
		declared_read(haproxy_model_of_text(data, len, arena), arena, &count);
	struct declared_proxy *declared = arena_copy(arena, read, count, sizeof(*read));
	if (count > 0)
		declared_read_state(arena_strndup(arena, data, len), declared[count - 1].state_file,
				    declared, count, arena);
	haproxy_cfg_copy(&cfg, data, len);
	haproxy_cfg_done(&cfg);
	const char *text = arena_strndup(arena, data, len);
	haproxy_effects_are_possible(text);
	haproxy_typos_may_be_newer(text, text, haproxy_typos_read_known(text, arena), arena);
	bytes_done(&environment);
	arena_free(arena);
}

/* A network document, and the files that one is made from. */
static void feed_network(const char *data, size_t len)
{
	struct arena *arena = arena_new();
	struct network_facts facts = { 0 };
	struct bytes written = { 0 };
	struct error err = { "" };
	const char *text = arena_strndup(arena, data, len);
	if (!facts_read(data, len, arena, &facts, &err)) {
		facts = (struct network_facts){ .host = "fuzz" };
		const struct keepalived_input input = { .file.text = text, .id = "fuzz" };
		const struct keepalived_conf conf = keepalived_read_conf(&input, arena);
		keepalived_read_log(text, conf.instances, conf.count, arena);
		facts.instances = conf.instances;
		facts.instance_count = conf.count;
		facts.proxies = listening_read(haproxy_model_of_text(data, len, arena), arena,
					       &facts.proxy_count);
		struct haproxy_stats stats = haproxy_stats_read(text, &(struct bytes){ 0 }, arena);
		haproxy_stats_add_addresses(&stats, text, &written);
		haproxy_stats_read_body(text, &written);
		haproxy_stats_done(&stats);
	}
	facts_write(&facts, &written);
	bytes_done(&written);
	arena_free(arena);
}

/* Incidents that were read can be stored again. */
static void store_incidents(const struct live_incidents *all)
{
	for (enum stored_detail detail = STORED_FACTS; detail <= STORED_MEMORY; detail++) {
		struct bytes text = { 0 };
		stored_write(all, detail, &text);
		struct live_incidents *again = stored_read(&text);
		if (detail != STORED_FACTS && (again == NULL) != (all == NULL))
			fail("incidents that were written cannot be read");
		live_incidents_unref(again);
		bytes_done(&text);
	}
}

static void feed_diagnosis(const char *data, size_t len)
{
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	struct diagnosis diagnosis;
	bytes_append(&text, data, len);
	if (diagnosis_read(&text, arena, &diagnosis)) {
		for (size_t i = 0; i < diagnosis.problems.count; i++)
			sentence_whole(&diagnosis_problem(&diagnosis, i)->statement, arena);
		diagnosis_done(&diagnosis);
	}
	struct live_incidents *all = stored_read(&text);
	for (size_t i = 0; all != NULL && i < all->count; i++) {
		headline_text(all, &all->items[i], arena);
		incident_log_describe(&all->items[i], arena);
	}
	store_incidents(all);
	live_incidents_unref(all);
	bytes_done(&text);
	arena_free(arena);
}

static void feed_simulate(const char *data, size_t len)
{
	struct error err = { "" };
	struct arena *arena = arena_new();
	struct simulated out;
	if (!simulate_parse(data, len, arena, &out, &err) && err.text[0] == '\0')
		fail("it is refused without a word");
	arena_free(arena);
}

/* A graph that can be read also runs, even if its actions wait in circles. */
static void feed_transition(const char *data, size_t len)
{
	struct error err = { "" };
	struct arena *arena = arena_new();
	struct transition t;
	if (transition_parse(data, len, arena, &t, &err)) {
		struct taking *takings = arena_array(arena, t.count + 1, sizeof(*takings));
		struct graph_run_step *steps = arena_array(arena, t.count + 1, sizeof(*steps));
		if (graph_run(&t, takings, MOMENT_NOW, steps).ms < 0)
			fail("it ends before it begins");
	} else if (err.text[0] == '\0') {
		fail("it is refused without a word");
	}
	arena_free(arena);
}

/* Calls the questions about a source before its first reading. */
static void use_source(const struct source *source, struct arena *arena)
{
	const struct source tools = source_for_tools(source);
	if (source_goes_by(&tools, "sudo") && source_way(&tools) == SIZE_MAX)
		fail("its way to crm_mon is known and unknown");
	for (size_t i = 0; i < source->host_count; i++) {
		if (source_of_host(source, i, arena).host_count != 1)
			fail("a source of one host has others");
	}
}

/* What stands behind --pacemaker, --corosync and --haproxy. */
static void feed_spec(const char *data, size_t len)
{
	static const enum section_kind kinds[] = { SECTION_PACEMAKER, SECTION_COROSYNC,
						   SECTION_HAPROXY };
	struct arena *arena = arena_new();
	const char *spec = arena_strndup(arena, data, strnlen(data, len));
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		struct error err = { "" };
		struct source source;
		if (source_parse(spec, kinds[i], arena, &source, &err))
			use_source(&source, arena);
		else if (err.text[0] == '\0')
			fail("it is refused without a word");
	}
	arena_free(arena);
}

struct piece {
	const char *data;
	size_t len;
};

static size_t read_piece(void *user, uint64_t offset, void *out, size_t len)
{
	const struct piece *piece = user;
	size_t there = offset < piece->len ? piece->len - (size_t)offset : 0;
	len = len < there ? len : there;
	if (len > 0)
		memcpy(out, piece->data + offset, len);
	return len;
}

/* As the text of a RECORD_BEGIN, and of a RECORD_LOST. */
static void parse_note(const char *text)
{
	char written[64];
	int64_t late_ms;
	record_find_value(text, "cluster");
	if (!text_has_prefix(text, record_off_prefix(record_parse_off(text))))
		fail("a source is off without the prefix for that");
	if (record_is_late(text, &late_ms) && late_ms < 0)
		fail("a source is late by a negative time");
	const struct record_stopped stopped = record_parse_stopped(text);
	record_format_stopped(stopped.count, stopped.reason, written, sizeof(written));
	if (record_parse_stopped(written).count != stopped.count)
		fail("a count of stopped hosts changes when it is written");
}

static void check_head(const struct reader_record *one, const char *segment)
{
	unsigned char head[RECORD_HEAD_SIZE];
	const char *stored = segment + one->at - sizeof(head);
	record_encode(&one->record, head);
	if (!record_is_start(stored, sizeof(head)) || memcmp(head, stored, sizeof(head)) != 0)
		fail("a record's head changes when it is written");
	if (record_time_of(&one->record).mono_ms < 0)
		fail("a record has a negative time");
}

/* A segment of a recording: each record has its text, or the reason why it has none. */
static void feed_recording(const char *data, size_t len)
{
	struct piece piece = { data, len };
	const struct scanner_input input = { read_piece, &piece };
	struct error err = { "" };
	size_t count = 0;
	struct reader *reader = reader_open(&input, &err);
	const struct reader_record *records =
		reader == NULL ? NULL : reader_records(reader, &count);
	if (reader == NULL && err.text[0] == '\0')
		fail("it is refused without a word");
	if (reader != NULL && reader_lost_bytes(reader) > len)
		fail("more is lost than there was");
	for (size_t i = 0; i < count; i++) {
		struct bytes text = { 0 };
		err.text[0] = '\0';
		const bool is_read = reader_text(reader, i, &text, &err);
		if (!is_read && err.text[0] == '\0')
			fail("a record is refused without a word");
		check_head(&records[i], data);
		if (records[i].record.kind != RECORD_DOCUMENT)
			parse_note(text_or(text.data, ""));
		if (is_read && records[i].record.kind == RECORD_DOCUMENT) {
			const struct bytes *borrowed = reader_peek(reader, i, &err);
			if (borrowed == NULL || borrowed->len != text.len)
				fail("a document differs when it is read again");
		}
		bytes_done(&text);
	}
	reader_free(reader);
	/* A checksum keeps mutations out of a record's text. */
	struct arena *arena = arena_new();
	parse_note(arena_strndup(arena, data, len));
	arena_free(arena);
}

/* Corrects the checksums of possible records: made-up input has wrong ones, and would be refused for that alone. */
static void mend_sums(unsigned char *data, size_t len)
{
	size_t at = 0;
	while ((at = record_search(data, len, at)) + RECORD_HEAD_SIZE <= len) {
		unsigned char *head = data + at;
		uint32_t stored =
			head[20] | head[21] << 8 | head[22] << 16 | (uint32_t)head[23] << 24;
		size_t left = len - at - RECORD_HEAD_SIZE;
		uint32_t sum = record_sum(head + RECORD_HEAD_SIZE, stored < left ? stored : left);
		for (int i = 0; i < 4; i++)
			head[28 + i] = (unsigned char)(sum >> i * 8);
		sum = record_sum(head + 8, RECORD_HEAD_SIZE - 8);
		for (int i = 0; i < 4; i++)
			head[4 + i] = (unsigned char)(sum >> i * 8);
		at += RECORD_HEAD_SIZE;
	}
}

/* Bytes from a network, in two pieces. */
static void feed_stream(const char *data, size_t len)
{
	struct bytes bytes = { 0 };
	struct error err = { "" };
	struct stream *stream = stream_new();
	bytes_append(&bytes, data, len);
	mend_sums((unsigned char *)bytes.data, len);
	if (!(stream_feed(stream, bytes.data, len / 2, &err) &&
	      stream_feed(stream, bytes.data + len / 2, len - len / 2, &err)) &&
	    err.text[0] == '\0')
		fail("a stream is refused without a word");
	for (size_t i = 0; i < stream_source_count(stream); i++) {
		const struct stream_source source = stream_source(stream, i);
		struct bytes text = { 0 };
		struct bytes told = { 0 };
		stream_text(stream, i, &text);
		recording_restore(source.form, &text, source.received_ms, &told, &err);
		bytes_done(&text);
		bytes_done(&told);
	}
	stream_trim(stream);
	stream_free(stream);
	bytes_done(&bytes);
}

/* An action always has its user, cluster and command. */
static void feed_audit(const char *data, size_t len)
{
	struct arena *arena = arena_new();
	struct vec actions = { 0 };
	audit_read(data, len, arena, &actions);
	const struct audit_action *action = actions.items;
	for (size_t i = 0; i < actions.count; i++) {
		if (action[i].user == NULL || action[i].cluster == NULL ||
		    action[i].command == NULL)
			fail("an action is not whole");
	}
	struct map servers = { 0 };
	audit_read_readied(data, len, actions.count > 0 ? action->cluster : "", 0, arena, &servers);
	map_done(&servers);
	vec_done(&actions);
	arena_free(arena);
}

/* The copy of a job's state in the cluster is the same as that on this host, which has lines of a name and a value. */
static void feed_job_of_cluster(const struct job_state *state, const char *text, size_t len)
{
	struct error err = { "" };
	struct job_state same;
	struct job_state copy;
	struct vec pairs = { 0 };
	job_state_init(&same);
	job_state_init(&copy);
	for (const char *end = text + len; text < end;) {
		struct fields line = { 0 };
		size_t line_len = (size_t)((const char *)memchr(text, '\n', len) - text);
		if (!fields_read(&line, text, line_len))
			fail("a line of a state cannot be read");
		*(struct cib_pair *)vec_add(&pairs, sizeof(struct cib_pair)) = (struct cib_pair){
			.name = arena_printf(copy.arena, "holter-job-%s", line.items[0]),
			.value = arena_strdup(copy.arena, line.items[1]),
		};
		fields_done(&line);
		text += line_len + 1;
		len -= line_len + 1;
	}
	if (!job_state_read(&same, &(struct cib_pairs){ pairs.items, pairs.count }, &err))
		fail("the cluster's copy of a state cannot be read");
	job_state_copy(&copy, &same);
	if (strcmp(copy.name, state->name) != 0 || copy.stage != same.stage)
		fail("the cluster's copy of a state is another");
	vec_done(&pairs);
	job_state_done(&same);
	job_state_done(&copy);
}

/* The bytes are attrd_updater's output, and also a value. What was read can be changed and written. */
static void feed_shared_state(const char *data, size_t len)
{
	struct arena *arena = arena_new();
	struct bytes answer = { 0 };
	bytes_append(&answer, data, len);
	const char *newest = shared_state_find_newest(&answer, arena);
	const struct shared_state state = shared_state_parse(
		newest != NULL ? newest : arena_strndup(arena, data, len), arena);
	const struct shared_change change = {
		.code = "node-standby", .settings = "standby@n2", .from_epoch = 7, .to_epoch = 8
	};
	struct shared_state next = shared_state_apply(&state, &change, 1, arena);
	next.revision = 1;
	const char *value = shared_state_format(&next, arena);
	if (shared_state_parse(value, arena).revision != 1 || strpbrk(value, "\"' <>&\n") != NULL)
		fail("a shared state that was written cannot be read");
	bytes_done(&answer);
	arena_free(arena);
}

/* A state of a job is written so that it can be read again. The same bytes are a stage of the configuration, and a node's answer. */
static void feed_jobs(const char *data, size_t len)
{
	struct error err = { "" };
	struct bytes text = { 0 };
	struct job_state states[2];
	struct job_program_answer answer;
	struct job_stage stage;
	job_state_init(&states[0]);
	job_state_init(&states[1]);
	if (job_state_read_text(&states[0], data, len, &err) && states[0].name != NULL) {
		job_state_write_text(&states[0], &text);
		if (!job_state_read_text(&states[1], text.data, text.len, &err))
			fail("a state that was written cannot be read");
		feed_job_of_cluster(&states[1], text.data, text.len);
		job_state_write(&states[1], &text);
	}
	job_program_read(data, len, &answer);
	job_stage_read(arena_strndup(states[0].arena, data, len), states[0].arena, &stage, &err);
	bytes_done(&text);
	job_state_done(&states[0]);
	job_state_done(&states[1]);
}

/* Compares a CIB with itself and with its first half. The result is never longer than the CIB. */
static void feed_settled(const char *data, size_t len)
{
	struct bytes cib = { 0 };
	struct bytes half = { 0 };
	struct bytes out = { 0 };
	if (len < 2)
		return;
	bytes_append(&cib, data, len);
	bytes_append(&half, data, len / 2);
	settled_cib(&cib, &cib, 0, INT64_MAX, &out);
	if (out.len > len)
		fail("it has grown by itself");
	settled_cib(&cib, &half, INT64_MAX, INT64_MAX, &out);
	settled_cib(&half, &cib, 1, 2000, &out);
	struct vec times = settled_times(&cib, 0, INT64_MAX);
	const int64_t *time = times.items;
	for (size_t i = 1; i < times.count; i++) {
		if (time[i] <= time[i - 1])
			fail("the times are not in order");
	}
	vec_done(&times);
	bytes_done(&cib);
	bytes_done(&half);
	bytes_done(&out);
}

/* Opens a link on which a server has sent this and no more. Returns the server's end. */
static int open_link(struct datastore_link *link, const char *data, size_t len)
{
	int ends[2];
	if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends) == -1)
		die("cannot create a socket");
	*link = (struct datastore_link){ .fd = ends[0] };
	link_begin(link, 60000);
	send(ends[1], data, len, MSG_DONTWAIT);
	shutdown(ends[1], SHUT_RDWR);
	return ends[1];
}

static void check_result(enum sql_outcome outcome, const struct sql_table *table)
{
	if (outcome == SQL_OK && table->count != (sql_count_rows(table) + 1) * table->width)
		fail("a row is incomplete");
}

/* MariaDB's client sends the same as its server, and psql an empty startup message. */
static void relay_logins(const char *data, size_t len, struct arena *arena)
{
	struct datastore_link links[4];
	struct mysql_greeting greeting;
	const int peers[] = { open_link(&links[0], data, len), open_link(&links[1], data, len),
			      open_link(&links[2], data, len),
			      open_link(&links[3], "\0\0\0\4", 4) };
	if (mysql_wire_read_greeting(&links[0], arena, &greeting) == SQL_OK)
		mysql_wire_relay_login(&links[0], &links[1], &greeting, "user", arena);
	postgresql_wire_log_in(&links[2], &links[3], "user", "database", arena);
	for (size_t i = 0; i < ARRAY_SIZE(links); i++) {
		link_close(&links[i]);
		close(peers[i]);
	}
}

/* As the output of mysql, of redis-cli and of sudo. */
static void read_clients(const char *data, size_t len, struct arena *arena)
{
	struct login_client client = { .link.fd = -1 };
	struct datastore_link server = { .fd = -1 };
	struct sql_table table;
	link_begin(&server, 60000);
	close(open_link(&client.streams, data, len));
	check_result(mysql_batch_query(&client, &server, "", arena, &table), &table);
	link_close(&client.streams);
	close(open_link(&client.streams, data, len));
	redis_cli_call(&client, &server, "", arena);
	link_close(&client.streams);
	sudo_list_judge(arena_strndup(arena, data, len), "sh");
}

/* As a session of MariaDB and of PostgreSQL, and as credentials. */
static void feed_sql(const char *data, size_t len)
{
	struct arena *arena = arena_new();
	struct datastore_link mysql;
	struct datastore_link postgresql;
	struct sql_table table;
	const int servers[] = { open_link(&mysql, data, len), open_link(&postgresql, data, len) };
	if (mysql_wire_read_greeting(&mysql, arena, &(struct mysql_greeting){ 0 }) == SQL_OK)
		mysql_wire_log_in(&mysql, "user", arena);
	postgresql_wire_log_in(&postgresql, NULL, "user", "database", arena);
	for (int i = 0; i < 2; i++) {
		check_result(mysql_wire_query(&mysql, "", arena, &table), &table);
		check_result(postgresql_wire_query(&postgresql, "", arena, &table), &table);
	}
	mysql_wire_quit(&mysql);
	postgresql_wire_quit(&postgresql);
	close(servers[0]);
	close(servers[1]);
	mysql_logins_parse_options(arena_strndup(arena, data, len));
	mysql_logins_parse_variables(arena_strndup(arena, data, len));
	const struct network_socket socket = { { "127.0.0.1", 5432 }, FAMILY_IPV4 };
	const struct datastore_target target = { .root = "/dev/null",
						 .sockets = &socket,
						 .socket_count = 1 };
	pgpass_find(arena_strndup(arena, data, len), &target, "database", "user", arena);
	relay_logins(data, len, arena);
	read_clients(data, len, arena);
	arena_free(arena);
}

static void ask_redis(const char *data, size_t len, void *memory, struct arena *arena)
{
	struct datastore_link link;
	const int server = open_link(&link, data, len);
	redis_query(&(struct datastore_poll){ .link = &link, .memory = memory, .arena = arena });
	link_close(&link);
	close(server);
}

/* As a reply, as the contents of the next one, as sentinel.conf, and as a line of redis.conf. */
static void feed_redis(const char *data, size_t len)
{
	struct arena *arena = arena_new();
	void *memory = arena_alloc(arena, redis_driver.memory_size);
	char *text = arena_strndup(arena, data, len);
	const char *reply = arena_printf(arena, "$%zu\r\n%s\r\n-MISCONF\r\n", strlen(text), text);
	ask_redis(data, len, memory, arena);
	ask_redis(reply, strlen(reply), memory, arena);
	sentinel_conf_parse(arena_strdup(arena, text), &(struct network_listener){ 0 }, arena);
	for (size_t words = 1; redis_conf_next_word(&text) != NULL; words++) {
		if (words > len)
			fail("a line has more words than bytes");
	}
	arena_free(arena);
}

static void feed_detect(const char *data, size_t len)
{
	struct error err;
	const struct detected detected = detect_data(data, len);
	const unsigned confs = detected.kinds & (FILES_DAEMON_CONF | FILE_CRM_CONF | FILE_PCS_CONF);
	if ((confs & (confs - 1)) != 0)
		fail("it is two configurations");
	if (detected.resembles != FILE_UNKNOWN && detected.what == NULL)
		fail("its kind has no name");
	detect_refuse(&detected, "file", &err);
}

static void feed_split(const char *data, size_t len)
{
	struct vec runs = { 0 };
	size_t at = 0;
	const size_t parts = split_find(data, len, &runs);
	VEC_FOREACH (const struct split_run, run, &runs) {
		if (run->begin != at || run->end <= at ||
		    (run->kind != FILE_UNKNOWN && run->part >= parts))
			fail("a run is out of place");
		at = run->end;
	}
	if (at != len)
		fail("text is lost");
	struct bytes copy = { 0 };
	split_copy(data, &runs, parts / 2, &copy);
	bytes_done(&copy);
	vec_done(&runs);
}

static void feed_pcs_config(const char *data, size_t len)
{
	struct error err = { "" };
	struct bytes cib = { 0 };
	struct vec notes = { 0 };
	struct arena *arena = arena_new();
	if (pcs_config_convert(data, len, &cib, &notes, arena, &err)) {
		struct xml_edit *edit = xml_edit_parse(cib.data, cib.len, &err);
		if (edit == NULL)
			fail("the CIB is not well-formed");
		xml_edit_free(edit);
	} else if (err.text[0] == '\0') {
		fail("it is refused without a reason");
	}
	bytes_done(&cib);
	vec_done(&notes);
	arena_free(arena);
}

/* Shortens a CIB for a recording, and restores it. */
static void feed_recorded_cib(const char *data, size_t len)
{
	struct bytes kept = { 0 };
	struct bytes told = { 0 };
	struct error err;
	if (cib_shorten(data, len, NULL, &kept, &err))
		cib_restore(kept.data, kept.len, &told, &err);
	bytes_reset(&told);
	cib_restore(data, len, &told, &err);
	bytes_reset(&told);
	cib_redact(data, len, &told, &err);
	bytes_done(&kept);
	bytes_done(&told);
}

/* As a reply, and as a log. */
static void feed_rabbitmq(const char *data, size_t len)
{
	struct arena *arena = arena_new();
	struct rabbitmq_state state = { 0 };
	struct erlang_reply reply;
	if (erlang_term_read_reply(data, len, arena, &reply)) {
		rabbitmq_state_read_alarms(&state, reply.atoms, "rabbit@localhost");
		rabbitmq_state_read_partitions(&state, reply.atoms);
	}
	char *rest = arena_strndup(arena, data, len);
	for (const char *line; (line = strsep(&rest, "\n")) != NULL;)
		rabbitmq_state_read_line(&state, line, 0);
	arena_free(arena);
}

/* As a log, as a journal, as an exit reason to mask, and as the log's path, which comes from a file on the node. */
static void feed_logs(const char *data, size_t len)
{
	const struct collector *const readers[] = { &log_collector, &journal_collector };
	struct arena *arena = arena_new();
	struct intern *intern = intern_new(arena);
	const struct source source = { .kind = SOURCE_LOCAL,
				       .log = arena_strndup(arena, data, len) };
	for (size_t i = 0; i < ARRAY_SIZE(readers); i++) {
		struct request requests[COLLECTOR_REQUESTS_MAX] = { 0 };
		struct error err;
		readers[i]->request(&source, arena, requests, &err);
		feed_source(readers[i], SOURCE_FILE, data, len);
	}
	log_plain(data, len, intern);
	intern_free(intern);
	arena_free(arena);
}

/* As each part, for the backend and for one server. */
static void feed_clients(const char *data, size_t len)
{
	struct arena *arena = arena_new();
	struct clients_answer answers[2 * (CLIENTS_TABLE + 1)] = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(answers); i++) {
		const struct clients_question question = { (enum clients_part)(i / 2),
							   { "web", i % 2 ? "a" : NULL, 1 },
							   "web" };
		struct bytes text = { 0 };
		bytes_append(&text, data, len);
		clients_parse(&question, &text, arena, &answers[i]);
		bytes_done(&text);
	}
	struct clients clients = { .answers = answers, .answer_count = ARRAY_SIZE(answers) };
	clients_sum(&clients, arena);
	for (size_t i = 0; i < clients.failure_count; i++) {
		const char *request = clients.failures[i].request;
		if (!text_is_clean(request) || strpbrk(request, "?#;@=%") != NULL)
			fail("a request is not masked");
	}
	arena_free(arena);
}

/* The first line is a question's command, and all lines are the log. */
static void feed_log_search(const char *data, size_t len)
{
	struct arena *arena = arena_new();
	struct vec lines = { 0 };
	struct log_search search;
	char *text = arena_strndup(arena, data, len);
	const char *command = arena_strndup(arena, text, strcspn(text, "\n"));
	if (!log_search_parse(log_search_decode(command, arena), &search))
		search = (struct log_search){ .form = (enum log_form)(len % 3) };
	for (struct log_text log = { .rest = text, .form = search.form }; log_text_next(&log);)
		VEC_ADD(&lines, struct excerpt_line, log.at_ms, log.line);
	log_select(&search, &lines, 0, CLOCK_END_MS, arena, &(struct log_picks){ .count = 0 });
	const int64_t from_ms =
		lines.count == 0 ? 0 : ((struct excerpt_line *)lines.items)[lines.count / 2].at_ms;
	struct log_ranking novelty = { arena, from_ms, from_ms, .until_ms = CLOCK_END_MS };
	log_ranking_add_lines(&novelty, "", &lines,
			      len % 2 == 0 ? &(struct log_agent){ .resource = "batch" } : NULL);
	log_ranking_finish(&novelty);
	vec_done(&lines);
	arena_free(arena);
}

/* The fault in tests/fixtures/log-records begins at 2026-12-31T11:00:00Z. */
#define FAULT_MS INT64_C(1798714800000)

static void rank_records(struct vec *lines, const struct log_agent *agent, struct arena *arena)
{
	struct log_ranking novelty = { arena, FAULT_MS, FAULT_MS, FAULT_MS + CLOCK_DAY_MS,
				       .onset_ms = FAULT_MS + CLOCK_MINUTE_MS };
	size_t records = 0;
	if (agent == NULL)
		log_ranking_skip_earlier_runs(&novelty, lines);
	log_ranking_add_lines(&novelty, "a.log", lines, agent);
	log_ranking_finish(&novelty);
	VEC_FOREACH (const struct log_ranking_kind, kind, &novelty.kinds) {
		records += kind->count;
		if (kind->score > (size_t)2 * QUOTE_SCORE_PLAIN)
			fail("a score is out of range");
	}
	if (agent == NULL && records > lines->count)
		fail("a log has more records than lines");
	const struct log_ranking_kind *reason =
		log_ranking_find_reason(&novelty, LOG_SENDER_AGENT, true);
	if (reason != NULL && reason->count == 0)
		fail("a reason is from before the fault");
}

/* As a daemon's file, and as a journal. */
static void feed_log_records(const char *data, size_t len)
{
	const struct timespec times[] = { { .tv_nsec = UTIME_OMIT }, { FAULT_MS / 1000 + 9, 0 } };
	struct log_read log = { .arena = arena_new(), .from_ms = FAULT_MS };
	const int fd = open(file_of(data, len), O_RDONLY | O_CLOEXEC);
	if (fd == -1 || futimens(fd, times) == -1)
		fail("cannot date the file in memory");
	log_read_file(&log, fd);
	rank_records(&log.lines, NULL, log.arena);
	vec_done(&log.lines);
	struct log_text journal = { .rest = arena_strndup(log.arena, data, len),
				    .form = LOG_JOURNAL,
				    .near_ms = FAULT_MS };
	while (log_text_next(&journal))
		VEC_ADD(&log.lines, struct excerpt_line, journal.at_ms, journal.line);
	rank_records(&log.lines, NULL, log.arena);
	rank_records(&log.lines, &(struct log_agent){ .resource = "batch" }, log.arena);
	vec_done(&log.lines);
	arena_free(log.arena);
}

static const struct {
	const char *name;
	void (*feed)(const char *data, size_t len);
} others[] = {
	{ "audit", feed_audit },
	{ "clients", feed_clients },
	{ "jobs", feed_jobs },
	{ "shared-state", feed_shared_state },
	{ "detect", feed_detect },
	{ "split", feed_split },
	{ "pcs-config", feed_pcs_config },
	{ "settled", feed_settled },
	{ "recording", feed_recording },
	{ "stream", feed_stream },
	{ "config", feed_config },
	{ "targets", feed_targets },
	{ "theme", feed_theme },
	{ "history", feed_history },
	{ "simulate", feed_simulate },
	{ "sql", feed_sql },
	{ "spec", feed_spec },
	{ "status", feed_status },
	{ "cib-status", feed_cib_status },
	{ "messages", feed_messages },
	{ "events", feed_events },
	{ "recorded-cib", feed_recorded_cib },
	{ "redis", feed_redis },
	{ "rabbitmq", feed_rabbitmq },
	{ "logs", feed_logs },
	{ "log-search", feed_log_search },
	{ "log-records", feed_log_records },
	{ "corosync-conf", feed_corosync_conf },
	{ "haproxy-model", feed_haproxy_model },
	{ "machine", feed_machine },
	{ "network-files", feed_network },
	{ "diagnosis", feed_diagnosis },
	{ "transition", feed_transition },
};

static const struct collector *collector;
static void (*feed)(const char *data, size_t len);

int LLVMFuzzerInitialize(int *argc UNUSED, char ***argv UNUSED)
{
	const char *name = getenv("HOLTER_FUZZ");
	for (size_t i = 0; name != NULL && i < collector_count; i++) {
		if (strcmp(collectors[i]->name, name) == 0)
			collector = collectors[i];
	}
	for (size_t i = 0; name != NULL && i < ARRAY_SIZE(others); i++) {
		if (strcmp(others[i].name, name) == 0)
			feed = others[i].feed;
	}
	if (collector == NULL && feed == NULL)
		die("HOLTER_FUZZ names no target");
	return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	/* A copy without a byte behind it: what reads on is seen. */
	char *copy = xreallocarray(NULL, len, 1);
	memcpy(copy, data, len);
	if (collector != NULL)
		feed_source(collector, SOURCE_FILE, copy, len);
	else
		feed(copy, len);
	free(copy);
	return 0;
}
