/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The binary encoding of numbers and strings in a recording's index. */

#include "history/index/codec.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/intern.h"

enum { TEXT_NULL, TEXT_FOLLOWS, TEXT_FIRST_KNOWN };

void codec_done(struct codec *codec)
{
	bytes_done(&codec->out);
	map_done(&codec->written);
	arena_free(codec->arena);
	vec_done(&codec->texts);
}

struct bytes codec_take(struct codec *codec)
{
	const struct bytes out = codec->out;
	codec->out = (struct bytes){ 0 };
	codec_done(codec);
	*codec = (struct codec){ 0 };
	return out;
}

bool codec_has_more(const struct codec *codec)
{
	return !codec->is_damaged && codec->offset < codec->in->len;
}

static void codec_write(struct codec *codec, uint64_t value)
{
	unsigned char code[10];
	size_t len = 0;
	for (; value >= 0x80; value >>= 7)
		code[len++] = (unsigned char)(value | 0x80);
	code[len++] = (unsigned char)value;
	bytes_append(&codec->out, code, len);
}

static uint64_t codec_read(struct codec *codec)
{
	uint64_t value = 0;
	for (unsigned shift = 0; shift < 64 && codec_has_more(codec); shift += 7) {
		const unsigned char byte = (unsigned char)codec->in->data[codec->offset++];
		value |= (uint64_t)(byte & 0x7F) << shift;
		if (byte < 0x80)
			return value;
	}
	codec->is_damaged = true;
	return 0;
}

int64_t codec_number(struct codec *codec, int64_t value, int64_t least, int64_t most)
{
	if (codec->in == NULL) {
		value = MAX(MIN(value, most), least);
		codec_write(codec, value < 0 ? (uint64_t)-value * 2 - 1 : (uint64_t)value * 2);
		return value;
	}
	const uint64_t code = codec_read(codec);
	value = code % 2 == 0 ? (int64_t)(code / 2) : -(int64_t)(code / 2) - 1;
	if (value >= least && value <= most)
		return value;
	codec->is_damaged = true;
	return least;
}

bool codec_flag(struct codec *codec, bool value)
{
	return codec_number(codec, value, 0, 1) != 0;
}

int32_t codec_int(struct codec *codec, int32_t value)
{
	return (int32_t)codec_number(codec, value, INT32_MIN, INT32_MAX);
}

int64_t codec_ms(struct codec *codec, int64_t ms)
{
	return codec_number(codec, ms, -CLOCK_END_MS, CLOCK_END_MS);
}

int64_t codec_time(struct codec *codec, int64_t at_ms)
{
	const int64_t last_ms = codec->time_ms;
	at_ms = MAX(MIN(at_ms, CLOCK_END_MS), -CLOCK_END_MS);
	codec->time_ms += codec_number(codec, at_ms - last_ms, -CLOCK_END_MS - last_ms,
				       CLOCK_END_MS - last_ms);
	return codec->time_ms;
}

static void codec_write_text(struct codec *codec, const char *text)
{
	if (text == NULL) {
		codec_write(codec, TEXT_NULL);
		return;
	}
	const size_t known = map_get(&codec->written, text);
	if (known != MAP_NONE) {
		codec_write(codec, TEXT_FIRST_KNOWN + known);
		return;
	}
	if (codec->arena == NULL)
		codec->arena = arena_new();
	map_add(&codec->written, arena_strdup(codec->arena, text), codec->written_count++);
	codec_write(codec, TEXT_FOLLOWS);
	bytes_append(&codec->out, text, strlen(text) + 1);
}

static const char *codec_read_text(struct codec *codec)
{
	const uint64_t code = codec_read(codec);
	if (code == TEXT_NULL)
		return NULL;
	if (code >= TEXT_FIRST_KNOWN && code - TEXT_FIRST_KNOWN < codec->texts.count)
		return ((const char **)codec->texts.items)[code - TEXT_FIRST_KNOWN];
	const char *text = codec->in->data + codec->offset;
	if (code != TEXT_FOLLOWS || memchr(text, '\0', codec->in->len - codec->offset) == NULL) {
		codec->is_damaged = true;
		return NULL;
	}
	codec->offset += strlen(text) + 1;
	if (codec->intern != NULL)
		text = intern_string(codec->intern, text);
	VEC_PUSH(&codec->texts, const char *, text);
	return text;
}

const char *codec_text(struct codec *codec, const char *text)
{
	if (codec->in != NULL)
		return codec_read_text(codec);
	codec_write_text(codec, text);
	return text;
}

const char *codec_name(struct codec *codec, const char *name)
{
	name = codec_text(codec, name);
	if (name != NULL)
		return name;
	codec->is_damaged = true;
	return "";
}
