/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts the output of `pcs config` or `crm configure show` to a CIB for review. */

#include "cli/review_file.h"

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/whole_file.h"
#include "base/text.h"
#include "cli/inputs.h"
#include "cli/simulator.h"
#include "collectors/collector.h"
#include "parsers/pcs_config/pcs_config.h"
#include "parsers/sanitize/crm_show.h"

/* The first schema with the roles Promoted and Unpromoted, which still has the old ones. */
static const char empty_cib[] =
	"<cib crm_feature_set=\"3.10.2\" validate-with=\"pacemaker-3.7\" epoch=\"1\" "
	"num_updates=\"0\" "
	"admin_epoch=\"0\"><configuration><crm_config/><nodes/><resources/><constraints/>"
	"</configuration><status/></cib>\n";

/* crmsh's first error, but for those about the agents that it was not to find. */
static bool review_file_crm_error(const struct outcome *outcome, struct error *err)
{
	/* crmsh 4.4 ends with a traceback if it cannot open its log file. */
	if (strstr(outcome->stderr_text, "Permission denied: '/var/log/crmsh") != NULL)
		return error_set(err, "crmsh runs only for root and the group haclient");
	struct bytes words = { 0 };
	crm_show_decode(outcome->stderr_text, &words);
	const char *line = words.data;
	for (size_t len; (line = strstr(line, "ERROR")) != NULL; line += len) {
		char text[300];
		len = strcspn(line, "\n");
		size_t label = strcspn(line, " \n");
		text_one_line(line + label, len - label, text, sizeof(text));
		if (strstr(text, "meta-data") != NULL ||
		    strstr(text, "no such resource agent") != NULL)
			continue;
		error_set(err, "crmsh cannot read it (%s)", text);
		break;
	}
	if (line == NULL)
		error_set(err, "crmsh cannot read it");
	bytes_done(&words);
	return false;
}

/* Lets crmsh load the encoded statements into the CIB of `simulator`, and appends the result to `cib`. */
static bool review_file_run_crm(struct simulator *simulator, const struct bytes *statements,
				struct bytes *cib, struct error *err)
{
	struct outcome outcome;
	struct bytes variable = { 0 };
	const char *path =
		simulator_file(simulator, "show.txt", statements->data, statements->len, err);
	if (path == NULL)
		return false;
	bytes_printf(&variable, "CIB_file=%s", simulator_path(simulator));
	const char *const argv[] = { "crm", "--force", "configure", "load", "replace", path, NULL };
	const char *const env[] = { variable.data, NULL };
	bool ran = simulator_command(simulator, argv, env, &outcome);
	bytes_done(&variable);
	if (!ran)
		return error_set(err, "crmsh did not finish in time (--timeout)");
	if (outcome.transport != TRANSPORT_OK)
		return error_set(err, "crmsh is needed to read it (%s)", outcome.reason);
	if (!whole_file_read(simulator_path(simulator), SIZE_MAX, cib, err))
		return false;
	return (outcome.exit_status == 0 && cib->len > strlen(empty_cib)) ||
	       review_file_crm_error(&outcome, err);
}

bool review_file_convert_crm(const struct bytes *text, int64_t limit_ms, struct bytes *cib,
			     struct error *err)
{
	struct bytes statements = { 0 };
	struct bytes encoded = { 0 };
	struct simulator *simulator = NULL;
	if (crm_show_encode(text->data, text->len, &statements) > 0)
		error_set(err, "it contains raw XML");
	else
		simulator = simulator_new(empty_cib, strlen(empty_cib), limit_ms, err);
	bool ok = simulator != NULL && review_file_run_crm(simulator, &statements, &encoded, err);
	simulator_free(simulator);
	if (ok)
		crm_show_decode(encoded.data, cib);
	bytes_done(&statements);
	bytes_done(&encoded);
	return ok;
}

bool review_file_convert_pcs(struct inputs *inputs, size_t index, struct error *err)
{
	const struct input *input = &inputs->items[index];
	struct bytes text = { 0 };
	struct bytes cib = { 0 };
	struct error why;
	bool ok = inputs_read_text(input, &text, err);
	if (ok &&
	    !pcs_config_convert(text.data, text.len, &cib, &inputs->notes, inputs->arena, &why))
		ok = error_set(err,
			       "%s is pcs config output, but %s; use the output of \"pcs cluster "
			       "cib\", or all of \"pcs config\"",
			       input->name, why.text);
	VEC_PUSH(&inputs->notes, const char *,
		 "pcs config omits the attributes and capacities of nodes, ACLs and some IDs; "
		 "\"pcs cluster cib\" has them");
	inputs->has_excerpt |= ok && pcs_config_is_excerpt(text.data, text.len);
	ok = ok && inputs_replace(inputs, index, &cib, err);
	bytes_done(&text);
	bytes_done(&cib);
	return ok;
}
