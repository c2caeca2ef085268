/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/field.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "model/pacemaker.h"

/* Writes a magnitude with at most four characters of number, so that columns stay narrow: "512",
 * "1.2", "34.0", "340". */
static void scaled(int64_t number, int64_t base, const char *const *units, size_t unit_count,
		   char *buffer)
{
	double value = (double)number;
	size_t unit = 0;
	/* The bound is the value that would print as the next unit's 1.0. */
	while (unit + 1 < unit_count &&
	       (value >= (double)base - 0.5 || value <= 0.5 - (double)base)) {
		value /= (double)base;
		unit++;
	}
	bool whole = unit == 0 || value >= 99.95 || value <= -99.95;
	snprintf(buffer, FIELD_TEXT_SIZE, "%.*f%s", whole ? 0 : 1, value, units[unit]);
}

static void score_text(int64_t number, char *buffer)
{
	if (number >= PCMK_INFINITY)
		snprintf(buffer, FIELD_TEXT_SIZE, "INFINITY");
	else if (number <= -PCMK_INFINITY)
		snprintf(buffer, FIELD_TEXT_SIZE, "-INFINITY");
	else
		snprintf(buffer, FIELD_TEXT_SIZE, "%" PRId64, number);
}

/* Rates are read by their digits until they get long. */
static void rate_text(int64_t number, char *buffer)
{
	static const char *const units[] = { "/s", "k/s", "M/s", "G/s", "T/s" };
	if (number > -100000 && number < 100000)
		snprintf(buffer, FIELD_TEXT_SIZE, "%" PRId64 "/s", number);
	else
		scaled(number, 1000, units, ARRAY_SIZE(units), buffer);
}

static void field_count_text(const struct field *field, char *buffer)
{
	if (field->extra > 0)
		snprintf(buffer, FIELD_TEXT_SIZE, "%" PRId64 "+%" PRId32, field->number,
			 field->extra);
	else
		snprintf(buffer, FIELD_TEXT_SIZE, "%" PRId64 "%s", field->number,
			 field->extra < 0 ? "+?" : "");
}

const char *field_text(const struct field *field, char *buffer)
{
	static const char *const bytes[] = { " B", " KiB", " MiB", " GiB", " TiB", " PiB", " EiB" };
	buffer[0] = '\0';
	switch (field->type) {
	case FIELD_TEXT: return text_or(field->text, buffer);
	case FIELD_COUNT: field_count_text(field, buffer); break;
	case FIELD_BYTES: scaled(field->number, 1024, bytes, ARRAY_SIZE(bytes), buffer); break;
	case FIELD_RATE: rate_text(field->number, buffer); break;
	case FIELD_DURATION: clock_duration(field->number, buffer, FIELD_TEXT_SIZE); break;
	case FIELD_PERCENT:
		if (field->tenths == 0)
			snprintf(buffer, FIELD_TEXT_SIZE, "%" PRId64 "%%", field->number);
		else
			snprintf(buffer, FIELD_TEXT_SIZE, "%" PRId64 ".%d%%", field->number,
				 field->tenths);
		break;
	case FIELD_SCORE: score_text(field->number, buffer); break;
	case FIELD_NONE:
	case FIELD_TYPE_COUNT: break;
	}
	return buffer;
}

const char *field_brief(const struct field *field, char *buffer)
{
	static const int64_t units_ms[] = { 86400000, 3600000, 60000 };
	for (size_t i = 0; field->type == FIELD_DURATION && i < ARRAY_SIZE(units_ms); i++) {
		if (field->number >= units_ms[i])
			return clock_duration(field->number / units_ms[i] * units_ms[i], buffer,
					      FIELD_TEXT_SIZE);
	}
	return field_text(field, buffer);
}
