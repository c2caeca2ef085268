/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "engine/discover.h"
#include "parsers/haproxy_conf.h"
#include "support/test.h"

static char folder[] = "/tmp/holter-discover-XXXXXX";
static struct arena *arena;

static int make_folder(void **state)
{
	arena = arena_new();
	return mkdtemp(folder) == NULL ? -1 : 0;
}

static int remove_folder(void **state)
{
	char command[300];
	arena_free(arena);
	snprintf(command, sizeof(command), "rm -rf '%s'", folder);
	return system(command);
}

static const char *at(const char *name)
{
	return arena_printf(arena, "%s/%s", folder, name);
}

static void write_bytes(const char *name, mode_t mode, const char *data, size_t len)
{
	FILE *out = fopen(at(name), "w");
	assert_non_null(out);
	assert_int_equal(fwrite(data, 1, len, out), len);
	assert_int_equal(fclose(out), 0);
	assert_int_equal(chmod(at(name), mode), 0);
}

static void write_text(const char *name, mode_t mode, const char *text)
{
	write_bytes(name, mode, text, strlen(text));
}

/* Places in the folder, where nothing exists yet. */
static struct discover_paths places(void)
{
	return (struct discover_paths){
		.path = at("bin"),
		.corosync_conf = at("corosync.conf"),
		.haproxy_cfg = at("haproxy.cfg"),
		.proc = at("proc"),
	};
}

static const struct source auto_haproxy = { .kind = SOURCE_AUTO, .section = SECTION_HAPROXY };

static struct cluster_settings everything_auto(void)
{
	static struct source haproxy;
	haproxy = auto_haproxy;
	return (struct cluster_settings){
		.pacemaker = { .kind = SOURCE_AUTO, .section = SECTION_PACEMAKER },
		.corosync = { .kind = SOURCE_AUTO, .section = SECTION_COROSYNC },
		.haproxy = &haproxy,
		.haproxy_count = 1,
	};
}

static void an_empty_machine_has_nothing_and_says_why(void **state)
{
	const struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	struct discovery found = discover(&cluster, &here, arena);
	assert_int_equal(found.count, 3);
	for (size_t i = 0; i < found.count; i++) {
		assert_int_equal(found.items[i].source.kind, SOURCE_OFF);
		assert_non_null(found.items[i].reason);
		assert_false(found.items[i].expected);
	}
}

/* A haproxy below `proc` that was started with "-f NAME" for a file or folder of ours. */
static void run_haproxy(const char *proc, const char *pid, const char *name)
{
	const char *process = arena_printf(arena, "%s/%s", proc, pid);
	const char *line = arena_printf(arena, "haproxy%c-Ws%c-f%c%s", 0, 0, 0, at(name));
	mkdir(at(proc), 0755);
	mkdir(at(process), 0755);
	write_text(arena_printf(arena, "%s/comm", process), 0644, "haproxy\n");
	write_text(arena_printf(arena, "%s/status", process), 0644, "Name:\thaproxy\nUid:\t0\n");
	write_bytes(arena_printf(arena, "%s/cmdline", process), 0644, line,
		    strlen("haproxy--Ws--f-") + strlen(at(name)) + 1);
}

static void a_remote_node_with_keepalived_has_pacemaker(void **state)
{
	struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	here.corosync_conf = at("no-corosync.conf");
	here.keepalived_conf = at("keepalived.conf");
	here.remote_key = at("authkey");
	here.proc = at("remote-proc");
	here.path = at("remote-bin");
	mkdir(here.path, 0755);
	write_text("remote-bin/crm_mon", 0755, "#!/bin/sh\n");
	write_text("keepalived.conf", 0644, "\n");
	assert_int_equal(discover(&cluster, &here, arena).items[0].source.kind, SOURCE_OFF);
	write_text("authkey", 0600, "\n");
	assert_int_equal(discover(&cluster, &here, arena).items[0].source.kind, SOURCE_LOCAL);
	here.remote_key = NULL;
	run_haproxy("remote-proc", "77", "none.cfg");
	write_text("remote-proc/77/comm", 0644, "pacemaker-remot\n");
	assert_int_equal(discover(&cluster, &here, arena).items[0].source.kind, SOURCE_LOCAL);
	write_text("remote-proc/77/comm", 0644, "pacemakerd\n");
	assert_int_equal(discover(&cluster, &here, arena).items[0].source.kind, SOURCE_LOCAL);
}

static void tools_and_sockets_are_found(void **state)
{
	struct discover_paths here = places();
	here.corosync_helper = "/opt/helper";
	const struct cluster_settings cluster = everything_auto();
	mkdir(at("bin"), 0755);
	write_text("bin/crm_mon", 0755, "#!/bin/sh\n");
	write_text("corosync.conf", 0644, "totem {\n}\n");
	write_text("haproxy.cfg", 0644,
		   "global\n"
		   "  stats socket /run/user.sock mode 666 level user\n"
		   "  stats socket /run/admin.sock mode 600 level admin\n"
		   "  stats socket fd@3 level admin\n"
		   "  # stats socket /run/commented.sock\n");
	write_text("second.cfg", 0644,
		   "global\n\tstats socket ipv4@127.0.0.1:1936 level user\n"
		   "\tstats timeout 30s\n");
	write_text("third.cfg", 0644, "global\n\tstats socket /run/not-haproxy.sock\n");
	run_haproxy("proc", "77", "second.cfg");
	run_haproxy("proc", "78", "third.cfg");
	write_text("proc/78/comm", 0644, "nginx\n");
	run_haproxy("proc", "79", "haproxy.cfg");

	struct discovery found = discover(&cluster, &here, arena);
	assert_int_equal(found.count, 4);
	assert_int_equal(found.items[0].source.kind, SOURCE_LOCAL);
	assert_null(found.items[0].reason);
	/* this crm_mon is a script of the administrator */
	assert_false(found.items[0].source.provides_status);
	assert_int_equal(found.items[1].source.kind, SOURCE_LOCAL);
	assert_string_equal(found.items[1].source.helper, "/opt/helper");
	assert_int_equal(found.items[2].source.kind, SOURCE_UNIX);
	assert_string_equal(found.items[2].source.target, "/run/admin.sock");
	assert_int_equal(found.items[3].source.kind, SOURCE_TCP);
	assert_string_equal(found.items[3].source.target, "127.0.0.1:1936");
}

/* Its files are one configuration, of one process: the first socket with most rights is read. */
static void a_folder_is_read_in_the_order_of_its_names(void **state)
{
	struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	here.haproxy_cfg = NULL;
	here.proc = at("another-proc");
	mkdir(at("conf.d"), 0755);
	write_text("conf.d/.a.cfg", 0644, "stats socket /run/hidden.sock level admin\n");
	write_text("conf.d/a.conf", 0644, "stats socket /run/other.sock level admin\n");
	write_text("conf.d/b.cfg", 0644, "stats socket /run/late.sock level admin\n");
	write_text("conf.d/a.cfg", 0644, "stats socket /run/user.sock level user\n");
	write_text("conf.d/B.cfg", 0644, "stats socket /run/first.sock level admin\n");
	run_haproxy("another-proc", "77", "conf.d");
	struct discovery found = discover(&cluster, &here, arena);
	assert_int_equal(found.count, 3);
	assert_string_equal(found.items[2].source.target, "/run/first.sock");
}

static void sockets_of_several_processes_are_all_read(void **state)
{
	const struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	write_text("haproxy.cfg", 0644,
		   "global\n nbproc 2\n stats socket \"/run/a/stats\" process 1\n"
		   " stats socket /run/b/stats process 2\n");
	struct discovery found = discover(&cluster, &here, arena);
	assert_string_equal(found.items[2].source.target, "/run/a/stats");
	assert_string_equal(found.items[3].source.target, "/run/b/stats");
	assert_string_not_equal(found.items[2].source.name, found.items[3].source.name);
}

/* Each time the same numbers. */
static unsigned next_random(unsigned *seed, unsigned below)
{
	*seed = *seed * 1103515245U + 12345U;
	return (*seed >> 16) % below;
}

/* Writes a character in one of the ways that HAProxy reads as it, outside of quotes or within `quote`. */
static void write_character(struct bytes *line, char c, char quote, unsigned *seed)
{
	bool plain = strchr(" #\\'\"$", c) == NULL;
	if (quote == '\'' || (plain && next_random(seed, 4) > 0))
		bytes_append(line, &c, 1);
	else if (c == '$' || next_random(seed, 2) == 0 || plain)
		bytes_printf(line, "\\x%02x", (unsigned)(unsigned char)c);
	else
		bytes_printf(line, "\\%c", c);
}

/* HAProxy's configuration allows several ways to quote and escape a word: each gives the same word. */
static void a_word_is_read_with_any_quotes_and_escapes(void **state)
{
	static const char characters[] = "ab/0.@x-n #\\\"$\xc3\xa4";
	static const char quotes[] = { '\0', '\'', '"' };
	unsigned seed = 1;
	for (int turn = 0; turn < 3000; turn++) {
		struct bytes word = { 0 };
		struct bytes line = { 0 };
		bytes_append_string(&line, "socket ");
		for (unsigned part = 0; part < 3; part++) {
			char quote = quotes[next_random(&seed, ARRAY_SIZE(quotes))];
			bytes_append(&line, &quote, quote != '\0');
			for (unsigned i = next_random(&seed, 4) + 1; i > 0; i--) {
				char c = characters[next_random(&seed, sizeof(characters) - 1)];
				bytes_append(&word, &c, 1);
				write_character(&line, c, quote, &seed);
			}
			bytes_append(&line, &quote, quote != '\0');
		}
		struct arena *own = arena_new();
		struct haproxy_conf *conf = haproxy_conf_new(own, NULL, 0);
		struct haproxy_words words;
		if (!haproxy_conf_line(conf, line.data, &words) || words.count != 2 ||
		    strcmp(words.items[1], word.data) != 0)
			fail_msg("turn %d: %s", turn, line.data);
		haproxy_conf_free(conf);
		arena_free(own);
		bytes_done(&word);
		bytes_done(&line);
	}
}

/* What is found of a HAProxy whose configuration has this stats socket and, before it, one that cannot be read. */
static struct discovered haproxy_at(const char *address)
{
	struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	here.proc = at("no-proc");
	const char *text = arena_printf(
		arena, "global\n stats socket fd@3 level admin\n stats socket %s level user\n",
		address);
	write_text("haproxy.cfg", 0644, text);
	struct discovery found = discover(&cluster, &here, arena);
	assert_int_equal(found.count, 3);
	return found.items[2];
}

static void sockets_have_all_forms_of_haproxy(void **state)
{
	static const struct {
		const char *address;
		const char *spec;
	} cases[] = {
		{ "unix@/run/a@b.sock", "unix:/run/a@b.sock" },
		{ "stream+uxst@/run/a.sock", "unix:/run/a.sock" },
		{ "/run/a.sock,/run/b.sock", "unix:/run/a.sock" },
		{ "abns@a,127.0.0.1:1936,/run/b.sock", "tcp:127.0.0.1:1936" },
		{ "ipv6@::1:1936", "tcp:[::1]:1936" },
		{ "tcp6@[fe80::1]:1936", "tcp:[fe80::1]:1936" },
		{ ":::1936", "tcp:[::]:1936" },
		{ ":1936", "tcp:127.0.0.1:1936" },
		{ "ipv4@*:1936", "tcp:127.0.0.1:1936" },
		{ "ipv6@:1936", "tcp:[::1]:1936" },
		{ "lb.example:1936-1938", "tcp:lb.example:1936" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct discovered item = haproxy_at(cases[i].address);
		assert_string_equal(item.source.spec, cases[i].spec);
		assert_null(item.reason);
		assert_false(item.expected);
	}
}

/* As HAProxy reads its configuration. */
static void words_are_read_as_haproxy_does(void **state)
{
	static const struct {
		const char *text;
		const char *spec;
	} cases[] = {
		{ "setenv DIR /run/x\n stats socket \"${DIR}/a.sock\"", "unix:/run/x/a.sock" },
		{ "setenv DIR /run/x\n stats socket ${DIR}/a.sock", "unix:/run/x/a.sock" },
		{ "stats socket \"${NONE-/run/y}/a.sock\"", "unix:/run/y/a.sock" },
		{ "stats socket /run/a\\ b.sock", "unix:/run/a b.sock" },
		{ "stats socket \"/run/a b.sock\"", "unix:/run/a b.sock" },
		{ "stats socket /run/\\x6cb\\#1.sock", "unix:/run/lb#1.sock" },
		{ "stats socket /run/\\d.sock", "unix:/run/\\d.sock" },
		{ "stats socket /run/'a b'.sock#why", "unix:/run/a b.sock" },
		{ "stats socket abns@stats", "unix:abns@stats" },
		{ ".if 0\nstats socket /run/no.sock level admin\n.else\nstats socket "
		  "/run/a\n.endif",
		  "unix:/run/a" },
		{ "setenv A b\n.if streq(\"$A\",b)\nstats socket /run/a\n.elif 1\n"
		  "stats socket /run/no.sock level admin\n.endif",
		  "unix:/run/a" },
		{ ".if defined(X) && 1\nstats socket /run/a\n.endif", "unix:/run/a" },
		{ ".if 1\n.if !1\nstats socket /run/no level admin\n.endif\nstats socket "
		  "/run/a\n.endif",
		  "unix:/run/a" },
	};
	struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	here.proc = at("no-proc");
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		write_text("haproxy.cfg", 0644, cases[i].text);
		struct discovery found = discover(&cluster, &here, arena);
		assert_int_equal(found.count, 3);
		assert_string_equal(found.items[2].source.spec, cases[i].spec);
	}
}

/* The owner of a socket does not show its level, and all threads of one process have the same data. */
static void one_socket_is_chosen_by_its_rights(void **state)
{
	static const struct {
		const char *text;
		const char *target;
	} cases[] = {
		{ "stats socket /run/a level admin user user group admin mode 600\n"
		  "stats socket /run/b user admin mode 666",
		  "/run/a" },
		{ "stats socket /run/a level user process 1/1\n"
		  "stats socket /run/b level admin process 1/2",
		  "/run/b" },
		{ "stats socket /run/a level user process 1\nstats socket /run/b level admin",
		  "/run/b" },
	};
	struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	here.proc = at("no-proc");
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		write_text("haproxy.cfg", 0644, cases[i].text);
		struct discovery found = discover(&cluster, &here, arena);
		assert_int_equal(found.count, 3);
		assert_string_equal(found.items[2].source.target, cases[i].target);
	}
}

/* One that we may not open, or that is not there, is of no use. */
static void a_socket_that_can_be_opened_is_preferred(void **state)
{
	struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	here.proc = at("no-proc");
	write_text("user.sock", 0666, "");
	write_text("haproxy.cfg", 0644,
		   arena_printf(arena,
				"stats socket /no-such-folder/a level admin\n"
				"stats socket %s level user\nstats socket /no-such-folder/b\n",
				at("user.sock")));
	struct discovery found = discover(&cluster, &here, arena);
	assert_int_equal(found.count, 3);
	assert_string_equal(found.items[2].source.target, at("user.sock"));
}

/* Root may open all sockets, so a child with another user asks. */
static void another_user_gets_another_socket(void **state)
{
	struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	here.proc = at("no-proc");
	if (geteuid() != 0) {
		print_message("only root can become another user\n");
		skip();
	}
	assert_int_equal(chmod(folder, 0755), 0);
	write_text("admin.sock", 0600, "");
	write_text("all.sock", 0666, "");
	write_text("haproxy.cfg", 0644,
		   arena_printf(arena,
				"stats socket %s level admin mode 600\n"
				"stats socket %s level user mode 666\n",
				at("admin.sock"), at("all.sock")));
	struct discovery found = discover(&cluster, &here, arena);
	assert_string_equal(found.items[2].source.target, at("admin.sock"));
	pid_t child = fork();
	if (child == 0) {
		bool other = setgid(65534) == 0 && setuid(65534) == 0;
		found = discover(&cluster, &here, arena);
		const char *target = found.items[2].source.target;
		_exit(other && target != NULL && strcmp(target, at("all.sock")) == 0 ? 0 : 1);
	}
	int status = -1;
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_int_equal(status, 0);
}

/* Creates a process below `proc` with this command line, whose words end with a NUL each. */
static void run_process(const char *proc, const char *pid, const char *line, size_t len)
{
	const char *process = arena_printf(arena, "%s/%s", proc, pid);
	mkdir(at(proc), 0755);
	mkdir(at(process), 0755);
	write_text(arena_printf(arena, "%s/comm", process), 0644, "haproxy\n");
	write_text(arena_printf(arena, "%s/status", process), 0644, "Name:\thaproxy\nUid:\t0\n");
	write_bytes(arena_printf(arena, "%s/cmdline", process), 0644, line, len);
}

static void link_in(const char *below, const char *name, const char *target)
{
	const char *path = at(arena_printf(arena, "%s/%s", below, name));
	unlink(path);
	assert_int_equal(symlink(target, path), 0);
}

/* The target of the socket that is found for the one process below `proc`, or NULL. */
static const char *target_of(const char *proc)
{
	struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	here.haproxy_cfg = NULL;
	here.proc = at(proc);
	struct discovery found = discover(&cluster, &here, arena);
	assert_int_equal(found.count, 3);
	return found.items[2].source.target;
}

static void the_socket_of_a_validated_draft_is_no_source(void **state)
{
	static const char line[] = "haproxy\0-c\0-f\0draft.cfg\0";
	write_text("draft.cfg", 0644, "stats socket /run/draft.sock\n");
	write_text("loaded.cfg", 0644, "stats socket /run/loaded.sock\n");
	run_process("proc-draft", "5", line, sizeof(line) - 1);
	link_in("proc-draft/5", "cwd", at("."));
	run_haproxy("proc-draft", "6", "loaded.cfg");
	assert_string_equal(target_of("proc-draft"), "/run/loaded.sock");
}

static void files_are_found_however_they_are_named(void **state)
{
	static const char behind[] = "haproxy\0-W\0--\0behind.cfg\0";
	static const char changed[] = "haproxy\0-C\0below\0-f\0changed.cfg\0";
	static const char locked[] = "haproxy\0-f\0locked.cfg\0";
	write_text("behind.cfg", 0644, "stats socket unix@here.sock\n");
	run_process("proc-behind", "5", behind, sizeof(behind) - 1);
	link_in("proc-behind/5", "cwd", at("."));
	assert_string_equal(target_of("proc-behind"), at("./here.sock"));

	mkdir(at("below"), 0755);
	write_text("below/changed.cfg", 0644, "stats socket /run/changed.sock\n");
	run_process("proc-changed", "5", changed, sizeof(changed) - 1);
	link_in("proc-changed/5", "cwd", at("."));
	assert_string_equal(target_of("proc-changed"), "/run/changed.sock");

	/* It is in a folder that it cannot leave. */
	write_text("locked.cfg", 0644, "stats socket /run/locked.sock\n");
	run_process("proc-locked", "5", locked, sizeof(locked) - 1);
	mkdir(at("empty"), 0755);
	link_in("proc-locked/5", "cwd", at("empty"));
	link_in("proc-locked/5", "root", at("empty"));
	assert_null(target_of("proc-locked"));
	write_text("proc-locked/5/environ", 0644, arena_printf(arena, "PWD=%s", at(".")));
	assert_string_equal(target_of("proc-locked"), "/run/locked.sock");
}

/* A hardened service has mounts of its own, and still our files; a container has others. */
static void another_mount_namespace_may_have_our_files(void **state)
{
	write_text("shared.sock", 0666, "");
	write_text("shared.cfg", 0644, arena_printf(arena, "stats socket %s\n", at("shared.sock")));
	const char *line = arena_printf(arena, "haproxy%c-f%c%s", 0, 0, at("shared.cfg"));
	run_process("proc-apart", "5", line, strlen("haproxy--f-") + strlen(at("shared.cfg")) + 1);
	mkdir(at("proc-apart/5/ns"), 0755);
	mkdir(at("proc-apart/self"), 0755);
	mkdir(at("proc-apart/self/ns"), 0755);
	link_in("proc-apart/self/ns", "mnt", "mnt:[1]");
	link_in("proc-apart/5/ns", "mnt", "mnt:[2]");
	link_in("proc-apart/5", "root", "/");
	assert_string_equal(target_of("proc-apart"), at("shared.sock"));
	link_in("proc-apart/5", "root", at("empty"));
	assert_null(target_of("proc-apart"));
}

/* Each is told once, beside those that can be read. */
static void sockets_that_cannot_be_read_have_failed(void **state)
{
	static const char *const addresses[] = { "fd@7", "unix@relative", "ipv4@",
						 "127.0.0.1:${PORT}", "127.0.0.1:99999" };
	struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	here.proc = at("no-proc");
	for (size_t i = 0; i < ARRAY_SIZE(addresses); i++) {
		const char *text = arena_printf(arena,
						" stats socket %s process 1\n"
						" stats socket %s process 1\n"
						" stats socket /run/a.sock process 2\n",
						addresses[i], addresses[i]);
		write_text("haproxy.cfg", 0644, text);
		struct discovery found = discover(&cluster, &here, arena);
		assert_int_equal(found.count, 4);
		assert_true(found.items[2].expected);
		assert_string_equal(found.items[2].source.instance, addresses[i]);
		assert_non_null(strstr(found.items[2].reason, at("haproxy.cfg")));
		assert_string_equal(found.items[3].source.target, "/run/a.sock");
	}
}

/* Its name is that of the command line, which is read for each process anew. */
static void a_configuration_that_cannot_be_read_is_named(void **state)
{
	const char *path = at("loop.cfg");
	struct discover_paths here = places();
	const struct cluster_settings cluster = everything_auto();
	link_in(".", "loop.cfg", "loop.cfg");
	const char *line = arena_printf(arena, "haproxy%c-f%c%s", 0, 0, path);
	run_process("proc-unread", "5", line, strlen("haproxy--f-") + strlen(path) + 1);
	here.haproxy_cfg = NULL;
	here.proc = at("proc-unread");
	struct discovery found = discover(&cluster, &here, arena);
	assert_int_equal(found.count, 3);
	assert_string_equal(found.items[2].source.instance, path);
	assert_non_null(strstr(found.items[2].reason, path));
}

static const char *log_of(const char *const *files, const char *spec)
{
	struct error err;
	struct discover_paths here = places();
	struct cluster_settings cluster = everything_auto();
	here.pacemaker_env = files;
	assert_true(source_parse(spec, SECTION_PACEMAKER, arena, &cluster.pacemaker, &err));
	return discover(&cluster, &here, arena).items[0].source.log;
}

/* As a shell and systemd read it; the first file that says it, and there the last line. */
static void where_pacemaker_logs(void **state)
{
	const char *const files[] = { at("no-such-file"), at("sysconfig"), at("default"), NULL };
	write_text("default", 0644, "PCMK_logfile=/var/log/default.log\n");
	assert_string_equal(log_of(files, "local"), "/var/log/default.log");
	write_text("sysconfig", 0644,
		   "# PCMK_logfile=/commented\nPCMK_debug=yes\nPCMK_logfile=/first\n"
		   " export PCMK_logfile=\"/var/log/my cluster.log\" # why\nPCMK_logfile=\n");
	assert_string_equal(log_of(files, "local"), "/var/log/my cluster.log");
	assert_null(log_of(files, "cib:/tmp/cib.xml"));
	assert_null(log_of(NULL, "local"));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(where_pacemaker_logs),
		cmocka_unit_test(an_empty_machine_has_nothing_and_says_why),
		cmocka_unit_test(tools_and_sockets_are_found),
		cmocka_unit_test(a_remote_node_with_keepalived_has_pacemaker),
		cmocka_unit_test(sockets_of_several_processes_are_all_read),
		cmocka_unit_test(a_folder_is_read_in_the_order_of_its_names),
		cmocka_unit_test(sockets_have_all_forms_of_haproxy),
		cmocka_unit_test(sockets_that_cannot_be_read_have_failed),
		cmocka_unit_test(a_configuration_that_cannot_be_read_is_named),
		cmocka_unit_test(words_are_read_as_haproxy_does),
		cmocka_unit_test(a_word_is_read_with_any_quotes_and_escapes),
		cmocka_unit_test(one_socket_is_chosen_by_its_rights),
		cmocka_unit_test(a_socket_that_can_be_opened_is_preferred),
		cmocka_unit_test(another_user_gets_another_socket),
		cmocka_unit_test(the_socket_of_a_validated_draft_is_no_source),
		cmocka_unit_test(files_are_found_however_they_are_named),
		cmocka_unit_test(another_mount_namespace_may_have_our_files),
	};
	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
