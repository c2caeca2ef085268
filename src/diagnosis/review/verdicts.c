/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What HAProxy, keepalived and corosync report about their own files. */

#include "diagnosis/review/list.h"

static struct finding *verdicts_add(struct review *review, const struct review_complaint *said,
				    const char *who, const char *verb)
{
	const struct complaint *c = &said->complaint;
	const char *subject = c->daemon == CONF_COROSYNC ? "syntax" : conf_daemons[c->daemon].file;
	const char *evidence = said->source;
	if (c->file != NULL)
		subject = c->file;
	if (c->line > 0) {
		subject = c->file == NULL ? review_text(review, "line %zu", c->line)
					  : review_text(review, "%s line %zu", c->file, c->line);
		evidence = review_text(review, "%s: %s", evidence, subject);
	}
	if (c->repeats > 0)
		evidence = review_text(review, "%s, and %zu more like it", evidence, c->repeats);
	struct finding *finding = review_add(review, subject, "%s %s %s", who, verb, c->text);
	finding->evidence = evidence;
	finding->remedy = review_text(review, "correct it, then run %s on its host",
				      conf_daemons[c->daemon].check);
	if (c->grade == COMPLAINT_REMARK || c->grade == COMPLAINT_OUTDATED)
		finding->severity = SEVERITY_INFO;
	if (c->grade == COMPLAINT_UNKNOWN_WORD)
		finding->severity = SEVERITY_WARNING;
	return finding;
}

void verdicts_report_refusals(struct review *review, enum conf_daemon daemon, bool quoted)
{
	const char *name = conf_daemons[daemon].name;
	VEC_FOREACH (const struct review_complaint, said, &review->complaints) {
		if (said->complaint.daemon != daemon || (said->complaint.is_quoted && !quoted))
			continue;
		if (said->complaint.grade == COMPLAINT_REFUSAL)
			verdicts_add(review, said, name, "refuses the file:");
		else if (said->complaint.grade == COMPLAINT_UNKNOWN_WORD)
			verdicts_add(review, said, name, "may refuse the file:")->effect =
				"only a newer version that knows this word starts with this file";
		else if (said->complaint.grade == COMPLAINT_OUTDATED)
			verdicts_add(review, said, name, "no longer accepts the file:")->effect =
				"only an older version starts with this file";
	}
}

void verdicts_check_haproxy(struct review *review)
{
	verdicts_report_refusals(review, CONF_HAPROXY, true);
}

void verdicts_check_keepalived(struct review *review)
{
	verdicts_report_refusals(review, CONF_KEEPALIVED, true);
}

void verdicts_check_damage(struct review *review)
{
	VEC_FOREACH (const struct review_complaint, said, &review->complaints) {
		if (said->complaint.grade == COMPLAINT_DAMAGE)
			verdicts_add(review, said, conf_daemons[said->complaint.daemon].file,
				     "has");
	}
}

void verdicts_check_warnings(struct review *review)
{
	VEC_FOREACH (const struct review_complaint, said, &review->complaints) {
		const struct complaint *c = &said->complaint;
		if (c->grade == COMPLAINT_WARNING || c->grade == COMPLAINT_REMARK)
			verdicts_add(review, said, conf_daemons[c->daemon].name, "warns:");
	}
}
