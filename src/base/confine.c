/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sandboxes a program that only validates a file, such as `haproxy -c`. */

#include "base/confine.h"

#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/netlink.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <stddef.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/attr.h"

#define LOAD(offset)          BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offset)
#define RETURN(action)        BPF_STMT(BPF_RET | BPF_K, action)
#define IF_CALL(call, length) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, 0, length)

/* The offset of an argument's low 32 bits. */
#define ARGUMENT(index) \
	(offsetof(struct seccomp_data, args[index]) + (BYTE_ORDER == BIG_ENDIAN ? 4 : 0))

#define DENY(call) IF_CALL(call, 1), RETURN(SECCOMP_RET_ERRNO | EROFS)

#define DENY_WRITING(call, flags) \
	IF_CALL(call, 4), LOAD(ARGUMENT(flags)), \
		BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, O_WRONLY | O_RDWR | O_CREAT | O_TRUNC, 0, 1), \
		RETURN(SECCOMP_RET_ERRNO | EROFS), RETURN(SECCOMP_RET_ALLOW)

/* Decides a call by whether an argument has this value. */
#define IF_ARGUMENT(call, index, value, action, otherwise) \
	IF_CALL(call, 4), LOAD(ARGUMENT(index)), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, value, 0, 1), \
		RETURN(action), RETURN(otherwise)

/* The call does nothing, and returns 0. */
#define PRETEND SECCOMP_RET_ERRNO

/* A filter cannot read a path, so any existing file that is to be written becomes descriptor 0. */
#define REDIRECT_WRITING(call, flags) \
	IF_CALL(call, 5), LOAD(ARGUMENT(flags)), \
		BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, O_CREAT | O_TRUNC, 2, 0), \
		BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, O_WRONLY | O_RDWR, 0, 1), RETURN(PRETEND), \
		RETURN(SECCOMP_RET_ALLOW)

/* The calls from Linux 5.1 on, such as openat2 and io_uring, have the same numbers on all common
 * architectures. A filter cannot inspect them, and programs fall back to the older ones. */
#define FIRST_NEW_CALL 424

#ifdef __s390__
#define CLONE_FLAGS ARGUMENT(1)
#else
#define CLONE_FLAGS ARGUMENT(0)
#endif

static bool confine_apply(struct sock_filter *filter, unsigned short count)
{
	const struct sock_fprog program = { count, filter };
	return prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0 &&
	       prctl(PR_SET_SECCOMP, (long)SECCOMP_MODE_FILTER, &program) == 0;
}

bool confine_self(void)
{
	struct sock_filter filter[] = {
		LOAD(offsetof(struct seccomp_data, nr)),
		BPF_JUMP(BPF_JMP | BPF_JGT | BPF_K, 0xffff, 2, 0), /* ARM's private calls */
		BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, FIRST_NEW_CALL, 0, 1),
		RETURN(SECCOMP_RET_ERRNO | ENOSYS),
		DENY_WRITING(SYS_openat, 2),
		DENY(SYS_mkdirat),
		DENY(SYS_mknodat),
		DENY(SYS_linkat),
		DENY(SYS_symlinkat),
		DENY(SYS_unlinkat),
		DENY(SYS_renameat2),
		DENY(SYS_truncate),
		DENY(SYS_fchmod),
		DENY(SYS_fchmodat),
		DENY(SYS_fchown),
		DENY(SYS_fchownat),
		DENY(SYS_utimensat),
		DENY(SYS_mount),
		/* getifaddrs() binds a netlink socket. An IP address is longer. */
		IF_ARGUMENT(SYS_bind, 2, sizeof(struct sockaddr_nl), SECCOMP_RET_ALLOW,
			    SECCOMP_RET_ERRNO | EROFS),
		DENY(SYS_listen),
		DENY(SYS_kill),
#ifdef SYS_renameat
		DENY(SYS_renameat),
#endif
#ifdef SYS_open
		DENY_WRITING(SYS_open, 1),
		DENY(SYS_creat),
		DENY(SYS_mkdir),
		DENY(SYS_mknod),
		DENY(SYS_link),
		DENY(SYS_symlink),
		DENY(SYS_unlink),
		DENY(SYS_rmdir),
		DENY(SYS_rename),
		DENY(SYS_chmod),
		DENY(SYS_chown),
		DENY(SYS_lchown),
#endif
		RETURN(SECCOMP_RET_ALLOW),
	};
	return confine_apply(filter, ARRAY_SIZE(filter));
}

/* If two filters fail a call, the later one sets the error, so this one overrides confine_self(). */
bool confine_check(void)
{
	struct sock_filter filter[] = {
		LOAD(offsetof(struct seccomp_data, nr)),
		REDIRECT_WRITING(SYS_openat, 2),
#ifdef SYS_open
		REDIRECT_WRITING(SYS_open, 1),
#endif
		IF_ARGUMENT(SYS_close, 0, STDIN_FILENO, PRETEND, SECCOMP_RET_ALLOW),
		/* syslog and the journal take datagrams, whereas name services take streams. */
		IF_CALL(SYS_socket, 6),
		LOAD(ARGUMENT(0)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AF_UNIX, 0, 4),
		LOAD(ARGUMENT(1)),
		BPF_STMT(BPF_ALU | BPF_AND | BPF_K, ~(unsigned)(SOCK_CLOEXEC | SOCK_NONBLOCK)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SOCK_DGRAM, 0, 1),
		RETURN(SECCOMP_RET_ERRNO | EAFNOSUPPORT),
		RETURN(SECCOMP_RET_ALLOW),
	};
	const struct rlimit no_core = { 0, 0 };
	close(STDIN_FILENO);
	return open("/dev/null", O_RDWR) == STDIN_FILENO && setrlimit(RLIMIT_CORE, &no_core) == 0 &&
	       confine_self() && confine_apply(filter, ARRAY_SIZE(filter));
}

bool confine_isolate(void)
{
	struct sock_filter filter[] = {
		LOAD(offsetof(struct seccomp_data, nr)),
		/* HAProxy gives up unless it can connect a UDP socket to each name server. So an IP
		 * socket can be opened, and connect() reports success without doing anything. */
		IF_CALL(SYS_socket, 5),
		LOAD(ARGUMENT(0)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AF_INET, 2, 0),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AF_INET6, 1, 0),
		RETURN(SECCOMP_RET_ERRNO | EROFS),
		RETURN(SECCOMP_RET_ALLOW),
		IF_CALL(SYS_connect, 1),
		RETURN(PRETEND),
		/* With these, root could change IPVS, iptables or an interface through such a socket. */
		DENY(SYS_setsockopt),
		IF_CALL(SYS_ioctl, 1),
		RETURN(SECCOMP_RET_ERRNO | ENOTTY),
		DENY(SYS_sendto),
		DENY(SYS_sendmsg),
		DENY(SYS_sendmmsg),
		DENY(SYS_setns),
		DENY(SYS_unshare),
#ifdef SYS_socketcall
		DENY(SYS_socketcall),
#endif
#ifdef SYS_fork
		DENY(SYS_fork),
		DENY(SYS_vfork),
#endif
		IF_CALL(SYS_clone, 3),
		LOAD(CLONE_FLAGS),
		BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, CLONE_THREAD, 1, 0),
		RETURN(SECCOMP_RET_ERRNO | EROFS),
		RETURN(SECCOMP_RET_ALLOW),
	};
	return confine_check() && confine_apply(filter, ARRAY_SIZE(filter));
}
