/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The format of recordings: all that was written can be read again, and the undamaged part of a damaged segment, too. */

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "history/recording/haproxy_state.h"
#include "history/recording/reader.h"
#include "history/recording/writer.h"
#include "support/test.h"

#define DOCUMENTS 260
#define SOURCES   3

/* The written documents: the end of each one's record, and its text. */
struct written {
	struct bytes segment;
	struct bytes texts[DOCUMENTS];
	size_t ends[DOCUMENTS];
};

static size_t read_bytes(void *user, uint64_t offset, void *out, size_t len)
{
	const struct bytes *bytes = user;
	if (offset >= bytes->len)
		return 0;
	size_t there = bytes->len - (size_t)offset;
	len = len < there ? len : there;
	memcpy(out, bytes->data + offset, len);
	return len;
}

static struct reader *open_bytes(struct bytes *bytes, struct error *err)
{
	const struct scanner_input input = { read_bytes, bytes };
	return reader_open(&input, err);
}

/* A random number that is the same on every machine. */
static unsigned next_random(unsigned *seed)
{
	*seed = *seed * 1103515245U + 12345U;
	return *seed >> 16 & 0x7FFF;
}

/* Documents like those of the sources, with many lines and few changes. */
static void change_text(struct bytes *text, unsigned *seed)
{
	if (text->len == 0) {
		for (int i = 0; i < 40; i++)
			bytes_printf(text,
				     "<resource id=\"app%02d\" role=\"Started\" n=\"%05u\"/>\n", i,
				     next_random(seed));
	}
	for (unsigned i = next_random(seed) % 4; i > 0; i--)
		text->data[next_random(seed) % text->len] = (char)('a' + next_random(seed) % 26);
	if (next_random(seed) % 50 == 0)
		bytes_truncate(text, next_random(seed) % text->len);
}

static void write_documents(struct written *written, unsigned seed)
{
	struct bytes now[SOURCES] = { 0 };
	struct writer *writer = writer_new();
	memset(written, 0, sizeof(*written));
	writer_begin(writer, (struct record_time){ 1000, 1 }, "host node1\n", &written->segment);
	for (size_t i = 0; i < DOCUMENTS; i++) {
		const struct record_time time = { 2000 + (int64_t)i * 1000, (int64_t)i };
		size_t at = next_random(&seed) % SOURCES;
		const char *const names[SOURCES] = { "pacemaker", "corosync", "haproxy:web 1" };
		uint16_t source =
			writer_source(writer, time, "status", names[at], &written->segment);
		change_text(&now[at], &seed);
		writer_document(writer, time, source, now[at].data, now[at].len, &written->segment);
		written->ends[i] = written->segment.len;
		bytes_append(&written->texts[i], now[at].data, now[at].len);
		if (next_random(&seed) % 3 == 0)
			writer_note(writer, time, RECORD_MARK, 0, NULL, 0, &written->segment);
	}
	for (size_t i = 0; i < SOURCES; i++)
		bytes_done(&now[i]);
	writer_free(writer);
}

static void written_done(struct written *written)
{
	for (size_t i = 0; i < DOCUMENTS; i++)
		bytes_done(&written->texts[i]);
	bytes_done(&written->segment);
}

/* The number of documents that can be read. Each must be the one that was written at its time. */
static size_t count_good(struct bytes *segment, const struct written *written)
{
	struct error err;
	size_t good = 0;
	size_t count;
	struct reader *reader = open_bytes(segment, &err);
	if (reader == NULL)
		return 0;
	const struct reader_record *records = reader_records(reader, &count);
	for (size_t i = 0; i < count; i++) {
		struct bytes text = { 0 };
		if (records[i].record.kind != RECORD_DOCUMENT)
			continue;
		size_t at = (size_t)(records[i].record.wall_ms - 2000) / 1000;
		if (reader_text(reader, i, &text, &err)) {
			assert_int_equal(text.len, written->texts[at].len);
			assert_memory_equal(text.data, written->texts[at].data, text.len);
			good++;
		}
		bytes_done(&text);
	}
	reader_free(reader);
	return good;
}

static void test_written_documents_are_read(UNUSED void **state)
{
	struct written written;
	for (unsigned seed = 1; seed <= 5; seed++) {
		write_documents(&written, seed);
		assert_int_equal(count_good(&written.segment, &written), DOCUMENTS);
		size_t texts = 0;
		for (size_t i = 0; i < DOCUMENTS; i++)
			texts += written.texts[i].len;
		assert_true(written.segment.len * 10 < texts);
		written_done(&written);
	}
}

/* From the last document to the first, so that none is in the reader's memory when it is needed. */
static void test_reads_in_any_order(UNUSED void **state)
{
	struct written written;
	struct error err;
	size_t count;
	write_documents(&written, 9);
	struct reader *reader = open_bytes(&written.segment, &err);
	const struct reader_record *records = reader_records(reader, &count);
	for (size_t i = count; i-- > 0;) {
		struct bytes text = { 0 };
		if (records[i].record.kind != RECORD_DOCUMENT)
			continue;
		size_t at = (size_t)(records[i].record.wall_ms - 2000) / 1000;
		assert_true(reader_text(reader, i, &text, &err));
		assert_int_equal(text.len, written.texts[at].len);
		assert_memory_equal(text.data, written.texts[at].data, text.len);
		bytes_done(&text);
	}
	assert_int_equal(reader_lost_bytes(reader), 0);
	reader_free(reader);
	written_done(&written);
}

/* All documents before the end of a segment that was cut off anywhere can be read. */
static void test_cut_anywhere(UNUSED void **state)
{
	struct written written;
	write_documents(&written, 21);
	unsigned seed = 22;
	for (size_t cut = 0; cut < written.segment.len; cut += 1 + next_random(&seed) % 97) {
		struct bytes part = { 0 };
		size_t whole = 0;
		while (whole < DOCUMENTS && written.ends[whole] <= cut)
			whole++;
		bytes_append(&part, written.segment.data, cut);
		assert_int_equal(count_good(&part, &written), whole);
		bytes_done(&part);
	}
	written_done(&written);
}

/* A changed bit is noticed: all documents before it can be read, and later ones from the next whole document on. */
static void test_flipped_bits(UNUSED void **state)
{
	struct written written;
	write_documents(&written, 31);
	unsigned seed = 32;
	for (int i = 0; i < 150; i++) {
		size_t at = (size_t)next_random(&seed) * 32768 + next_random(&seed);
		at = sizeof(RECORDING_HEAD) + at % (written.segment.len - sizeof(RECORDING_HEAD));
		size_t whole = 0;
		while (whole < DOCUMENTS && written.ends[whole] <= at)
			whole++;
		char bit = (char)(1 << next_random(&seed) % 8);
		written.segment.data[at] ^= bit;
		size_t good = count_good(&written.segment, &written);
		assert_true(good >= whole);
		/* The other two sources lose nothing, and this source has whole documents again. */
		assert_true(good >= DOCUMENTS / 2);
		written.segment.data[at] ^= bit;
	}
	written_done(&written);
}

/* A further segment begins with all current documents, each with its original time. */
static void test_segment_is_read_alone(UNUSED void **state)
{
	static const char long_text[] =
		"node1 online, node2 online, node3 online, and quorum is there "
		"since the day before yesterday";
	struct bytes first = { 0 };
	struct bytes second = { 0 };
	struct bytes text = { 0 };
	struct error err;
	size_t count;
	struct writer *writer = writer_new();
	writer_begin(writer, (struct record_time){ 10, 1 }, "", &first);
	uint16_t a = writer_source(writer, (struct record_time){ 20, 2 }, "status", "a", &first);
	uint16_t b = writer_source(writer, (struct record_time){ 20, 2 }, "status", "b", &first);
	writer_document(writer, (struct record_time){ 30, 3 }, a, long_text, strlen(long_text),
			&first);
	writer_document(writer, (struct record_time){ 40, 4 }, b, "short", 5, &first);
	writer_note(writer, (struct record_time){ 50, 5 }, RECORD_LOST, b, "timed out", 9, &first);
	writer_begin(writer, (struct record_time){ 60, 6 }, "", &second);
	writer_free(writer);

	struct reader *reader = open_bytes(&second, &err);
	const struct reader_record *records = reader_records(reader, &count);
	static const enum record_kind kinds[] = { RECORD_BEGIN,  RECORD_SOURCE,   RECORD_DOCUMENT,
						  RECORD_SOURCE, RECORD_DOCUMENT, RECORD_LOST };
	assert_int_equal(count, ARRAY_SIZE(kinds));
	for (size_t i = 0; i < count; i++)
		assert_int_equal(records[i].record.kind, kinds[i]);
	assert_int_equal(records[2].record.wall_ms, 30);
	assert_true(reader_text(reader, 2, &text, &err));
	assert_string_equal(text.data, long_text);
	bytes_reset(&text);
	assert_true(reader_text(reader, 5, &text, &err));
	assert_string_equal(text.data, "timed out");
	reader_free(reader);
	bytes_done(&text);
	bytes_done(&first);
	bytes_done(&second);
}

static void test_only_a_document_is_a_difference(UNUSED void **state)
{
	struct written written;
	struct error err = { "" };
	struct bytes text = { 0 };
	size_t count;
	size_t at = 0;
	write_documents(&written, 41);
	struct reader *reader = open_bytes(&written.segment, &err);
	const struct reader_record *records = reader_records(reader, &count);
	while (records[at].record.codec != CODEC_ZSTD_AFTER)
		assert_true(++at < count);
	struct record record = records[at].record;
	record.kind = RECORD_LOST;
	record_encode(&record,
		      (unsigned char *)written.segment.data + records[at].at - RECORD_HEAD_SIZE);
	reader_free(reader);
	reader = open_bytes(&written.segment, &err);
	assert_false(reader_text(reader, at, &text, &err));
	assert_non_null(strstr(err.text, "which is missing"));
	reader_free(reader);
	written_done(&written);
}

/* No ordinary writer makes a reader unpack this much for one document. */
static void test_a_long_chain_is_refused(UNUSED void **state)
{
	struct written written;
	struct error err = { "" };
	struct bytes text = { 0 };
	size_t count;
	size_t last = 0;
	write_documents(&written, 41);
	struct reader *reader = open_bytes(&written.segment, &err);
	const struct reader_record *records = reader_records(reader, &count);
	for (size_t i = 0; i < count; i++) {
		struct record record = records[i].record;
		if (record.codec != CODEC_ZSTD_AFTER)
			continue;
		record.raw = (uint32_t)(RECORD_CHAIN_BYTES / 2 + 1);
		record_encode(&record, (unsigned char *)written.segment.data + records[i].at -
					       RECORD_HEAD_SIZE);
		last = i;
	}
	reader_free(reader);
	reader = open_bytes(&written.segment, &err);
	assert_false(reader_text(reader, last, &text, &err));
	assert_non_null(strstr(err.text, "too many or too large"));
	reader_free(reader);
	bytes_done(&text);
	written_done(&written);
}

static void test_other_versions_are_refused(UNUSED void **state)
{
	static const struct {
		const char *text;
		const char *why;
	} cases[] = {
		{ "", "not a holter recording" },
		{ "<cib/>", "not a holter recording" },
		{ "holter-recording 2\nand what is new in it", "newer holter" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct bytes bytes = { 0 };
		struct error err;
		bytes_append_string(&bytes, cases[i].text);
		assert_null(open_bytes(&bytes, &err));
		assert_non_null(strstr(err.text, cases[i].why));
		bytes_done(&bytes);
	}
}

static void a_running_check_keeps_only_the_text_of_the_same_result(void **state)
{
	static const struct {
		const char *read, *recorded;
	} polls[] = {
		{ "L7OK,200,OK", ",L7OK,200,OK," },
		{ "* L7OK,0,", ",L7OK,200,OK," },
		{ "* L4TOUT,,", ",L4TOUT,,," },
	};
	struct haproxy_state_memory memory = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(polls); i++) {
		struct bytes in = { 0 };
		struct bytes out = { 0 };
		bytes_printf(
			&in,
			"# pxname,svname,status,check_status,check_code,last_chk\nweb,a,UP,%s\n",
			polls[i].read);
		assert_true(haproxy_state_keep(&memory, in.data, in.len, 0, &out));
		assert_non_null(strstr(out.data, polls[i].recorded));
		bytes_done(&in);
		bytes_done(&out);
	}
	haproxy_state_memory_done(&memory);
}

static void cells_of_any_length_keep_their_place_and_quotes(void **state)
{
	for (int len = 1; len < 600; len++) {
		struct haproxy_state_memory memory = { 0 };
		struct bytes cells = { 0 };
		struct bytes in = { 0 };
		struct bytes out = { 0 };
		bytes_printf(&cells, ",UP,%0*d,,\"a,\"\"b\",7,", len, 1);
		bytes_printf(&in, "# pxname,svname,status,weight,act,bck,chkdown,\nweb,a%s\n",
			     cells.data);
		assert_true(haproxy_state_keep(&memory, in.data, in.len, 0, &out));
		assert_non_null(strstr(out.data, cells.data));
		bytes_done(&cells);
		bytes_done(&in);
		bytes_done(&out);
		haproxy_state_memory_done(&memory);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_written_documents_are_read),
		cmocka_unit_test(test_reads_in_any_order),
		cmocka_unit_test(test_cut_anywhere),
		cmocka_unit_test(test_flipped_bits),
		cmocka_unit_test(test_segment_is_read_alone),
		cmocka_unit_test(test_a_long_chain_is_refused),
		cmocka_unit_test(test_only_a_document_is_a_difference),
		cmocka_unit_test(test_other_versions_are_refused),
		cmocka_unit_test(cells_of_any_length_keep_their_place_and_quotes),
		cmocka_unit_test(a_running_check_keeps_only_the_text_of_the_same_result),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
