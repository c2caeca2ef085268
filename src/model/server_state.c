/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/server_state.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"

#define X(bit, word) { bit, word },
const struct server_admin_word server_admin_words[] = { SERVER_ADMINS(X){ 0, NULL } };
#undef X

/* Adds one reason: its words, with `name` behind them. */
static void add(char out[static SERVER_REASON_SIZE], const char *words, const char *name,
		const char *end)
{
	size_t len = strlen(out);
	const char *cut = text_or(name, "");
	snprintf(out + len, SERVER_REASON_SIZE - len, "%s%s%.80s%s", len > 0 ? " and " : "", words,
		 cut, end);
}

static void add_followed(const struct hap_row *row, char out[static SERVER_REASON_SIZE])
{
	const char *other = row->texts[HAP_TRACKED];
	add(out, "tracks ", text_or(other, "another server"), "");
}

/* Who forced it. An agent's word is kept as a command's is. */
static const char *forced_by(const struct hap_row *row)
{
	return row->texts[HAP_AGENT_STATUS] != NULL ? "set by an operator or by the agent"
						    : "set by an operator";
}

static void add_maint(const struct hap_row *row, const struct server_state *state,
		      char out[static SERVER_REASON_SIZE])
{
	uint32_t admin = state->admin;
	/* One that was made ready and forced again cannot be told from one that never was. */
	bool configured = (admin & SERVER_CONFIGURED_MAINT) != 0;
	if ((admin & SERVER_FORCED_MAINT) != 0)
		add(out, configured ? "disabled in the configuration or " : "", forced_by(row), "");
	if ((admin & SERVER_INHERITED_MAINT) != 0)
		add_followed(row, out);
	if ((admin & SERVER_RESOLUTION_MAINT) != 0)
		add(out, state->fqdn == NULL ? "its name" : "its name ", state->fqdn,
		    " does not resolve");
}

static void add_drain(const struct hap_row *row, const struct server_state *state,
		      char out[static SERVER_REASON_SIZE])
{
	if ((state->admin & SERVER_FORCED_DRAIN) != 0)
		add(out, forced_by(row), NULL, "");
	if ((state->admin & SERVER_INHERITED_DRAIN) != 0)
		add_followed(row, out);
	if (row->numbers[HAP_UWEIGHT] == 0)
		add(out, "its weight is 0", NULL, "");
}

bool server_is_drained(const struct server_state *state)
{
	return state != NULL &&
	       (state->admin & (SERVER_FORCED_DRAIN | SERVER_INHERITED_DRAIN)) != 0;
}

const char *server_reason(const struct hap_row *row, const struct server_state *state,
			  char out[static SERVER_REASON_SIZE])
{
	out[0] = '\0';
	if (state == NULL || row->type != HAP_SERVER)
		return out;
	if (row->state == HAP_STATE_MAINT) {
		add_maint(row, state, out);
	} else if (row->state == HAP_STATE_DRAIN) {
		add_drain(row, state, out);
	} else if (row->state == HAP_STATE_DOWN && server_is_drained(state)) {
		char why[SERVER_REASON_SIZE] = "";
		add_drain(row, state, why);
		snprintf(out, SERVER_REASON_SIZE, "also drained: %.240s", why);
	}
	return out;
}
