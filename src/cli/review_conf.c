/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Validates one haproxy.cfg, keepalived.conf or corosync.conf, and adds it to a review. */

#include "cli/review_conf.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/unpack.h"
#include "base/mem.h"
#include "base/text.h"
#include "cli/review_daemon.h"
#include "cli/simulator.h"
#include "diagnosis/review/review.h"
#include "model/network/facts.h"
#include "model/network/keepalived_lines.h"
#include "model/statement.h"
#include "parsers/haproxy_model.h"
#include "parsers/sanitize/damage.h"
#include "parsers/sanitize/haproxy_cfg.h"
#include "parsers/sanitize/haproxy_tls.h"
#include "parsers/sanitize/keepalived_conf.h"

/* Ranges of lines in a note. */
#define LINES_NAMED 20

#define PROXIES_NAMED 5

/* Bytes of a message, from which on no other is appended to it. */
#define MERGED_TEXT_MAX 200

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
	const char *part; /* its name, if it is one of several files; else NULL */
	struct vec files; /* struct conf_message_file, if it is several files in one */
	bool may_lack_files; /* which define what it refers to */
	bool lacks_newline; /* at its end, and that is its only damage */
	bool is_outdated; /* it is written for an older version than this host's */
};

enum conf_note {
	NOTE_GAP, /* see review_note() */
	NOTE_LIMIT,
};

static void PRINTF_LIKE(3, 4)
	review_conf_note(const struct conf_work *w, enum conf_note kind, const char *fmt, ...)
{
	char text[640];
	TEXT_FORMAT(text, fmt);
	const char *name = text_or(w->part, w->conf->name);
	const char *note = name == NULL ? text : arena_printf(w->arena, "%s: %s", name, text);
	if (kind == NOTE_GAP)
		review_note(w->review, note);
	else
		review_note_limit(w->review, note);
}

static void review_conf_complain(const struct conf_work *w, const struct conf_message *message,
				 const char *source)
{
	if (w->conf->name != NULL)
		source = arena_printf(w->arena, "%s, %s", w->conf->name, source);
	review_add_conf_message(w->review, message, source);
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

static struct conf_work review_conf_begin(struct review *review, const struct review_conf *conf,
					  const char *part)
{
	struct conf_work w = { .review = review,
			       .conf = conf,
			       .arena = arena_new(),
			       .part = part,
			       .may_lack_files = conf->is_collected };
	if (conf->daemon != CONF_COROSYNC)
		review_set_balancer_file(review);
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
			&w, NOTE_LIMIT,
			"text that is not part of %s, such as a prompt or quoting, was skipped",
			conf_daemons[conf->daemon].file);
	return w;
}

/* Reports the damage. The daemon's words are left out: they can quote a garbled line, in which a
 * password is not recognized. */
static void review_conf_end(struct conf_work *w, bool is_refused)
{
	const struct conf_daemon_names *names = &conf_daemons[w->conf->daemon];
	struct conf_message message = { .daemon = w->conf->daemon,
					.grade = CONF_MESSAGE_DAMAGE,
					.file = w->part,
					.line = w->damage.line,
					.text = w->damage.what };
	if (is_refused) {
		/* HAProxy needs the last newline only since 2.3. */
		message.grade = w->lacks_newline && w->is_outdated ? CONF_MESSAGE_OUTDATED
								   : CONF_MESSAGE_REFUSAL;
		message.text = arena_printf(w->arena, "it has %s", w->damage.what);
		review_conf_complain(w, &message,
				     arena_printf(w->arena, "%s of this host", names->check));
	} else if (w->damage.what != NULL) {
		review_conf_complain(w, &message, names->file);
	}
	bytes_done(&w->original);
	bytes_done(&w->text);
	vec_done(&w->files);
	arena_free(w->arena);
}

static bool review_conf_parse(const struct conf_work *w, struct error *err)
{
	const char *name = w->conf->name;
	if (w->conf->daemon == CONF_COROSYNC)
		return review_add_conf(w->review, name, w->text.data, w->text.len, err);
	if (w->conf->facts == NULL) /* which has the same instances */
		review_add_keepalived(w->review, name, w->conf->path, w->text.data);
	return true;
}

/* Appends "2-3, 9" or "a.cfg 2-3, 9, b.cfg 4". */
static void review_conf_put_withheld(const struct conf_messages *all, struct bytes *out)
{
	const size_t *numbers = all->withheld.items;
	const size_t count = all->withheld.count;
	const char *named_file = NULL;
	size_t i = 0;
	for (size_t named = 0; i < count && named < LINES_NAMED; i++, named++) {
		const size_t first = i;
		size_t line = numbers[first];
		const char *file = conf_messages_locate(all, &line);
		while (i + 1 < count && numbers[i + 1] == numbers[i] + 1)
			i++;
		bytes_append_string(out, first == 0 ? "" : ", ");
		if (file != named_file)
			bytes_printf(out, "%s ", file);
		named_file = file;
		bytes_printf(out, "%zu", line);
		if (i > first)
			bytes_printf(out, "-%zu", line + i - first);
	}
	if (i < count)
		bytes_printf(out, " and %zu more", count - i);
}

static void review_conf_note_withheld(const struct conf_work *w, const struct conf_messages *all,
				      enum conf_note kind)
{
	struct bytes lines = { 0 };
	if (all->withheld.count == 0)
		return;
	if (all->files.count == 0)
		bytes_append_string(&lines, all->withheld.count == 1 ? "line " : "lines ");
	review_conf_put_withheld(all, &lines);
	review_conf_note(w, kind,
			 "%s did not check what may need the file's host or load code (%s)",
			 conf_daemons[w->conf->daemon].check, lines.data);
	bytes_done(&lines);
}

static void review_conf_note_haproxy(const struct conf_work *w)
{
	struct haproxy_cfg cfg = { .has_preamble = false };
	haproxy_cfg_copy(&cfg, w->text.data, w->text.len);
	if (cfg.has_preamble)
		review_conf_note(
			w, NOTE_LIMIT,
			"the text above the first section was skipped; HAProxy would refuse it");
	haproxy_cfg_done(&cfg);
}

static void review_conf_note_keepalived(const struct conf_work *w)
{
	const struct keepalived_input input = { .file.text = w->text.data };
	const struct names ids = keepalived_lines_expand(&input, w->arena).ids;
	if (ids.count > 0)
		review_conf_note(w, NOTE_GAP,
				 "keepalived -t skipped the lines for hosts other than @%s",
				 ids.items[0]);
	review_conf_note(w, NOTE_LIMIT,
			 "interfaces, scripts, users and included files can be checked only on "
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
		(!facts->is_conf_unchecked &&
		 (facts->haproxy == PROCESS_RUNNING || facts->haproxy_conf != NULL)));
}

/* What this host's daemon could not check is no gap if that of the file's own host has. */
static enum conf_note review_conf_gap(const struct conf_work *w)
{
	return review_conf_is_judged_there(w->conf) ? NOTE_LIMIT : NOTE_GAP;
}

static bool review_conf_is_undecided(const struct conf_work *w, const struct conf_messages *all,
				     const struct conf_message *message)
{
	if (message->grade == CONF_MESSAGE_WARNING)
		return all->is_partial || all->is_other_version;
	if (message->grade == CONF_MESSAGE_REFUSAL || message->grade == CONF_MESSAGE_UNKNOWN_WORD)
		return all->is_partial || all->is_other_version ||
		       review_conf_is_judged_there(w->conf) ||
		       (w->may_lack_files && message->is_reference);
	return message->grade == CONF_MESSAGE_UNDECIDED;
}

/* keepalived can report one mistake in several messages: why it rejects a value, and what it uses
 * instead. */
static void review_conf_merge_warnings(struct conf_messages *all)
{
	struct conf_message *items = all->items.items;
	size_t count = 0;
	for (size_t i = 0; i < all->items.count; i++) {
		const struct conf_message diagnostic = items[i];
		struct conf_message *last = count == 0 ? NULL : &items[count - 1];
		if (last != NULL && diagnostic.line > 0 && diagnostic.line == last->line &&
		    diagnostic.grade == CONF_MESSAGE_WARNING &&
		    last->grade == CONF_MESSAGE_WARNING && diagnostic.repeats == last->repeats &&
		    strlen(last->text) < MERGED_TEXT_MAX)
			last->text =
				arena_printf(all->arena, "%s; %s", last->text, diagnostic.text);
		else
			items[count++] = diagnostic;
	}
	all->items.count = count;
}

/* Reports the first of the lines that only an older version accepts. */
static void review_conf_report_outdated(struct conf_work *w, const struct conf_messages *all,
					const struct conf_message *first, const char *source)
{
	const char *name = conf_daemons[all->daemon].name;
	w->is_outdated = true;
	review_conf_complain(w, first, source);
	review_conf_note(w, review_conf_gap(w),
			 "%s is for an older version, and %s refuses line %zu (see --all)",
			 text_or(first->file, "the file"), source, first->line);
	if (all->is_other_version || review_conf_is_judged_there(w->conf))
		return;
	if (all->version != NULL)
		name = arena_printf(w->arena, "%s %s", name, all->version);
	review_set_refuser(w->review, name);
}

static void review_conf_doubt(const struct conf_work *w, const struct conf_message *diagnostic,
			      const char *source)
{
	review_conf_complain(w, diagnostic, source);
	review_conf_note(w, NOTE_GAP,
			 "line %zu of %s has a word that only a newer version may know",
			 diagnostic->line, text_or(diagnostic->file, "the file"));
}

/* A daemon stops early at what it cannot decide, so that always gets a note. */
static void review_conf_report(struct conf_work *w, const struct conf_messages *all)
{
	const char *source =
		arena_printf(w->arena, "%s of this host", conf_daemons[all->daemon].check);
	struct conf_message outdated = { .text = NULL };
	if (all->version != NULL)
		source = arena_printf(w->arena, "%s (%s)", source, all->version);
	VEC_FOREACH (const struct conf_message, item, &all->items) {
		struct conf_message diagnostic = *item;
		diagnostic.file = conf_messages_locate(all, &diagnostic.line);
		if (diagnostic.grade == CONF_MESSAGE_UNKNOWN_WORD && all->is_same_version)
			diagnostic.grade = CONF_MESSAGE_REFUSAL;
		if (diagnostic.grade == CONF_MESSAGE_UNPROVEN)
			review_conf_note(w, review_conf_gap(w),
					 "%s stopped at what the unchecked lines may resolve: %s",
					 source, diagnostic.text);
		else if (review_conf_is_undecided(w, all, &diagnostic))
			review_conf_note(
				w, review_conf_gap(w),
				"%s stopped at what may need another file, host or version: %s",
				source, diagnostic.text);
		else if (diagnostic.grade == CONF_MESSAGE_UNKNOWN_WORD)
			review_conf_doubt(w, &diagnostic, source);
		else if (diagnostic.grade != CONF_MESSAGE_OUTDATED)
			review_conf_complain(w, &diagnostic, source);
		else if (outdated.text == NULL)
			outdated = diagnostic;
		else
			outdated.repeats += 1 + diagnostic.repeats;
	}
	if (outdated.text != NULL)
		review_conf_report_outdated(w, all, &outdated, source);
}

/* Whether the daemon refuses more in the original bytes than `all` that it found in the text. */
static bool review_conf_judge_damage(const struct conf_work *w, struct simulator *simulator,
				     struct conf_messages *all)
{
	struct error err;
	const size_t known = all->items.count;
	if (w->damage.what == NULL || !review_daemon_judge(simulator, &w->original, all, &err))
		return false;
	const struct conf_message *items = all->items.items;
	for (size_t i = known; i < all->items.count; i++) {
		if (items[i].grade == CONF_MESSAGE_REFUSAL &&
		    !review_conf_is_undecided(w, all, &items[i]))
			return true;
	}
	return false;
}

/* Returns whether the daemon refuses the file because of its damage. */
static bool review_conf_judge(struct conf_work *w, int64_t until_ms)
{
	struct error err;
	struct conf_messages all = { .daemon = w->conf->daemon,
				     .arena = w->arena,
				     .files = w->files };
	struct simulator *simulator = NULL;
	bool is_refused = false;
	if (all.daemon != CONF_COROSYNC || review_is_one_conf(w->text.data, w->text.len))
		simulator = simulator_new("", 0, until_ms - clock_mono_ms(), &err);
	else
		error_set(&err, "the text is not a single, well-formed corosync.conf");
	/* Damage would hide the other mistakes, so it is judged separately. */
	const struct bytes *file = w->is_pasted || w->damage.what != NULL ? &w->text : &w->original;
	if (simulator != NULL && review_daemon_judge(simulator, file, &all, &err)) {
		const char *version = review_find_version(w->review, w->conf->name,
							  conf_daemons[all.daemon].program);
		if (version != NULL && (all.items.count > 0 || w->damage.what != NULL))
			review_daemon_compare_version(simulator, version, &all);
		if (all.daemon == CONF_KEEPALIVED)
			review_conf_merge_warnings(&all);
		review_conf_report(w, &all);
		review_conf_note_withheld(w, &all, all.has_gaps ? review_conf_gap(w) : NOTE_LIMIT);
		is_refused = review_conf_judge_damage(w, simulator, &all);
	} else if (review_conf_is_judged_there(w->conf)) {
		review_conf_note(w, NOTE_LIMIT,
				 "its own %s has checked the file for errors; warnings need %s on "
				 "this host: %s",
				 conf_daemons[all.daemon].name, conf_daemons[all.daemon].check,
				 err.text);
	} else {
		review_conf_note(w, NOTE_GAP, "%s was not run on this host: %s",
				 conf_daemons[all.daemon].check, err.text);
	}
	simulator_free(simulator);
	conf_messages_done(&all);
	return is_refused;
}

bool review_conf_add(struct review *review, const struct review_conf *conf, int64_t until_ms,
		     struct error *err)
{
	struct conf_work w = review_conf_begin(review, conf, NULL);
	const bool ok = review_conf_parse(&w, err);
	const bool is_refused = review_conf_judge(&w, until_ms);
	if (conf->daemon == CONF_KEEPALIVED)
		review_conf_note_keepalived(&w);
	else
		review_conf_note(&w, NOTE_LIMIT,
				 "the key file and the addresses can be checked only on a node: "
				 "run corosync -t there");
	review_conf_end(&w, is_refused);
	return ok;
}

/* Whether HAProxy refuses one of several files because of its damage. */
static bool review_conf_judge_part(const struct conf_work *w, int64_t until_ms)
{
	struct error err;
	struct conf_messages all = { .daemon = CONF_HAPROXY, .arena = w->arena };
	if (w->damage.what == NULL)
		return false;
	struct simulator *simulator = simulator_new("", 0, until_ms - clock_mono_ms(), &err);
	const bool is_refused = simulator != NULL &&
				review_daemon_judge(simulator, &w->text, &all, &err) &&
				review_conf_judge_damage(w, simulator, &all);
	simulator_free(simulator);
	conf_messages_done(&all);
	return is_refused;
}

/* As one text, since HAProxy would stop after the first file with an error. */
static struct conf_work review_conf_join(const struct conf_work *parts, size_t count)
{
	struct conf_work whole = { .review = parts->review,
				   .conf = parts->conf,
				   .arena = arena_new() };
	size_t line = 1;
	for (const struct conf_work *part = parts; part < parts + count; part++) {
		VEC_ADD(&whole.files, struct conf_message_file, part->part, line);
		bytes_append(&whole.original, part->text.data, part->text.len);
		for (size_t i = 0; i < part->text.len; i++)
			line += part->text.data[i] == '\n';
	}
	return whole;
}

static void review_conf_judge_tls(const struct conf_work *w, const struct haproxy_model *model)
{
	if (review_conf_is_judged_there(w->conf) || haproxy_model_is_fragment(model))
		return;
	struct vec refusals = haproxy_tls_find_refusals(model, w->arena);
	VEC_FOREACH (struct conf_message, diagnostic, &refusals) {
		if (w->files.count == 0)
			diagnostic->file = NULL;
		review_conf_complain(w, diagnostic, "TLS options");
	}
	vec_done(&refusals);
}

static void review_conf_note_unjudged(const struct conf_work *w, const struct haproxy_model *model)
{
	struct vec names = { 0 };
	for (size_t i = 0; i < model->proxy_count; i++) {
		if (model->proxies[i].is_uncertain && model->proxies[i].kind != HAPROXY_DEFAULTS)
			VEC_PUSH(&names, const char *, model->proxies[i].name);
	}
	if (names.count > 0)
		review_conf_note(
			w, NOTE_GAP,
			"checks skipped for %s: a condition, variable or placeholder is unresolved",
			statement_list_names(&(struct names){ names.items, names.count },
					     PROXIES_NAMED, w->arena));
	vec_done(&names);
	if (haproxy_model_is_fragment(model))
		review_conf_note(w, NOTE_GAP,
				 "timeouts were not checked: without a global or defaults "
				 "section, the main file is probably missing");
}

/* Returns whether HAProxy refuses the text because of its damage. */
static bool review_conf_judge_haproxy(struct conf_work *w, const struct haproxy_model *model,
				      int64_t until_ms)
{
	if (w->conf->is_repeated)
		return false;
	w->may_lack_files |= haproxy_model_is_fragment(model);
	if (w->files.count == 0)
		review_conf_note_haproxy(w);
	review_conf_note_unjudged(w, model);
	review_conf_judge_tls(w, model);
	return review_conf_judge(w, until_ms);
}

void review_conf_add_haproxy(struct review *review, const struct review_conf *confs, size_t count,
			     int64_t until_ms)
{
	struct conf_work *parts = xcalloc(count, sizeof(*parts));
	struct haproxy_file *files = xcalloc(count, sizeof(*files));
	for (size_t i = 0; i < count; i++) {
		struct conf_work *w = &parts[i];
		*w = review_conf_begin(review, &confs[i], count > 1 ? confs[i].file : NULL);
		w->lacks_newline = w->damage.what == NULL && w->original.len > 0 &&
				   w->original.data[w->original.len - 1] != '\n';
		if (w->lacks_newline)
			w->damage.what = "no newline at its end";
		if (confs->is_repeated)
			w->damage.what = NULL;
		files[i] = (struct haproxy_file){ confs[i].file, w->text.data, w->text.len };
	}
	const struct haproxy_model *model = review_add_haproxy(review, confs->name, files, count);
	if (count == 1) {
		review_conf_end(parts, review_conf_judge_haproxy(parts, model, until_ms));
	} else {
		struct conf_work whole = review_conf_join(parts, count);
		review_conf_end(&whole, review_conf_judge_haproxy(&whole, model, until_ms));
		for (size_t i = 0; i < count; i++) {
			parts[i].is_outdated = whole.is_outdated;
			review_conf_end(&parts[i], review_conf_judge_part(&parts[i], until_ms));
		}
	}
	free(files);
	free(parts);
}

void review_conf_done(struct review_conf *conf)
{
	bytes_done(&conf->raw);
	bytes_done(&conf->text);
}
