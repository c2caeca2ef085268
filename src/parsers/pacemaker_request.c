/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads crm_mon's own command line from its XML, to learn which sections were left out. */

#include "parsers/pacemaker_request.h"

#include <string.h>

#include "base/attr.h"
#include "base/slice.h"
#include "base/text.h"
#include "model/pacemaker.h"

#define ALL_SECTIONS \
	(PCMK_OMITS_QUORUM | PCMK_OMITS_NODES | PCMK_OMITS_RESOURCES | PCMK_OMITS_FAILURES | \
	 PCMK_OMITS_ATTRIBUTES | PCMK_OMITS_TICKETS | PCMK_OMITS_BANS)

static const struct {
	const char *name;
	unsigned parts;
} sections[] = {
	{ "all", ALL_SECTIONS },
	{ "default", ALL_SECTIONS },
	{ "defaults", ALL_SECTIONS },
	{ "summary", PCMK_OMITS_QUORUM },
	{ "dc", PCMK_OMITS_QUORUM },
	{ "nodes", PCMK_OMITS_NODES },
	{ "resources", PCMK_OMITS_RESOURCES },
	{ "failures", PCMK_OMITS_FAILURES },
	{ "attributes", PCMK_OMITS_ATTRIBUTES },
	{ "tickets", PCMK_OMITS_TICKETS },
	{ "bans", PCMK_OMITS_BANS },
};

static bool pacemaker_request_is(const char *word, size_t len, const char *name)
{
	return slice_is((struct slice){ word, len }, name);
}

static unsigned pacemaker_request_apply(unsigned omitted, bool excludes, const char *word,
					size_t len)
{
	if (pacemaker_request_is(word, len, "none"))
		return excludes ? 0 : ALL_SECTIONS;
	for (size_t i = 0; i < ARRAY_SIZE(sections); i++) {
		if (pacemaker_request_is(word, len, sections[i].name))
			return excludes ? omitted | sections[i].parts
					: omitted & ~sections[i].parts;
	}
	return omitted;
}

unsigned pacemaker_request_omitted(const char *request)
{
	static const char separators[] = " =,:";
	unsigned omitted = 0;
	bool includes = false;
	bool excludes = false;
	for (const char *word = request; !text_is_empty(word);) {
		const size_t len = strcspn(word, separators);
		if (word[0] == '-') {
			includes = pacemaker_request_is(word, len, "--include") ||
				   pacemaker_request_is(word, len, "-I");
			excludes = pacemaker_request_is(word, len, "--exclude") ||
				   pacemaker_request_is(word, len, "-U");
		} else if (includes || excludes) {
			omitted = pacemaker_request_apply(omitted, excludes, word, len);
		}
		word += len + strspn(word + len, separators);
	}
	return omitted;
}
