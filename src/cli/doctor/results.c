/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/doctor/results.h"

#include "base/arena.h"
#include "base/host.h"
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

static bool results_are_alike(const struct doctor_host *a, const struct doctor_host *b)
{
	const struct doctor_check *of_a = a->checks.items;
	const struct doctor_check *of_b = b->checks.items;
	bool is_same = a->login != NULL && b->login != NULL && a->reader.state == b->reader.state &&
		       same_or_none(results_user(a), results_user(b)) &&
		       a->checks.count == b->checks.count;
	for (size_t i = 0; is_same && i < a->checks.count; i++)
		is_same =
			results_is_same_check(&of_a[i], &of_b[i]) &&
			same_or_none(results_instance(a, &of_a[i]), results_instance(b, &of_b[i]));
	return is_same;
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
	if (check->warning != NULL)
		sheet_line(sheet, TEXT_COLUMN, "Warning: %s", check->warning);
	if (check->fix_count > 0)
		sheet_line(sheet, TEXT_COLUMN, "%s", places[check->place].label);
	for (size_t i = 0; i < check->fix_count; i++) {
		sheet_to(sheet, TEXT_COLUMN + INDENT);
		sheet_command(sheet, check->fixes[i]);
	}
}

static void results_print_checks(struct sheet *sheet, const struct doctor_host *host, bool acts)
{
	VEC_FOREACH (const struct doctor_check, check, &host->checks) {
		if (checks_abilities[check->ability].acts == acts)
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
	results_print_checks(sheet, host, false);
	results_print_checks(sheet, host, true);
	if (host->login == NULL && !checks_has_data(host))
		sheet_line(sheet, INDENT,
			   "If this is no cluster node, use --host=NODE,NODE, or try \"holter "
			   "demo\".");
}

void results_print(const struct doctor_host *hosts, size_t count, FILE *out)
{
	struct sheet sheet = { .out = out };
	struct arena *arena = arena_new();
	bool *is_printed = arena_array(arena, count, sizeof(*is_printed));
	const char **logins = arena_array(arena, count, sizeof(*logins));
	for (size_t i = 0; i < count; i++) {
		struct names alike = { logins, 0 };
		if (is_printed[i])
			continue;
		logins[alike.count++] = text_or(hosts[i].login, "This machine");
		for (size_t k = i + 1; k < count; k++) {
			if (!results_are_alike(&hosts[i], &hosts[k]))
				continue;
			logins[alike.count++] = hosts[k].login;
			is_printed[k] = true;
		}
		if (i > 0)
			sheet_end(&sheet);
		results_print_host(&sheet, &hosts[i], saying_list(&alike, alike.count, arena));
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
