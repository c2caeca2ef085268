/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prints the results of `holter doctor` as text or JSON. */

#include "cli/doctor/results.h"

#include "base/arena.h"
#include "base/host.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/text.h"
#include "model/network/facts.h"
#include "model/tri.h"
#include "report/json.h"
#include "report/sheet.h"

#define INDENT      2
#define TEXT_COLUMN 11

static const struct {
	const char *code;
	const char *label;
} places[] = {
	[FIX_AS_ROOT] = { "root", "Fix, as root on the host:" },
	[FIX_HERE] = { "here", "Fix, from this machine:" },
	[FIX_HAPROXY_CFG] = { "haproxy.cfg",
			      "Fix, in the global section of haproxy.cfg, then reload:" },
	[FIX_SSHD_CONFIG] = { "sshd_config",
			      "Fix, by changing this setting in sshd_config, then reload:" },
	[FIX_HOLTER_CONF] = { "holter.conf", "Fix, at the top of holter.conf on this machine:" },
};

static const char *results_answer(int8_t works)
{
	if (works == TRI_UNKNOWN)
		return "unknown";
	return works == TRI_TRUE ? "can" : "CANNOT";
}

/* A host's only HAProxy has the host's name, which the heading has already. */
static const char *results_instance(const struct doctor_host *host,
				    const struct doctor_check *check)
{
	if (host->login != NULL && same_text(check->instance, host_name(host->login)))
		return NULL;
	return check->instance;
}

static const char *results_user(const struct doctor_host *host)
{
	return host->access == NULL ? NULL : host->access->user;
}

static bool results_is_same_check(const struct doctor_check *a, const struct doctor_check *b)
{
	bool is_same = same_text(a->title, b->title) && a->works == b->works &&
		       same_or_none(a->reason, b->reason) && same_or_none(a->warning, b->warning) &&
		       a->fix_count == b->fix_count;
	for (size_t i = 0; is_same && i < a->fix_count; i++)
		is_same = same_text(a->fixes[i], b->fixes[i]);
	return is_same;
}

/* The checks that a barrier explains are printed apart. */
static struct vec results_list_own(const struct doctor_host *host)
{
	struct vec own = { 0 };
	VEC_FOREACH (const struct doctor_check, check, &host->checks) {
		if (!check->is_barred)
			VEC_PUSH(&own, struct doctor_check, *check);
	}
	return own;
}

static bool results_are_alike(const struct doctor_host *a, const struct doctor_host *b)
{
	struct vec lists[] = { results_list_own(a), results_list_own(b) };
	const struct doctor_check *of_a = lists[0].items;
	const struct doctor_check *of_b = lists[1].items;
	bool is_same = a->login != NULL && b->login != NULL && a->reader.state == b->reader.state &&
		       a->acts_by_password == b->acts_by_password &&
		       same_or_none(results_user(a), results_user(b)) &&
		       lists[0].count == lists[1].count;
	for (size_t i = 0; is_same && i < lists[0].count; i++)
		is_same =
			results_is_same_check(&of_a[i], &of_b[i]) &&
			same_or_none(results_instance(a, &of_a[i]), results_instance(b, &of_b[i]));
	vec_done(&lists[0]);
	vec_done(&lists[1]);
	return is_same;
}

static void results_print_fix(struct sheet *sheet, const struct doctor_check *check)
{
	if (check->warning != NULL)
		sheet_line(sheet, TEXT_COLUMN, "Warning: %s", check->warning);
	if (check->fix_count > 0)
		sheet_line(sheet, TEXT_COLUMN, "%s", places[check->place].label);
	for (size_t i = 0; i < check->fix_count; i++) {
		sheet_to(sheet, TEXT_COLUMN + INDENT);
		sheet_command(sheet, check->fixes[i]);
	}
}

static void results_print_check(struct sheet *sheet, const struct doctor_check *check,
				const char *instance)
{
	sheet_label(sheet, INDENT, results_answer(check->works), TEXT_COLUMN);
	if (instance == NULL)
		sheet_line(sheet, TEXT_COLUMN, "%s", check->title);
	else
		sheet_line(sheet, TEXT_COLUMN, "%s (%s)", check->title, instance);
	if (check->works == TRI_TRUE)
		return;
	sheet_line(sheet, TEXT_COLUMN, "Reason: %s", check->reason);
	if (check->misses != NULL)
		sheet_line(sheet, TEXT_COLUMN, "Would miss: %s", check->misses);
	results_print_fix(sheet, check);
}

static void results_print_checks(struct sheet *sheet, const struct doctor_host *host, bool acts)
{
	VEC_FOREACH (const struct doctor_check, check, &host->checks) {
		if (checks_abilities[check->ability].acts == acts && !check->is_barred)
			results_print_check(sheet, check, results_instance(host, check));
	}
}

static void results_print_host(struct sheet *sheet, const struct doctor_host *host,
			       const char *names)
{
	if (host->access == NULL)
		sheet_line(sheet, 0, "%s", names);
	else
		sheet_line(sheet, 0, "%s, as %s", names, host->access->user);
	if (host->reader.state == READER_SENT)
		sheet_line(sheet, INDENT,
			   "holter sends its node reader over ssh; there is nothing to install.");
	if (host->acts_by_password)
		sheet_line(sheet, INDENT, "An action that needs root asks for the sudo password.");
	results_print_checks(sheet, host, false);
	results_print_checks(sheet, host, true);
	if (host->login == NULL && !checks_has_data(host))
		sheet_line(sheet, INDENT,
			   "If this is no cluster node, use --host=NODE,NODE, or try \"holter "
			   "demo\".");
}

static void results_add_name(struct vec *names, const char *name)
{
	if (!text_is_among(names->items, names->count, name))
		VEC_PUSH(names, const char *, name);
}

static const char *results_take_list(struct vec *list, struct arena *arena)
{
	const char *text = name_list_join(list->items, list->count, SIZE_MAX, arena);
	vec_done(list);
	return text;
}

/* One cause and one fix for all that a barrier stops. */
static void results_print_barrier(struct sheet *sheet, enum barrier barrier,
				  const struct doctor_host *hosts, size_t count,
				  struct arena *arena)
{
	struct vec logins = { 0 };
	struct vec titles = { 0 };
	const struct doctor_check *example = NULL;
	for (const struct doctor_host *host = hosts; host < hosts + count; host++) {
		VEC_FOREACH (const struct doctor_check, check, &host->checks) {
			if (host->barrier != barrier || !check->is_barred)
				continue;
			results_add_name(&logins, text_or(host->login, "This machine"));
			results_add_name(&titles, check->title);
			/* Its role, HOLTER_READ, covers all reading. */
			if (example == NULL || check->ability == ABILITY_UNITS)
				example = check;
		}
	}
	if (example == NULL)
		return;
	sheet_line(sheet, 0, "%s: %s", results_take_list(&logins, arena), barrier_cause(barrier));
	sheet_label(sheet, INDENT, results_answer(TRI_FALSE), TEXT_COLUMN);
	sheet_line(sheet, TEXT_COLUMN, "%s", results_take_list(&titles, arena));
	if (barrier_is_ssh(barrier))
		sheet_line(sheet, TEXT_COLUMN, "Reason: %s", example->reason);
	sheet_line(sheet, TEXT_COLUMN, "Next: %s", barrier_advice(barrier));
	if (barrier_needs_setup(barrier))
		results_print_fix(sheet, example);
	sheet_end(sheet);
}

static bool results_is_all_barred(const struct doctor_host *host)
{
	struct vec own = results_list_own(host);
	const bool is_barred = own.count == 0 && host->checks.count > 0;
	vec_done(&own);
	return is_barred;
}

void results_print(const struct doctor_host *hosts, size_t count, FILE *out)
{
	struct sheet sheet = { .out = out };
	struct arena *arena = arena_new();
	bool *is_printed = arena_array(arena, count, sizeof(*is_printed));
	const char **logins = arena_array(arena, count, sizeof(*logins));
	for (enum barrier each = BARRIER_HOST_KEY; each <= BARRIER_NOT_ROOT; each++)
		results_print_barrier(&sheet, each, hosts, count, arena);
	for (size_t i = 0, groups = 0; i < count; i++) {
		struct names alike = { logins, 0 };
		if (is_printed[i] || results_is_all_barred(&hosts[i]))
			continue;
		logins[alike.count++] = text_or(hosts[i].login, "This machine");
		for (size_t k = i + 1; k < count; k++) {
			if (!results_are_alike(&hosts[i], &hosts[k]))
				continue;
			logins[alike.count++] = hosts[k].login;
			is_printed[k] = true;
		}
		if (groups++ > 0)
			sheet_end(&sheet);
		results_print_host(&sheet, &hosts[i],
				   statement_list_names(&alike, alike.count, arena));
	}
	arena_free(arena);
}

static void results_write_check(struct emitter *e, const struct doctor_check *check)
{
	const struct ability_info *ability = &checks_abilities[check->ability];
	emit_open(e, NULL, '{', false);
	emit_text(e, "check", ability->code);
	emit_text(e, "instance", check->instance);
	emit_truth(e, "works", check->works);
	emit_text(e, "reason", check->reason);
	emit_text(e, "misses", check->works == TRI_TRUE ? NULL : check->misses);
	emit_text(e, "warning", check->warning);
	emit_text(e, "fix_place", check->fix_count == 0 ? NULL : places[check->place].code);
	emit_open(e, "fix", '[', true);
	for (size_t i = 0; i < check->fix_count; i++)
		emit_text(e, NULL, check->fixes[i]);
	emit_close(e);
	emit_close(e);
}

void results_write_json(const struct doctor_host *hosts, size_t count, FILE *out)
{
	struct emitter e = json_begin(out, "holter-doctor/1");
	emit_open(&e, "hosts", '[', false);
	for (size_t i = 0; i < count; i++) {
		emit_open(&e, NULL, '{', false);
		emit_text(&e, "host", hosts[i].login);
		emit_text(&e, "user", results_user(&hosts[i]));
		emit_text(&e, "reader", facts_reader_word(hosts[i].reader.state));
		emit_open(&e, "checks", '[', false);
		VEC_FOREACH (const struct doctor_check, check, &hosts[i].checks)
			results_write_check(&e, check);
		emit_close(&e);
		emit_close(&e);
	}
	emit_close(&e);
	emit_close(&e);
}
