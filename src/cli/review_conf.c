/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/review_conf.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/unpack.h"
#include "base/text.h"
#include "cli/review_daemon.h"
#include "cli/trials.h"
#include "diagnosis/review/review.h"
#include "model/network/keepalived.h"
#include "parsers/sanitize/damage.h"
#include "parsers/sanitize/haproxy_cfg.h"

/* Line numbers in a note. */
#define LINES_NAMED 12

/* Decoding has limited the text, but not what it dropped. */
#define UNPACKED_MAX ((size_t)256 << 20)

struct conf_work {
	struct review *review;
	const struct review_conf *conf;
	struct arena *arena;
	struct bytes original; /* uncompressed */
	struct bytes text; /* as its author meant it */
	struct damage damage;
};

static void PRINTF_LIKE(2, 3) review_conf_note(const struct conf_work *w, const char *fmt, ...)
{
	char text[640];
	TEXT_FORMAT(text, fmt);
	const char *name = w->conf->name;
	review_note(w->review, name == NULL ? text : arena_printf(w->arena, "%s: %s", name, text));
}

static void review_conf_complain(const struct conf_work *w, const struct complaint *complaint,
				 const char *source)
{
	if (w->conf->name != NULL)
		source = arena_printf(w->arena, "%s, %s", w->conf->name, source);
	review_add_complaint(w->review, complaint, source);
}

/* Blanks the text above the first section of a corosync.conf and below its last one, except for
 * comments. */
static void review_conf_clear_around(struct bytes *text)
{
	static const char blanks[] = " \t\r\n";
	const char *first = text->data;
	const char *last = text->data + text->len - 1;
	while (first < last && (*first != '{' || strchr(blanks, first[1]) == NULL))
		first++;
	while (last > first && (*last != '}' || strchr(blanks, last[-1]) == NULL))
		last--;
	if (first >= last)
		return;
	/* A last section that is not closed is part of the file. */
	if (strstr(last, "{\n") != NULL || strstr(last, "{\r\n") != NULL)
		last = text->data + text->len - 1;
	while (first > text->data && first[-1] != '\n')
		first--;
	for (char *s = text->data; s < text->data + text->len; s++) {
		if (*s == '#' && (s == text->data || strchr(blanks, s[-1]) != NULL))
			s += strcspn(s, "\n");
		else if ((s < first || s > last) && *s != '\n')
			*s = ' ';
	}
}

static bool review_conf_take(void *out, const char *data, size_t len, UNUSED struct error *err)
{
	bytes_append(out, data, len);
	return true;
}

static void review_conf_unpack(const struct review_conf *conf, struct bytes *out)
{
	struct error err;
	const struct unpack_kind *kind = unpack_detect(conf->raw.data, conf->raw.len);
	if (kind == NULL) {
		bytes_append(out, conf->raw.data, conf->raw.len);
		return;
	}
	struct unpack *unpack = unpack_new(kind, UNPACKED_MAX, review_conf_take, out);
	if (!unpack_feed(unpack, conf->raw.data, conf->raw.len, &err) ||
	    unpack_detect(out->data, out->len) != NULL) {
		bytes_reset(out);
		bytes_append(out, conf->text.data, conf->text.len);
	}
	unpack_free(unpack);
}

static struct conf_work review_conf_begin(struct review *review, const struct review_conf *conf)
{
	struct conf_work w = { .review = review, .conf = conf, .arena = arena_new() };
	review_conf_unpack(conf, &w.original);
	w.damage = damage_find(w.original.data, w.original.len,
			       conf->daemon == CONF_KEEPALIVED ? "#!" : "#");
	for (size_t i = 0; i < conf->text.len; i++)
		bytes_append(&w.text, &conf->text.data[i], conf->text.data[i] != '\0');
	if (w.text.len == 0 || w.text.data[w.text.len - 1] != '\n')
		bytes_append_string(&w.text, "\n");
	if (conf->daemon == CONF_COROSYNC)
		review_conf_clear_around(&w.text);
	if (damage_is_visible(w.original.data, w.original.len, w.text.data, w.text.len))
		review_conf_note(
			&w, "text that is not part of %s, such as a prompt or quoting, was skipped",
			conf_daemons[conf->daemon].file);
	return w;
}

/* Reports the damage. The daemon's words are left out: they can quote a garbled line, in which a
 * password is not recognized. */
static void review_conf_end(struct conf_work *w, bool is_refused)
{
	const struct conf_daemon_names *names = &conf_daemons[w->conf->daemon];
	struct complaint complaint = { .daemon = w->conf->daemon,
				       .grade = COMPLAINT_DAMAGE,
				       .line = w->damage.line,
				       .text = w->damage.what };
	if (is_refused) {
		complaint.grade = COMPLAINT_REFUSAL;
		complaint.text = arena_printf(w->arena, "it has %s", w->damage.what);
		review_conf_complain(w, &complaint,
				     arena_printf(w->arena, "%s of this host", names->check));
	} else if (w->damage.what != NULL) {
		review_conf_complain(w, &complaint, names->file);
	}
	bytes_done(&w->original);
	bytes_done(&w->text);
	arena_free(w->arena);
}

static bool review_conf_parse(const struct conf_work *w, struct error *err)
{
	const char *name = w->conf->name;
	if (w->conf->daemon == CONF_COROSYNC)
		return review_add_conf(w->review, name, w->text.data, w->text.len, err);
	if (w->conf->daemon == CONF_HAPROXY)
		review_add_machine(w->review, name, MACHINE_HAPROXY, w->text.data, w->text.len);
	else
		review_add_keepalived(w->review, name, w->text.data);
	return true;
}

bool review_conf_add(struct review *review, const struct review_conf *conf, struct error *err)
{
	struct conf_work w = review_conf_begin(review, conf);
	const bool ok = review_conf_parse(&w, err);
	review_conf_end(&w, false);
	return ok;
}

static void review_conf_note_haproxy(const struct conf_work *w, bool is_judged)
{
	struct haproxy_cfg cfg = { .skipped = { 0 } };
	struct bytes lines = { 0 };
	haproxy_cfg_copy(&cfg, w->text.data, w->text.len);
	const size_t *numbers = cfg.skipped.items;
	for (size_t i = 0; i < cfg.skipped.count && i < LINES_NAMED; i++)
		bytes_printf(&lines, "%s %zu", i == 0 ? "" : ",", numbers[i]);
	if (cfg.skipped.count > LINES_NAMED)
		bytes_printf(&lines, " and %zu more", cfg.skipped.count - LINES_NAMED);
	if (is_judged && lines.len > 0)
		review_conf_note(w,
				 "haproxy -c did not check files, TLS, variables, scripts and host "
				 "settings (%s%s)",
				 cfg.skipped.count == 1 ? "line" : "lines", lines.data);
	if (cfg.has_preamble)
		review_conf_note(
			w, "the text above the first section was skipped; HAProxy would refuse it");
	bytes_done(&lines);
	haproxy_cfg_done(&cfg);
}

static void review_conf_note_keepalived(const struct conf_work *w)
{
	const char *id = keepalived_find_id(w->text.data, w->arena);
	if (id != NULL)
		review_conf_note(w, "lines for hosts other than @%s were skipped", id);
	review_conf_note(w, "interfaces, scripts, users and included files can be checked only on "
			    "the file's host: run keepalived -t there");
}

/* A daemon stops early at what it cannot decide, so that always gets a note. */
static void review_conf_report(const struct conf_work *w, const struct complaints *all)
{
	const char *source =
		arena_printf(w->arena, "%s of this host", conf_daemons[all->daemon].check);
	struct complaint outdated = { .text = NULL };
	if (all->version != NULL)
		source = arena_printf(w->arena, "%s (%s)", source, all->version);
	VEC_FOREACH (const struct complaint, complaint, &all->items) {
		if (complaint->grade == COMPLAINT_UNDECIDED)
			review_conf_note(w,
					 "%s stopped at what may need another host or version: %s",
					 source, complaint->text);
		else if (complaint->grade != COMPLAINT_OUTDATED)
			review_conf_complain(w, complaint, source);
		else if (outdated.text == NULL)
			outdated = *complaint;
		else
			outdated.repeats += 1 + complaint->repeats;
	}
	if (outdated.text == NULL)
		return;
	review_conf_complain(w, &outdated, source);
	review_conf_note(w, "the file is for an older version, and %s refuses line %zu (see --all)",
			 source, outdated.line);
}

/* Whether the daemon refuses more in the original bytes than `all` that it found in the text. */
static bool review_conf_judge_damage(const struct conf_work *w, struct trials *trials,
				     struct complaints *all)
{
	struct error err;
	const size_t known = all->items.count;
	if (w->damage.what == NULL || !review_daemon_judge(trials, &w->original, all, &err))
		return false;
	const struct complaint *items = all->items.items;
	for (size_t i = known; i < all->items.count; i++) {
		if (items[i].grade == COMPLAINT_REFUSAL)
			return true;
	}
	return false;
}

int review_conf_judge(struct review *review, const struct review_conf *conf, int64_t limit_ms)
{
	struct error err;
	struct conf_work w = review_conf_begin(review, conf);
	struct complaints all = { .daemon = conf->daemon, .arena = w.arena };
	bool is_refused = false;
	if (conf->daemon == CONF_HAPROXY && w.damage.what == NULL && w.original.len > 0 &&
	    w.original.data[w.original.len - 1] != '\n')
		w.damage.what = "no newline at its end";
	if (!review_conf_parse(&w, &err))
		review_conf_complain(&w,
				     &(struct complaint){ .daemon = conf->daemon,
							  .grade = COMPLAINT_REFUSAL,
							  .text = err.text },
				     "corosync.conf: its syntax");

	struct trials *trials = NULL;
	if (conf->daemon != CONF_COROSYNC || review_is_one_conf(w.text.data, w.text.len))
		trials = trials_new("", 0, limit_ms, &err);
	else
		error_set(&err, "the text is not a single, well-formed corosync.conf");
	const bool is_judged = trials != NULL && review_daemon_judge(trials, &w.text, &all, &err);
	if (is_judged) {
		review_conf_report(&w, &all);
		is_refused = review_conf_judge_damage(&w, trials, &all);
	} else {
		review_conf_note(&w, "%s was not run: %s", conf_daemons[conf->daemon].check,
				 err.text);
	}
	if (conf->daemon == CONF_HAPROXY)
		review_conf_note_haproxy(&w, is_judged);
	else if (conf->daemon == CONF_KEEPALIVED)
		review_conf_note_keepalived(&w);
	else
		review_conf_note(&w,
				 "the key file and the addresses can be checked only on a node: "
				 "run corosync -t there");
	const int signal = trials == NULL ? 0 : trials_signal(trials);
	trials_free(trials);
	complaints_done(&all);
	review_conf_end(&w, is_refused);
	return signal;
}

void review_conf_done(struct review_conf *conf)
{
	bytes_done(&conf->raw);
	bytes_done(&conf->text);
}
