/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Preloaded into a child of the process HEAP_PARENT, this writes how many bytes it has allocated to
 * each reader of the FIFO HEAP_FIFO. Resident memory would also count the holes between them. */

#include <fcntl.h>
#include <malloc.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static size_t heap_in_use_bytes(void)
{
#if __GLIBC_PREREQ(2, 33)
	const struct mallinfo2 info = mallinfo2();
#else
	const struct mallinfo info = mallinfo();
#endif
	return (size_t)info.uordblks + (size_t)info.hblkhd;
}

static void *heap_in_use_answer(void *fifo)
{
	for (int fd; (fd = open(fifo, O_WRONLY | O_CLOEXEC)) != -1; close(fd))
		dprintf(fd, "%zu\n", heap_in_use_bytes());
	return NULL;
}

__attribute__((constructor)) static void heap_in_use_start(void)
{
	const char *parent = getenv("HEAP_PARENT");
	char *fifo = getenv("HEAP_FIFO");
	sigset_t all;
	sigset_t before;
	pthread_t thread;
	if (parent == NULL || fifo == NULL || strtol(parent, NULL, 10) != getppid())
		return;
	/* The program's signals must not reach this thread. */
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &before);
	if (pthread_create(&thread, NULL, heap_in_use_answer, fifo) != 0)
		abort();
	pthread_sigmask(SIG_SETMASK, &before, NULL);
}
