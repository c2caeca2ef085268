/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells primaries from replicas among a backend's servers by their health check results. */

#include "model/roles.h"

#include <stdio.h>
#include <string.h>

#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"
#include "model/profile.h"

#define SQL_BOOLEANS "f|t" /* the results of pg_is_in_recovery() */
#define SWITCHOVER_S 30 /* how long one may take */

/* "TCPCHK did not match content 'role:master' at step 6", or after a timeout
 * " at step 6 of tcp-check (expect string 'role:master')" */
bool roles_expected_string(const struct hap_row *server, char out[static NAMES_MAX])
{
	const char *result = text_or(server->texts[HAP_LAST_CHK], "");
	const char *quote = strchr(result, '\'');
	if (quote == NULL || strstr(result, "unwanted") != NULL)
		return false;
	snprintf(out, NAMES_MAX, "%.*s", (int)strcspn(quote + 1, "'\r\n"), quote + 1);
	return true;
}

bool roles_declines(const struct cluster_service *s, const struct hap_row *server)
{
	const char *status = server->texts[HAP_CHECK_STATUS];
	const int64_t code = server->numbers[HAP_CHECK_CODE];
	const bool is_declared = s->purpose_basis == BASIS_DECLARED;
	char expected[NAMES_MAX];
	if (server->state != HAP_STATE_DOWN || (is_declared && !purpose_selects_role(s->purpose)))
		return false;
	/* HAProxy waits for the expected string until the timeout, although Redis has responded. */
	if (s->is_checked_by_string)
		return text_is_choice("L7RSP|L7TOUT", status) &&
		       (!roles_expected_string(server, expected) ||
			profile_of_check(expected) != NULL ||
			text_is_choice(SQL_BOOLEANS, expected));
	if (same_text(status, "L7TOUT"))
		return roles_expected_string(server, expected) &&
		       (is_declared || (s->check_names_role && profile_names_role(expected)));
	if (is_declared)
		return text_is_choice("L7RSP|L7STS|PROCERR", status);
	if (same_text(status, "L7RSP"))
		return s->check_names_role;
	/* HAProxy omits the code while the next check is running. */
	if (code < 0)
		return same_text(status, "L7STS");
	if (s->profile_basis == BASIS_OBSERVED && s->profile->standby_status != 0)
		return code == s->profile->standby_status;
	return code == 503 || code == 429 || (s->check_names_role && code >= 300 && code < 500);
}

bool roles_passes(const struct hap_row *server)
{
	const char *status = text_or(server->texts[HAP_CHECK_STATUS], "");
	if (*status == '\0')
		return server->state == HAP_STATE_UP || server->state == HAP_STATE_NO_CHECK;
	return strstr(status, "OK") != NULL;
}

bool roles_is_unchecked(const struct hap_row *server)
{
	return server->state == HAP_STATE_UP && same_text(server->texts[HAP_CHECK_STATUS], "INI");
}

bool roles_is_fallback(const struct cluster_service *s, const struct hap_row *server)
{
	return s->purpose == PURPOSE_FALLBACK && hap_is_backup(server);
}

bool roles_is_on_fallback(const struct cluster_service *s)
{
	if (s->purpose != PURPOSE_FALLBACK || s->servers_serving > 0 || s->backups_ready == 0)
		return false;
	/* A health check that passes outweighs a guess from the backup's address. */
	return s->purpose_basis >= BASIS_OBSERVED || s->servers_no_check >= s->backups_ready;
}

bool roles_are_known(const struct cluster_service *s)
{
	return purpose_selects_role(s->purpose) &&
	       (s->purpose_basis >= BASIS_OBSERVED || s->standbys > 0);
}

bool roles_expect_down(const struct cluster_service *s)
{
	if (s->purpose == PURPOSE_ERROR_PAGE)
		return s->servers_total == 0;
	return s->purpose == PURPOSE_UNUSED || roles_are_known(s);
}

bool roles_have_switched(const struct cluster *c, const struct cluster_service *s, int64_t within_s)
{
	bool has_entered = false;
	bool has_demoted = false;
	if (s->purpose == PURPOSE_PRIMARY)
		within_s += SWITCHOVER_S;
	SERVICE_FOREACH_SERVER (server, c, s) {
		const struct hap_row *row = server->row;
		if (row->numbers[HAP_LASTCHG] < 0 || row->numbers[HAP_LASTCHG] > within_s)
			continue;
		has_entered |= row->state == HAP_STATE_UP;
		has_demoted |= server->standby > STANDBY_RESOURCE && haproxy_has_fallen(row);
	}
	if (s->purpose == PURPOSE_REPLICAS)
		return (has_entered || has_demoted) &&
		       s->servers_up + s->standbys == s->servers_total;
	return s->purpose == PURPOSE_PRIMARY && s->servers_up == 1 && has_entered && has_demoted;
}

const struct profile_manager *roles_manager(const struct cluster_service *s)
{
	if (s->profile == NULL || s->resource != CLUSTER_NONE || !purpose_selects_role(s->purpose))
		return NULL;
	return s->profile->manager;
}

static void roles_append_primary(const struct cluster *c, const struct cluster_service *s,
				 struct bytes *text)
{
	const char *primary = NULL;
	size_t unchecked = 0;
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (roles_is_unchecked(server->row))
			unchecked++;
		else if (server->row->state == HAP_STATE_UP)
			primary = server->row->name;
	}
	if (s->servers_up > unchecked + 1)
		bytes_printf(text, "%zu primaries", s->servers_up - unchecked);
	else if (primary != NULL)
		bytes_printf(text, "primary %s", primary);
	else
		bytes_append_string(text, s->servers_up == 0 ? "no primary" : "primary unknown");
	if (unchecked > 0)
		bytes_printf(text, ", %zu not checked yet", unchecked);
	if (s->standbys > 0)
		bytes_printf(text, ", %zu standby%s", s->standbys, text_plural(s->standbys));
}

const char *roles_summary(const struct cluster *c, const struct cluster_service *s, char *out,
			  size_t size)
{
	struct bytes text = { 0 };
	size_t down = 0;
	const char *last_down = NULL;
	if (!roles_are_known(s))
		return NULL;
	if (s->purpose == PURPOSE_PRIMARY)
		roles_append_primary(c, s, &text);
	else if (s->purpose == PURPOSE_REPLICAS)
		bytes_printf(&text, "%zu replica%s", s->servers_up, text_plural(s->servers_up));
	else
		bytes_printf(&text, "%zu active, %zu in another role", s->servers_up, s->standbys);
	SERVICE_FOREACH_SERVER (server, c, s) {
		if (server->row->state != HAP_STATE_DOWN || server->standby != STANDBY_NONE)
			continue;
		down++;
		last_down = server->row->name;
	}
	if (down == 1 && s->purpose == PURPOSE_PRIMARY)
		bytes_printf(&text, ", %s down", last_down);
	else if (down > 0 && down < s->servers_total)
		bytes_printf(&text, ", %zu down", down);
	snprintf(out, size, "%s", text.data);
	bytes_done(&text);
	return out;
}

bool roles_is_confirmed_replica(const struct cluster *cluster, const struct cluster_proxy *server)
{
	if (server->standby != STANDBY_RESOURCE)
		return false;
	const struct cluster_service *s = &cluster->services[server->service - 1];
	return s->purpose == PURPOSE_PRIMARY && s->purpose_reason == BECAUSE_CHECK &&
	       s->purpose_basis >= BASIS_OBSERVED && roles_declines(s, server->row);
}

bool roles_is_standby(const struct cluster *cluster, const struct cluster_proxy *server)
{
	return server->standby > STANDBY_RESOURCE || roles_is_confirmed_replica(cluster, server);
}
