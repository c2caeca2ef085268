/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* holter's end of a session (base/session_wire.h), and the only place that knows whether a host's
 * reader is installed or sent. On each connection, the first job starts the loader, and jobs wait
 * for its verdict. Where no reader was sent, each job runs its own command. Where sudo took a
 * password for it, the reader also runs the commands that would need that password again. */

#include "base/io/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/channel_wire.h"
#include "base/clock.h"
#include "base/files/unpack.h"
#include "base/files/whole_file.h"
#include "base/hidden_args.h"
#include "base/io/host_access.h"
#include "base/io/io_job.h"
#include "base/io/loader.h"
#include "base/io/password.h"
#include "base/io/ssh_words.h"
#include "base/io/sudo_dialog.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/session_wire.h"
#include "base/sudo_command.h"
#include "base/text.h"

#define HEARTBEAT_MS 5000

/* Either side gives up after this long without a frame. */
#define SILENCE_S 60

/* After this many heartbeats without a frame, at least one is overdue. */
#define OVERDUE_BEATS 2

/* How long a verdict holds on one connection. sudo logs each attempt. */
#define VERDICT_MS 600000

/* A reader is given up if it exits this often, each time within VERDICT_MS of the last. */
#define EXITS_MAX 3

#define IMAGE_MAX ((size_t)64 << 20)

#define EXIT_SSH_FAILED 255

struct session_job {
	TAILQ_ENTRY(session_job) entry;
	struct session *session;
	struct io_job *job;
	int64_t id; /* 0: it waits for the loader */
	struct bytes partial; /* a stream's output after its last whole frame */
};

struct session {
	struct session *next;
	struct io *io;
	struct arena *arena;
	struct request request; /* the loader's; it has the host */
	struct io_job *stream; /* NULL: closed */
	enum loader_stage stage;
	const char *const *loaders[LOADER_HAS_PASSWORD + 1];
	struct sudo_dialog dialog;
	struct bytes image; /* until sudo has read the password */
	int64_t skipped_ms; /* clock_skipped_ms() at the last heartbeat */
	int64_t access_ms; /* the host's sudo.changed_ms when the loader began */
	struct timer heartbeat;
	int silent_beats;
	int64_t last_id;
	TAILQ_HEAD(session_jobs, session_job) jobs;

	/* The last verdict. */
	enum reader_state state;
	char detail[256];
	unsigned connection; /* on which it holds; 0: on none */
	int64_t judged_ms; /* monotonic */
	unsigned exits;
};

static const struct outcome no_reply = { .transport = TRANSPORT_FAILED };

static unsigned session_connection(const struct session *session)
{
	const char *host = session->request.host;
	return host == NULL ? 1 : ssh_connection(session->io, host);
}

static bool session_has_verdict(const struct session *session)
{
	return session->connection != 0 && session->connection == session_connection(session);
}

static const struct job_kind *session_plain_kind(const struct request *request)
{
	if (request->host != NULL)
		return &remote_kind;
	return request->kind == REQUEST_STREAM ? &stream_kind : &command_kind;
}

/* Jobs. */

/* For a job that is in no list. */
static void session_release(struct io_job *job)
{
	struct session_job *own = job->state;
	bytes_done(&own->partial);
	free(own);
	job->state = NULL;
}

static void session_forget(struct io_job *job)
{
	struct session_job *own = job->state;
	if (own == NULL)
		return;
	TAILQ_REMOVE(&own->session->jobs, own, entry);
	session_release(job);
}

/* Runs the job's own command instead, within the same deadline. */
static void session_bypass(struct io_job *job)
{
	const struct request *request = job->request;
	if (request_calls_sudo(request) && host_access_of(request->host)->sudo.is_closed) {
		io_job_refuse_soon(job, SUDO_NEEDS_PASSWORD);
		return;
	}
	job->kind = session_plain_kind(request);
	job->kind->start(job);
}

static void session_fail(struct io_job *job, const struct outcome *end)
{
	if (end->transport != TRANSPORT_OK)
		io_job_fail_like(job, end);
	else
		io_job_fail_soon(job, "the node reader on %s exited",
				 text_or(job->request->host, "this host"));
}

static void session_post(const struct session_job *own, enum session_code code, const char *data,
			 size_t len)
{
	struct bytes frame = { 0 };
	session_wire_write(&frame, own->id, code, data, len);
	stream_send(own->session->stream, frame.data, frame.len);
	bytes_done(&frame);
}

static void session_append_argv(struct bytes *out, const char *const *words)
{
	for (; words != NULL && *words != NULL; words++)
		bytes_append(out, *words, strlen(*words) + 1);
}

/* The node logs an action, since sudo no longer sees it. */
static void session_append_audit(struct bytes *out, const struct request *request)
{
	char masked[2048];
	struct bytes line = { 0 };
	const char *const *words = request->reader != NULL ? request->reader : request->argv;
	if (same_text(words[0], "sudo") && same_text(words[1], "-n"))
		words += 2;
	else if (request->as_root != NULL)
		words += 3; /* after holter's own script */
	for (; *words != NULL; words++)
		bytes_join(&line, " ", "%s", *words);
	bytes_printf(out, SESSION_AUDIT "=%s",
		     secret_mask_line(text_or(line.data, ""), line.len, masked, sizeof(masked)));
	bytes_append(out, "", 1);
	bytes_done(&line);
}

static void session_append_command(struct bytes *out, const struct request *request)
{
	struct arena *arena = arena_new();
	const char *const *argv = request->reader != NULL ? request->reader : request->as_root;
	if (argv == NULL)
		argv = sudo_command_as_root(request->argv, request->effect == EFFECT_ACT, arena);
	if (hidden_args_is_script(argv))
		session_append_argv(out, hidden_args_wrapper);
	session_append_argv(out, argv);
	arena_free(arena);
}

static void session_run(struct session_job *own)
{
	const struct request *request = own->job->request;
	struct bytes words = { 0 };
	own->id = ++own->session->last_id;
	own->job->doing = NULL;
	bytes_printf(&words, "%d", request->nice);
	bytes_append(&words, "", 1);
	session_append_argv(&words, request->env);
	if (request->effect == EFFECT_ACT)
		session_append_audit(&words, request);
	session_append_command(&words, request);
	session_post(own, SESSION_RUN, words.data, words.len);
	bytes_done(&words);
	if (request->kind == REQUEST_STREAM)
		return;
	if (request->payload != NULL)
		session_post(own, SESSION_INPUT, request->payload, request->payload_len);
	session_post(own, SESSION_INPUT_END, NULL, 0);
	own->job->outcome.was_sent = true;
}

static void session_take_errors(struct outcome *outcome, const char *data, size_t len)
{
	char *text = outcome->stderr_text;
	const size_t used = strlen(text);
	snprintf(text + used, OUTCOME_STDERR_SIZE - used, "%.*s", (int)len, data);
	if (used + len >= OUTCOME_STDERR_SIZE)
		text_trim_partial(text);
}

static void session_take_message(const struct session *session, const char *frame, size_t len)
{
	struct session_message message;
	if (!session_wire_read(frame, len, &message) || message.len == 0)
		return;
	struct session_job *own = TAILQ_FIRST(&session->jobs);
	while (own != NULL && own->id != message.id)
		own = TAILQ_NEXT(own, entry);
	if (own == NULL)
		return;
	struct io_job *job = own->job;
	switch (message.code) {
	case SESSION_OUTPUT:
		if (job->request->kind == REQUEST_STREAM)
			stream_split(job, &own->partial, message.data, message.len);
		else
			io_job_data(job, message.data, message.len);
		break;
	case SESSION_ERRORS: session_take_errors(&job->outcome, message.data, message.len); break;
	case SESSION_EXIT:
		job->outcome.exit_status = (unsigned char)message.data[0];
		session_forget(job);
		io_job_end(job);
		break;
	default: break;
	}
}

/* The stream. */

static void session_judge(struct session *session, enum reader_state state, const char *detail)
{
	session->state = state;
	text_clean(detail, session->detail, sizeof(session->detail));
	session->connection = session_connection(session);
	session->judged_ms = clock_mono_ms();
}

/* Jobs begin again, unless that would repeat something. They fail if the connection may be gone:
 * the next one could lead to another machine, or to none. */
static void session_close(struct session *session, const struct outcome *end, bool is_connected)
{
	struct session_jobs jobs = TAILQ_HEAD_INITIALIZER(jobs);
	struct session_job *own;
	session->stream = NULL;
	session->stage = LOADER_LOGIN;
	timer_stop(&session->heartbeat);
	bytes_done(&session->image);
	TAILQ_CONCAT(&jobs, &session->jobs, entry);
	while ((own = TAILQ_FIRST(&jobs)) != NULL) {
		struct io_job *job = own->job;
		const bool can_restart = own->id == 0 || (job->request->effect == EFFECT_READ &&
							  job->outcome.bytes == 0);
		TAILQ_REMOVE(&jobs, own, entry);
		session_release(job);
		if (can_restart && is_connected) {
			job->outcome.was_sent = false;
			job->kind = &sudo_kind;
			job->kind->start(job);
		} else {
			session_fail(job, end);
		}
	}
}

static void session_cancel(struct session *session)
{
	const struct outcome end = session->stream->outcome;
	io_job_cancel(session->stream);
	sudo_dialog_end(&session->dialog, &no_reply);
	session_close(session, &end, session_has_verdict(session));
}

static void session_give_up(struct session *session, enum reader_state state, const char *detail)
{
	session_judge(session, state, detail);
	session_cancel(session);
}

/* Whether the next job should start the loader again. */
static bool session_is_end_transient(struct session *session, const struct outcome *end)
{
	if (end->lacks_session)
		return false;
	if (end->is_own_fault || end->exit_status == EXIT_SSH_FAILED ||
	    session_connection(session) == 0)
		return true;
	if (session->stage != LOADER_DONE)
		return false;
	/* A host that has stalled needs its reader most. */
	if (end->transport == TRANSPORT_TIMEOUT)
		return true;
	if (clock_mono_ms() - session->judged_ms >= VERDICT_MS)
		session->exits = 0;
	return ++session->exits < EXITS_MAX;
}

static void session_open(struct session *session, struct host_access *access);

static void session_on_end(void *user, const struct outcome *end)
{
	struct session *session = user;
	char errors[sizeof(session->detail)];
	if (sudo_dialog_correct(&session->dialog, session->io, end)) {
		session->stage = LOADER_LOGIN;
		bytes_done(&session->image);
		session_open(session, host_access_of(session->request.host));
		return;
	}
	ssh_reason(end->stderr_text, errors, sizeof(errors));
	if (session->stage == LOADER_SUDO && session->dialog.password == NULL &&
	    sudo_command_needs_password(end->stderr_text))
		host_access_note_refusal(host_access_of(session->request.host), false);
	const bool has_lost_password = sudo_dialog_end(&session->dialog, end);
	/* The node may have stopped waiting while the user was at a prompt. */
	const bool was_neglected = clock_skipped_ms() - session->skipped_ms >= SILENCE_S * 1000 / 2;
	const bool begins_again = (has_lost_password || was_neglected) &&
				  end->transport == TRANSPORT_OK &&
				  session_connection(session) != 0;
	if (begins_again || session_is_end_transient(session, end))
		session->connection = 0;
	else if (end->lacks_session && session->state == READER_INSTALLED)
		session_judge(session, READER_INSTALLED, "");
	else
		session_judge(session, loader_verdict(session->stage, end),
			      end->transport == TRANSPORT_OK ? errors : end->reason);
	session_close(session, end, begins_again || session_has_verdict(session));
}

static void session_on_errors(void *user, const char *text)
{
	struct session *session = user;
	if (session->stage == LOADER_SUDO)
		sudo_dialog_read(&session->dialog, text);
}

static void session_flush_image(struct session *session)
{
	if (session->image.len > 0)
		stream_send(session->stream, session->image.data, session->image.len);
	bytes_done(&session->image);
}

static bool session_read_image(const char *path, struct bytes *image, struct error *err)
{
	if (!whole_file_read(path, IMAGE_MAX, image, err))
		return false;
	const struct unpack_kind *kind = unpack_detect(image->data, image->len);
	if (kind == NULL)
		return true;
	struct bytes packed = *image;
	*image = (struct bytes){ 0 };
	const bool is_whole = unpack_all(kind, &packed, IMAGE_MAX, image, err);
	bytes_done(&packed);
	return is_whole;
}

static void session_send_image(struct session *session, const char *machine)
{
	struct arena *arena = arena_new();
	const char *path = program_find_reader(machine, arena);
	struct error err;
	if (!session->io->sends_reader) {
		session_give_up(session, READER_DISABLED, "");
	} else if (path == NULL) {
		session_give_up(session, READER_NO_IMAGE, machine);
	} else if (!session_read_image(path, &session->image, &err)) {
		session_give_up(session, READER_FAILED, err.text);
	} else {
		const char *size = arena_printf(arena, "%zu\n", session->image.len);
		stream_send(session->stream, size, strlen(size));
		if (session->request.argv == session->loaders[LOADER_TRIES_SUDO])
			session_flush_image(session);
		session->stage = LOADER_SUDO;
	}
	arena_free(arena);
}

static void session_take_greeting(struct session *session, const char *greeting)
{
	struct session_job *own;
	if (strcmp(greeting, SESSION_GREETING) != 0) {
		session_give_up(session, READER_FAILED,
				"the reader is from another release of holter");
		return;
	}
	log_info("started the node reader on %s", text_or(session->request.host, "this host"));
	session->stage = LOADER_DONE;
	session->stream->needs_heartbeat = true;
	session_judge(session, READER_SENT, "");
	TAILQ_FOREACH (own, &session->jobs, entry)
		session_run(own);
}

static void session_take_root(struct session *session)
{
	session->stage = LOADER_ROOT;
	sudo_dialog_succeed(&session->dialog);
	session_flush_image(session);
}

static void session_take_loader_frame(struct session *session, const char *frame, size_t len)
{
	struct session_job *own;
	char text[64];
	snprintf(text, sizeof(text), "%.*s", (int)len, frame);
	session->stream->doing = "starting the node reader";
	TAILQ_FOREACH (own, &session->jobs, entry)
		own->job->doing = session->stream->doing;
	if (session->stage == LOADER_LOGIN)
		session_send_image(session, text);
	else if (session->stage == LOADER_SUDO)
		session_take_root(session);
	else
		session_take_greeting(session, text);
}

static bool session_on_frame(void *user, const char *frame, size_t len)
{
	struct session *session = user;
	session->silent_beats = 0;
	if (session->stage == LOADER_DONE)
		session_take_message(session, frame, len);
	else
		session_take_loader_frame(session, frame, len);
	return true;
}

static void session_time_out(void *user)
{
	const struct session *session = user;
	io_job_fail(session->stream, TRANSPORT_TIMEOUT, "no response from %s",
		    text_or(session->request.host, "the node reader"));
}

/* Counts beats instead of reading the clock, because holter itself may have been stopped. */
static void session_beat(void *user)
{
	struct session *session = user;
	if (++session->silent_beats * HEARTBEAT_MS >= SILENCE_S * 1000) {
		session_time_out(session);
		return;
	}
	if (session->stage == LOADER_DONE) {
		stream_send(session->stream, "0\n", 2);
		session->skipped_ms = clock_skipped_ms();
	}
	timer_start(session->io, &session->heartbeat, HEARTBEAT_MS, session_beat, session);
}

static void session_open(struct session *session, struct host_access *access)
{
	static const struct io_callbacks callbacks = { .frame = session_on_frame,
						       .done = session_on_end,
						       .errors = session_on_errors };
	enum loader_sudo sudo = access->sudo.was_refused ? LOADER_AVOIDS_SUDO : LOADER_TRIES_SUDO;
	if (password_is_usable(access->sudo.password))
		sudo = LOADER_HAS_PASSWORD;
	session->request.argv = session->loaders[sudo];
	session->access_ms = access->sudo.changed_ms;
	session->skipped_ms = clock_skipped_ms();
	session->silent_beats = 0;
	timer_start(session->io, &session->heartbeat, HEARTBEAT_MS, session_beat, session);
	session->stream = io_job_begin(session->io, session_plain_kind(&session->request),
				       &session->request, &callbacks, session, NULL);
	if (sudo == LOADER_HAS_PASSWORD)
		session->dialog = (struct sudo_dialog){ .access = access,
							.password = access->sudo.password,
							.stream = session->stream };
}

static void session_open_if_due(struct session *session, const struct request *request)
{
	struct host_access *access = host_access_of(request->host);
	/* The stream can outlast its connection by a moment. */
	if (session->stage == LOADER_DONE && !session_has_verdict(session))
		session_cancel(session);
	if (session->stream != NULL)
		return;
	if (session->access_ms != access->sudo.changed_ms)
		session->connection = 0;
	if (session_has_verdict(session) && clock_mono_ms() - session->judged_ms < VERDICT_MS)
		return;
	/* Only the gate knows that this connection leads to a host that may have the password. */
	if (request->gate != NULL || !password_is_usable(access->sudo.password))
		session_open(session, access);
}

/* The transport. */

static struct session *session_find(const struct io *io, const char *host)
{
	struct session *session = io->sessions;
	while (session != NULL && !same_or_none(session->request.host, host))
		session = session->next;
	return session;
}

static struct session *session_new(struct io *io, const char *host)
{
	struct arena *arena = arena_new();
	struct session *session = arena_alloc(arena, sizeof(*session));
	*session = (struct session){
		.next = io->sessions,
		.io = io,
		.arena = arena,
		.request = { .kind = REQUEST_STREAM,
			     .host = arena_strdup(arena, host),
			     .keeps_last_errors = true, /* sudo's prompt follows its lecture */
			     .max_bytes = 2 * SESSION_PIECE_MAX },
	};
	for (enum loader_sudo sudo = 0; sudo <= LOADER_HAS_PASSWORD; sudo++)
		session->loaders[sudo] =
			loader_argv(sudo, io->helper_directories, SILENCE_S, arena);
	TAILQ_INIT(&session->jobs);
	io->sessions = session;
	return session;
}

/* Whether the request has no equivalent on a host without any reader. */
static bool session_is_needed(const struct request *request)
{
	if (request->reader == NULL)
		return true;
	const char *program = request->reader[0];
	return text_has_prefix(program, "holter-") && strcmp(program, CHANNEL_HELPER) != 0;
}

/* Whether the request's own sudo would fail for lack of the password. `session` may be NULL. */
static bool session_replaces_sudo(const struct session *session, const struct request *request)
{
	if (request->as_root == NULL && !request_calls_sudo(request))
		return false;
	return (session != NULL && session->dialog.password != NULL) ||
	       password_is_usable(host_access_of(request->host)->sudo.password);
}

/* NULL: the request runs its own command. */
static struct session *session_for(struct io *io, const struct request *request)
{
	struct session *session = session_find(io, request->host);
	if (io->helper_directories == NULL ||
	    (request->reader == NULL && !session_replaces_sudo(session, request)))
		return NULL;
	if (session == NULL && request->host == NULL && !session_is_needed(request))
		return NULL;
	if (session == NULL)
		session = session_new(io, request->host);
	session_open_if_due(session, request);
	if (session->stream == NULL)
		return NULL;
	if (session->stage == LOADER_DONE)
		return session;
	/* A sudo that hangs must not hold up what may work without it. */
	const bool is_stuck = session->silent_beats >= OVERDUE_BEATS && !session_is_needed(request);
	return is_stuck || session_has_verdict(session) ? NULL : session;
}

static bool session_check(const struct request *request, struct error *err)
{
	return session_plain_kind(request)->check(request, err);
}

static void session_start(struct io_job *job)
{
	struct session *session = session_for(job->io, job->request);
	if (session == NULL) {
		session_bypass(job);
		return;
	}
	struct session_job *own = xcalloc(1, sizeof(*own));
	*own = (struct session_job){ .session = session, .job = job };
	TAILQ_INSERT_TAIL(&session->jobs, own, entry);
	job->state = own;
	job->doing = session->stream->doing;
	if (session->stage == LOADER_DONE)
		session_run(own);
}

static void session_stop(struct io_job *job)
{
	const struct session_job *own = job->state;
	if (own != NULL && own->id != 0 && !job->io->ending) {
		struct session *session = own->session;
		/* As over plain ssh, an action runs to its end. */
		if (job->request->effect == EFFECT_READ)
			session_post(own, SESSION_CANCEL, NULL, 0);
		/* A hung reader must not keep looking like a hung daemon. */
		if (job->outcome.transport == TRANSPORT_TIMEOUT &&
		    session->silent_beats >= OVERDUE_BEATS)
			timer_start(job->io, &session->heartbeat, 0, session_time_out, session);
	}
	session_forget(job);
}

bool session_send(struct io_job *job, const char *data, size_t len)
{
	if (job->kind != &session_kind)
		return stream_send(job, data, len);
	const struct session_job *own = job->state;
	if (own == NULL || own->id == 0)
		return false;
	session_post(own, SESSION_INPUT, data, len);
	return true;
}

bool session_awaits_first_attempt(const struct io *io, const struct host_access *access)
{
	const struct password *password = access->sudo.password;
	const struct session *own = session_find(io, access->host);
	if (!password_needs_first_attempt(password) ||
	    (own != NULL && own->dialog.password != NULL))
		return false;
	for (const struct session *each = io->sessions; each != NULL; each = each->next) {
		/* A dead host must not keep the others from a password that has worked. */
		if (each->dialog.password == password && each->dialog.stage != DIALOG_OVER &&
		    (password->state == PASSWORD_UNPROVEN || session_connection(each) != 0))
			return true;
	}
	return false;
}

enum reader_state session_state(const struct io *io, const char *host)
{
	const struct session *session = session_find(io, host);
	return session == NULL ? READER_UNKNOWN : session->state;
}

const char *session_detail(const struct io *io, const char *host)
{
	const struct session *session = session_find(io, host);
	return session == NULL ? "" : session->detail;
}

void session_free_all(struct io *io)
{
	while (io->sessions != NULL) {
		struct session *session = io->sessions;
		io->sessions = session->next;
		timer_stop(&session->heartbeat);
		session->dialog.kill_job = NULL; /* freed with all jobs */
		sudo_dialog_end(&session->dialog, &no_reply);
		bytes_done(&session->image);
		arena_free(session->arena);
	}
}

const struct job_kind session_kind = {
	.name = "session",
	.check = session_check,
	.start = session_start,
	.stop = session_stop,
};
