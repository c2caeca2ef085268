/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Maps operation exit codes and statuses to the names that each Pacemaker version prints. */

#include "parsers/cib_status/result_names.h"

#include <stdbool.h>
#include <stddef.h>

#include "base/attr.h"
#include "model/cib_option.h"

#define SIGNAL 189

/* A result has one name up to 2.1, and another one from 3.0 on. */
struct word {
	int32_t code;
	const char *earlier;
	const char *today;
};

static const char *result_names_find(const struct word *words, size_t count, int32_t code,
				     int32_t features)
{
	size_t i = 0;
	/* The last entry is for all other codes. */
	while (i + 1 < count && words[i].code != code)
		i++;
	return features >= CIB_FEATURES(3, 20, 0) ? words[i].today : words[i].earlier;
}

const char *result_rc_word(int32_t rc, int32_t features)
{
	static const struct word words[] = {
		{ 0, "ok", "OK" },
		{ 1, "error", "Error occurred" },
		{ 2, "invalid parameter", "Invalid parameter" },
		{ 3, "unimplemented feature", "Unimplemented" },
		{ 4, "insufficient privileges", "Insufficient privileges" },
		{ 5, "not installed", "Not installed" },
		{ 6, "not configured", "Not configured" },
		{ 7, "not running", "Not running" },
		{ 8, "promoted", "Promoted" },
		{ 9, "promoted (failed)", "Failed in promoted role" },
		{ 124, "unknown", "Timeout occurred" },
		{ SIGNAL, "unknown", "Interrupted by signal" },
		{ 190, "degraded", "Service is active but might fail soon" },
		{ 191, "promoted (degraded)", "Service is promoted but might fail soon" },
		{ 193, "unknown", "No exit status available" },
		{ 255, "unknown", "Error occurred" },
		{ -1, "unknown", "Unknown exit status" },
	};
	const char *word = result_names_find(words, ARRAY_SIZE(words), rc, features);
	/* A shell adds 128 to the signal that has ended a program. */
	bool is_signal = rc > 128 && rc < 255 && rc != 190 && rc != 191 && rc != 193;
	return is_signal ? result_names_find(words, ARRAY_SIZE(words), SIGNAL, features) : word;
}

const char *result_status_word(int32_t status, int32_t features)
{
	static const struct word words[] = {
		{ -1, "pending", "Pending" },
		{ 0, "complete", "Done" },
		{ 1, "Cancelled", "Cancelled" },
		{ 2, "Timed Out", "Timed out" },
		{ 3, "Not supported", "Unsupported" },
		{ 4, "Error", "Error" },
		{ 5, "Hard error", "Hard error" },
		{ 6, "Fatal error", "Fatal error" },
		{ 7, "Not installed", "Not installed" },
		{ 8, "Internal communication failure", "Internal communication failure" },
		{ 9, "Cannot execute now", "Cannot execute now" },
		{ 10, "No fence device", "No fence device" },
		{ 11, "CIB secrets unavailable", "CIB secrets unavailable" },
		{ 12, "UNKNOWN!", "Unrecognized status (bug?)" },
	};
	return result_names_find(words, ARRAY_SIZE(words), status, features);
}
