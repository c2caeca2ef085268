/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Properties of configuration files: each command reads each key, and the output of --print-config can be read again. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/zone.h"
#include "config/follow.h"
#include "config/option.h"
#include "config/settings.h"
#include "support/test.h"

#define COMMANDS 20 /* bits of FOR_ALL */

static char directory[] = "/tmp/holter-configuration-XXXXXX";
static struct arena *arena;

static const char *at(const char *name)
{
	return arena_printf(arena, "%s/%s", directory, name);
}

static const char *write_file(const char *name, const char *text)
{
	const char *path = at(name);
	FILE *out = fopen(path, "w");
	assert_non_null(out);
	fputs(text, out);
	assert_int_equal(fclose(out), 0);
	assert_int_equal(chmod(path, 0600), 0);
	return path;
}

static int make_directory(void **state)
{
	if (mkdtemp(directory) == NULL)
		return -1;
	arena = arena_new();
	setenv("XDG_CONFIG_HOME", directory, 1);
	unsetenv("SUDO_UID");
	mkdir(at("more"), 0755);
	write_file("more/one.conf", "cluster included {\n pacemaker = off\n}\n");
	write_file("secret", "ops:tulip\n");
	write_file("targets.json", "[{\"targets\": [\"lists:1\"], \"labels\": {\"site\": \"x\"}}]");
	return 0;
}

static int remove_directory(void **state)
{
	const char *command = arena_printf(arena, "rm -rf '%s'", directory);
	int status = system(command);
	arena_free(arena);
	return status;
}

/* Loads a configuration file, with up to two more words. */
static bool load(struct settings *settings, unsigned command, const char *path, const char *more,
		 const char *last, struct error *err)
{
	char *argv[] = { arena_strdup(arena, "holter"), arena_printf(arena, "--config=%s", path),
			 more == NULL ? NULL : arena_strdup(arena, more),
			 last == NULL ? NULL : arena_strdup(arena, last), NULL };
	return settings_load(settings, command, 2 + (more != NULL) + (last != NULL), argv, err);
}

/* Values that a key can have, separated by '|'. */
static const char *values_of(enum option_id id)
{
	switch (id) {
	case OPT_INCLUDE: return at("more");
	case OPT_TARGETS: return at("targets.json");
	case OPT_FOLLOW_LOGIN_FILE: return at("secret");
	case OPT_THEME: return "mono|default";
	default: break;
	}
	switch (option_row(id)->type) {
	case OPTION_SWITCH: return "yes|no";
	case OPTION_DURATION: return "30d|500ms";
	case OPTION_NUMBER: return "7";
	case OPTION_CHOICE: return option_row(id)->argument;
	default: return "/some/word";
	}
}

static void each_command_reads_each_key(void **state)
{
	for (int i = 0; i < OPTION_COUNT * COMMANDS; i++) {
		enum option_id id = (enum option_id)(i / COMMANDS);
		unsigned command = 1U << (i % COMMANDS);
		char *rest = NULL;
		if (!option_row(id)->configurable || (command & FOR_ALL) == 0)
			continue;
		for (char *value = strtok_r(arena_strdup(arena, values_of(id)), "|", &rest);
		     value != NULL; value = strtok_r(NULL, "|", &rest)) {
			struct settings settings;
			struct error err;
			const char *line =
				arena_printf(arena, "%s = \"%s\"\n", option_row(id)->name, value);
			if (!load(&settings, command, write_file("key.conf", line), NULL, NULL,
				  &err))
				fail_msg("command %#x refuses %s: %s", command, line, err.text);
			assert_string_equal(settings_text(&settings, id), value);
			/* No other option gets a value from this line. */
			for (int other = 0; other < OPTION_COUNT; other++)
				assert_true(other == (int)id || other == OPT_CONFIG ||
					    strcmp(settings.origins[other], "default") == 0);
			config_settings_done(&settings);
		}
	}
}

static unsigned random_below(unsigned *seed, unsigned below)
{
	*seed = *seed * 1103515245U + 12345U;
	return (*seed >> 16) % below;
}

/* A quoted word of random characters, each escaped, after a given beginning. */
static const char *any_word(unsigned *seed, const char *beginning)
{
	static const char characters[] = "ab ${}\"'\\#/*=,~\t\n\x1b\xc3\xa4";
	const char *word = arena_printf(arena, "\"%s", beginning);
	for (unsigned n = 1 + random_below(seed, 8); n > 0; n--) {
		char c = characters[random_below(seed, sizeof(characters) - 3)];
		word = arena_printf(arena, "%s\\x%02x", word, (unsigned char)c);
	}
	return arena_printf(arena, "%s%s\"", word, random_below(seed, 4) == 0 ? "\xc3\xa4" : "");
}

/* One general option, or nothing. */
static const char *any_option(unsigned *seed, enum option_id id)
{
	if (!option_row(id)->configurable || random_below(seed, 3) > 0)
		return "";
	const char *value = values_of(id);
	if (strcmp(value, "/some/word") == 0)
		value = any_word(seed, "/");
	else
		value = arena_strndup(arena, value, strcspn(value, "|"));
	return arena_printf(arena, "%s = %s\n", option_row(id)->name, value);
}

/* A section `cluster`, with sources of its own or one that is followed. */
static const char *any_cluster(unsigned *seed, const char *name)
{
	static const char *const sources[] = {
		"",
		" follow = \"https://other:9664/x\"\n",
		" pacemaker = \"cib:/x.xml\"\n",
		" corosync = off\n haproxy = {\"lb=unix:/run/a\"}\n haproxy = {\"file:/b\"}\n",
	};
	static const char *const more[] = {
		"",
		" read-only = yes\n",
		" labels = {\"site:berlin\", \"rack:7 b\"}\n theme = mono\n",
		" tz = \"Europe/Berlin\"\n alias = {\"web/one = n1\"}\n sudo = yes\n",
		" ca-file = \"/a b\"\n cert = \"~/c\"\n tls-verify = yes\n helper-path = \"/h\"\n",
	};
	return arena_printf(arena, "cluster %s {\n%s%s user = %s\n}\n", name,
			    sources[random_below(seed, ARRAY_SIZE(sources))],
			    more[random_below(seed, ARRAY_SIZE(more))], any_word(seed, "u"));
}

/* Sections that only some commands print. */
static const char other_sections[] =
	"keys {\n help = \"F2\"\n quit = \"\\\\\"\n}\n"
	"command \"a b\" {\n key = F8\n run = \"echo '\\$HOME' {node}\"\n}\n"
	"job \"night\" {\n help = \"a \\\"job\\\"\"\n stages = {\"wait settled\", \"ask 'is it "
	"\\$5?'\"}\n}\n"
	"application store {\n agent = \"ocf:acme:store\"\n sync = s\n good = {\"a b\", c}\n}\n";

/* The values of all settings of a command, as text. */
static const char *describe(const struct settings *settings, unsigned command)
{
	const char *text = "";
	for (int i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *row = option_row((enum option_id)i);
		if (row->configurable && (row->commands & command) != 0 && i != OPT_INCLUDE &&
		    i != OPT_TARGETS && settings->values[i] != NULL)
			text = arena_printf(arena, "%s%s=%s\n", text, row->name,
					    settings->values[i]);
	}
	for (size_t i = 0; i < settings->cluster_count; i++) {
		const struct cluster_settings *c = &settings->clusters[i];
		const char *user = cluster_config_text(c->config, CLUSTER_USER);
		text = arena_printf(arena, "%s%s: %s %s", text, c->name == NULL ? "local" : c->name,
				    c->pacemaker.spec, c->corosync.spec);
		for (size_t h = 0; h < c->haproxy_count; h++)
			text = arena_printf(arena, "%s %s", text, c->haproxy[h].spec);
		text = arena_printf(arena, "%s, %s, %s, %s, %s, %s, %zu, %d\n", text,
				    c->follow == NULL ? "" : c->follow->url,
				    c->labels.text == NULL ? "" : c->labels.text,
				    c->theme == NULL ? "" : c->theme,
				    c->zone == NULL ? "" : c->zone->name, user == NULL ? "" : user,
				    c->alias_count, c->read_only);
	}
	return text;
}

static const char *print(const struct settings *settings, unsigned command)
{
	char *printed = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&printed, &size);
	assert_non_null(out);
	settings_print(settings, command, out);
	assert_int_equal(fclose(out), 0);
	const char *text = arena_strdup(arena, printed);
	free(printed);
	return text;
}

/* The printed settings without their comments. */
static const char *without_remarks(const char *printed)
{
	char *kept = arena_alloc(arena, strlen(printed) + 1);
	char *end = kept;
	char *rest = NULL;
	for (char *line = strtok_r(arena_strdup(arena, printed), "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		char *remark = strstr(line, "# from: ");
		if (remark != NULL)
			*remark = '\0';
		if (line[strspn(line, " \t")] != '#')
			end += sprintf(end, "%s\n", line);
	}
	return kept;
}

/* The printed configuration can be read, means the same, and is printed the same again. */
static void print_and_read(const struct settings *settings, unsigned command, const char *source)
{
	struct settings again;
	struct error err;
	const char *printed = print(settings, command);
	if (!load(&again, command, write_file("printed.conf", printed), NULL, NULL, &err))
		fail_msg("command %#x cannot parse it printed of\n"
			 "%s\n"
			 "%s",
			 command, source, err.text);
	assert_string_equal(describe(&again, command), describe(settings, command));
	assert_string_equal(without_remarks(print(&again, command)), without_remarks(printed));
	config_settings_done(&again);
}

static void printed_settings_can_be_read_again(void **state)
{
	static const unsigned commands[] = { FOR_CONSOLE, FOR_WALL, FOR_SERVE, FOR_CHECK, FOR_JOB };
	static const char *const chosen[][2] = {
		{ NULL, NULL },
		{ "--cluster=same", NULL },
		{ "--pacemaker=cib:/x.xml", "--haproxy=lb=file:/x y" },
		{ "--follow=https://one:9664/a", "--follow=https://two:9664/a" },
	};
	mkdir(at("holter"), 0755);
	for (unsigned i = 0; i < 400; i++) {
		unsigned seed = i * 7919;
		unsigned command = commands[i % ARRAY_SIZE(commands)];
		bool follows = (option_row(OPT_FOLLOW)->commands & command) != 0;
		const char *const *words =
			chosen[random_below(&seed, ARRAY_SIZE(chosen) - (follows ? 0 : 1))];
		const char *text = "";
		for (int id = 0; id < OPTION_COUNT; id++)
			text = arena_printf(arena, "%s%s", text,
					    any_option(&seed, (enum option_id)id));
		text = arena_printf(arena, "%s%s%s%s", text, any_cluster(&seed, "same"),
				    any_cluster(&seed, any_word(&seed, "c")), other_sections);
		struct settings settings;
		struct error err;
		/* The settings of an earlier file for a cluster are printed, too. */
		const char *earlier =
			write_file("holter/holter.conf", "cluster same {\n read-only = yes\n}\n");
		if (!load(&settings, command, write_file("any.conf", text), words[0], words[1],
			  &err))
			fail_msg("%s\n%s", text, err.text);
		assert_int_equal(unlink(earlier), 0);
		print_and_read(&settings, command, text);
		config_settings_done(&settings);
	}
}

/* Empty lines, and then a setting, in so many bytes of UTF-16. */
static const char *write_wide_file(size_t size)
{
	static const char last[] = "theme = mono\n";
	const char *path = write_file("wide.conf", "\xff\xfe");
	const size_t empty = size / 2 - 1 - strlen(last);
	FILE *out = fopen(path, "a");
	assert_non_null(out);
	for (size_t i = 0; i < empty + strlen(last); i++) {
		fputc(i < empty ? '\n' : last[i - empty], out);
		fputc('\0', out);
	}
	assert_int_equal(fclose(out), 0);
	return path;
}

static void a_file_in_utf16_is_read_whole_or_refused(void **state)
{
	const size_t limit = (size_t)512 * 1024;
	struct settings settings;
	struct error err;
	if (!load(&settings, FOR_CONSOLE, write_wide_file(limit), NULL, NULL, &err))
		fail_msg("%s", err.text);
	assert_string_equal(settings_text(&settings, OPT_THEME), "mono");
	config_settings_done(&settings);

	assert_false(load(&settings, FOR_CONSOLE, write_wide_file(limit + 2), NULL, NULL, &err));
	assert_non_null(strstr(err.text, "wide.conf: configuration file is larger than 512 KiB"));
	config_settings_done(&settings);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_command_reads_each_key),
		cmocka_unit_test(printed_settings_can_be_read_again),
		cmocka_unit_test(a_file_in_utf16_is_read_whole_or_refused),
	};
	return cmocka_run_group_tests(tests, make_directory, remove_directory);
}
