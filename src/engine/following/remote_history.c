/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Downloads a followed host's recording into a temporary directory. */

#include "engine/following/remote_history.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/files/private_folder.h"
#include "base/io/main_loop.h"
#include "base/mem.h"
#include "base/vec.h"
#include "config/follow.h"
#include "engine/following/link.h"
#include "history/archives/list.h"
#include "history/archives/saved_history.h"
#include "history/recording/segment_files.h"

/* A recording and its files, which are removed with it. */
struct fetched {
	void *recording; /* of saved_store_recording */
	struct folder *dir;
};

static bool remote_history_read(void *user, size_t number, struct bytes *out, struct error *err)
{
	const struct fetched *fetched = user;
	return saved_store_recording.read(fetched->recording, number, out, err);
}

static bool remote_history_read_later(void *user, size_t number, int64_t at_ms, struct bytes *out,
				      struct error *err)
{
	const struct fetched *fetched = user;
	return saved_store_recording.read_later(fetched->recording, number, at_ms, out, err);
}

static const struct bytes *remote_history_peek(void *user, size_t number, struct bytes *room,
					       struct error *err)
{
	const struct fetched *fetched = user;
	return saved_store_recording.peek(fetched->recording, number, room, err);
}

static bool remote_history_read_changes(void *user, size_t before, size_t number, struct bytes *out)
{
	const struct fetched *fetched = user;
	return saved_store_recording.read_changes(fetched->recording, before, number, out);
}

static void remote_history_read_numbers(void *user, int64_t from_ms, int64_t to_ms,
					const struct numbers_taker *taker)
{
	const struct fetched *fetched = user;
	saved_store_recording.read_numbers(fetched->recording, from_ms, to_ms, taker);
}

static void remote_history_list_checksums(void *user, saved_checksum_fn *take, void *taker)
{
	const struct fetched *fetched = user;
	saved_store_recording.list_checksums(fetched->recording, take, taker);
}

static uint64_t remote_history_count_failed_reads(void *user)
{
	const struct fetched *fetched = user;
	return saved_store_recording.count_failed_reads(fetched->recording);
}

static void remote_history_free(void *user)
{
	struct fetched *fetched = user;
	saved_store_recording.free(fetched->recording);
	folder_free(fetched->dir);
	free(fetched);
}

static const struct saved_store store = {
	.read = remote_history_read,
	.read_later = remote_history_read_later,
	.peek = remote_history_peek,
	.read_changes = remote_history_read_changes,
	.read_numbers = remote_history_read_numbers,
	.list_checksums = remote_history_list_checksums,
	.count_failed_reads = remote_history_count_failed_reads,
	.free = remote_history_free,
	.watched = true,
};

/* Takes ownership of the directory. */
static struct saved_history *remote_history_open_dir(struct folder *dir, struct error *err)
{
	struct saved_list list = { .arena = arena_new() };
	void *recording = saved_store_recording.open(folder_path(dir), &list, err);
	if (recording != NULL && list.documents.count > 0) {
		struct fetched *fetched = xcalloc(1, sizeof(*fetched));
		*fetched = (struct fetched){ recording, dir };
		list.dir = NULL;
		return saved_history_make(&store, fetched, &list);
	}
	if (recording != NULL) {
		error_set(err, "nothing was recorded in this period");
		saved_store_recording.free(recording);
	}
	vec_done(&list.documents);
	vec_done(&list.notes);
	vec_done(&list.silences);
	arena_free(list.arena);
	folder_free(dir);
	return NULL;
}

struct fetching {
	struct main_loop loop;
	const struct follow *follow;
	struct segment_receiver *taker;
	struct bytes words; /* the beginning of the answer, which may be an error */
	struct error error; /* "": none */
};

static bool remote_history_on_data(void *user, const char *data, size_t len)
{
	struct fetching *fetching = user;
	if (fetching->words.len < FOLLOW_WORDS_MAX)
		bytes_append(&fetching->words, data, MIN(len, FOLLOW_WORDS_MAX));
	if (fetching->error.text[0] == '\0')
		segment_receiver_feed(fetching->taker, data, len, &fetching->error);
	return true;
}

static void remote_history_on_done(void *user, const struct outcome *outcome)
{
	struct fetching *fetching = user;
	const struct bytes *words = &fetching->words;
	if (outcome->transport != TRANSPORT_OK)
		error_set(&fetching->error, "%s", outcome->reason);
	else if (outcome->http_status != 200)
		link_set_error(fetching->follow, outcome->http_status, words->data, words->len,
			       &fetching->error);
	main_loop_stop(&fetching->loop);
}

static void remote_history_fetch(struct fetching *fetching, int64_t since_ms)
{
	static const struct io_callbacks callbacks = { .data = remote_history_on_data,
						       .done = remote_history_on_done };
	struct bytes target = { 0 };
	bytes_printf(&target, "%s?since=%" PRId64, fetching->follow->target, since_ms);
	const struct request request = link_request(fetching->follow, target.data);
	main_loop_init(&fetching->loop, true);
	if (io_start(fetching->loop.io, &request, &callbacks, fetching, &fetching->error) != NULL)
		main_loop_run(&fetching->loop);
	main_loop_done(&fetching->loop);
	bytes_done(&target);
}

struct saved_history *remote_history_read_followed(const struct follow *follow, int64_t since_ms,
						   struct error *err)
{
	struct folder *dir = folder_new(err);
	struct fetching fetching = { .follow = follow };
	if (dir == NULL)
		return NULL;
	fetching.taker = segment_receiver_new(folder_path(dir));
	remote_history_fetch(&fetching, MAX(since_ms, 0));
	bool whole = segment_receiver_end(fetching.taker);
	bytes_done(&fetching.words);
	if (fetching.error.text[0] == '\0' && !whole)
		error_set(&fetching.error, "the connection was closed");
	if (fetching.error.text[0] == '\0')
		return remote_history_open_dir(dir, err);
	folder_free(dir);
	return error_null(err, "%s: %s", follow->host, fetching.error.text);
}
