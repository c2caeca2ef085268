/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <dirent.h>
#include <errno.h>
#include <signal.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/private_folder.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "base/text.h"
#include "support/test.h"

#define PATH_SIZE 256

/* A runtime directory for each test: *state is its path. */
static int set_up(void **state)
{
	char *base = xstrdup("/tmp/holter-test-folder-XXXXXX");
	*state = base;
	return mkdtemp(base) == NULL || setenv("XDG_RUNTIME_DIR", base, 1) != 0;
}

static int tear_down(void **state)
{
	char *base = *state;
	int left = rmdir(base); /* a test that leaves something behind fails here */
	free(base);
	return left;
}

static struct folder *make(void)
{
	struct error err = { "" };
	struct folder *folder = folder_new(&err);
	if (folder == NULL)
		fail_msg("%s", err.text);
	return folder;
}

static size_t entries(const char *path)
{
	size_t count = 0;
	DIR *dir = opendir(path);
	assert_non_null(dir);
	const struct dirent *entry;
	while ((entry = readdir(dir)) != NULL)
		count += entry->d_name[0] != '.';
	closedir(dir);
	return count;
}

static const char *below(const char *base, const char *name)
{
	static char path[PATH_SIZE];
	snprintf(path, sizeof(path), "%s/%s", base, name);
	return path;
}

static void put(const struct folder *folder, const char *name, const char *text)
{
	struct error err = { "" };
	if (!folder_write(folder, name, text, strlen(text), &err))
		fail_msg("%s", err.text);
}

static void it_is_private_and_goes_with_its_files(void **state)
{
	struct folder *folder = make();
	struct stat st;
	assert_true(text_has_prefix(folder_path(folder), *state));
	assert_int_equal(stat(folder_path(folder), &st), 0);
	assert_int_equal(st.st_mode & 07777, 0700);
	put(folder, "cib.xml", "secret");
	assert_int_equal(stat(below(folder_path(folder), "cib.xml"), &st), 0);
	assert_int_equal(st.st_mode & 07777, 0600);
	folder_free(folder);
	assert_int_equal(entries(*state), 0);
	folder_free(NULL);
}

static void a_file_is_replaced_whole_and_read_back(void **state UNUSED)
{
	struct folder *folder = make();
	struct error err = { "" };
	struct bytes out = { 0 };
	put(folder, "a", "the first");
	FILE *old = fopen(below(folder_path(folder), "a"), "re");
	put(folder, "a", "2nd");
	char line[20] = "";
	assert_non_null(fgets(line, sizeof(line), old));
	assert_string_equal(line, "the first"); /* who has it open reads on in the old one */
	fclose(old);
	assert_true(folder_read(folder, "a", 3, &out, &err));
	assert_string_equal(out.data, "2nd");
	assert_int_equal(entries(folder_path(folder)), 1);

	assert_false(folder_read(folder, "a", 2, &out, &err));
	assert_non_null(strstr(err.text, "File too large"));
	folder_remove(folder, "a");
	folder_remove(folder, "a");
	assert_false(folder_read(folder, "a", 9, &out, &err));
	assert_non_null(strstr(err.text, "No such file"));
	bytes_done(&out);
	folder_free(folder);
}

static void only_regular_files_are_read(void **state)
{
	struct error err = { "" };
	struct bytes out = { 0 };
	char pipe_path[PATH_SIZE];
	snprintf(pipe_path, sizeof(pipe_path), "%s", below(*state, "pipe"));
	assert_int_equal(mkfifo(pipe_path, 0600), 0);
	assert_false(whole_file_read(pipe_path, 9, &out, &err));
	assert_false(whole_file_read(*state, 9, &out, &err));
	assert_false(whole_file_read("/dev/zero", 9, &out, &err));
	assert_int_equal(out.len, 0);
	unlink(pipe_path);
}

static void begin(struct whole_file *file, const char *path, const char *text)
{
	struct error err = { "" };
	if (!whole_file_begin(file, path, &err))
		fail_msg("%s", err.text);
	fputs(text, file->out);
}

static void end(struct whole_file *file)
{
	struct error err = { "" };
	if (!whole_file_end(file, 0600, WHOLE_FILE_REPLACE, &err))
		fail_msg("%s", err.text);
}

static void the_next_writer_removes_the_file_of_a_killed_one(void **state)
{
	char path[PATH_SIZE];
	int status;
	struct whole_file first;
	struct whole_file second;
	snprintf(path, sizeof(path), "%s", below(*state, "state"));
	begin(&first, path, "first");
	pid_t child = fork();
	if (child == 0) {
		begin(&second, path, "never");
		raise(SIGKILL);
	}
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_true(WIFSIGNALED(status));
	assert_int_equal(entries(*state), 2);

	/* A second writer keeps its own file. */
	begin(&second, path, "second");
	assert_int_equal(entries(*state), 2);
	end(&second);
	end(&first);
	assert_int_equal(entries(*state), 1);

	struct bytes out = { 0 };
	assert_true(whole_file_read(path, 99, &out, NULL));
	assert_string_equal(out.data, "first");
	bytes_done(&out);
	unlink(path);
}

/* A preview alone has four, and a process may have several previews. */
static void a_signal_leaves_none_of_many(void **state)
{
	int status;
	pid_t child = fork();
	if (child == 0) {
		for (int i = 0; i < 20; i++)
			put(make(), "cib.xml", "<cib/>");
		raise(entries(*state) == 20 ? SIGTERM : SIGKILL);
	}
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_true(WIFSIGNALED(status) && WTERMSIG(status) == SIGTERM);
	assert_int_equal(entries(*state), 0);
}

/* Copies of a CIB contain passwords. A process that handles a signal deletes its folders; a child of the owner keeps
 * them. */
static void a_signal_leaves_nothing(void **state UNUSED)
{
	static const int signals[] = { SIGQUIT, SIGUSR1, SIGALRM, SIGTERM };
	for (size_t i = 0; i < ARRAY_SIZE(signals); i++) {
		int status;
		int ends[2];
		char path[PATH_SIZE] = "";
		assert_int_equal(pipe(ends), 0);
		pid_t child = fork();
		if (child == 0) {
			struct error err;
			/* A shell without job control ignores some signals in background processes. */
			signal(signals[i], SIG_DFL);
			struct folder *folder = folder_new(&err);
			put(folder, "cib.xml", "<cib/>");
			pid_t grandchild = fork();
			if (grandchild == 0)
				raise(signals[i]);
			waitpid(grandchild, &status, 0);
			const char *own = folder_path(folder);
			if (access(own, F_OK) == 0 && write(ends[1], own, strlen(own)) > 0)
				raise(signals[i]);
			_exit(1);
		}
		close(ends[1]);
		assert_int_equal(waitpid(child, &status, 0), child);
		assert_true(WIFSIGNALED(status) && WTERMSIG(status) == signals[i]);
		assert_true(read(ends[0], path, sizeof(path) - 1) > 0);
		close(ends[0]);
		assert_int_equal(access(path, F_OK), -1);
	}
}

static void writing_into_a_folder_that_is_gone_is_an_error(void **state UNUSED)
{
	struct folder *folder = make();
	struct error err = { "" };
	assert_int_equal(rmdir(folder_path(folder)), 0);
	assert_false(folder_write(folder, "a", "x", 1, &err));
	assert_non_null(strstr(err.text, folder_path(folder)));
	folder_free(folder);
}

static void an_unusable_runtime_directory_is_passed_over(void **state)
{
	const char *unusable[] = { "", "relative", "/nowhere/at/all", "/etc/passwd", *state };
	chmod(*state, 0750); /* others could look into it */
	for (size_t i = 0; i < ARRAY_SIZE(unusable); i++) {
		setenv("XDG_RUNTIME_DIR", unusable[i], 1);
		struct folder *folder = make();
		assert_true(text_has_prefix(folder_path(folder), "/dev/shm/") ||
			    text_has_prefix(folder_path(folder), "/tmp/holter-sandbox-"));
		folder_free(folder);
	}
	unsetenv("XDG_RUNTIME_DIR");
	folder_free(make());
	assert_int_equal(entries(*state), 0);
}

/* A process that has a folder with a file in it, until it is killed. */
static pid_t start_owner(char path[PATH_SIZE])
{
	memset(path, 0, PATH_SIZE); /* all of it goes through the pipe */
	int ends[2];
	assert_int_equal(pipe(ends), 0);
	pid_t pid = fork();
	assert_int_not_equal(pid, -1);
	if (pid == 0) {
		struct folder *folder = folder_new(NULL);
		if (folder == NULL || !folder_write(folder, "cib.xml", "secret", 6, NULL))
			_exit(1);
		snprintf(path, PATH_SIZE, "%s", folder_path(folder));
		if (write(ends[1], path, PATH_SIZE) != PATH_SIZE)
			_exit(1);
		for (;;)
			pause();
	}
	assert_int_equal(read(ends[0], path, PATH_SIZE), PATH_SIZE);
	close(ends[0]);
	close(ends[1]);
	return pid;
}

static void end_owner(pid_t pid)
{
	kill(pid, SIGKILL);
	while (waitpid(pid, NULL, 0) == -1)
		assert_int_equal(errno, EINTR);
}

static void the_next_start_removes_what_a_killed_process_left(void **state)
{
	char path[PATH_SIZE] = "";
	pid_t pid = start_owner(path);
	struct folder *beside = make();
	assert_int_equal(access(path, F_OK), 0); /* it lives */
	folder_free(beside);
	end_owner(pid);
	assert_int_equal(access(path, F_OK), 0);

	struct folder *next = make();
	assert_int_not_equal(access(path, F_OK), 0);
	assert_int_equal(entries(*state), 1);
	folder_free(next);
}

static void a_sweep_touches_nothing_else(void **state)
{
	const char *base = *state;
	char held[PATH_SIZE];
	pid_t pid = start_owner(held);
	static const char *const folders[] = { "holter-sandbox-", "holter-sandbox-abcdefg",
					       "holter-other-abcdef", "abcdef" };
	for (size_t i = 0; i < ARRAY_SIZE(folders); i++)
		assert_int_equal(mkdir(below(base, folders[i]), 0700), 0);
	/* Not private, a link, a file, and one with a folder in it: none of ours is so. */
	assert_int_equal(mkdir(below(base, "holter-sandbox-public"), 0755), 0);
	assert_int_equal(symlink("/etc", below(base, "holter-sandbox-linked")), 0);
	fclose(fopen(below(base, "holter-sandbox-afiles"), "wex"));
	assert_int_equal(mkdir(below(base, "holter-sandbox-deeper"), 0700), 0);
	assert_int_equal(mkdir(below(base, "holter-sandbox-deeper/in"), 0700), 0);

	assert_int_equal(folder_sweep(base), 0);
	assert_int_equal(entries(base), ARRAY_SIZE(folders) + 5);
	assert_int_equal(folder_sweep("/nowhere/at/all"), 0);

	end_owner(pid);
	assert_int_equal(folder_sweep(base), 1);
	for (size_t i = 0; i < ARRAY_SIZE(folders); i++)
		rmdir(below(base, folders[i]));
	rmdir(below(base, "holter-sandbox-public"));
	unlink(below(base, "holter-sandbox-linked"));
	unlink(below(base, "holter-sandbox-afiles"));
	rmdir(below(base, "holter-sandbox-deeper/in"));
	rmdir(below(base, "holter-sandbox-deeper"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(it_is_private_and_goes_with_its_files),
		TEST(a_file_is_replaced_whole_and_read_back),
		TEST(only_regular_files_are_read),
		TEST(the_next_writer_removes_the_file_of_a_killed_one),
		TEST(a_signal_leaves_nothing),
		TEST(a_signal_leaves_none_of_many),
		TEST(writing_into_a_folder_that_is_gone_is_an_error),
		TEST(an_unusable_runtime_directory_is_passed_over),
		TEST(the_next_start_removes_what_a_killed_process_left),
		TEST(a_sweep_touches_nothing_else),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
