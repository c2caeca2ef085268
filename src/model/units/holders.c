/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/units/holders.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"

static const struct {
	const char *word;
	const char *units; /* without the instance and the suffix */
	const char *programs; /* the kernel keeps 15 characters */
} holders[HOLDER_COUNT] = {
	[HOLDER_NONE] = { "none", "", "" },
	[HOLDER_ENGINE] = {
		"engine",
		"docker|dockerd|containerd|podman|podman-restart|crio|cri-o|cri-docker|kubelet|k3s|"
		"k3s-agent|k0scontroller|k0sworker|rke2-server|rke2-agent|lxc|lxd|incus|libvirtd|"
		"virtqemud|systemd-nspawn",
		"dockerd|docker-proxy|containerd|containerd-shim|conmon|crio|kubelet|kube-proxy|"
		"rootlessport|rootlesskit|slirp4netns|pasta|pasta.avx2",
	},
	[HOLDER_SESSION] = {
		"session",
		"user|getty|serial-getty|console-getty|gdm|lightdm|sddm",
		"systemd|login",
	},
	[HOLDER_LAUNCHER] = {
		"launcher",
		"cron|crond|anacron|atd|ssh|sshd|rc-local|cloud-final|supervisor|supervisord|monit|"
		"runit|xinetd|inetd|openbsd-inetd|nomad|salt-minion|puppet",
		"tmux: server|screen|"
"cron|crond|atd|sshd|supervisord|monit|runsvdir|s6-svscan|svscan|circusd|xinetd|inetd",
	},
	[HOLDER_UNKNOWN] = { "unknown", "", "" },
};

enum holder holder_of_unit(const char *unit)
{
	char name[64];
	if (unit == NULL)
		return HOLDER_NONE;
	if (text_has_prefix_of("snap.docker.|snap.microk8s.|snap.k8s.|snap.lxd.", unit))
		return HOLDER_ENGINE;
	const char *end = strchr(unit, '@');
	if (end == NULL)
		end = strrchr(unit, '.');
	if (end == NULL || end == unit)
		return HOLDER_NONE;
	snprintf(name, sizeof(name), "%.*s", (int)(end - unit), unit);
	for (enum holder holder = HOLDER_ENGINE; holder < HOLDER_UNKNOWN; holder++) {
		if (text_is_choice(holders[holder].units, name))
			return holder;
	}
	return HOLDER_NONE;
}

enum holder holder_of_program(const char *program)
{
	if (program == NULL)
		return HOLDER_NONE;
	/* "PM2 v5.3.0: God" */
	if (text_has_prefix(program, "PM2 v"))
		return HOLDER_LAUNCHER;
	for (enum holder holder = HOLDER_ENGINE; holder < HOLDER_UNKNOWN; holder++) {
		if (text_is_choice(holders[holder].programs, program))
			return holder;
	}
	return HOLDER_NONE;
}

bool holder_is_inetd(const char *unit)
{
	return text_is_choice("xinetd.service|inetd.service|openbsd-inetd.service", unit);
}

const char *holder_word(enum holder holder)
{
	return holders[holder].word;
}

enum holder holder_parse(const char *word)
{
	for (enum holder holder = HOLDER_ENGINE; holder < HOLDER_COUNT; holder++) {
		if (strcmp(holders[holder].word, word) == 0)
			return holder;
	}
	return HOLDER_LAUNCHER;
}
