/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/stores/sha1.h"

#include <endian.h>
#include <string.h>

#define BLOCK_SIZE 64
#define ROUNDS     80

static uint32_t sha1_rotate(uint32_t word, int bits)
{
	return word << bits | word >> (32 - bits);
}

static uint32_t sha1_mix(int round, uint32_t b, uint32_t c, uint32_t d)
{
	switch (round / 20) {
	case 0: return ((b & c) | (~b & d)) + 0x5a827999;
	case 1: return (b ^ c ^ d) + 0x6ed9eba1;
	case 2: return ((b & c) | (b & d) | (c & d)) + 0x8f1bbcdc;
	default: return (b ^ c ^ d) + 0xca62c1d6;
	}
}

static void sha1_add_block(uint32_t state[static 5], const uint8_t *block)
{
	uint32_t w[ROUNDS];
	memcpy(w, block, BLOCK_SIZE);
	for (int i = 0; i < 16; i++)
		w[i] = be32toh(w[i]);
	for (int i = 16; i < ROUNDS; i++)
		w[i] = sha1_rotate(w[i - 3] ^ w[i - 8] ^ w[i - 14] ^ w[i - 16], 1);
	uint32_t v[5];
	memcpy(v, state, sizeof(v));
	for (int i = 0; i < ROUNDS; i++) {
		const uint32_t next =
			sha1_rotate(v[0], 5) + sha1_mix(i, v[1], v[2], v[3]) + v[4] + w[i];
		v[4] = v[3];
		v[3] = v[2];
		v[2] = sha1_rotate(v[1], 30);
		v[1] = v[0];
		v[0] = next;
	}
	for (int i = 0; i < 5; i++)
		state[i] += v[i];
}

void sha1_digest(const void *data, size_t len, uint8_t out[static SHA1_SIZE])
{
	uint32_t state[] = { 0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0 };
	const uint64_t bits = htobe64((uint64_t)len * 8);
	const uint8_t *rest = data;
	for (; len >= BLOCK_SIZE; rest += BLOCK_SIZE, len -= BLOCK_SIZE)
		sha1_add_block(state, rest);
	uint8_t last[BLOCK_SIZE] = { 0 };
	memcpy(last, rest, len);
	last[len] = 0x80;
	if (len >= BLOCK_SIZE - sizeof(bits)) {
		sha1_add_block(state, last);
		memset(last, 0, sizeof(last));
	}
	memcpy(last + BLOCK_SIZE - sizeof(bits), &bits, sizeof(bits));
	sha1_add_block(state, last);
	for (int i = 0; i < 5; i++)
		state[i] = htobe32(state[i]);
	memcpy(out, state, SHA1_SIZE);
}
