/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "config/config_file.h"
#include "config/option.h"
#include "config/settings.h"
#include "support/test.h"

/* A folder of this test's own, as HOME and XDG_CONFIG_HOME. */
static char folder[] = "/tmp/holter-settings-XXXXXX";
static char path[256];

static int make_folder(void **state)
{
	if (mkdtemp(folder) == NULL)
		return -1;
	setenv("XDG_CONFIG_HOME", folder, 1);
	unsetenv("SUDO_UID");
	return 0;
}

static int remove_folder(void **state)
{
	char command[300];
	snprintf(command, sizeof(command), "rm -rf '%s'", folder);
	return system(command);
}

/* Writes a file in the folder; returns its path, valid until the next call. */
static const char *write_file(const char *name, mode_t mode, const char *text)
{
	snprintf(path, sizeof(path), "%s/%s", folder, name);
	FILE *out = fopen(path, "w");
	assert_non_null(out);
	fputs(text, out);
	assert_int_equal(fclose(out), 0);
	assert_int_equal(chmod(path, mode), 0);
	return path;
}

/* Loads settings from a command line of up to seven words. */
static bool load(struct settings *settings, unsigned command, struct error *err,
		 const char *const *words)
{
	static char program[] = "holter";
	char *argv[9] = { program };
	char copies[8][256];
	int argc = 1;
	for (; words[argc - 1] != NULL; argc++) {
		snprintf(copies[argc - 1], sizeof(copies[0]), "%s", words[argc - 1]);
		argv[argc] = copies[argc - 1];
	}
	bool ok = settings_load(settings, command, argc, argv, err);
	/* The words do not outlive this function. */
	for (int i = 0; i < OPTION_COUNT; i++) {
		if (settings->origins[i] != NULL &&
		    strcmp(settings->origins[i], "command line") == 0)
			settings->values[i] = arena_strdup(settings->arena, settings->values[i]);
	}
	return ok;
}

#define WORDS(...) ((const char *const[]){ __VA_ARGS__, NULL })

static void expect_error(unsigned command, const char *const *words, const char *text)
{
	struct settings settings;
	struct error err = { "" };
	assert_false(load(&settings, command, &err, words));
	if (strstr(err.text, text) == NULL)
		fail_msg("'%s' does not say '%s'", err.text, text);
	config_settings_done(&settings);
}

static void defaults_are_auto(void **state)
{
	struct settings settings;
	struct error err;
	assert_true(load(&settings, FOR_CONSOLE, &err, WORDS("--ascii")));
	assert_int_equal(settings.cluster_count, 1);
	assert_int_equal(settings.clusters[0].pacemaker.kind, SOURCE_AUTO);
	assert_int_equal(settings.clusters[0].corosync.kind, SOURCE_AUTO);
	assert_int_equal(settings.clusters[0].haproxy_count, 1);
	assert_int_equal(settings.clusters[0].haproxy[0].kind, SOURCE_AUTO);
	assert_true(settings_bool(&settings, OPT_ASCII));
	assert_false(settings_bool(&settings, OPT_READ_ONLY));
	assert_int_equal(settings_ms(&settings, OPT_INTERVAL, -1), -1);
	config_settings_done(&settings);
}

static void a_document_is_not_mixed_with_this_machine(void **state)
{
	struct settings settings;
	struct error err;
	assert_true(load(&settings, FOR_SNAPSHOT, &err, WORDS("--pacemaker=file:/x.xml")));
	assert_int_equal(settings.clusters[0].pacemaker.kind, SOURCE_FILE);
	assert_int_equal(settings.clusters[0].corosync.kind, SOURCE_OFF);
	assert_int_equal(settings.clusters[0].haproxy[0].kind, SOURCE_OFF);
	config_settings_done(&settings);

	assert_true(load(&settings, FOR_SNAPSHOT, &err, WORDS("--haproxy=unix:/run/x.sock")));
	assert_int_equal(settings.clusters[0].pacemaker.kind, SOURCE_AUTO);
	assert_int_equal(settings.clusters[0].haproxy_count, 1);
	config_settings_done(&settings);
}

static void instances_have_different_names(void **state)
{
	struct settings settings;
	struct error err;
	assert_true(load(&settings, FOR_SNAPSHOT, &err,
			 WORDS("--haproxy=unix:/a/admin.sock", "--haproxy=unix:/b/admin.sock",
			       "--haproxy=lb=unix:/c/admin.sock")));
	const struct source *haproxy = settings.clusters[0].haproxy;
	assert_int_equal(settings.clusters[0].haproxy_count, 3);
	assert_string_equal(haproxy[0].name, "haproxy:admin.sock");
	assert_string_equal(haproxy[1].name, "haproxy:admin.sock#2");
	assert_string_equal(haproxy[2].name, "haproxy:lb");
	config_settings_done(&settings);
}

static void another_command_is_told_of_each_haproxy(void **state)
{
	struct settings settings;
	struct error err;
	static char line[][32] = { "holter", "--ascii", "--haproxy=unix:/a",
				   "--haproxy=lb=unix:/b" };
	static const char *const first[] = { "holter", "job" };
	static const char *const expected[] = { "holter", "job", "--haproxy=unix:/a",
						"--haproxy=lb=unix:/b", "--ascii" };
	char *argv[] = { line[0], line[1], line[2], line[3], NULL };
	assert_true(settings_load(&settings, FOR_CONSOLE, ARRAY_SIZE(line), argv, &err));
	const char *const *words = settings_pass_on(&settings, FOR_JOB, settings.clusters[0].config,
						    first, ARRAY_SIZE(first), settings.arena);
	for (size_t i = 0; i < ARRAY_SIZE(expected); i++)
		assert_string_equal(words[i], expected[i]);
	assert_null(words[ARRAY_SIZE(expected)]);
	config_settings_done(&settings);
}

static void wrong_words_are_named(void **state)
{
	expect_error(FOR_CONSOLE, WORDS("--intervall=3s"), "did you mean --interval");
	expect_error(FOR_CONSOLE, WORDS("--interval=soon"), "expected a duration");
	expect_error(FOR_CONSOLE, WORDS("--interval=0"), "expected a duration");
	expect_error(FOR_SNAPSHOT, WORDS("--timeout=0s"), "expected a duration");
	expect_error(FOR_CONSOLE, WORDS("--color=purple"), "expected one of auto|always|never");
	expect_error(FOR_CONSOLE, WORDS("--format=json"), "not an option of this command");
	expect_error(FOR_SNAPSHOT, WORDS("--format"), "needs a value");
	expect_error(FOR_SNAPSHOT, WORDS("--ascii=yes"), "takes no value");
	expect_error(FOR_SERVE, WORDS("extra"), "unexpected argument 'extra'");
	expect_error(FOR_SNAPSHOT, WORDS("--pacemaker=fiel:x"), "fiel");
	expect_error(FOR_SNAPSHOT, WORDS("--haproxy=http://u:p@host/"), "password");
	expect_error(FOR_SNAPSHOT, WORDS("--cluster=x", "--pacemaker=local"), "cannot be combined");
	expect_error(FOR_SNAPSHOT, WORDS("--cluster=x"),
		     "cluster 'x' not found in the configuration");
	expect_error(FOR_SNAPSHOT, WORDS("--config=/nonexistent"), "/nonexistent");
}

static void a_file_is_read_and_the_line_wins(void **state)
{
	struct settings settings;
	struct error err;
	char option[300];
	snprintf(option, sizeof(option), "--config=%s",
		 write_file("a.conf", 0644,
			    "# comment\ninterval = 5s\ntheme = mono\n"
			    "cluster \"prod\" {\n  pacemaker = \"exec:cat /x.xml\"\n"
			    "  haproxy = {\"lb1=unix:/run/a.sock\", \"lb2=tcp:127.0.0.1:9\"}\n"
			    "  alias = {\" be/s1=node1 \", \"s2\t=\tnode2\", \"be/=db\"}\n}\n"));
	assert_true(load(&settings, FOR_CONSOLE, &err, WORDS(option, "--theme=default")));
	assert_int_equal(settings_ms(&settings, OPT_INTERVAL, -1), 5000);
	assert_non_null(strstr(settings.origins[OPT_INTERVAL], "a.conf:2"));
	assert_string_equal(settings_text(&settings, OPT_THEME), "default");
	assert_int_equal(settings.cluster_count, 1);
	const struct cluster_settings *c = &settings.clusters[0];
	assert_string_equal(c->name, "prod");
	assert_int_equal(c->pacemaker.kind, SOURCE_EXEC);
	assert_int_equal(c->corosync.kind, SOURCE_OFF);
	assert_int_equal(c->haproxy_count, 2);
	assert_string_equal(c->haproxy[1].instance, "lb2");
	assert_int_equal(c->alias_count, 3);
	assert_string_equal(c->aliases[0].backend, "be");
	assert_string_equal(c->aliases[0].server, "s1");
	assert_string_equal(c->aliases[0].node, "node1");
	assert_null(c->aliases[1].backend);
	assert_null(c->aliases[1].resource);
	assert_string_equal(c->aliases[2].backend, "be");
	assert_string_equal(c->aliases[2].resource, "db");
	config_settings_done(&settings);
}

static void wrong_lines_are_named_with_file_and_number(void **state)
{
	static const struct {
		const char *text;
		const char *says;
	} cases[] = {
		{ "interval = soon\n", "bad.conf:1: interval: expected a duration" },
		{ "timeout = 0\n", "bad.conf:1: timeout: expected a duration" },
		{ "theme = mono\nfrobnicate = 3\n", "bad.conf:2:" },
		{ "\n\ncluster x {\n  pacemaker = local\n  nodes = 3\n}\n", "bad.conf:5:" },
		{ "cluster x {\n", "bad.conf:1: the { opened here is never closed" },
		{ "ascii = no\ntheme = '\\ \\", "bad.conf:2: the ' opened here is never closed" },
		{ "theme = \"mono\n", "bad.conf:1: the \" opened here is never closed" },
		{ "cluster x {\n pacemaker = nowhere\n}\n", "cluster x: pacemaker" },
		{ "cluster x {\n alias = {\"nonsense\"}\n}\n", "expected backend/server=node" },
		{ "cluster x {\n alias = {\"/=db\"}\n}\n", "expected backend/server=node" },
		{ "\ntheme = nope\n",
		  "bad.conf:2: theme: theme \"nope\" not found; the themes are " },
		{ "cluster x {\n theme = /no/such.theme\n}\n",
		  "bad.conf:2: theme: theme file /no/such.theme not found" },
		{ "read-only = perhaps\n", "bad.conf:1: read-only: expected yes or no" },
		/* Each line has its own number, also in lists and behind the line that is wrong. */
		{ "cluster x {\n haproxy = {\"unix:/a\",\n  \"nowhere\",\n  \"unix:/b\"}\n tz = "
		  "UTC\n}\n",
		  "bad.conf:3: cluster x: haproxy: 'nowhere' is not a valid haproxy source" },
		{ "cluster x {\n tz = Nowhere/Else\n read-only = no\n}\n",
		  "bad.conf:2: cluster x: tz" },
		{ "application a {\n sync = x\n}\n", "application \"a\": agent: expected" },
		{ "application a {\n agent = \"ocf:x:y\"\n good = {\"1\"}\n}\n",
		  "good and bad require sync" },
		{ "application a {\n agent = \"ocf:x:y\"\n sync = s\n good = {\"1\"}\n bad = "
		  "{\"1\"}\n}\n",
		  "a value is listed as both good and bad" },
		/* Text that libconfuse would read with another meaning. */
		{ "interval = 5 s\n", "bad.conf:1: a value that contains spaces must be quoted" },
		{ "interval: 5s\n", "bad.conf:1: use = instead of : after interval" },
		{ ": 5s\n", "bad.conf:1: no such option ':'" },
		{ "cluster \"a\" {\npacemakr = local\n}\n",
		  "bad.conf:2: no such option 'pacemakr'; did you mean pacemaker?" },
		{ "cluster x {\n haproxy = http://lb/stats\n tz = UTC\n}\n",
		  "bad.conf:2: a URL must be quoted, because // starts a comment" },
		{ "theme =\ninterval = 5s\n", "bad.conf:1: missing value after =" },
		{ "cluster x {\n tz = # none\n}\n", "bad.conf:2: missing value after =" },
		{ "# a\ntheme = \xe2\x80\x9cmono\xe2\x80\x9d\n", "bad.conf:2: typographic quotes" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char option[300];
		snprintf(option, sizeof(option), "--config=%s",
			 write_file("bad.conf", 0644, cases[i].text));
		expect_error(FOR_CONSOLE, WORDS(option), cases[i].says);
	}
}

static void an_application_is_described_for_all_clusters(void **state)
{
	struct settings settings;
	struct error err = { "" };
	char option[300];
	snprintf(option, sizeof(option), "--config=%s",
		 write_file("app.conf", 0644,
			    "cluster a {\n}\ncluster b {\n}\napplication store {\n"
			    " agent = \"ocf:acme:store\"\n sync = \"%-sync\"\n good = {\"1\", "
			    "\"2\"}\n}\n"));
	if (!load(&settings, FOR_CONSOLE, &err, WORDS(option)))
		fail_msg("%s", err.text);
	assert_int_equal(settings.cluster_count, 2);
	for (size_t i = 0; i < 2; i++) {
		assert_int_equal(settings.clusters[i].application_count, 1);
		const struct application_rule *rule = &settings.clusters[i].applications[0];
		assert_string_equal(rule->name, "store");
		assert_string_equal(rule->agent, "ocf:acme:store");
		assert_string_equal(rule->sync, "%-sync");
		assert_null(rule->role);
		assert_int_equal(rule->good_count, 2);
		assert_string_equal(rule->good[1], "2");
		assert_int_equal(rule->bad_count, 0);
	}
	config_settings_done(&settings);
}

/* As an editor of Windows saves it, and a web page shows it. */
static void a_configuration_is_decoded(void **state)
{
	static const char *const texts[] = {
		"\xef\xbb\xbfinterval = 5s\r\ntheme = mono\r\n",
		"interval\xc2\xa0= \"5 s\" // http://example.com is no address here\rtheme = "
		"mono\r",
		"interval =\n  \"\t5s \"\ntheme = ' mono'\n",
		"interval = 5s # \xe2\x80\x9c"
		"quoted\xe2\x80\x9d\ntheme = mono",
	};
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		struct settings settings;
		struct error err = { "" };
		char option[300];
		snprintf(option, sizeof(option), "--config=%s",
			 write_file("saved.conf", 0644, texts[i]));
		if (!load(&settings, FOR_CONSOLE, &err, WORDS(option)))
			fail_msg("%zu: %s", i, err.text);
		assert_int_equal(settings_ms(&settings, OPT_INTERVAL, -1), 5000);
		assert_string_equal(settings_text(&settings, OPT_THEME), "mono");
		config_settings_done(&settings);
	}
}

static void two_lines_of_a_list_are_two_items(void **state)
{
	struct settings settings;
	struct error err = { "" };
	char option[300];
	snprintf(option, sizeof(option), "--config=%s",
		 write_file("twice.conf", 0644,
			    "cluster x {\n pacemaker = off\n haproxy = \"lb1=unix:/a\"\n haproxy = "
			    "{\"lb2=unix:/b\", \"lb3=unix:/c\"}\n haproxy += {\"lb4=unix:/d\"}\n"
			    " alias = {\"web/one = north1\"}\n alias = {\"two=north2\"}\n}\n"
			    "cluster y {\n haproxy = \"lb5=unix:/e\"\n}\n"));
	if (!load(&settings, FOR_CONSOLE, &err, WORDS(option)))
		fail_msg("%s", err.text);
	const struct cluster_settings *c = &settings.clusters[0];
	assert_int_equal(c->haproxy_count, 4);
	assert_string_equal(c->haproxy[0].instance, "lb1");
	assert_string_equal(c->haproxy[3].instance, "lb4");
	assert_int_equal(c->alias_count, 2);
	assert_string_equal(c->aliases[0].server, "one");
	assert_string_equal(c->aliases[0].node, "north1");
	assert_int_equal(settings.clusters[1].haproxy_count, 1);
	config_settings_done(&settings);
}

static void a_tilde_is_the_home_folder(void **state)
{
	struct settings settings;
	struct error err = { "" };
	char option[300];
	char expected[300];
	const char *home = getenv("HOME");
	char *before = home == NULL ? NULL : strdup(home);
	setenv("HOME", folder, 1);
	write_file("home.conf", 0644, "cluster x {\n pacemaker = \"cib:~/a.xml\"\n}\n");
	snprintf(option, sizeof(option), "--state=~/st");
	if (!load(&settings, FOR_CHECK, &err, WORDS("--config=~/home.conf", option)))
		fail_msg("%s", err.text);
	snprintf(expected, sizeof(expected), "%s/st", folder);
	assert_string_equal(settings_text(&settings, OPT_STATE), expected);
	snprintf(expected, sizeof(expected), "%s/a.xml", folder);
	assert_string_equal(settings.clusters[0].pacemaker.target, expected);
	config_settings_done(&settings);
	assert_true(load(&settings, FOR_CHECK, &err,
			 WORDS("--haproxy=lb=file:~/a.xml", "--haproxy=file:/x:~/b")));
	assert_string_equal(settings.clusters[0].haproxy[0].target, expected);
	assert_string_equal(settings.clusters[0].haproxy[1].target, "/x:~/b");
	config_settings_done(&settings);
	if (before == NULL)
		unsetenv("HOME");
	else
		setenv("HOME", before, 1);
	free(before);
}

static void read_only_is_never_unset(void **state)
{
	struct settings settings;
	struct error err;
	char option[300];
	char inside[300];
	mkdir(strcat(strcpy(inside, folder), "/holter"), 0755);
	write_file("holter/holter.conf", 0644, "read-only = yes\n");
	snprintf(option, sizeof(option), "--config=%s",
		 write_file("later.conf", 0644, "read-only = no\n"));
	assert_true(load(&settings, FOR_CONSOLE, &err, WORDS(option)));
	assert_true(settings_bool(&settings, OPT_READ_ONLY));
	config_settings_done(&settings);
	snprintf(inside, sizeof(inside), "%s/holter/holter.conf", folder);
	unlink(inside);
}

static void exec_is_never_allowed_again(void **state)
{
	char option[300];
	char own[300];
	snprintf(own, sizeof(own), "%s/holter", folder);
	mkdir(own, 0755);
	write_file("holter/holter.conf", 0644, "allow-exec = no\n");
	snprintf(option, sizeof(option), "--config=%s",
		 write_file("later.conf", 0644, "allow-exec = yes\n"));
	expect_error(FOR_SNAPSHOT, WORDS(option, "--pacemaker=exec:cat /x.xml"),
		     "disabled by allow-exec in ");
	expect_error(FOR_SNAPSHOT, WORDS(option, "--haproxy=exec:cat /x.csv"),
		     "/holter/holter.conf");
	snprintf(own, sizeof(own), "%s/holter/holter.conf", folder);
	assert_int_equal(unlink(own), 0);
}

static void a_password_that_others_can_read_is_refused(void **state)
{
	struct settings settings;
	struct error err;
	char option[300];
	char config[600];
	write_file("secret", 0600, "p@ss/%\n");
	snprintf(config, sizeof(config),
		 "cluster x {\n haproxy = {\"http://127.0.0.1:1/stats\"}\n user = ops\n"
		 " password-file = \"%s/secret\"\n}\n",
		 folder);
	snprintf(option, sizeof(option), "--config=%s", write_file("http.conf", 0644, config));
	assert_true(load(&settings, FOR_SNAPSHOT, &err, WORDS(option)));
	assert_string_equal(settings.clusters[0].haproxy[0].user, "ops");
	assert_string_equal(settings.clusters[0].haproxy[0].password, "p@ss/%");
	assert_false(settings.clusters[0].haproxy[0].tls_insecure);
	config_settings_done(&settings);

	write_file("secret", 0640, "p\n");
	expect_error(FOR_SNAPSHOT, WORDS(option), "readable by other users");
}

static void hosts_of_a_cluster_are_read_and_checked(void **state)
{
	struct settings settings;
	struct error err;
	char option[300];
	snprintf(option, sizeof(option), "--config=%s",
		 write_file("ssh.conf", 0644,
			    "cluster x {\n pacemaker = \"ssh:n1,root@n2\"\n haproxy = "
			    "{\"ssh:n1,n2:/run/h.sock\", \"edge=ssh:n3:/h\"}\n hosts = "
			    "{\"root@[::1]\"}\n"
			    " helper-path = /opt/w\n}\n"));
	assert_true(load(&settings, FOR_CONSOLE, &err, WORDS(option)));
	const struct cluster_settings *c = &settings.clusters[0];
	assert_int_equal(c->pacemaker.host_count, 2);
	assert_int_equal(c->corosync.kind, SOURCE_OFF);
	assert_string_equal(c->corosync.helper, "/opt/w");
	assert_int_equal(c->haproxy_count, 3);
	assert_string_equal(c->haproxy[1].name, "haproxy:n2");
	assert_string_equal(c->haproxy[1].spec, "ssh:n2:/run/h.sock");
	assert_string_equal(c->haproxy[2].name, "haproxy:edge");
	assert_int_equal(c->host_count, 1);
	assert_string_equal(c->hosts[0], "root@::1");
	assert_non_null(strstr(c->config->values[CLUSTER_HOSTS].origin, "ssh.conf:4"));
	config_settings_done(&settings);

	write_file("ssh.conf", 0644, "cluster x {\n hosts = {\"-oProxyCommand=x\"}\n}\n");
	expect_error(FOR_CONSOLE, WORDS(option), "hosts: a host name cannot begin with '-'");
	write_file("ssh.conf", 0644,
		   "cluster x {\n haproxy = {\"http://me:secret@lb/stats\"}\n}\n");
	expect_error(FOR_CONSOLE, WORDS(option), "the address must not contain a user");
}

static void a_cluster_that_is_named_twice_is_one(void **state)
{
	struct settings settings;
	struct error err;
	char option[300];
	snprintf(
		option, sizeof(option), "--config=%s",
		write_file("three.conf", 0644, "cluster a {\n}\ncluster b {\n}\ncluster c {\n}\n"));
	assert_true(load(&settings, FOR_CHECK, &err,
			 WORDS(option, "--cluster=c", "--cluster=a", "--cluster=c")));
	assert_int_equal(settings.cluster_count, 2);
	assert_string_equal(settings.clusters[0].name, "c");
	assert_string_equal(settings.clusters[1].name, "a");
	config_settings_done(&settings);
}

static void a_key_that_others_can_read_is_refused(void **state)
{
	struct settings settings;
	struct error err;
	char option[300];
	char config[600];
	write_file("key.pem", 0600, "-----BEGIN PRIVATE KEY-----\n");
	snprintf(config, sizeof(config),
		 "cluster x {\n haproxy = {\"https://127.0.0.1:1/stats\"}\n key = "
		 "\"%s/key.pem\"\n}\n",
		 folder);
	snprintf(option, sizeof(option), "--config=%s", write_file("key.conf", 0644, config));
	assert_true(load(&settings, FOR_SNAPSHOT, &err, WORDS(option)));
	config_settings_done(&settings);
	write_file("key.pem", 0644, "-----BEGIN PRIVATE KEY-----\n");
	expect_error(FOR_SNAPSHOT, WORDS(option), "readable by other users");
}

static void a_read_only_cluster_stays_so_in_a_later_file(void **state)
{
	struct settings settings;
	struct error err;
	char option[300];
	char own[300];
	snprintf(own, sizeof(own), "%s/holter", folder);
	mkdir(own, 0755);
	write_file("holter/holter.conf", 0644,
		   "cluster x {\n pacemaker = off\n read-only = yes\n}\ncluster y {\n}\n");
	snprintf(option, sizeof(option), "--config=%s",
		 write_file("later.conf", 0644,
			    "cluster x {\n pacemaker = local\n read-only = no\n}\n"));
	assert_true(load(&settings, FOR_CONSOLE, &err, WORDS(option)));
	assert_int_equal(settings.cluster_count, 2);
	assert_int_equal(settings.clusters[0].pacemaker.kind, SOURCE_LOCAL);
	assert_true(settings.clusters[0].read_only);
	assert_false(settings.clusters[1].read_only);
	config_settings_done(&settings);
	snprintf(own, sizeof(own), "%s/holter/holter.conf", folder);
	assert_int_equal(unlink(own), 0);
}

/* A folder of configuration files, whose clusters have labels. */
static const char *write_folder(char option[static 300])
{
	char own[64];
	snprintf(own, sizeof(own), "%s/conf.d", folder);
	mkdir(own, 0755);
	write_file("conf.d/20-b.conf", 0644,
		   "cluster b {\n labels = {\"site:hamburg\", \"stage:test\"}\n}\n");
	write_file("conf.d/10-a.conf", 0644,
		   "interval = 7s\ncluster a {\n labels = {\"stage:live\", \"site:berlin\"}\n}\n");
	write_file("conf.d/notes.txt", 0644, "this is no configuration");
	write_file("conf.d/.hidden.conf", 0644, "nor is this");
	snprintf(option, 300, "--include=%s", own);
	return option;
}

static void a_folder_is_read_file_by_file(void **state)
{
	struct settings settings;
	struct error err;
	char option[300];
	char main_file[300];
	char config[600];
	assert_true(load(&settings, FOR_WALL, &err, WORDS(write_folder(option))));
	assert_int_equal(settings.cluster_count, 2);
	assert_string_equal(settings.clusters[0].name, "a");
	assert_string_equal(settings.clusters[1].name, "b");
	assert_string_equal(settings.clusters[0].labels.text, "site:berlin stage:live");
	assert_string_equal(labels_value(&settings.clusters[1].labels, "site"), "hamburg");
	assert_null(labels_value(&settings.clusters[1].labels, "rack"));
	assert_int_equal(settings_ms(&settings, OPT_INTERVAL, -1), 7000);
	config_settings_done(&settings);
	/* A file names it, too. */
	snprintf(config, sizeof(config), "include = \"%s/conf.d\"\ncluster c {\n}\n", folder);
	snprintf(main_file, sizeof(main_file), "--config=%s",
		 write_file("main.conf", 0644, config));
	assert_true(load(&settings, FOR_WALL, &err, WORDS(main_file)));
	assert_int_equal(settings.cluster_count, 3);
	config_settings_done(&settings);
	write_file("conf.d/30-c.conf", 0644, "\ninclude = \"/elsewhere\"\n");
	expect_error(FOR_WALL, WORDS(option),
		     "30-c.conf:2: include: not allowed in an included file");
	write_file("conf.d/30-c.conf", 0644, "\ncluster c {\n labels = {berlin}\n}\n");
	expect_error(FOR_WALL, WORDS(option),
		     "30-c.conf:3: cluster c: labels: expected NAME:VALUE");
	write_file("conf.d/30-c.conf", 0644,
		   "cluster c {\n labels = {\"site:x\", \"site:y\"}\n}\n");
	expect_error(FOR_WALL, WORDS(option), "site has two values: ");
	assert_int_equal(unlink(path), 0);
	expect_error(FOR_WALL, WORDS("--include=/nowhere"), "--include: cannot read directory");
}

static void a_filter_chooses_clusters(void **state)
{
	static const struct {
		const char *filter;
		const char *found;
	} cases[] = {
		{ "--filter=site:berlin", "a" }, { "--filter=!site:berlin", "b" },
		{ "--filter=^B$", "b" },         { "--filter=stage:(live|test)", "a b" },
		{ "--filter=!", "a b" },
	};
	char option[300];
	write_folder(option);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct settings settings;
		struct error err;
		char found[16] = "";
		assert_true(load(&settings, FOR_CHECK, &err, WORDS(option, cases[i].filter)));
		for (size_t c = 0; c < settings.cluster_count; c++)
			snprintf(found + strlen(found), sizeof(found) - strlen(found), "%s%s",
				 c == 0 ? "" : " ", settings.clusters[c].name);
		assert_string_equal(found, cases[i].found);
		config_settings_done(&settings);
	}
	expect_error(FOR_CHECK, WORDS(option, "--filter=site:rome"),
		     "no cluster name or label matches");
	expect_error(FOR_CHECK, WORDS(option, "--filter=("), "is not a regular expression");
	expect_error(FOR_CHECK, WORDS("--filter=x"), "--filter requires clusters");
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(defaults_are_auto),
		cmocka_unit_test(a_document_is_not_mixed_with_this_machine),
		cmocka_unit_test(instances_have_different_names),
		cmocka_unit_test(another_command_is_told_of_each_haproxy),
		cmocka_unit_test(wrong_words_are_named),
		cmocka_unit_test(a_file_is_read_and_the_line_wins),
		cmocka_unit_test(wrong_lines_are_named_with_file_and_number),
		cmocka_unit_test(an_application_is_described_for_all_clusters),
		cmocka_unit_test(a_configuration_is_decoded),
		cmocka_unit_test(two_lines_of_a_list_are_two_items),
		cmocka_unit_test(a_tilde_is_the_home_folder),
		cmocka_unit_test(read_only_is_never_unset),
		cmocka_unit_test(exec_is_never_allowed_again),
		cmocka_unit_test(a_password_that_others_can_read_is_refused),
		cmocka_unit_test(hosts_of_a_cluster_are_read_and_checked),
		cmocka_unit_test(a_cluster_that_is_named_twice_is_one),
		cmocka_unit_test(a_key_that_others_can_read_is_refused),
		cmocka_unit_test(a_read_only_cluster_stays_so_in_a_later_file),
		cmocka_unit_test(a_folder_is_read_file_by_file),
		cmocka_unit_test(a_filter_chooses_clusters),
	};
	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
