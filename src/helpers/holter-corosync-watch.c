/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prints a record (model/corosync_wire.h) at once, and again on each change of quorum, votes, members or
 * links, on standard output; each in a frame of its decimal length, a newline, and the bytes. An empty frame
 * every five seconds says that what was printed last is still so. While corosync stops answering, its
 * libraries block: nothing is printed then, and the reader sees the data grow old. Ends when its standard
 * input or output is closed. Where corosync refuses this user, and sudo lets him run this program as root, it does. */

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "helpers/as_root.h"
#include "helpers/connection.h"
#include "helpers/corosync_access.h"
#include "helpers/frame.h"
#include "helpers/reader.h"
#include "helpers/reading.h"
#include "helpers/worker.h"
#include "model/corosync_wire.h"
#include "model/sudo_wire.h"

#define READ_EVERY_MS    2500 /* links give no notice of a change; two of them make a heartbeat */
#define QUERY_LIMIT_S    15
#define AGAIN_MS         200
#define RETRY_MS         1000
#define BUSY_MS          10000 /* busy for longer is an error to say */
#define LATENCY_EVERY_MS 10000 /* at most so often a record for the sake of a latency */

struct watch {
	struct connection *connection; /* NULL: corosync is not there */
	int64_t next_ms; /* when to connect, or to read again */
	int64_t busy_since_ms; /* or -1 */
	int64_t frame_ms; /* when the last frame was printed */
	int64_t record_ms; /* when the last record was */
	struct bytes said; /* the last record without measures, or the error */
	struct reading reading; /* that it was made of */
};

static void print_frame(struct watch *w, const struct bytes *record)
{
	frame_print(record == NULL ? NULL : record->data, record == NULL ? 0 : record->len);
	w->frame_ms = clock_mono_ms();
	if (record != NULL)
		w->record_ms = w->frame_ms;
}

/* What was said last was found to be so again. */
static void confirm(struct watch *w)
{
	if (clock_mono_ms() - w->frame_ms >= COROSYNC_WIRE_HEARTBEAT_MS)
		print_frame(w, NULL);
}

static void say_error(struct watch *w, const char *text, bool denied)
{
	struct bytes record = { 0 };
	reading_write_error(text, denied, &record);
	if (same_text(w->said.data, record.data)) {
		bytes_done(&record);
		confirm(w);
		return;
	}
	print_frame(w, &record);
	bytes_done(&w->said);
	w->said = record;
	reading_done(&w->reading);
	reading_init(&w->reading);
}

/* Takes the reading. */
static void say_reading(struct watch *w, struct reading *reading)
{
	struct bytes brief = { 0 };
	reading_write(reading, false, &brief);
	bool same = same_text(w->said.data, brief.data);
	bool moved = same && clock_mono_ms() - w->record_ms >= LATENCY_EVERY_MS &&
		     reading_latency_moved(&w->reading, reading);
	if (same && !moved) {
		bytes_done(&brief);
		reading_done(reading);
		confirm(w);
		return;
	}
	struct bytes record = { 0 };
	reading_write(reading, true, &record);
	print_frame(w, &record);
	bytes_done(&record);
	bytes_done(&w->said);
	w->said = brief;
	reading_done(&w->reading);
	w->reading = *reading;
}

/* Corosync is busy; that is normal for a while when members change. */
static void wait_busy(struct watch *w, const char *why)
{
	int64_t now = clock_mono_ms();
	w->next_ms = now + AGAIN_MS;
	if (w->busy_since_ms < 0)
		w->busy_since_ms = now;
	else if (now - w->busy_since_ms >= BUSY_MS)
		say_error(w, why, false);
}

static void drop(struct watch *w)
{
	connection_close(w->connection);
	w->connection = NULL;
	w->next_ms = clock_mono_ms();
}

static void take(struct watch *w)
{
	enum answer answer = connection_dispatch(w->connection);
	if (answer == ANSWER_GONE)
		drop(w);
	else
		w->next_ms = clock_mono_ms() + (answer == ANSWER_AGAIN ? AGAIN_MS : 0);
}

static void open_connection(struct watch *w)
{
	static char *no_arguments[] = { NULL, NULL };
	char why[256];
	if (!corosync_access_is_possible())
		as_root(1, no_arguments);
	enum answer answer = connection_open(&w->connection, why, sizeof(why));
	if (answer == ANSWER_REFUSED)
		as_root(1, no_arguments);
	if (answer == ANSWER_REFUSED && as_root_needs_tty())
		strcpy(why, SUDO_WIRE_TTY);
	switch (answer) {
	case ANSWER_OK: take(w); break;
	case ANSWER_AGAIN: wait_busy(w, why); break;
	case ANSWER_REFUSED:
	case ANSWER_GONE:
		say_error(w, why, answer == ANSWER_REFUSED);
		w->busy_since_ms = -1;
		w->next_ms = clock_mono_ms() + RETRY_MS;
		break;
	}
}

static void read_all(struct watch *w)
{
	struct reading reading;
	reading_init(&reading);
	switch (connection_read(w->connection, &reading)) {
	case ANSWER_OK:
		say_reading(w, &reading);
		w->busy_since_ms = -1;
		/* Reads again soon, and in time for the next heartbeat. */
		int64_t next = clock_mono_ms() + READ_EVERY_MS;
		int64_t heartbeat = w->frame_ms + COROSYNC_WIRE_HEARTBEAT_MS;
		w->next_ms = next < heartbeat ? next : heartbeat;
		return;
	case ANSWER_AGAIN: wait_busy(w, "corosync is busy and not responding"); break;
	default: drop(w); break;
	}
	reading_done(&reading);
}

/* Waits for corosync, for the time that is due, or for the end of the reader. */
static void wait_for_more(struct watch *w)
{
	struct pollfd fds[2 + CONNECTION_FDS] = {
		{ .fd = STDIN_FILENO, .events = POLLIN },
		{ .fd = STDOUT_FILENO }, /* only its end */
	};
	size_t count = 2;
	if (w->connection != NULL)
		count += connection_fds(w->connection, fds + 2);
	int64_t wait = w->next_ms - clock_mono_ms();
	if (poll(fds, count, wait < 0 ? 0 : (int)wait) <= 0)
		return;

	if (fds[0].revents != 0)
		frame_take_input();
	if ((fds[1].revents & (POLLERR | POLLHUP | POLLNVAL)) != 0)
		exit(EXIT_SUCCESS);
	for (size_t i = 2; i < count; i++) {
		if (fds[i].revents != 0) {
			take(w);
			return;
		}
	}
}

/* Prints one record. `user` is the argv of "--repeat". corosync's tools explain any failure. */
static enum channel_reply holter_corosync_answer(void *user, struct bytes *out)
{
	static struct connection *connection;
	char why[256];
	struct reading reading;
	if (connection == NULL && !corosync_access_is_possible())
		worker_as_root(2, user);
	enum answer answer =
		connection == NULL ? connection_open(&connection, why, sizeof(why)) : ANSWER_OK;
	if (answer == ANSWER_REFUSED)
		worker_as_root(2, user);
	reading_init(&reading);
	if (answer == ANSWER_OK)
		answer = connection_dispatch(connection);
	if (answer == ANSWER_OK)
		answer = connection_read(connection, &reading);
	if (answer == ANSWER_OK) {
		reading_write(&reading, false, out);
	} else {
		connection_close(connection);
		connection = NULL;
	}
	reading_done(&reading);
	return answer == ANSWER_OK ? CHANNEL_DONE : CHANNEL_DECLINED;
}

int holter_corosync_watch_main(int argc, char **argv)
{
	reader_begin("holter-quorum-watch", &argc, &argv);
	const bool repeats = argc == 2 && worker_is_wanted(argc, argv);
	if (argc > 1 && !repeats) {
		fprintf(stderr, "usage: %s\nholter starts this program to watch corosync.\n",
			argv[0]);
		return EXIT_FAILURE;
	}
	struct error err;
	if (!connection_load_libraries(&err)) {
		fprintf(stderr, "%s\n", err.text);
		return READER_EXIT_UNAVAILABLE;
	}
	signal(SIGPIPE, SIG_IGN);
	/* A blocked call of the libraries sees no end of standard input. */
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	if (repeats) {
		worker_run(holter_corosync_answer, argv, QUERY_LIMIT_S);
		return EXIT_SUCCESS;
	}

	struct watch w = { .busy_since_ms = -1, .frame_ms = clock_mono_ms() };
	w.next_ms = w.frame_ms;
	reading_init(&w.reading);
	for (;;) {
		if (clock_mono_ms() >= w.next_ms) {
			if (w.connection == NULL)
				open_connection(&w);
			else
				read_all(&w);
		}
		wait_for_more(&w);
	}
}
READER_DEFAULT_MAIN(holter_corosync_watch_main);
