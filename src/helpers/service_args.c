/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the arguments of holter-service-ask. */

#include "helpers/service_args.h"

#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/proc/deadline.h"
#include "model/units/unit_name.h"

/* Reads a word that is a text to keep as it is, or a flag. Ignores any other. */
static void service_args_store(struct service_args *out, const char *word, const char *value)
{
	const struct {
		const char *prefix;
		const char **text;
		bool *flag;
	} members[] = {
		{ .prefix = "resource=", .text = &out->resource },
		{ .prefix = "action=", .text = &out->action },
		{ .prefix = "agent-log=", .text = &out->agent_log },
		{ .prefix = "fence-agent=", .text = &out->fence_agent },
		{ .prefix = "command=", .text = &out->command },
		{ .prefix = "server=", .text = &out->server },
		{ .prefix = "proxy=", .text = &out->proxy },
		{ .prefix = "unit=", .text = &out->noted.unit },
		{ .prefix = "container=", .text = &out->noted.container },
		{ .prefix = "engine=", .text = &out->noted.engine },
		{ .prefix = "down=", .flag = &out->down },
		{ .prefix = "unreached=", .flag = &out->is_unreached },
		{ .prefix = "detached=", .flag = &out->is_detached },
		{ .prefix = "http=", .flag = &out->is_http },
		{ .prefix = "lines=", .flag = &out->lines },
	};
	for (size_t i = 0; i < ARRAY_SIZE(members); i++) {
		if (!text_has_prefix(word, members[i].prefix))
			continue;
		if (members[i].text != NULL)
			*members[i].text = value;
		else
			*members[i].flag = true;
	}
}

bool service_args_read(char *text, struct service_args *out)
{
	int64_t seconds;
	*out = (struct service_args){ .address = strsep(&text, " "), .noted.group = "" };
	for (char *word; (word = strsep(&text, " ")) != NULL;) {
		const char *value = strchr(word, '=');
		if (value == NULL || value[1] == '-')
			return false;
		value++;
		service_args_store(out, word, value);
		if (text_has_prefix(word, "ago=") && num_i64(value, 0, INT32_MAX, &seconds))
			out->failing_ms = MAX(clock_wall_ms() - seconds * 1000, 1);
		else if (text_has_prefix(word, "worked=") && num_i64(value, 0, INT32_MAX, &seconds))
			out->worked_ms = MAX(clock_wall_ms() - seconds * 1000, 1);
		else if (text_has_prefix(word, "from=") && num_i64(value, 1, UINT32_MAX, &seconds))
			out->failing_ms = seconds * 1000;
		else if (text_has_prefix(word, "until=") && num_i64(value, 1, UINT32_MAX, &seconds))
			out->until_ms = seconds * 1000;
		else if (text_has_prefix(word, "timeout="))
			deadline_set_timeout(value);
		else if (text_has_prefix(word, "log=") && out->log_count < SERVICE_LOGS_MAX)
			out->logs[out->log_count++] = value;
	}
	/* Earlier releases noted shared units, too. */
	if (shared_unit_of_name(out->noted.unit) != SHARED_UNIT_NONE &&
	    out->noted.container == NULL) {
		out->noted.unit = NULL;
		out->log_count = 0;
	}
	const struct owner *noted = &out->noted;
	return strrchr(out->address, ':') != NULL && out->address[0] != '-' &&
	       unit_name_is_valid(noted->unit) && unit_name_is_valid(noted->container) &&
	       (noted->engine == NULL || text_is_choice("podman|docker", noted->engine));
}
