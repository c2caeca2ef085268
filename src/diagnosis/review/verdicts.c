/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns the messages of `haproxy -c`, `keepalived -t` and `corosync -t` into findings. */

#include "diagnosis/review/list.h"

static struct finding *verdicts_add(struct review *review,
				    const struct review_conf_message *message, const char *who,
				    const char *verb)
{
	const struct conf_message *c = &message->conf_message;
	const char *subject = c->daemon == CONF_COROSYNC ? "syntax" : conf_daemons[c->daemon].file;
	const char *evidence = message->source;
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
	if (c->grade == CONF_MESSAGE_REMARK || c->grade == CONF_MESSAGE_OUTDATED)
		finding->severity = SEVERITY_INFO;
	if (c->grade == CONF_MESSAGE_UNKNOWN_WORD)
		finding->severity = SEVERITY_WARNING;
	return finding;
}

void verdicts_report_refusals(struct review *review, enum conf_daemon daemon, bool quoted)
{
	const char *name = conf_daemons[daemon].name;
	VEC_FOREACH (const struct review_conf_message, message, &review->conf_messages) {
		if (message->conf_message.daemon != daemon ||
		    (message->conf_message.is_quoted && !quoted))
			continue;
		if (message->conf_message.grade == CONF_MESSAGE_REFUSAL)
			verdicts_add(review, message, name, "refuses the file:");
		else if (message->conf_message.grade == CONF_MESSAGE_UNKNOWN_WORD)
			verdicts_add(review, message, name, "may refuse the file:")->effect =
				"only a newer version that knows this word starts with this file";
		else if (message->conf_message.grade == CONF_MESSAGE_OUTDATED)
			verdicts_add(review, message, name, "no longer accepts the file:")->effect =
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
	VEC_FOREACH (const struct review_conf_message, message, &review->conf_messages) {
		if (message->conf_message.grade == CONF_MESSAGE_DAMAGE)
			verdicts_add(review, message,
				     conf_daemons[message->conf_message.daemon].file, "has");
	}
}

void verdicts_check_warnings(struct review *review)
{
	VEC_FOREACH (const struct review_conf_message, message, &review->conf_messages) {
		const struct conf_message *c = &message->conf_message;
		if (c->grade == CONF_MESSAGE_WARNING || c->grade == CONF_MESSAGE_REMARK)
			verdicts_add(review, message, conf_daemons[c->daemon].name, "warns:");
	}
}
