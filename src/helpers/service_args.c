/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the arguments of holter-service-ask. */

#include "helpers/service_args.h"

#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/proc/deadline.h"
#include "model/units/unit_name.h"

bool service_args_read(char *text, struct service_args *out)
{
	int64_t seconds;
	*out = (struct service_args){ .address = strsep(&text, " "), .noted.group = "" };
	for (char *word; (word = strsep(&text, " ")) != NULL;) {
		const char *value = strchr(word, '=');
		if (value == NULL || value[1] == '-')
			return false;
		value++;
		if (text_has_prefix(word, "down="))
			out->down = true;
		else if (text_has_prefix(word, "ago=") && num_i64(value, 0, INT32_MAX, &seconds))
			out->failing_ms = MAX(clock_wall_ms() - seconds * 1000, 1);
		else if (text_has_prefix(word, "worked=") && num_i64(value, 0, INT32_MAX, &seconds))
			out->worked_ms = MAX(clock_wall_ms() - seconds * 1000, 1);
		else if (text_has_prefix(word, "from=") && num_i64(value, 1, UINT32_MAX, &seconds))
			out->failing_ms = seconds * 1000;
		else if (text_has_prefix(word, "until=") && num_i64(value, 1, UINT32_MAX, &seconds))
			out->until_ms = seconds * 1000;
		else if (text_has_prefix(word, "resource="))
			out->resource = value;
		else if (text_has_prefix(word, "timeout="))
			deadline_set_timeout(value);
		else if (text_has_prefix(word, "action="))
			out->action = value;
		else if (text_has_prefix(word, "agent-log="))
			out->agent_log = value;
		else if (text_has_prefix(word, "fence-agent="))
			out->fence_agent = value;
		else if (text_has_prefix(word, "command="))
			out->command = value;
		else if (text_has_prefix(word, "unreached="))
			out->is_unreached = true;
		else if (text_has_prefix(word, "detached="))
			out->is_detached = true;
		else if (text_has_prefix(word, "http="))
			out->is_http = true;
		else if (text_has_prefix(word, "lines="))
			out->lines = true;
		else if (text_has_prefix(word, "server="))
			out->server = value;
		else if (text_has_prefix(word, "proxy="))
			out->proxy = value;
		else if (text_has_prefix(word, "unit="))
			out->noted.unit = value;
		else if (text_has_prefix(word, "container="))
			out->noted.container = value;
		else if (text_has_prefix(word, "engine="))
			out->noted.engine = value;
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
