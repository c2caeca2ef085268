/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Serves the pages of incidents, which `holter incident` writes in a process of its own. */

#include "cli/serve/pages.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/io.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"
#include "cli/serve/body.h"

/* Pages are written again after this time, since an incident may continue. */
#define KEEP_MS    10000
#define TIMEOUT_MS 60000
#define MAX_BYTES  ((size_t)4 * 1024 * 1024)

/* Time before the incident that is read, too: its causes are earlier. */
#define BEFORE_MS ((int64_t)24 * 3600 * 1000)

/* Number of pages that are kept. */
#define PAGES 8

#define HTML "text/html; charset=utf-8"

static const char waiting[] =
	"<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><meta "
	"http-equiv=\"refresh\" content=\"1\"><meta name=\"color-scheme\" content=\"light "
	"dark\"><title>Incident</title></head><body><p>Loading the recording.</p></body></html>\n";

struct incident_page {
	char *recording; /* NULL: unused */
	struct incident_link link;
	int64_t written_ms; /* monotonic */
	unsigned status;
	struct body *body;
};

struct incident_pages {
	struct io *io;
	struct incident_page pages[PAGES];
	size_t next; /* index of the next page to replace */
	struct body *waiting;
	/* The page that is being written. */
	struct io_job *job;
	char *recording;
	struct incident_link link;
	struct arena *arena; /* of the request's words, or NULL */
	struct request request;
	struct bytes answer;
};

struct incident_pages *incident_pages_new(struct io *io)
{
	struct incident_pages *pages = xcalloc(1, sizeof(*pages));
	pages->io = io;
	pages->waiting = body_new(HTML, BODY_STATIC_POLICY, waiting, strlen(waiting));
	return pages;
}

void incident_pages_free(struct incident_pages *pages)
{
	if (pages == NULL)
		return;
	io_cancel(pages->job);
	for (size_t i = 0; i < PAGES; i++) {
		free(pages->pages[i].recording);
		body_drop(pages->pages[i].body);
	}
	free(pages->recording);
	bytes_done(&pages->answer);
	body_drop(pages->waiting);
	arena_free(pages->arena);
	free(pages);
}

/* Adds a link back to the cluster's page, which has the same path. */
static struct body *incident_pages_make(const struct bytes *answer)
{
	static const char begin[] = "<body>\n";
	static const char back[] = "<nav><a href=\"?\">Current status</a></nav>\n";
	const char *at = memmem(answer->data, answer->len, begin, strlen(begin));
	const size_t head = at == NULL ? 0 : (size_t)(at - answer->data) + strlen(begin);
	struct bytes whole = { 0 };
	bytes_append(&whole, answer->data, head);
	bytes_append_string(&whole, at == NULL ? "" : back);
	bytes_append(&whole, answer->data + head, answer->len - head);
	struct body *body = body_new(HTML, BODY_STATIC_POLICY, whole.data, whole.len);
	bytes_done(&whole);
	return body;
}

static void incident_pages_on_done(void *user, const struct outcome *outcome)
{
	struct incident_pages *pages = user;
	struct incident_page *page = &pages->pages[pages->next];
	const bool is_there = request_succeeded(outcome) && pages->answer.len > 0;
	const char *reason = request_complaint(outcome);
	pages->next = (pages->next + 1) % PAGES;
	pages->job = NULL;
	free(page->recording);
	body_drop(page->body);
	*page = (struct incident_page){
		.recording = pages->recording,
		.link = pages->link,
		.written_ms = clock_mono_ms(),
		.status = is_there ? 200 : 404,
		.body = is_there ? incident_pages_make(&pages->answer)
				 : body_new("text/plain; charset=utf-8", "default-src 'none'",
					    reason, strlen(reason)),
	};
	pages->recording = NULL;
	bytes_reset(&pages->answer);
}

/* Starts to write a page, unless another one is being written. */
static void incident_pages_start(struct incident_pages *pages, const char *recording,
				 const char *const *options, struct incident_link link)
{
	static const struct io_callbacks callbacks = { .done = incident_pages_on_done };
	struct error err;
	if (pages->job != NULL)
		return;
	free(pages->recording);
	pages->recording = xstrdup(recording);
	pages->link = link;
	arena_free(pages->arena);
	pages->arena = arena_new();
	const char *since =
		arena_printf(pages->arena, "--since=%s", CLOCK_RFC3339(link.at_ms - BEFORE_MS));
	const char *const first[] = { program_self(), "incident", "--format=html",
				      since,          recording,  INCIDENT_LINK_TEXT(link) };
	const char *const *argv =
		program_join_arguments(first, ARRAY_SIZE(first), options, pages->arena);
	pages->request = request_in_background(argv, TIMEOUT_MS, MAX_BYTES);
	/* The page has the time zone of the one that links to it. Other children run in UTC. */
	const char *const env[] = {
		arena_printf(pages->arena, "TZ=%s", text_or(getenv("TZ"), ":/etc/localtime")), NULL
	};
	pages->request.env = arena_copy(pages->arena, env, 1, sizeof(env));
	pages->request.answer = &pages->answer;
	pages->job = io_start(pages->io, &pages->request, &callbacks, pages, &err);
}

struct body *incident_pages_find(struct incident_pages *pages, const char *recording,
				 const char *const *options, struct incident_link link,
				 unsigned *status)
{
	for (size_t i = 0; i < PAGES; i++) {
		const struct incident_page *page = &pages->pages[i];
		if (page->link.at_ms != link.at_ms || page->link.tag != link.tag ||
		    !same_text(page->recording, recording) ||
		    clock_mono_ms() - page->written_ms > KEEP_MS)
			continue;
		*status = page->status;
		return page->body;
	}
	incident_pages_start(pages, recording, options, link);
	return pages->waiting;
}
