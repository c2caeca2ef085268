/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/review_conf.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/unpack.h"
#include "base/text.h"
#include "cli/review_daemon.h"
#include "cli/trials.h"
#include "diagnosis/review/review.h"
#include "model/network/facts.h"
#include "model/network/keepalived_lines.h"
#include "parsers/sanitize/damage.h"
#include "parsers/sanitize/haproxy_cfg.h"
#include "parsers/sanitize/keepalived_conf.h"

/* Ranges of lines in a note. */
#define LINES_NAMED 20

/* Decoding has limited the text, but not what it dropped. */
#define UNPACKED_MAX ((size_t)256 << 20)

struct conf_work {
	struct review *review;
	const struct review_conf *conf;
	struct arena *arena;
	struct bytes original; /* uncompressed */
	struct bytes text; /* as its author meant it */
	struct damage damage;
	bool is_pasted; /* the original has visible text that `text` lacks */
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

/* Whether a line outside of keepalived's blocks is a statement, or continues one. */
static bool review_conf_is_statement(const char *text, const char *line)
{
	const char *above = line;
	if (strchr("\r\n", line[strspn(line, " \t")]) != NULL)
		return false;
	while (above > text && strchr(" \t\r\n", *--above) != NULL)
		continue;
	return *above == '\\' || keepalived_conf_is_top_level(line);
}

/* Blanks the text above the first block of a corosync.conf or keepalived.conf and below its last
 * one, except for comments and keepalived's other statements. */
static void review_conf_clear_around(struct bytes *text, bool is_keepalived)
{
	static const char blanks[] = " \t\r\n";
	const char *first = text->data;
	const char *last = text->data + text->len - 1;
	/* Only corosync needs blanks around its braces. */
	while (first < last &&
	       (*first != '{' || (!is_keepalived && strchr(blanks, first[1]) == NULL)))
		first++;
	while (last > first &&
	       (*last != '}' || (!is_keepalived && strchr(blanks, last[-1]) == NULL)))
		last--;
	if (first >= last)
		return;
	/* A last section that is not closed is part of the file. */
	if (strstr(last, "{\n") != NULL || strstr(last, "{\r\n") != NULL)
		last = text->data + text->len - 1;
	while (first > text->data && first[-1] != '\n')
		first--;
	for (char *s = text->data; s < text->data + text->len; s++) {
		const char before = s == text->data ? '\n' : s[-1];
		const bool is_comment = (*s == '#' || (*s == '!' && is_keepalived)) &&
					strchr(blanks, before) != NULL;
		if (is_comment ||
		    (is_keepalived && before == '\n' && review_conf_is_statement(text->data, s)))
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
	if (conf->daemon == CONF_COROSYNC ||
	    (conf->daemon == CONF_KEEPALIVED && !conf->is_collected))
		review_conf_clear_around(&w.text, conf->daemon == CONF_KEEPALIVED);
	w.is_pasted = damage_is_visible(w.original.data, w.original.len, w.text.data, w.text.len);
	if (w.is_pasted)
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
	else if (w->conf->facts == NULL) /* which has the same instances */
		review_add_keepalived(w->review, name, w->conf->path, w->text.data);
	return true;
}

static void review_conf_note_withheld(const struct conf_work *w, const struct vec *withheld)
{
	struct bytes lines = { 0 };
	const size_t *numbers = withheld->items;
	size_t i = 0;
	for (size_t named = 0; i < withheld->count && named < LINES_NAMED; i++, named++) {
		const size_t first = i;
		while (i + 1 < withheld->count && numbers[i + 1] == numbers[i] + 1)
			i++;
		bytes_printf(&lines, "%s %zu", first == 0 ? "" : ",", numbers[first]);
		if (i > first)
			bytes_printf(&lines, "-%zu", numbers[i]);
	}
	if (i < withheld->count)
		bytes_printf(&lines, " and %zu more", withheld->count - i);
	if (lines.len > 0)
		review_conf_note(
			w, "%s did not check what may need the file's host or load code (%s%s)",
			conf_daemons[w->conf->daemon].check,
			withheld->count == 1 ? "line" : "lines", lines.data);
	bytes_done(&lines);
}

static void review_conf_note_haproxy(const struct conf_work *w)
{
	struct haproxy_cfg cfg = { .has_preamble = false };
	haproxy_cfg_copy(&cfg, w->text.data, w->text.len);
	if (cfg.has_preamble)
		review_conf_note(
			w, "the text above the first section was skipped; HAProxy would refuse it");
	haproxy_cfg_done(&cfg);
}

static void review_conf_note_keepalived(const struct conf_work *w)
{
	const struct keepalived_input input = { .file.text = w->text.data };
	const struct names ids = keepalived_lines_expand(&input, w->arena).ids;
	if (ids.count > 0)
		review_conf_note(w, "keepalived -t skipped the lines for hosts other than @%s",
				 ids.items[0]);
	review_conf_note(w, "interfaces, scripts, users and included files can be checked only on "
			    "the file's host: run keepalived -t there");
}

/* Whether the daemon of the file's own host has loaded or checked it, which outranks ours. */
static bool review_conf_is_judged_there(const struct review_conf *conf)
{
	const struct network_facts *facts = conf->facts;
	if (facts == NULL)
		return false;
	if (conf->daemon == CONF_KEEPALIVED)
		return facts->keepalived == PROCESS_RUNNING && !facts->has_keepalived_draft;
	return conf->daemon == CONF_HAPROXY &&
	       (facts->haproxy_error != NULL ||
		(facts->haproxy == PROCESS_RUNNING && !facts->is_conf_unchecked));
}

static bool review_conf_is_undecided(const struct review_conf *conf, const struct complaints *all,
				     const struct complaint *complaint)
{
	if (complaint->grade == COMPLAINT_WARNING)
		return all->is_partial || all->is_other_version;
	if (complaint->grade == COMPLAINT_REFUSAL)
		return all->is_partial || all->is_other_version ||
		       review_conf_is_judged_there(conf) ||
		       (conf->is_collected && complaint->is_reference);
	return complaint->grade == COMPLAINT_UNDECIDED;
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
		if (review_conf_is_undecided(w->conf, all, complaint))
			review_conf_note(
				w, "%s stopped at what may need another file, host or version: %s",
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
		if (items[i].grade == COMPLAINT_REFUSAL &&
		    !review_conf_is_undecided(w->conf, all, &items[i]))
			return true;
	}
	return false;
}

/* Returns whether the daemon refuses the file because of its damage. */
static bool review_conf_judge(const struct conf_work *w, int64_t until_ms)
{
	struct error err;
	struct complaints all = { .daemon = w->conf->daemon, .arena = w->arena };
	struct trials *trials = NULL;
	bool is_refused = false;
	if (all.daemon != CONF_COROSYNC || review_is_one_conf(w->text.data, w->text.len))
		trials = trials_new("", 0, until_ms - clock_mono_ms(), &err);
	else
		error_set(&err, "the text is not a single, well-formed corosync.conf");
	/* Damage would hide the other mistakes, so it is judged separately. */
	const struct bytes *file = w->is_pasted || w->damage.what != NULL ? &w->text : &w->original;
	if (trials != NULL && review_daemon_judge(trials, file, &all, &err)) {
		const char *version = review_find_version(w->review, w->conf->name,
							  conf_daemons[all.daemon].program);
		if (version != NULL && (all.items.count > 0 || w->damage.what != NULL))
			review_daemon_compare_version(trials, version, &all);
		review_conf_report(w, &all);
		review_conf_note_withheld(w, &all.withheld);
		is_refused = review_conf_judge_damage(w, trials, &all);
	} else {
		review_conf_note(w, "%s was not run: %s", conf_daemons[all.daemon].check, err.text);
	}
	trials_free(trials);
	complaints_done(&all);
	return is_refused;
}

bool review_conf_add(struct review *review, const struct review_conf *conf, int64_t until_ms,
		     struct error *err)
{
	struct conf_work w = review_conf_begin(review, conf);
	if (conf->daemon == CONF_HAPROXY && w.damage.what == NULL && w.original.len > 0 &&
	    w.original.data[w.original.len - 1] != '\n')
		w.damage.what = "no newline at its end";
	const bool ok = review_conf_parse(&w, err);
	const bool is_refused = review_conf_judge(&w, until_ms);
	if (conf->daemon == CONF_HAPROXY)
		review_conf_note_haproxy(&w);
	else if (conf->daemon == CONF_KEEPALIVED)
		review_conf_note_keepalived(&w);
	else
		review_conf_note(&w,
				 "the key file and the addresses can be checked only on a node: "
				 "run corosync -t there");
	review_conf_end(&w, is_refused);
	return ok;
}

void review_conf_done(struct review_conf *conf)
{
	bytes_done(&conf->raw);
	bytes_done(&conf->text);
}
