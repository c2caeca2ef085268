/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The differences between two configurations, as `holter diff` and `holter events` report them. */

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "diagnosis/wording/configured.h"
#include "history/recording/cib.h"
#include "history/timeline/cib_read.h"
#include "history/timeline/reported.h"
#include "support/fixture.h"
#include "support/test.h"

/* Reports the differences of two CIBs. */
static void compare(const struct bytes *before, const struct bytes *after,
		    struct configured_change *change)
{
	struct reported reported;
	struct configured older = { .ids = { 0 } };
	struct configured newer = { .ids = { 0 } };
	struct error err;
	reported_begin(&reported);
	assert_true(cib_read_configured(&reported, before->data, before->len, &older, &err));
	assert_true(cib_read_configured(&reported, after->data, after->len, &newer, &err));
	configured_compare(&older, &newer, change);
	change->node = change->resource = NULL;
	configured_done(&older);
	configured_done(&newer);
	reported_end(&reported);
}

/* A copy in which the first `from` at or after the offset `at` is replaced by `to`. */
static struct bytes replace(const struct bytes *text, size_t at, const char *from, const char *to)
{
	struct bytes copy = { 0 };
	const char *place = strstr(text->data + at, from);
	assert_non_null(place);
	bytes_append(&copy, text->data, (size_t)(place - text->data));
	bytes_append_string(&copy, to);
	bytes_append_string(&copy, place + strlen(from));
	return copy;
}

/* Whether a value is only an id within the document. */
static bool is_left_out(const char *value)
{
	return memcmp(value - 5, " id=", 4) == 0;
}

/* A change of any attribute is reported, even if it has no words of its own. */
static void a_change_of_any_attribute_is_reported(void **state)
{
	static const char *const names[] = { "configuration/everything.xml",
					     "configuration/alerts-and-acls.xml",
					     "configuration/one-name-twice.xml" };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		struct bytes text = fixture_read(names[i]);
		const char *end = strstr(text.data, "</configuration>");
		const char *at = strstr(text.data, "<configuration>");
		size_t count = 0;
		while ((at = strstr(at, "=\"")) != NULL && at < end) {
			struct configured_change change;
			const char *value = at + 2;
			at = strchr(value, '"') + 1;
			if (is_left_out(value))
				continue;
			struct bytes other =
				replace(&text, (size_t)(at - 1 - text.data), "\"", "9\"");
			compare(&text, &other, &change);
			if (change.count == 0)
				fail_msg("%s: nothing is told of \"%.30s\"", names[i], value);
			assert_null(strstr(change.text, "\x1e"));
			/* A secret can be a plain value under another name. */
			if (memcmp(value - 7, " name=", 6) != 0)
				assert_null(strstr(change.text, "HIDE-ME"));
			bytes_done(&other);
			count++;
		}
		assert_in_range(count, 20, 500);
		bytes_done(&text);
	}
}

/* A recording has no secrets, so it is unknown whether they have changed. */
static void a_recorded_configuration_shows_no_differences(void **state)
{
	static const char *const names[] = { "configuration/everything.xml",
					     "configuration/private.xml",
					     "configuration/alerts-and-acls.xml",
					     "configuration/one-name-twice.xml" };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		struct configured_change change;
		struct error err;
		struct bytes text = fixture_read(names[i]);
		struct bytes kept = { 0 };
		struct bytes told = { 0 };
		assert_true(cib_shorten(text.data, text.len, NULL, &kept, &err));
		assert_true(cib_restore(kept.data, kept.len, &told, &err));
		compare(&text, &told, &change);
		assert_string_equal(change.text, "");
		compare(&told, &text, &change);
		assert_string_equal(change.text, "");
		bytes_done(&text);
		bytes_done(&kept);
		bytes_done(&told);
	}
}

struct edit {
	const char *from;
	const char *to;
	const char *told;
};

static void check_edits(const struct bytes *text, const struct edit *edits, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		struct configured_change change;
		struct bytes other = replace(text, 0, edits[i].from, edits[i].to);
		compare(text, &other, &change);
		assert_string_equal(change.text, edits[i].told);
		bytes_done(&other);
	}
}

static void check_fixture(const char *name, const struct edit *edits, size_t count)
{
	struct bytes text = fixture_read(name);
	check_edits(&text, edits, count);
	bytes_done(&text);
}

static void words(void **state)
{
	static const struct edit edits[] = {
		{ "value=\"15s\"", "value=\"20s\"",
		  "timeout of mail set to \"20s\" (was \"15s\")" },
		{ "HIDE-ME-1", "HIDE-ME-2", "password of mail changed" },
		/* A recording has "******" in place of secrets. */
		{ "HIDE-ME-1", "******", "" },
		/* Another tool may use another id for the same pair. */
		{ "id=\"mail-timeout\"", "id=\"x\"", "" },
		{ "mail.sh", "sms.sh",
		  "path of alert mail set to \"/usr/local/bin/sms.sh\" (was "
		  "\"/usr/local/bin/mail.sh\")" },
		{ "<role id=\"operator\"/>", "",
		  "role of acl_group staff set to \"observer\" (was \"observer, operator\")" },
		{ "</alerts>",
		  "<alert id=\"log\" path=\"/bin/log\"><recipient id=\"r\" "
		  "value=\"x\"/></alert></alerts>",
		  "alert log added (path /bin/log)" },
		{ "<constraints/>",
		  "<constraints><rsc_colocation id=\"c\" rsc=\"a\" with-rsc=\"b\" "
		  "score=\"5\"/></constraints>",
		  "constraint c added (resource a, other resource b, score 5)" },
		{ "<node id=\"2\" uname=\"node2\"/>", "", "node node2 deleted" },
	};
	check_fixture("configuration/alerts-and-acls.xml", edits, ARRAY_SIZE(edits));
}

#define SET_A \
	"<instance_attributes id=\"vip-a\"><rule id=\"vip-rule\" score=\"2\"><expression " \
	"id=\"vip-is\" attribute=\"#uname\" operation=\"eq\" value=\"node1\"/></rule><nvpair " \
	"id=\"vip-1\" name=\"ip\" value=\"192.0.2.1\"/></instance_attributes>"
#define BETWEEN "\n        "
#define SET_B \
	"<instance_attributes id=\"vip-b\"><nvpair id=\"vip-2\" name=\"ip\" value=\"192.0.2.2\"/>" \
	"</instance_attributes>"

/* Several sets of a resource can have a parameter, and each of its operations. */
static void one_name_twice(void **state)
{
	static const struct edit edits[] = {
		{ SET_A, "", "rule vip-rule deleted, ip of vip deleted (was \"192.0.2.1\")" },
		{ SET_B, "", "ip of vip deleted (was \"192.0.2.2\")" },
		/* Where both sets count, their order decides which value wins. */
		{ SET_A BETWEEN SET_B, SET_B SET_A,
		  "ip of vip set to \"192.0.2.2\" (was \"192.0.2.1\") (same items, different "
		  "order)" },
		{ "192.0.2.2", "192.0.2.3", "ip of vip set to \"192.0.2.3\" (was \"192.0.2.2\")" },
		/* Another tool may use other ids. */
		{ SET_A BETWEEN SET_B,
		  "<instance_attributes id=\"a\"><nvpair id=\"b\" name=\"ip\" value=\"192.0.2.1\"/>"
		  "</instance_attributes><instance_attributes id=\"c\">"
		  "<nvpair id=\"d\" name=\"ip\" value=\"192.0.2.2\"/></instance_attributes>",
		  "rule vip-rule deleted" },
		{ "<op id=\"disk-10\" name=\"monitor\" interval=\"10s\"><instance_attributes "
		  "id=\"disk-a\"><nvpair id=\"disk-1\" name=\"OCF_CHECK_LEVEL\" value=\"10\"/>"
		  "</instance_attributes></op>",
		  "", "monitor of disk deleted" },
	};
	check_fixture("configuration/one-name-twice.xml", edits, ARRAY_SIZE(edits));
}

/* A change lists its settings with their values, without secrets. */
static void settings_have_their_values(void **state)
{
#define NIC              "<nvpair id=\"n\" name=\"nic\" value=\"eth \"/>"
#define OF_A(kind, name) kind CONFIGURED_CELL "a" CONFIGURED_CELL CONFIGURED_CELL name
#define TWO              "<nvpair id=\"p\" name=\"passwd\" value=\"a\"/>" NIC
	static const struct edit edits[] = {
		{ "eth ", "eth7", OF_A("parameter", "nic") "\x1f:eth7\x1f:eth \x1e" },
		{ NIC, "", OF_A("parameter", "nic") "\x1f\x1f:eth \x1e" },
		{ TWO, NIC, "" },
		{ NIC, NIC "<nvpair id=\"i\" name=\"ip\" value=\"\"/>",
		  OF_A("parameter", "ip") "\x1f:\x1f\x1e" },
		{ "value=\"5\"", "value=\"6\"",
		  OF_A("meta-attribute", "priority") "\x1f:6\x1f:5\x1e" },
	};
	static char cib[] =
		"<cib><configuration><resources><primitive id=\"a\"><instance_attributes "
		"id=\"b\">" TWO "</instance_attributes><meta_attributes id=\"m\"><nvpair id=\"q\" "
		"name=\"priority\" value=\"5\"/></meta_attributes></primitive></resources>"
		"</configuration></cib>";
	const struct bytes text = { .data = cib, .len = strlen(cib) };
	for (size_t i = 0; i < ARRAY_SIZE(edits); i++) {
		struct configured_change change;
		struct bytes other = replace(&text, 0, edits[i].from, edits[i].to);
		compare(&text, &other, &change);
		assert_string_equal(change.settings, edits[i].told);
		bytes_done(&other);
	}
}

/* Of several sets with scores, the one with the highest score counts, in any order. */
static void sets_with_scores(void **state)
{
#define SET(id) \
	"<meta_attributes id=\"" id "\" score=\"" id "\"><nvpair id=\"p" id \
	"\" name=\"priority\" value=\"" id "\"/></meta_attributes>"
	static const struct edit edits[] = { { SET("1") SET("2"), SET("2") SET("1"), "" } };
	static char cib[] = "<cib><configuration><resources><primitive id=\"a\">" SET("1")
		SET("2") "</primitive></resources></configuration></cib>";
	const struct bytes text = { .data = cib, .len = strlen(cib) };
	check_edits(&text, edits, ARRAY_SIZE(edits));
}

static void members_of_a_group(void **state)
{
#define MEMBER(id) "<primitive id=\"" id "\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"/>"
	static const struct edit edits[] = {
		{ MEMBER("a") MEMBER("b"), MEMBER("b") MEMBER("a"),
		  "members of group all set to \"b, a\" (was \"a, b\")" },
		{ MEMBER("b") "</group>", "</group>" MEMBER("b"),
		  "members of group all set to \"a\" (was \"a, b\")" },
		{ "</group>" MEMBER("c"), "</group><group id=\"more\">" MEMBER("c") "</group>",
		  "group more added (members c)" },
		{ MEMBER("a"), "",
		  "members of group all set to \"b\" (was \"a, b\"), primitive a deleted" },
		/* A clone has one member. */
		{ MEMBER("c") "<clone id=\"each\">" MEMBER("d"),
		  MEMBER("d") "<clone id=\"each\">" MEMBER("c"),
		  "members of clone each set to \"c\" (was \"d\")" },
	};
	static char cib[] = "<cib><configuration><resources><group id=\"all\">" MEMBER("a")
		MEMBER("b") "</group>" MEMBER("c") "<clone id=\"each\">" MEMBER(
			"d") "</clone></resources></configuration></cib>";
	const struct bytes text = { .data = cib, .len = strlen(cib) };
	check_edits(&text, edits, ARRAY_SIZE(edits));
}

/* A changed secret is reported only as a change of its element. */
static void secrets_among_others(void **state)
{
	static const struct edit edits[] = {
		{ "--memory 1g", "--memory 2g", "bundle box changed" },
		{ "HIDE-ME-1", "HIDE-ME-9", "bundle box changed" },
		{ "HIDE-ME-2", "HIDE-ME-9", "constraint where changed" },
		{ "HIDE-ME-3", "HIDE-ME-9", "value of recipient chat-ops changed" },
		/* A recording has no secrets, but all values around them. */
		{ "-e ROOT_PASSWORD=HIDE-ME-1 --memory 1g", "******", "" },
		{ "box:1\" options=\"-e ROOT_PASSWORD=HIDE-ME-1 --memory 1g",
		  "box:2\" options=\"******",
		  "podman of bundle box set to \"image registry/box:2 options ******\" (was "
		  "\"image registry/box:1 options ******\")" },
	};
	check_fixture("configuration/one-name-twice.xml", edits, ARRAY_SIZE(edits));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_change_of_any_attribute_is_reported),
		cmocka_unit_test(a_recorded_configuration_shows_no_differences),
		cmocka_unit_test(words),
		cmocka_unit_test(one_name_twice),
		cmocka_unit_test(settings_have_their_values),
		cmocka_unit_test(sets_with_scores),
		cmocka_unit_test(members_of_a_group),
		cmocka_unit_test(secrets_among_others),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
