/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/doctor/results.h"

#include "base/text.h"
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
};

static const char *results_answer(int8_t works)
{
	if (works == TRI_UNKNOWN)
		return "unknown";
	return works == TRI_TRUE ? "can" : "CANNOT";
}

static void results_print_check(struct sheet *sheet, const struct doctor_check *check)
{
	const struct ability_info *ability = &checks_abilities[check->ability];
	sheet_label(sheet, INDENT, results_answer(check->works), TEXT_COLUMN);
	if (check->instance == NULL)
		sheet_line(sheet, TEXT_COLUMN, "%s", ability->title);
	else
		sheet_line(sheet, TEXT_COLUMN, "%s (%s)", ability->title, check->instance);
	if (check->works == TRI_TRUE)
		return;
	sheet_line(sheet, TEXT_COLUMN, "Reason: %s", check->reason);
	if (ability->misses != NULL)
		sheet_line(sheet, TEXT_COLUMN, "Would miss: %s", ability->misses);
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
			results_print_check(sheet, check);
	}
}

void results_print(const struct doctor_host *hosts, size_t count, FILE *out)
{
	struct sheet sheet = { .out = out };
	for (size_t i = 0; i < count; i++) {
		const char *name = text_or(hosts[i].login, "This machine");
		if (i > 0)
			sheet_end(&sheet);
		if (hosts[i].access == NULL)
			sheet_line(&sheet, 0, "%s", name);
		else
			sheet_line(&sheet, 0, "%s, as %s", name, hosts[i].access->user);
		results_print_checks(&sheet, &hosts[i], false);
		results_print_checks(&sheet, &hosts[i], true);
		if (hosts[i].login == NULL && !checks_has_data(&hosts[i]))
			sheet_line(&sheet, INDENT,
				   "If this is no cluster node, use --host=NODE,NODE, or try "
				   "\"holter demo\".");
	}
}

static void results_write_check(struct emitter *e, const struct doctor_check *check)
{
	const struct ability_info *ability = &checks_abilities[check->ability];
	emit_open(e, NULL, '{', false);
	emit_text(e, "check", ability->code);
	emit_text(e, "instance", check->instance);
	emit_truth(e, "works", check->works);
	emit_text(e, "reason", check->reason);
	emit_text(e, "misses", check->works == TRI_TRUE ? NULL : ability->misses);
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
		emit_text(&e, "user", hosts[i].access == NULL ? NULL : hosts[i].access->user);
		emit_open(&e, "checks", '[', false);
		VEC_FOREACH (const struct doctor_check, check, &hosts[i].checks)
			results_write_check(&e, check);
		emit_close(&e);
		emit_close(&e);
	}
	emit_close(&e);
	emit_close(&e);
}
