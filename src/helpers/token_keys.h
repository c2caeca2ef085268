/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads digests of the Fernet keys with which Keystone encrypts its tokens. Only root and Keystone can. */
#pragma once

#include "model/network/facts.h"

struct arena;

/* The files of a key repository are named by numbers, and the highest is the primary key. The count is 0 if any is unreadable. */
struct network_keys token_keys_read(const char *directory, struct arena *arena);

/* The same for the repository of this host, as packages, TripleO and Kolla-Ansible place it. */
struct network_keys token_keys_find(struct arena *arena);
