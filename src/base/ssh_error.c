/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Classifies OpenSSH's error messages, such as a denied login or a changed host key. */

#include "base/ssh_error.h"

#include <fnmatch.h>
#include <stdbool.h>
#include <string.h>

#include "base/attr.h"

enum ssh_error ssh_error_classify(const char *message)
{
	static const struct {
		const char *words;
		enum ssh_error error;
		bool only_direct; /* a proxy can cause it, whatever the state of the host */
	} known[] = {
		{ "Permission denied", SSH_ERROR_REFUSAL, false },
		{ "Host key verification failed", SSH_ERROR_REFUSAL, false },
		{ "Too many authentication", SSH_ERROR_REFUSAL, false },
		{ "Connection refused", SSH_ERROR_REFUSAL, false },
		{ "Unable to negotiate", SSH_ERROR_REFUSAL, false },
		{ "during banner exchange", SSH_ERROR_HANG, true },
		{ "banner exchange", SSH_ERROR_CLOSED, true },
		{ "kex_exchange", SSH_ERROR_CLOSED, true },
		{ "Connection reset", SSH_ERROR_CLOSED, true },
		{ "Connection closed", SSH_ERROR_CLOSED, true },
		{ "timed out", SSH_ERROR_SILENCE, false },
		{ "No route to host", SSH_ERROR_SILENCE, false },
		{ "Host is down", SSH_ERROR_SILENCE, false },
	};
	const bool is_direct = strstr(message, "UNKNOWN port") == NULL;
	for (size_t i = 0; i < ARRAY_SIZE(known); i++) {
		if ((is_direct || !known[i].only_direct) && strstr(message, known[i].words) != NULL)
			return known[i].error;
	}
	return SSH_ERROR_OTHER;
}

bool ssh_error_is_local(const char *message)
{
	/* Whole prefixes, because the remote shell's errors arrive on the same stream. */
	static const char *const prefixes[] = {
		"unix_listener: ",
		"muxserver_listen",
		"socket: Too many open files",
		"Bad owner or permissions on ",
		"No user exists for uid ",
	};
	for (size_t i = 0; i < ARRAY_SIZE(prefixes); i++) {
		const char *found = strstr(message, prefixes[i]);
		if (found != NULL && (found == message || found[-1] == '\n'))
			return true;
	}
	return false;
}

enum barrier ssh_error_find_barrier(const char *message)
{
	if (strstr(message, "Host key verification failed") != NULL)
		return BARRIER_HOST_KEY;
	if (strstr(message, "Password change required but no TTY") != NULL)
		return BARRIER_EXPIRED;
	if (strstr(message, "Permission denied (") != NULL ||
	    strstr(message, "Too many authentication") != NULL)
		return BARRIER_LOGIN;
	return BARRIER_NONE;
}

bool ssh_error_wants_input(const char *message)
{
	return fnmatch("*Permission denied (*password*", message, 0) == 0 ||
	       fnmatch("*Permission denied (*keyboard-interactive*", message, 0) == 0;
}

bool ssh_error_wants_security_key(const char *message)
{
	return fnmatch("*signing failed for *-SK* \"*\": *", message, 0) == 0;
}

bool ssh_error_is_from_proxy(const char *message)
{
	return strstr(message, "Connection closed by") != NULL;
}

bool ssh_error_has_passed_proxy(const char *message)
{
	return strstr(message, "open failed") != NULL ||
	       strstr(message, "stdio forwarding failed") != NULL;
}

bool ssh_error_is_booting(const char *message)
{
	return strstr(message, "System is booting up") != NULL;
}

bool ssh_error_has_changed_key(const char *message)
{
	return strstr(message, "REMOTE HOST IDENTIFICATION HAS CHANGED") != NULL;
}
