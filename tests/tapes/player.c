/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "tapes/player.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/io/gate.h"
#include "base/io/io.h"
#include "base/io/io_job.h"
#include "base/io/list.h"
#include "base/io/process_tag.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/same.h"
#include "engine/timing.h"
#include "tapes/question.h"

/* A request waits this long for the next taped one. It is more than HAProxy's interval, because
 * repeated counters would look like a pause in traffic. */
#define WAIT_MS 2500

/* Requests that begin this close together are answered in their taped order. */
#define JITTER_MS 100

/* A poll that is early waits once, and is then in step with the tape. A late one stays late. */
#define LATE_WEIGHT 2

__typeof__(io_start) __wrap_io_start;
__typeof__(io_gate_pass) __wrap_io_gate_pass;
__typeof__(io_host_connection) __wrap_io_host_connection;
__typeof__(io_host_is_up) __wrap_io_host_is_up;
__typeof__(io_reader_state) __wrap_io_reader_state;
__typeof__(io_reader_detail) __wrap_io_reader_detail;
__typeof__(process_tag_is_dead) __wrap_process_tag_is_dead;
__typeof__(timing_take) __real_timing_take, __wrap_timing_take;
__typeof__(timing_nudge_ms) __real_timing_nudge_ms, __wrap_timing_nudge_ms;
FILE *__real_fopen(const char *path, const char *mode);
FILE *__wrap_fopen(const char *path, const char *mode);

/* The taped calls with one question. */
struct player_track {
	struct vec calls; /* const struct tape_call * */
	size_t next; /* those before it were played or skipped */
};

/* The state of a job. */
struct player_answer {
	const struct tape_call *call;
	int64_t shift_ms; /* from the tape's times; never negative */
	size_t piece;
	struct timer timer;
};

static struct {
	const struct tape *tape;
	void (*notify)(const char *input, size_t len);
	FILE *trace;
	struct arena *arena;
	struct vec tracks; /* struct player_track */
	struct map questions; /* to indices of tracks */
	const struct tape_call *ending; /* whose callback is running, or NULL */
} player;

static struct player_track *player_get_track(const char *question)
{
	const size_t index = map_add_or_get(&player.questions, question, player.tracks.count);
	if (index == player.tracks.count)
		vec_add(&player.tracks, sizeof(struct player_track));
	return (struct player_track *)player.tracks.items + index;
}

/* Takes the unplayed call that began closest to now, unless that is further off than `wait_ms`. */
static const struct tape_call *player_take_current(struct player_track *track,
						   const struct request *request, int64_t wait_ms)
{
	const int64_t now_ms = clock_mono_ms();
	const struct tape_call *const *calls = track->calls.items;
	const struct tape_call *best = NULL;
	for (size_t i = track->next; i < track->calls.count; i++) {
		const struct tape_call *call = calls[i];
		if (call->began_ms > now_ms + wait_ms)
			break;
		if (call->ended_ms < now_ms - (call->is_done ? WAIT_MS : 0) ||
		    !question_is_covered(request, &call->request))
			continue;
		const int64_t early_ms = call->began_ms - now_ms;
		if (best != NULL && early_ms >= (now_ms - best->began_ms) * LATE_WEIGHT)
			break;
		best = call;
		track->next = i + 1;
		if (call->began_ms >= now_ms - JITTER_MS)
			break;
	}
	return best;
}

/* The last call that has begun, unless its host has been lost since it responded. */
static const struct tape_call *player_find_last(const struct player_track *track,
						const struct request *request)
{
	const char *host = request->host;
	const int64_t now_ms = clock_mono_ms();
	const struct tape_call *last = NULL;
	VEC_FOREACH (const struct tape_call *const, call, &track->calls) {
		if ((*call)->began_ms <= now_ms && ((*call)->is_done || (*call)->ended_ms > now_ms))
			last = *call;
	}
	if (last == NULL || !question_is_covered(request, &last->request))
		return NULL;
	const bool is_lost =
		host != NULL && tape_host_at(player.tape, host, now_ms)->connection == 0;
	return is_lost && last->outcome.transport == TRANSPORT_OK ? NULL : last;
}

/* A stream that is joined late begins with its newest document. */
static size_t player_find_first_frame(const struct tape_call *call)
{
	const struct tape_piece *pieces = call->pieces.items;
	if (call->ended_ms < clock_mono_ms())
		return call->pieces.count;
	size_t first = 0;
	for (size_t i = 0; i < call->pieces.count && pieces[i].ms < clock_mono_ms(); i++) {
		if (pieces[i].len > 0)
			first = i;
	}
	return first;
}

/* Returns how well the answer fits, for the trace. */
static const char *player_choose(struct player_answer *answer, struct player_track *track,
				 const struct request *request)
{
	answer->call = player_take_current(track, request, WAIT_MS);
	if (answer->call != NULL)
		return "current";
	answer->call = player_find_last(track, request);
	if (answer->call != NULL) {
		if (request->kind != REQUEST_STREAM && answer->call->ended_ms <= clock_mono_ms())
			answer->shift_ms = clock_mono_ms() - answer->call->began_ms;
		return "old";
	}
	answer->call = player_take_current(track, request,
					   request->kind == REQUEST_STREAM ? CLOCK_DAY_MS
									   : request->timeout_ms);
	return answer->call != NULL ? "delayed" : "unknown";
}

static void player_continue(void *user);

/* If this time of the tape has not come yet, the job continues then. */
static bool player_is_due(struct io_job *job, int64_t taped_ms)
{
	struct player_answer *answer = job->state;
	const int64_t left_ms = taped_ms + answer->shift_ms - clock_mono_ms();
	if (left_ms > 0)
		timer_start(job->io, &answer->timer, left_ms, player_continue, job);
	return left_ms <= 0;
}

static void player_continue(void *user)
{
	struct io_job *job = user;
	struct player_answer *answer = job->state;
	const struct tape_call *call = answer->call;
	const struct tape_piece *pieces = call->pieces.items;
	bool (*pass)(struct io_job *, const char *, size_t) =
		job->request->kind == REQUEST_STREAM ? io_job_frame : io_job_data;
	if (!player_is_due(job, call->began_ms))
		return;
	job->outcome.was_sent = call->outcome.was_sent;
	for (; answer->piece < call->pieces.count; answer->piece++) {
		const struct tape_piece *piece = &pieces[answer->piece];
		if (!player_is_due(job, piece->ms) || !pass(job, piece->data, piece->len))
			return;
	}
	if (!call->is_done || !player_is_due(job, call->ended_ms))
		return;
	const size_t bytes = job->outcome.bytes;
	job->outcome = call->outcome;
	job->outcome.bytes = bytes;
	player.ending = call;
	io_job_end(job);
	player.ending = NULL;
}

static void player_find_answer(struct player_answer *answer, const struct request *request)
{
	static const struct tape_call success = { .is_done = true };
	if (request->argv != NULL && same_text(request->argv[0], PLAYER_NOTIFY)) {
		player.notify(request->payload, request->payload_len);
		answer->call = &success;
		return;
	}
	const int64_t now_ms = clock_mono_ms();
	const char *question = question_of(request, player.arena);
	const char *fit = player_choose(answer, player_get_track(question), request);
	if (player.trace != NULL)
		fprintf(player.trace, "%5.1fs %-8s %+.3fs %s\n",
			(double)(now_ms - player.tape->began_ms) / 1000, fit,
			answer->call == NULL ? 0 : (double)(answer->call->began_ms - now_ms) / 1000,
			question);
}

static void player_start(struct io_job *job)
{
	struct player_answer *answer = job->state = xcalloc(1, sizeof(*answer));
	player_find_answer(answer, job->request);
	const struct tape_call *call = answer->call;
	if (call == NULL)
		return;
	if (job->request->kind == REQUEST_STREAM)
		answer->piece = player_find_first_frame(call);
	/* Waiting for the tape must not cause a timeout, and a taped one has more details. */
	if (job->request->timeout_ms >= call->request.timeout_ms &&
	    (call->is_done || call->ended_ms == INT64_MAX))
		timer_stop(&job->timer);
	timer_start(job->io, &answer->timer, 1, player_continue, job);
}

static void player_stop(struct io_job *job)
{
	struct player_answer *answer = job->state;
	timer_stop(&answer->timer);
	free(answer);
}

static bool player_check(UNUSED const struct request *request, UNUSED struct error *err)
{
	return true;
}

static const struct job_kind player_kind = { "tape", player_check, player_start, player_stop };

/* The gate is the real one, since the engine learns from it which host is which node. */
struct io_job *__wrap_io_start(struct io *io, const struct request *request,
			       const struct io_callbacks *callbacks, void *user, struct error *err)
{
	const bool is_gated =
		request->node != NULL || (request->gate != NULL && request->host != NULL);
	return io_job_begin(io, is_gated ? &gate_kind : &player_kind, request, callbacks, user,
			    err);
}

void __wrap_io_gate_pass(struct io_job *job, const char *host)
{
	job->passed = *job->request;
	job->passed.host = arena_strdup(player.arena, host);
	job->request = &job->passed;
	job->doing = NULL;
	job->kind = &player_kind;
	player_start(job);
}

unsigned __wrap_io_host_connection(UNUSED const struct io *io, const char *host)
{
	return tape_host_at(player.tape, host, clock_mono_ms())->connection;
}

bool __wrap_io_host_is_up(const struct io *io, const char *host)
{
	return __wrap_io_host_connection(io, host) != 0;
}

enum reader_state __wrap_io_reader_state(UNUSED const struct io *io, const char *host)
{
	return tape_host_at(player.tape, host, clock_mono_ms())->reader;
}

const char *__wrap_io_reader_detail(UNUSED const struct io *io, const char *host)
{
	return tape_host_at(player.tape, host, clock_mono_ms())->detail;
}

/* The pause after crm_mon is a multiple of its duration. If that included the wait for the tape,
 * each poll would multiply the drift. */
void __wrap_timing_take(struct timing *timing, bool quick, int64_t took_ms, int64_t now_ms)
{
	if (timing->has_quick && player.ending != NULL)
		took_ms = player.ending->ended_ms - player.ending->began_ms;
	__real_timing_take(timing, quick, took_ms, now_ms);
}

int64_t __wrap_timing_nudge_ms(const struct timing *timing, int64_t took_ms, int64_t now_ms)
{
	if (timing->has_quick && took_ms >= 0)
		took_ms = timing->owes_whole ? timing->quick_took_ms : timing->whole_took_ms;
	return __real_timing_nudge_ms(timing, took_ms, now_ms);
}

/* For the ARP table, which probes read. */
FILE *__wrap_fopen(const char *path, const char *mode)
{
	const struct tape_piece *file =
		player.tape == NULL ? NULL : tape_file_at(player.tape, path, clock_mono_ms());
	if (file == NULL)
		return __real_fopen(path, mode);
	return fmemopen(arena_copy(player.arena, file->data, file->len, 1), file->len, "r");
}

/* The tape decides, since none of its processes is still running. A cluster has one job at a time. */
bool __wrap_process_tag_is_dead(const char *tag)
{
	const struct tape_piece *exited = tape_file_at(player.tape, "exited", clock_mono_ms());
	return exited != NULL && tag != NULL && exited->len == strlen(tag) &&
	       memcmp(exited->data, tag, exited->len) == 0;
}

void player_begin(const struct tape *tape, void (*notify)(const char *input, size_t len),
		  FILE *trace)
{
	player.tape = tape;
	player.notify = notify;
	player.trace = trace;
	player.arena = arena_new();
	VEC_FOREACH (const struct tape_call, call, &tape->calls) {
		struct player_track *track =
			player_get_track(question_of(&call->request, player.arena));
		VEC_PUSH(&track->calls, const struct tape_call *, call);
		const char *second = question_of_evidence_queries(&call->request, player.arena);
		if (second == NULL)
			continue;
		track = player_get_track(second);
		VEC_PUSH(&track->calls, const struct tape_call *, call);
	}
}

void player_end(void)
{
	VEC_FOREACH (struct player_track, track, &player.tracks)
		vec_done(&track->calls);
	vec_done(&player.tracks);
	map_done(&player.questions);
	arena_free(player.arena);
	player.tape = NULL;
}
