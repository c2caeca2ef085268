/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes units that only host a server's process, such as docker or cron, and must not be
 * restarted. */

#include "model/units/shared_unit.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"

static const struct {
	const char *word;
	const char *units; /* without the instance and the suffix */
	const char *programs; /* the kernel keeps 15 characters */
} shared_units[SHARED_UNIT_COUNT] = {
	[SHARED_UNIT_NONE] = { "none", "", "" },
	[SHARED_UNIT_ENGINE] = {
		"engine",
		"docker|dockerd|containerd|podman|podman-restart|crio|cri-o|cri-docker|kubelet|k3s|"
		"k3s-agent|k0scontroller|k0sworker|rke2-server|rke2-agent|lxc|lxd|incus|libvirtd|"
		"virtqemud|systemd-nspawn",
		"dockerd|docker-proxy|containerd|containerd-shim|conmon|crio|kubelet|kube-proxy|"
		"rootlessport|rootlesskit|slirp4netns|pasta|pasta.avx2",
	},
	[SHARED_UNIT_SESSION] = {
		"session",
		"user|getty|serial-getty|console-getty|gdm|lightdm|sddm",
		"systemd|login",
	},
	[SHARED_UNIT_LAUNCHER] = {
		"launcher",
		"cron|crond|anacron|atd|ssh|sshd|rc-local|cloud-final|supervisor|supervisord|monit|"
		"runit|xinetd|inetd|openbsd-inetd|nomad|salt-minion|puppet",
		"tmux: server|screen|"
"cron|crond|atd|sshd|supervisord|monit|runsvdir|s6-svscan|svscan|circusd|xinetd|inetd",
	},
	[SHARED_UNIT_UNKNOWN] = { "unknown", "", "" },
};

enum shared_unit shared_unit_of_name(const char *unit)
{
	char name[64];
	if (unit == NULL)
		return SHARED_UNIT_NONE;
	if (text_has_prefix_of("snap.docker.|snap.microk8s.|snap.k8s.|snap.lxd.", unit))
		return SHARED_UNIT_ENGINE;
	const char *end = strchr(unit, '@');
	if (end == NULL)
		end = strrchr(unit, '.');
	if (end == NULL || end == unit)
		return SHARED_UNIT_NONE;
	snprintf(name, sizeof(name), "%.*s", (int)(end - unit), unit);
	for (enum shared_unit holder = SHARED_UNIT_ENGINE; holder < SHARED_UNIT_UNKNOWN; holder++) {
		if (text_is_choice(shared_units[holder].units, name))
			return holder;
	}
	return SHARED_UNIT_NONE;
}

enum shared_unit shared_unit_of_program(const char *program)
{
	if (program == NULL)
		return SHARED_UNIT_NONE;
	/* "PM2 v5.3.0: God" */
	if (text_has_prefix(program, "PM2 v"))
		return SHARED_UNIT_LAUNCHER;
	for (enum shared_unit holder = SHARED_UNIT_ENGINE; holder < SHARED_UNIT_UNKNOWN; holder++) {
		if (text_is_choice(shared_units[holder].programs, program))
			return holder;
	}
	return SHARED_UNIT_NONE;
}

bool shared_unit_is_inetd(const char *unit)
{
	return text_is_choice("xinetd.service|inetd.service|openbsd-inetd.service", unit);
}

const char *shared_unit_word(enum shared_unit holder)
{
	return shared_units[holder].word;
}

enum shared_unit shared_unit_parse(const char *word)
{
	for (enum shared_unit holder = SHARED_UNIT_ENGINE; holder < SHARED_UNIT_COUNT; holder++) {
		if (strcmp(shared_units[holder].word, word) == 0)
			return holder;
	}
	return SHARED_UNIT_LAUNCHER;
}
