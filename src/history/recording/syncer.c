/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Flushes recording files to disk in a background thread. */

#include "history/recording/syncer.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/mem.h"

#define WAITING_MAX 8

struct syncer {
	pthread_t thread;
	bool runs;
	pthread_mutex_t lock;
	pthread_cond_t news;
	/* Used by both threads, under `lock`. */
	int waiting[WAITING_MAX]; /* files, the next one first */
	size_t count;
	bool ends;
	int failure;
};

/* Flushes and closes a file. Returns an errno, or 0. */
static int syncer_flush_file(int fd)
{
	int failure = fsync(fd) == -1 ? errno : 0;
	close(fd);
	return failure;
}

static void *syncer_run(void *user)
{
	struct syncer *syncer = user;
	pthread_mutex_lock(&syncer->lock);
	while (syncer->count > 0 || !syncer->ends) {
		if (syncer->count == 0) {
			pthread_cond_wait(&syncer->news, &syncer->lock);
			continue;
		}
		int fd = syncer->waiting[0];
		syncer->count--;
		memmove(syncer->waiting, syncer->waiting + 1, syncer->count * sizeof(int));
		pthread_mutex_unlock(&syncer->lock);
		int failure = syncer_flush_file(fd);
		pthread_mutex_lock(&syncer->lock);
		if (failure != 0)
			syncer->failure = failure;
	}
	pthread_mutex_unlock(&syncer->lock);
	return NULL;
}

struct syncer *syncer_new(void)
{
	struct syncer *syncer = xcalloc(1, sizeof(*syncer));
	sigset_t all;
	sigset_t before;
	pthread_mutex_init(&syncer->lock, NULL);
	pthread_cond_init(&syncer->news, NULL);
	/* The loop handles signals, not this thread. */
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);
	syncer->runs = pthread_create(&syncer->thread, NULL, syncer_run, syncer) == 0;
	pthread_sigmask(SIG_SETMASK, &before, NULL);
	return syncer;
}

void syncer_free(struct syncer *syncer)
{
	if (syncer == NULL)
		return;
	pthread_mutex_lock(&syncer->lock);
	syncer->ends = true;
	pthread_cond_signal(&syncer->news);
	pthread_mutex_unlock(&syncer->lock);
	if (syncer->runs)
		pthread_join(syncer->thread, NULL);
	pthread_cond_destroy(&syncer->news);
	pthread_mutex_destroy(&syncer->lock);
	free(syncer);
}

bool syncer_flush(struct syncer *syncer, int fd)
{
	int own = fcntl(fd, F_DUPFD_CLOEXEC, 0);
	bool taken = own != -1;
	pthread_mutex_lock(&syncer->lock);
	if (own == -1) {
		syncer->failure = errno;
	} else if (!syncer->runs) {
		syncer->failure = syncer_flush_file(own);
	} else if (syncer->count == WAITING_MAX) {
		close(own);
		taken = false;
	} else {
		syncer->waiting[syncer->count++] = own;
		pthread_cond_signal(&syncer->news);
	}
	pthread_mutex_unlock(&syncer->lock);
	return taken;
}

int syncer_failure(struct syncer *syncer)
{
	pthread_mutex_lock(&syncer->lock);
	int failure = syncer->failure;
	syncer->failure = 0;
	pthread_mutex_unlock(&syncer->lock);
	return failure;
}
