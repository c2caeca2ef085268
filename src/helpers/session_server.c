/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs on a node without the package: executes holter's commands and streams their output back. */

#include "helpers/session_server.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <syslog.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/program.h"
#include "base/session_wire.h"
#include "base/text.h"
#include "base/vec.h"
#include "helpers/frame.h"
#include "helpers/reader.h"

#define PROCESSES_MAX 128

/* From SIGTERM to SIGKILL. */
#define GRACE_MS 1000

/* A pipe holds at most this many pieces. */
#define PIPE_PIECES 16

/* The loader runs this program from that descriptor. */
#define IMAGE_FD 3

#define EXIT_CANNOT_RUN 126

enum { STREAM_COUNT = STDERR_FILENO + 1 };

/* A command leads its own process group. It is reaped only after that group has been killed, so
 * that the number cannot belong to a stranger. */
struct process {
	pid_t pid; /* 0: the slot is free */
	int64_t id; /* 0: it was canceled */
	int pipes[STREAM_COUNT]; /* our ends of its standard streams, or -1 */
	struct bytes input; /* not written yet */
	bool is_input_whole;
	int64_t kill_ms; /* monotonic; 0: no SIGKILL is pending */
};

static struct process processes[PROCESSES_MAX];

/* Returns whether any group is left. */
static bool session_server_signal_all(int number)
{
	bool is_any_left = false;
	for (struct process *p = processes; p < processes + PROCESSES_MAX; p++) {
		if (p->pid == 0)
			continue;
		waitpid(p->pid, NULL, WNOHANG);
		if (kill(-p->pid, number) == 0)
			is_any_left = true;
		else
			p->pid = 0;
	}
	return is_any_left;
}

/* Safe in a signal handler: on a dead connection, the main loop may be blocked in a write. */
static void session_server_end_all(void)
{
	enum { STEP_MS = 5 };
	sigset_t all;
	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, NULL);
	session_server_signal_all(SIGTERM);
	for (int ms = 0; ms < GRACE_MS && session_server_signal_all(SIGCONT); ms += STEP_MS)
		poll(NULL, 0, STEP_MS);
	session_server_signal_all(SIGKILL);
}

static void session_server_on_signal(int number)
{
	session_server_end_all();
	_exit(128 + number);
}

static void session_server_reply(int64_t id, enum session_code code, const char *data, size_t len)
{
	struct bytes frame = { 0 };
	session_wire_write(&frame, id, code, data, len);
	frame_write(frame.data, frame.len);
	bytes_done(&frame);
}

static void session_server_close(int *fd)
{
	if (*fd != -1)
		close(*fd);
	*fd = -1;
}

static void session_server_detach(struct process *process)
{
	for (int stream = 0; stream < STREAM_COUNT; stream++)
		session_server_close(&process->pipes[stream]);
	bytes_done(&process->input);
	process->id = 0;
}

/* In sudo's format, which log filters know. */
static void session_server_audit(void)
{
	char command[2048];
	if (getenv(SESSION_AUDIT) == NULL)
		return;
	openlog("holter", LOG_PID, LOG_AUTHPRIV);
	syslog(LOG_NOTICE, "%s : USER=root ; COMMAND=%s", text_or(getenv("SUDO_USER"), "root"),
	       text_clean(getenv(SESSION_AUDIT), command, sizeof(command)));
	closelog();
	unsetenv(SESSION_AUDIT);
}

/* Returns the exit status if the command cannot be run. */
static int session_server_exec(const struct session_message *run)
{
	/* Both live until the process exits. */
	static struct bytes text;
	static struct vec argv;
	int64_t niceness;
	bytes_append(&text, run->data, run->len);
	if (num_i64(text.data, 1, PRIO_MAX, &niceness))
		setpriority(PRIO_PROCESS, 0, getpriority(PRIO_PROCESS, 0) + (int)niceness);
	for (size_t at = strlen(text.data) + 1; at < text.len; at += strlen(text.data + at) + 1) {
		char *word = text.data + at;
		if (argv.count == 0 && strchr(word, '=') != NULL)
			putenv(word);
		else
			VEC_PUSH(&argv, char *, word);
	}
	VEC_PUSH(&argv, char *, NULL);
	char *const *words = argv.items;
	if (words[0] == NULL)
		return EXIT_CANNOT_RUN;
	session_server_audit();
	reader_exec(words);
	execvp(words[0], words);
	const int error = errno;
	fprintf(stderr, "%s: %s\n", words[0], strerror(error));
	return error == ENOENT ? READER_EXIT_UNAVAILABLE : EXIT_CANNOT_RUN;
}

/* Signals are blocked meanwhile: our handler must know the child, and must not run in it. */
static bool session_server_fork(struct process *process, const int streams[STREAM_COUNT],
				const struct session_message *run)
{
	sigset_t all;
	sigset_t before;
	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, &before);
	/* Not child_fork(): as with sshd, each of the three streams is a pipe that ends by itself. */
	const pid_t pid = fork();
	if (pid != -1) {
		setpgid(pid, pid);
		process->pid = pid;
	}
	if (pid != 0) {
		sigprocmask(SIG_SETMASK, &before, NULL);
		return pid != -1;
	}
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	for (int number = 1; number < SIGRTMIN; number++)
		signal(number, SIG_DFL);
	sigprocmask(SIG_UNBLOCK, &all, NULL);
	for (int stream = 0; stream < STREAM_COUNT; stream++)
		dup2(streams[stream], stream);
	_exit(session_server_exec(run));
}

static bool session_server_spawn(struct process *process, const struct session_message *run)
{
	int theirs[STREAM_COUNT];
	int count = 0;
	*process = (struct process){ .id = run->id, .pipes = { -1, -1, -1 } };
	for (int ends[2]; count < STREAM_COUNT && pipe2(ends, O_CLOEXEC) == 0; count++) {
		process->pipes[count] = ends[count == STDIN_FILENO];
		theirs[count] = ends[count != STDIN_FILENO];
		fcntl(process->pipes[count], F_SETFL, O_NONBLOCK);
	}
	const bool is_started = count == STREAM_COUNT && session_server_fork(process, theirs, run);
	while (count > 0)
		close(theirs[--count]);
	if (!is_started)
		session_server_detach(process);
	return is_started;
}

static void session_server_run(const struct session_message *run)
{
	static const char error[] = SESSION_HELPER ": cannot start another process\n";
	struct process *process = processes;
	while (process < processes + PROCESSES_MAX && process->pid != 0)
		process++;
	if (process < processes + PROCESSES_MAX && session_server_spawn(process, run))
		return;
	session_server_reply(run->id, SESSION_ERRORS, error, strlen(error));
	session_server_reply(run->id, SESSION_EXIT, &(char){ EXIT_CANNOT_RUN }, 1);
}

/* Input that the command no longer reads is dropped. */
static void session_server_feed(struct process *process)
{
	struct bytes *input = &process->input;
	if (input->len > 0) {
		const ssize_t count = write(process->pipes[STDIN_FILENO], input->data, input->len);
		if (count > 0)
			bytes_consume(input, (size_t)count);
		else if (errno != EAGAIN)
			bytes_reset(input);
	}
	if (input->len == 0 && process->is_input_whole)
		session_server_close(&process->pipes[STDIN_FILENO]);
}

static void session_server_control(struct process *process, const struct session_message *message)
{
	switch (message->code) {
	case SESSION_INPUT:
		bytes_append(&process->input, message->data, message->len);
		session_server_feed(process);
		break;
	case SESSION_INPUT_END:
		process->is_input_whole = true;
		session_server_feed(process);
		break;
	case SESSION_CANCEL:
		kill(-process->pid, SIGTERM);
		kill(-process->pid, SIGCONT);
		session_server_detach(process);
		process->kill_ms = clock_mono_ms() + GRACE_MS;
		break;
	default: break;
	}
}

static void session_server_take_frame(const char *frame, size_t len)
{
	struct session_message message;
	if (len == 0) {
		frame_print(NULL, 0);
		return;
	}
	if (!session_wire_read(frame, len, &message))
		return;
	if (message.code == SESSION_RUN) {
		session_server_run(&message);
		return;
	}
	for (struct process *p = processes; p < processes + PROCESSES_MAX; p++) {
		if (p->id == message.id)
			session_server_control(p, &message);
	}
}

/* False at the end of the input, or at anything but a frame. A partial frame has no effect. */
static bool session_server_read(void)
{
	static struct bytes input;
	char piece[SESSION_PIECE_MAX];
	const ssize_t count = read(STDIN_FILENO, piece, sizeof(piece));
	if (count <= 0)
		return false;
	bytes_append(&input, piece, (size_t)count);
	while (input.len > 0) {
		const size_t digits = strcspn(input.data, "\n");
		int64_t len;
		if (!num_i64_bytes(input.data, digits, 0, INT32_MAX, &len))
			return false;
		const size_t size = digits + 1 + (size_t)len;
		if (input.len < size)
			break;
		session_server_take_frame(input.data + digits + 1, (size_t)len);
		bytes_consume(&input, size);
	}
	return true;
}

/* Passes on one piece of a command's output or errors. False if there is none. */
static bool session_server_relay(struct process *process, int stream)
{
	char piece[SESSION_PIECE_MAX];
	if (process->pipes[stream] == -1)
		return false;
	const ssize_t count = read(process->pipes[stream], piece, sizeof(piece));
	if (count == 0)
		session_server_close(&process->pipes[stream]);
	if (count <= 0)
		return false;
	session_server_reply(process->id, stream == STDOUT_FILENO ? SESSION_OUTPUT : SESSION_ERRORS,
			     piece, (size_t)count);
	return true;
}

static void session_server_report_exit(struct process *process, const siginfo_t *info)
{
	const char status = (char)(info->si_status + (info->si_code == CLD_EXITED ? 0 : 128));
	for (int stream = STDOUT_FILENO; stream < STREAM_COUNT; stream++) {
		for (int i = 0; i < PIPE_PIECES && session_server_relay(process, stream); i++)
			;
	}
	session_server_reply(process->id, SESSION_EXIT, &status, 1);
	session_server_detach(process);
}

static void session_server_reap(struct process *process)
{
	const pid_t pid = process->pid;
	siginfo_t info = { 0 };
	if (process->kill_ms != 0) {
		if (clock_mono_ms() < process->kill_ms)
			return;
		kill(-pid, SIGKILL);
		process->kill_ms = 0;
	}
	if (waitid(P_PID, (id_t)pid, &info, WEXITED | WNOHANG | WNOWAIT) == -1 || info.si_pid == 0)
		return;
	kill(-pid, SIGKILL);
	if (process->id != 0)
		session_server_report_exit(process, &info);
	process->pid = 0;
	waitpid(pid, NULL, 0);
}

static void session_server_watch(const struct process *process, struct pollfd *fds)
{
	for (int stream = 0; stream < STREAM_COUNT; stream++)
		fds[stream] = (struct pollfd){ .fd = process->pipes[stream], .events = POLLIN };
	fds[STDIN_FILENO].events = POLLOUT;
	if (process->input.len == 0)
		fds[STDIN_FILENO].fd = -1;
}

static void session_server_serve(struct process *process, const struct pollfd *fds)
{
	if (fds[STDIN_FILENO].revents != 0)
		session_server_feed(process);
	for (int stream = STDOUT_FILENO; stream < STREAM_COUNT; stream++) {
		if (fds[stream].revents != 0)
			session_server_relay(process, stream);
	}
}

/* Waits for something to do, and serves the commands. Returns whether holter has sent input. */
static bool session_server_turn(int exits)
{
	enum { HOLTER, EXITS, PIPES };
	struct pollfd fds[PIPES + STREAM_COUNT * PROCESSES_MAX] = {
		[HOLTER] = { .fd = STDIN_FILENO, .events = POLLIN },
		[EXITS] = { .fd = exits, .events = POLLIN },
	};
	struct process *running[PROCESSES_MAX];
	size_t count = 0;
	int wait_ms = -1;
	for (struct process *p = processes; p < processes + PROCESSES_MAX; p++) {
		if (p->pid == 0)
			continue;
		session_server_watch(p, &fds[PIPES + STREAM_COUNT * count]);
		running[count++] = p;
		if (p->kill_ms != 0)
			wait_ms = GRACE_MS;
	}
	if (poll(fds, PIPES + STREAM_COUNT * count, wait_ms) == -1)
		die("poll: %s", strerror(errno));
	struct signalfd_siginfo info;
	const bool has_exit = fds[EXITS].revents != 0 && read(exits, &info, sizeof(info)) > 0;
	for (size_t i = 0; i < count; i++) {
		session_server_serve(running[i], &fds[PIPES + STREAM_COUNT * i]);
		if (has_exit || running[i]->kill_ms != 0)
			session_server_reap(running[i]);
	}
	return fds[HOLTER].revents != 0;
}

/* Returns a descriptor that is readable when a child has exited. */
static int session_server_take_signals(void)
{
	static const int fatal[] = { SIGALRM, SIGHUP, SIGINT, SIGTERM };
	for (size_t i = 0; i < ARRAY_SIZE(fatal); i++)
		signal(fatal[i], session_server_on_signal);
	signal(SIGPIPE, SIG_IGN);
	signal(SIGCHLD, SIG_DFL);
	sigset_t child;
	sigemptyset(&child);
	sigaddset(&child, SIGCHLD);
	sigprocmask(SIG_SETMASK, &child, NULL);
	const int exits = signalfd(-1, &child, SFD_CLOEXEC);
	if (exits == -1)
		die("signalfd: %s", strerror(errno));
	return exits;
}

static void session_server_set_environment(void)
{
	setenv("LC_ALL", "C", 1);
	setenv("TZ", "UTC", 1);
	program_search_sbin();
	/* It makes helpers withhold logs from a sudo role. This login may read them all. */
	unsetenv("SUDO_UID");
}

int session_server_main(int argc, char **argv)
{
	reader_begin(SESSION_HELPER, &argc, &argv);
	int64_t silence_s;
	if (argc != 2 || !num_i64(argv[1], 1, INT32_MAX, &silence_s)) {
		fprintf(stderr, "usage: %s SECONDS\n", argv[0]);
		return EXIT_FAILURE;
	}
	fcntl(IMAGE_FD, F_SETFD, FD_CLOEXEC);
	session_server_set_environment();
	const int exits = session_server_take_signals();
	atexit(session_server_end_all);
	frame_print(SESSION_GREETING, strlen(SESSION_GREETING));
	do {
		alarm((unsigned)silence_s);
		while (!session_server_turn(exits))
			;
	} while (session_server_read());
	return EXIT_SUCCESS;
}
