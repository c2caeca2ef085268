/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include <bzlib.h>
#include <lzma.h>
#include <zlib.h>
#include <zstd.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/decode.h"
#include "support/test.h"

#define SOME ((size_t)1 << 20)

static bool take(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	bytes_append(user, data, len);
	return true;
}

static bool read_pieces(const char *data, size_t len, size_t piece, struct bytes *out,
			struct error *err)
{
	struct decode *decode = decode_new(SOME, take, out);
	bool ok = true;
	bytes_append(out, "", 0);
	for (size_t at = 0; ok && at < len; at += piece)
		ok = decode_feed(decode, data + at, len - at < piece ? len - at : piece, err);
	ok = ok && decode_end(decode, err);
	decode_free(decode);
	return ok;
}

#define TEXT(literal) literal, sizeof(literal) - 1

static const struct {
	const char *text;
	size_t len;
	const char *expected; /* NULL: unchanged */
} cases[] = {
	{ TEXT(""), NULL },
	{ TEXT("a"), NULL },
	{ TEXT("# pxname,svname\nweb,ctl1\r\n"), NULL },
	{ TEXT("Stra\xc3\x9f"
	       "e \xe2\x82\xac 5 \xc2\xb5m\n"),
	  NULL },
	/* First bytes of characters that never come, one in another: damage in UTF-8. */
	{ TEXT("\xc3\x9f\xe2\xe2\xe2\xe2\xe2\xe2\xe2\xe2\xe2 b\n"), NULL },
	{ TEXT("\xc3\x9f\xe2\xc2\xe2\x80\x8b b\n"), "\xc3\x9f\xe2\xc2 b\n" },
	/* Windows' old encoding, with a euro sign. A binary number in the journal's export format is no text. */
	{ TEXT("K\xf6ln 5 \x80\n"), "K\xc3\xb6ln 5 \xe2\x82\xac\n" },
	{ TEXT("K\xf6"), "K\xc3\xb6" },
	{ TEXT("a\x81\x01"), NULL },
	{ TEXT("\xff\xfe"), "" },
	{ TEXT("\xef\xbb\xbfx"), "x" },
	{ TEXT("\xef\xbb\xbf"), "" },
	/* UTF-16, with and without a mark, and a character of two units. */
	{ TEXT("\xff\xfe<\0a\0\xe9\0>\0"), "<a\xc3\xa9>" },
	{ TEXT("\xfe\xff\0<\0a\0>"), "<a>" },
	{ TEXT("<\0a\0>\0\n\0"), "<a>\n" },
	{ TEXT("\0<\0a\0>\0\n"), "<a>\n" },
	{ TEXT("\xff\xfe\x3d\xd8\x00\xdex\0"), "\xf0\x9f\x98\x80x" },
	{ TEXT("\xff\xfe\x3d\xd8x\0\x00\xde"), "\xef\xbf\xbdx\xef\xbf\xbd" },
	/* Blanks other than the ordinary one, and byte order marks in the middle of joined files. */
	{ TEXT("Quorate:\xc2\xa0\xc2\xa0Yes\n"), "Quorate:  Yes\n" },
	{ TEXT("1\xe2\x80\xaf"
	       "000\xe2\x80\x8b!\n\xef\xbb\xbfx"),
	  "1 000!\nx" },
	/* A terminal's codes: colours, a title, a character set. A code without an end ends with its line. */
	{ TEXT("a \x1b[1;32mYes\x1b[0m b"), "a Yes b" },
	{ TEXT("\x1b[1mYes\x1b[m\x0f b"), "Yes b" },
	{ TEXT("\x1b]0;root@north1: ~\x07$ x\x1b(B\n"), "$ x\n" },
	{ TEXT("\x1b]0;a\x1b\\b\x1b]never ends\nc"), "b\nc" },
	{ TEXT("$ x\n\x1b[?2004l\ra\x1b[0m\r\nb"), "$ x\na\nb" },
	/* Lines that end with CR alone. */
	{ TEXT("a\rb\r"), "a\nb\n" },
	{ TEXT("a\r"), "a\n" },
	{ TEXT("a\nb\rc\n"), NULL },
	{ TEXT("a\r\nb\rc\r\n"), NULL },
	/* Lines that a mail quotes. */
	{ TEXT("> a\n>  b\n>\n>c\n"), "a\n b\n\nc\n" },
	{ TEXT("Ana wrote:\n> > a\n>> b\n"), "Ana wrote:\na\nb\n" },
	{ TEXT("<a\n>x</a>\n> y"), NULL },
	{ TEXT("# a\n> b\n"), NULL },
	/* Saved mails, whole and in parts. Pictures stay, and so does text that only begins like a mail. */
	{ TEXT("Subject: x\nContent-Transfer-Encoding: quoted-printable\n\na=3Db=C3=A9 =\r\nc "
	       "=\nd\n"),
	  "Subject: x\nContent-Transfer-Encoding:\n\na=b\xc3\xa9 c d\n" },
	{ TEXT("From ana@example.org\nMIME-Version: 1.0\n\n--x1\ncontent-transfer-encoding: "
	       "BASE64\n\nPGNp\r\nYi8+\n--x1\nContent-Type: image/png\n"
	       "Content-Transfer-Encoding: base64\n\nPGNp\n--x1--"),
	  "From ana@example.org\nMIME-Version: 1.0\n\n\n--x1\ncontent-transfer-encoding:\n\n"
	  "<cib/>\n--x1\nContent-Type: image/png\nContent-Transfer-Encoding:\n\nPGNp\n\n--x1--" },
	/* The line above a signature is no boundary, and each mail of a mailbox has its own encoding. */
	{ TEXT("Content-Transfer-Encoding: quoted-printable\n\n--=20\nAna\n\na=3Db\n"),
	  "Content-Transfer-Encoding:\n\n-- \nAna\n\na=b\n" },
	{ TEXT("From a\nContent-Transfer-Encoding: base64\n\nPGNpYi8+\nFrom b\nSubject: x\n\n"
	       "call=42\n"),
	  "From a\nContent-Transfer-Encoding:\n\n<cib/>\nFrom b\nSubject: x\n\ncall=42\n" },
	/* The HTML beside a text says the same. */
	{ TEXT("MIME-Version: 1.0\n\n--x1\nContent-Type: text/plain\n\na\n--x1\nContent-Type: "
	       "text/html\n\n<b>a</b>\n--x1--\n"),
	  "MIME-Version: 1.0\n\n\n--x1\nContent-Type: text/plain\n\na\n\n--x1\nContent-Type: "
	  "text/html\n\n\n\n--x1--\n" },
	{ TEXT("Name: HAProxy\nPid: 9\n\na=3Db\n"), NULL },
	{ TEXT("Date: today\nno head\n\nContent-Transfer-Encoding: base64\n\nPGNp\n"), NULL },
	/* The indent or the blanks at the end that a web page or a terminal adds to each line. */
	{ TEXT("\n  a b\n    c\n d \n\n  e"), "\na b\n  c\nd \n\ne" },
	{ TEXT("a b   \nc d     \r\ne"), "a b\nc d\r\ne" },
	{ TEXT("a\n  b  \n"), NULL },
	/* The numbers that cat -n, grep -n, less -N and nl write; other numbers stay. */
	{ TEXT("     1\ta\r\n     2\t\r\n     3\t  b"), "a\r\n\r\n  b" },
	{ TEXT("1:a\n2:\n3:3 b\n"), "a\n\n3 b\n" },
	{ TEXT("      1 a\n      2 b\n"), "a\nb\n" },
	{ TEXT("     1\ta\n       \n     2\tb\n"), "a\n       \nb\n" },
	{ TEXT("1 a\n3 b\n"), NULL },
	/* Names and frames that are the same in all lines. */
	{ TEXT("n1.b: a\r\nn1.b:   b\n\nn1.b: c"), "a\r\n  b\n\nc" },
	{ TEXT("pcmk-1  | a\npcmk-1  | b\n"), "a\nb\n" },
	{ TEXT("\n| a\n|\n| b\n"), "\na\n\nb\n" },
	{ TEXT("│a\n│b\n"), "a\nb\n" },
	{ TEXT("a: 1\nb: 2\n"), NULL },
	{ TEXT("a: 1"), NULL },
	{ TEXT("1 a"), NULL },
	{ TEXT("12,5\n"), NULL },
	/* Prompts, and the fences around code in Markdown. */
	{ TEXT("[root@north1 ~]# cat x\na\n[root@north1 ~]# "), "\na\n" },
	{ TEXT("root@north1:/etc# cat x\r\na\r\nnorth1:~ # exit\r\n"), "\na\r\n\n" },
	{ TEXT("```xml\na\n```\n"), "\na\n\n" },
	/* Statistics that were broken by a terminal, with one row exactly as wide as it, and unbroken ones. */
	{ TEXT("a: 1\n\n# "
	       "pxname,svname,qcur,qmax,scur,smax,slim,s\ntatus,type,\nwww,FRONTEND,0,0,0,1,2000,"
	       "OPEN,0,\nwww,BACKEND,1234,5678,9012,3456,7890,UP,2,\n\na\nb"),
	  "a: 1\n\n# "
	  "pxname,svname,qcur,qmax,scur,smax,slim,status,type,\nwww,FRONTEND,0,0,0,1,2000,OPEN,0,"
	  "\nwww,BACKEND,1234,5678,9012,3456,7890,UP,2,\n\na\nb" },
	{ TEXT("# "
	       "pxname,svname,qcur,qmax,scur,smax,slim,-,st\r\natus,\r\nwww,\"a,b\",1234567,"
	       "1234567,1234567,12345678,9,\r\n,UP,\r\n"),
	  "# "
	  "pxname,svname,qcur,qmax,scur,smax,slim,-,status,\r\nwww,\"a,b\",1234567,1234567,1234567,"
	  "12345678,9,,UP,\r\n" },
	{ TEXT("# pxname,svname,status,\nwww,BACKEND,UP,\nweb,a,UP,"), NULL },
	{ TEXT("# pxname,svname,\n"), NULL },
	{ TEXT("# pxname,svname,"), NULL },
	{ TEXT("# a@b\n[a]\nroot@b\na:b # c\nuser@b: c\n"), NULL },
};

static void text_is_cleaned_of_traces_of_other_programs(void **state)
{
	static const size_t pieces[] = { 1, 2, 3, 5, 7, 4096 };
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		for (size_t p = 0; p < ARRAY_SIZE(pieces); p++) {
			struct bytes out = { 0 };
			struct error err;
			const char *expected =
				cases[i].expected == NULL ? cases[i].text : cases[i].expected;
			assert_true(
				read_pieces(cases[i].text, cases[i].len, pieces[p], &out, &err));
			assert_string_equal(out.data, expected);
			bytes_done(&out);
		}
	}
}

/* Packs with one of the libraries; returns the length. */
static size_t pack(int how, const char *data, size_t len, char *out, size_t size)
{
	unsigned bz_len = (unsigned)size;
	size_t xz_len = 0;
	z_stream z = { 0 };
	ZSTD_CCtx *zstd;
	switch (how) {
	case 0:
		assert_int_equal(deflateInit2(&z, 9, Z_DEFLATED, 16 + 15, 8, 0), Z_OK);
		z.next_in = (Bytef *)(uintptr_t)data;
		z.avail_in = (uInt)len;
		z.next_out = (Bytef *)out;
		z.avail_out = (uInt)size;
		assert_int_equal(deflate(&z, Z_FINISH), Z_STREAM_END);
		deflateEnd(&z);
		return z.total_out;
	case 1:
		assert_int_equal(BZ2_bzBuffToBuffCompress(out, &bz_len, (char *)(uintptr_t)data,
							  (unsigned)len, 9, 0, 0),
				 BZ_OK);
		return bz_len;
	case 2:
		zstd = ZSTD_createCCtx();
		ZSTD_CCtx_setParameter(zstd, ZSTD_c_checksumFlag, 1);
		size = ZSTD_compress2(zstd, out, size, data, len);
		assert_false(ZSTD_isError(size));
		ZSTD_freeCCtx(zstd);
		return size;
	default:
		assert_int_equal(lzma_easy_buffer_encode(6, LZMA_CHECK_CRC32, NULL,
							 (const uint8_t *)data, len, (uint8_t *)out,
							 &xz_len, size),
				 LZMA_OK);
		return xz_len;
	}
}

/* A name in holter's own files is never changed, even if it looks damaged. */
static void own_files_lose_only_the_traces_of_editors(void **state)
{
	static const struct {
		const char *text;
		size_t len;
		const char *expected;
	} kept[] = {
		{ TEXT(""), "" },
		{ TEXT("ack\tweb\xc2\xa0shop\n> a\n"), "ack\tweb\xc2\xa0shop\n> a\n" },
		{ TEXT("\xef\xbb\xbf"
		       "a\t1\r\nb\n\r\n"),
		  "a\t1\nb\n\n" },
		{ TEXT("a\rb\r"), "a\nb\n" },
		{ TEXT("\xff\xfe"
		       "a\0\r\0\n\0"),
		  "a\n" },
		{ TEXT("\x1f\x8b"), "\x1f\x8b" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(kept); i++) {
		struct bytes text = { 0 };
		bytes_append(&text, kept[i].text, kept[i].len);
		decode_own_file(&text);
		assert_string_equal(text.data == NULL ? "" : text.data, kept[i].expected);
		bytes_done(&text);
	}
}

static void only_text_that_stays_as_it_is_needs_no_copy(void **state)
{
	struct bytes log = { 0 };
	for (int i = 0; i < 5000; i++)
		bytes_printf(&log, "Dec 23 02:14:07 mars sshd[%d]: Accepted publickey\n", i);
	assert_true(decode_is_text(log.data, log.len));
	bytes_append_string(&log, "Dec 23 02:14:08 mars \x1b[31msshd\x1b[0m: error\n");
	assert_false(decode_is_text(log.data, log.len));
	assert_false(decode_is_text("\xef\xbb\xbfword\n", 8));
	bytes_done(&log);
}

static void packed_text_is_unpacked(void **state)
{
	static const char text[] = "\xff\xfe<\0c\0i\0b\0>\0\n\0";
	static char packed[4096];
	static char twice[4096]; /* as a browser saves a packed file */
	for (int how = 0; how < 4; how++) {
		struct bytes out = { 0 };
		struct error err = { "" };
		size_t len = pack(how, text, sizeof(text) - 1, packed, sizeof(packed));
		size_t twice_len = pack(0, packed, len, twice, sizeof(twice));
		/* Two packed files in a row are one text. */
		memcpy(packed + len, packed, len);
		for (size_t piece = 1; piece < 600; piece += 100) {
			assert_true(read_pieces(packed, len, piece, &out, &err));
			assert_string_equal(out.data, "<cib>\n");
			bytes_reset(&out);
			assert_true(read_pieces(twice, twice_len, piece, &out, &err));
			assert_string_equal(out.data, "<cib>\n");
			bytes_reset(&out);
		}
		assert_true(read_pieces(packed, len * 2, 9, &out, &err));
		assert_int_equal(strncmp(out.data, "<cib>\n", 6), 0);
		assert_true(out.len > 6);
		bytes_reset(&out);
		assert_false(read_pieces(packed, len - 3, 4096, &out, &err));
		assert_non_null(strstr(err.text, "data is truncated"));
		bytes_reset(&out);
		packed[len / 2] ^= 0x55;
		packed[len / 2 + 1] ^= 0x55;
		assert_false(read_pieces(packed, len, 4096, &out, &err));
		bytes_done(&out);
	}
}

/* A tape's last block is filled with zeros; another file, or damage, may follow them. */
static void zeros_may_follow_packed_data(void **state)
{
	static const char text[] = "<cib>\n";
	for (int how = 0; how < 4; how++) {
		char packed[1024] = "";
		size_t len = pack(how, text, sizeof(text) - 1, packed, sizeof(packed));
		size_t second = len + 100;
		memcpy(packed + second, packed, len);
		for (size_t piece = 1; piece < 600; piece += 100) {
			struct bytes out = { 0 };
			struct error err = { "" };
			assert_true(read_pieces(packed, second, piece, &out, &err));
			assert_string_equal(out.data, "<cib>\n");
			bytes_reset(&out);
			assert_true(read_pieces(packed, second + len, piece, &out, &err));
			assert_string_equal(out.data, "<cib>\n<cib>\n");
			bytes_reset(&out);
			packed[second] ^= 0x55;
			assert_false(read_pieces(packed, second + len, piece, &out, &err));
			packed[second] ^= 0x55;
			bytes_done(&out);
		}
	}
}

/* A small file may unpack to gigabytes of zeros. */
static void no_more_is_unpacked_than_the_limit(void **state)
{
	static char zeros[2 * SOME];
	static char packed[SOME];
	for (int how = 0; how < 3; how++) {
		struct bytes out = { 0 };
		struct error err = { "" };
		size_t len = pack(how, zeros, sizeof(zeros), packed, sizeof(packed));
		assert_false(read_pieces(packed, len, 100, &out, &err));
		assert_non_null(strstr(err.text, "exceeds the limit of 1 MiB"));
		assert_true(out.len <= SOME);
		bytes_done(&out);
	}
}

#define MAIL(encoding) "MIME-Version: 1.0\nContent-Transfer-Encoding: " encoding "\n\n"

/* Each step holds back a bounded part of a line, and a line that is decoded in pieces loses nothing. */
static void endless_input_is_passed_on_as_it_comes(void **state)
{
	static const struct {
		const char *start;
		const char *unit;
		const char *decoded;
	} streams[] = {
		{ "", "a", "a" },
		{ "", "\n", "\n" },
		{ "a", " ", " " },
		{ "Subject: ", "a b", "a b" },
		{ "a b\nc d\n", "a", "a" },
		{ "1: a\n2: ", "a", "a" },
		{ MAIL("8bit") "--", "a", "a" },
		{ MAIL("base64"), "YWJj", "abc" },
		{ MAIL("quoted-printable"), "=41", "A" },
		{ MAIL("quoted-printable"), "ab=3D", "ab=" },
	};
	enum { UNITS = 4000, PIECES = 100, HELD_MAX = 150000 };
	for (size_t i = 0; i < ARRAY_SIZE(streams); i++) {
		struct bytes piece = { 0 }, expected = { 0 }, out = { 0 };
		struct error err;
		for (int n = 0; n < UNITS; n++) {
			bytes_append_string(&piece, streams[i].unit);
			bytes_append_string(&expected, streams[i].decoded);
		}
		struct decode *decode = decode_new(SIZE_MAX, take, &out);
		assert_true(decode_feed(decode, streams[i].start, strlen(streams[i].start), &err));
		for (size_t n = 1; n <= PIECES; n++) {
			assert_true(decode_feed(decode, piece.data, piece.len, &err));
			assert_true(out.len + HELD_MAX > n * expected.len);
		}
		assert_true(decode_feed(decode, "\n", 1, &err) && decode_end(decode, &err));
		const char *end = out.data + out.len - (out.data[out.len - 1] == '\n');
		/* Blanks at the end of the line may be taken for padding. */
		for (size_t n = 1; *streams[i].unit != ' ' && n <= PIECES; n++)
			assert_memory_equal(end - n * expected.len, expected.data, expected.len);
		decode_free(decode);
		bytes_done(&piece);
		bytes_done(&expected);
		bytes_done(&out);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(text_is_cleaned_of_traces_of_other_programs),
		cmocka_unit_test(own_files_lose_only_the_traces_of_editors),
		cmocka_unit_test(only_text_that_stays_as_it_is_needs_no_copy),
		cmocka_unit_test(packed_text_is_unpacked),
		cmocka_unit_test(zeros_may_follow_packed_data),
		cmocka_unit_test(endless_input_is_passed_on_as_it_comes),
		cmocka_unit_test(no_more_is_unpacked_than_the_limit),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
