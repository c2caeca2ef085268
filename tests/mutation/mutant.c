/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Switches one condition at run time. The switches are in a file, because tests start holter with an environment of their own. */

#include <fcntl.h>
#include <stdbool.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#ifndef MUTANT_SWITCHES
#define MUTANT_SWITCHES "switches"
#endif

/* Bits of the byte that each condition has in the file; tests/mutation/run has them, too. */
enum { WAS_FALSE = 1, WAS_TRUE = 2, FLIP_FALSE = 4, FLIP_TRUE = 8 };

static unsigned char *switches;

__attribute__((constructor)) static void mutant_open(void)
{
	struct stat file;
	int fd = open(MUTANT_SWITCHES, O_RDWR);
	if (fd < 0 || fstat(fd, &file) != 0)
		abort();
	switches = mmap(NULL, (size_t)file.st_size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	if (switches == MAP_FAILED)
		abort();
	close(fd);
}

bool mutant(int number, bool value);

bool mutant(int number, bool value)
{
	switches[number] |= value ? WAS_TRUE : WAS_FALSE;
	return switches[number] & (value ? FLIP_TRUE : FLIP_FALSE) ? !value : value;
}
