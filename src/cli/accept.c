/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter ack --reason`: accepts a finding of the review. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "base/user.h"
#include "config/settings.h"
#include "diagnosis/review/review.h"
#include "engine/stored/accepted.h"

enum { EXIT_NOT_WRITABLE = 2 };

static const char *accept_code(const struct settings *settings)
{
	const char *word = settings->args[0];
	return arena_strndup(settings->arena, word, strcspn(word, ":"));
}

bool accept_is_finding(const struct settings *settings)
{
	return review_has_check(accept_code(settings));
}

void accept_print(const struct accepted *item, int64_t now_ms)
{
	char text[512];
	printf("%s%s%s", item->code, item->subject[0] == '\0' ? "" : ":",
	       text_clean(item->subject, text, sizeof(text)));
	if (item->until_ms != 0 && item->until_ms <= now_ms)
		printf(" is no longer accepted");
	else if (item->until_ms == 0)
		printf(" is accepted permanently by %s", text_clean(item->by, text, sizeof(text)));
	else
		printf(" is accepted until %s by %s", CLOCK_RFC3339(item->until_ms),
		       text_clean(item->by, text, sizeof(text)));
}

int accept_write(const struct settings *settings, const char *cluster)
{
	struct error err;
	int64_t now_ms = clock_wall_ms();
	int64_t for_ms = settings_ms(settings, OPT_FOR, -1);
	const char *colon = strchr(settings->args[0], ':');
	const struct accepted item = {
		.code = accept_code(settings),
		.subject = colon == NULL ? "" : colon + 1,
		.until_ms = for_ms < 0 ? 0 : now_ms + for_ms,
		.by = text_or(settings_text(settings, OPT_BY), user_name()),
		.reason = text_or(settings_text(settings, OPT_REASON), ""),
	};
	if (!accepted_write(cluster, &item, now_ms, &err))
		return error_tell(&err, EXIT_NOT_WRITABLE);
	accept_print(&item, now_ms);
	putchar('\n');
	return EXIT_SUCCESS;
}
