/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A private ssh-agent, so that ssh asks for a passphrase once. ssh itself adds the key, and holter
 * sees neither. The agent ends with this process, however that ends. */

#pragma once

#include <stdbool.h>

#include "base/io/ssh_words.h"

/* Starts the agent for a login on the terminal, unless it runs or the user's own is to be used. */
void ssh_agent_provide(const struct ssh_settings *settings);

/* Call it during and after such a login, which may have added a key. It removes a security key again:
 * the agent could ask for neither its PIN nor a touch. */
void ssh_agent_note_login(void);

/* 0 without an agent. */
int ssh_agent_key_count(void);

/* The agent's socket for a host with these settings, or NULL. */
const char *ssh_agent_socket(const struct ssh_settings *settings);

/* "SSH_AUTH_SOCK=..." if a ProxyJump host needs the agent too, or NULL. */
const char *ssh_agent_variable(const struct ssh_settings *settings, struct arena *arena);
