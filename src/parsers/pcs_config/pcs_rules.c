/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts the rules and expressions in `pcs config` to CIB elements. */

#include "parsers/pcs_config/writer.h"

#include <string.h>

#include "base/arena.h"
#include "base/text.h"

#define DATE_PARTS \
	"years|months|weeks|days|hours|minutes|seconds|monthdays|weekdays|yeardays|weekyears|moon"

static void pcs_rules_set_date(struct xml_element *expression, const char *name, const char *date)
{
	if (date[0] != '\0')
		xml_edit_set(expression, name, date);
}

/* "gt DATE", "lt DATE", "in_range DATE to DATE", or nothing above a "Date Spec:". */
static struct xml_element *pcs_rules_add_date(struct pcs_writer *w, struct xml_element *rule,
					      const struct outline_line *line,
					      struct outline_words *words)
{
	const char *operation = text_or(outline_take(words), "date_spec");
	if (!text_is_choice("gt|lt|in_range|date_spec", operation))
		return NULL;
	struct xml_element *expression = writer_add_element(w, rule, "date_expression", NULL);
	xml_edit_set(expression, "operation", operation);
	if (strcmp(operation, "lt") != 0)
		pcs_rules_set_date(expression, "start",
				   outline_take_joined(words, "to", " ", w->arena));
	pcs_rules_set_date(expression, "end",
			   outline_take_joined(words, "duration", " ", w->arena));
	OUTLINE_FOREACH (child, line) {
		const char *text = outline_after(child->text, "Date Spec:|Duration:");
		const char *name = text_has_prefix(child->text, "Date") ? "date_spec" : "duration";
		child->is_read =
			text != NULL &&
			writer_set_attributes(w, writer_add_element(w, expression, name, NULL),
					      text, DATE_PARTS);
	}
	return expression;
}

/* "ATTRIBUTE OPERATION [TYPE] VALUE" or "defined ATTRIBUTE" */
static struct xml_element *pcs_rules_add_comparison(struct pcs_writer *w, struct xml_element *rule,
						    struct outline_words *words)
{
	if (words->plain < 2)
		return NULL;
	const char *first = outline_take(words);
	const char *second = outline_take(words);
	const bool is_unary = text_is_choice("defined|not_defined", first);
	if (!is_unary && !text_is_choice("eq|ne|lt|gt|lte|gte", second))
		return NULL;
	struct xml_element *expression = writer_add_element(w, rule, "expression", NULL);
	xml_edit_set(expression, "attribute", is_unary ? second : first);
	xml_edit_set(expression, "operation", is_unary ? first : second);
	if (words->plain > 1 &&
	    text_is_choice("string|integer|number|version", words->items->value))
		xml_edit_set(expression, "type", outline_take(words));
	if (!is_unary)
		xml_edit_set(expression, "value", outline_take_joined(words, NULL, " ", w->arena));
	return expression;
}

/* "CLASS:PROVIDER:TYPE", each of which may be empty. */
static struct xml_element *pcs_rules_add_agent(struct pcs_writer *w, struct xml_element *rule,
					       struct outline_words *words)
{
	static const char *const names[] = { "class", "provider", "type", NULL };
	struct xml_element *expression = writer_add_element(w, rule, "rsc_expression", NULL);
	char *rest = arena_strdup(w->arena, outline_take(words));
	for (size_t i = 0; names[i] != NULL && rest != NULL; i++) {
		const char *part = strsep(&rest, ":");
		xml_edit_set(expression, names[i], text_if_empty(part, NULL));
	}
	return expression;
}

static bool pcs_rules_add_expression(struct pcs_writer *w, struct xml_element *rule,
				     const struct outline_line *line, const char *text)
{
	struct outline_words words = outline_split(text, w->arena);
	struct xml_element *expression;
	if (words.plain == 0 || outline_take_choice(&words, "date")) {
		expression = pcs_rules_add_date(w, rule, line, &words);
	} else if (words.plain == 2 && outline_take_choice(&words, "resource")) {
		expression = pcs_rules_add_agent(w, rule, &words);
	} else if (words.plain == 2 && outline_take_choice(&words, "op")) {
		expression = writer_add_element(w, rule, "op_expression", NULL);
		xml_edit_set(expression, "name", outline_take(&words));
	} else {
		expression = pcs_rules_add_comparison(w, rule, &words);
	}
	return expression != NULL && writer_take_attributes(expression, &words, "interval") &&
	       words.count == 0;
}

bool pcs_rules_add(struct pcs_writer *w, struct xml_element *parent, struct outline_line *line)
{
	const char *text =
		outline_after(line->text, "Rule:|Rule (expired):|Rule (not yet in effect):");
	if (text == NULL)
		return false;
	struct xml_element *rule = writer_add_element(w, parent, "rule", NULL);
	line->is_read =
		writer_set_attributes(w, rule, text, "boolean-op|role|score|score-attribute");
	OUTLINE_FOREACH (child, line) {
		text = outline_after(child->text, "Expression:");
		if (text != NULL)
			child->is_read = pcs_rules_add_expression(w, rule, child, text);
		else
			pcs_rules_add(w, rule, child);
	}
	return true;
}
