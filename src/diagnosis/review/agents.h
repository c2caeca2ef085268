/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The seconds that agents advise as the limits of their operations. Written by scripts/agents. */

#pragma once

#define REVIEW_AGENTS(X) \
	X("heartbeat:AoEtarget", " start=15 stop=15 monitor=15 ") \
	X("heartbeat:AudibleAlarm", " start=10 stop=10 monitor=10 ") \
	X("heartbeat:CTDB", " start=90 stop=100 monitor=20 ") \
	X("heartbeat:ClusterMon", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:Delay", " start=30 stop=30 monitor=30 ") \
	X("heartbeat:Dummy", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:EvmsSCC", " start=60 stop=60 monitor=10 ") \
	X("heartbeat:Evmsd", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:Filesystem", " start=60 stop=60 monitor=40 ") \
	X("heartbeat:ICP", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:IPaddr", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:IPaddr2", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:IPsrcaddr", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:IPv6addr", " start=15 stop=15 monitor=15 ") \
	X("heartbeat:LVM", " start=30 stop=30 monitor=30 ") \
	X("heartbeat:LVM-activate", " start=90 stop=90 monitor=90 ") \
	X("heartbeat:LinuxSCSI", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:MailTo", " start=10 stop=10 monitor=10 ") \
	X("heartbeat:ManageRAID", " start=75 stop=75 monitor=10 ") \
	X("heartbeat:ManageVE", " start=75 stop=75 monitor=10 ") \
	X("heartbeat:NodeUtilization", " start=90 stop=100 monitor=20 ") \
	X("heartbeat:Pure-FTPd", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:Raid1", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:Route", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:SAPDatabase", " start=1800 stop=1800 monitor=60 ") \
	X("heartbeat:SAPInstance", " start=180 stop=240 promote=320 demote=320 monitor=60 ") \
	X("heartbeat:SendArp", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:ServeRAID", " start=40 stop=40 monitor=20 ") \
	X("heartbeat:SphinxSearchDaemon", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:Squid", " start=60 stop=120 monitor=30 ") \
	X("heartbeat:Stateful", " start=20 stop=20 promote=20 demote=20 monitor=20 ") \
	X("heartbeat:SysInfo", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:VIPArip", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:VirtualDomain", " start=90 stop=90 monitor=30 ") \
	X("heartbeat:WAS", " start=300 stop=300 monitor=30 ") \
	X("heartbeat:WAS6", " start=300 stop=300 monitor=30 ") \
	X("heartbeat:WinPopup", " start=30 stop=30 monitor=10 ") \
	X("heartbeat:Xen", " start=60 stop=40 monitor=30 ") \
	X("heartbeat:Xinetd", " start=20 stop=20 monitor=10 ") \
	X("heartbeat:ZFS", " start=60 stop=60 monitor=30 ") \
	X("heartbeat:aliyun-vpc-move-ip", " start=180 stop=180 monitor=30 ") \
	X("heartbeat:anything", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:apache", " start=40 stop=60 monitor=20 ") \
	X("heartbeat:asterisk", " start=20 stop=20 monitor=30 ") \
	X("heartbeat:aws-vpc-move-ip", " start=180 stop=180 monitor=30 ") \
	X("heartbeat:aws-vpc-route53", " start=180 stop=180 monitor=180 ") \
	X("heartbeat:awseip", " start=30 stop=30 monitor=30 ") \
	X("heartbeat:awsvip", " start=30 stop=30 monitor=30 ") \
	X("heartbeat:azure-events", " start=10 stop=10 monitor=240 ") \
	X("heartbeat:azure-events-az", " start=10 stop=10 monitor=240 ") \
	X("heartbeat:azure-lb", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:clvm", " start=90 stop=90 monitor=90 ") \
	X("heartbeat:conntrackd", " start=30 stop=30 promote=30 demote=30 monitor=20 ") \
	X("heartbeat:corosync-qnetd", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:crypt", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:db2", " start=120 stop=120 promote=120 demote=120 monitor=60 ") \
	X("heartbeat:dhcpd", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:dnsupdate", " start=30 stop=30 monitor=30 ") \
	X("heartbeat:docker", " start=90 stop=90 monitor=30 ") \
	X("heartbeat:docker-compose", " start=240 stop=20 monitor=10 ") \
	X("heartbeat:dovecot", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:dummypy", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:eDir88", " start=600 stop=600 monitor=60 ") \
	X("heartbeat:ethmonitor", " start=60 stop=20 monitor=60 ") \
	X("heartbeat:exportfs", " start=40 stop=120 monitor=20 ") \
	X("heartbeat:fio", " start=60 stop=60 monitor=60 ") \
	X("heartbeat:galera", " start=120 stop=120 promote=300 demote=120 monitor=30 ") \
	X("heartbeat:garbd", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:gcp-ilb", " start=10 stop=30 monitor=30 ") \
	X("heartbeat:gcp-pd-move", " start=300 stop=15 monitor=15 ") \
	X("heartbeat:gcp-vpc-move-ip", " start=180 stop=180 monitor=30 ") \
	X("heartbeat:gcp-vpc-move-route", " start=180 stop=180 monitor=30 ") \
	X("heartbeat:gcp-vpc-move-vip", " start=300 stop=15 monitor=15 ") \
	X("heartbeat:iSCSILogicalUnit", " start=10 stop=10 monitor=10 ") \
	X("heartbeat:iSCSITarget", " start=10 stop=10 monitor=10 ") \
	X("heartbeat:ids", " start=120 stop=120 monitor=30 ") \
	X("heartbeat:iface-bridge", " start=30 stop=20 monitor=20 ") \
	X("heartbeat:iface-macvlan", " start=30 stop=20 monitor=20 ") \
	X("heartbeat:iface-vlan", " start=30 stop=20 monitor=20 ") \
	X("heartbeat:ipsec", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:iscsi", " start=120 stop=120 monitor=30 ") \
	X("heartbeat:jboss", " start=60 stop=120 monitor=30 ") \
	X("heartbeat:jira", " start=300 stop=300 monitor=30 ") \
	X("heartbeat:kamailio", " start=60 stop=30 monitor=30 ") \
	X("heartbeat:ldirectord", " start=15 stop=15 monitor=10 ") \
	X("heartbeat:lvmlockd", " start=90 stop=90 monitor=90 ") \
	X("heartbeat:lxc", " start=10 stop=30 monitor=20 ") \
	X("heartbeat:lxd-info", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:machine-info", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:mariadb", " start=120 stop=120 promote=120 demote=120 monitor=30 ") \
	X("heartbeat:mdraid", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:minio", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:mpathpersist", " start=30 stop=30 promote=30 demote=30 monitor=20 ") \
	X("heartbeat:mysql", " start=120 stop=120 promote=120 demote=120 monitor=30 ") \
	X("heartbeat:mysql-proxy", " start=30 stop=30 monitor=20 ") \
	X("heartbeat:nagios", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:named", " start=60 stop=60 monitor=30 ") \
	X("heartbeat:nfsnotify", " start=90 stop=90 monitor=90 ") \
	X("heartbeat:nfsserver", " start=40 stop=20 monitor=20 ") \
	X("heartbeat:nginx", " start=40 stop=60 monitor=60 ") \
	X("heartbeat:nvmet-namespace", " start=10 stop=10 monitor=10 ") \
	X("heartbeat:nvmet-port", " start=10 stop=10 monitor=10 ") \
	X("heartbeat:nvmet-subsystem", " start=10 stop=10 monitor=10 ") \
	X("heartbeat:ocivip", " start=30 stop=30 monitor=30 ") \
	X("heartbeat:openstack-cinder-volume", " start=180 stop=180 monitor=180 ") \
	X("heartbeat:openstack-floating-ip", " start=180 stop=180 monitor=180 ") \
	X("heartbeat:openstack-info", " start=180 stop=180 monitor=180 ") \
	X("heartbeat:openstack-virtual-ip", " start=180 stop=180 monitor=180 ") \
	X("heartbeat:oraasm", " start=60 stop=60 monitor=30 ") \
	X("heartbeat:oracle", " start=120 stop=120 monitor=30 ") \
	X("heartbeat:oralsnr", " start=120 stop=120 monitor=30 ") \
	X("heartbeat:ovsmonitor", " start=60 stop=20 monitor=60 ") \
	X("heartbeat:pgagent", " start=5 stop=5 monitor=20 ") \
	X("heartbeat:pgsql", " start=120 stop=120 promote=120 demote=120 monitor=30 ") \
	X("heartbeat:pingd", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:podman", " start=90 stop=90 monitor=30 ") \
	X("heartbeat:portblock", " start=20 stop=20 monitor=10 ") \
	X("heartbeat:postfix", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:pound", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:proftpd", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:rabbitmq-cluster", " start=100 stop=90 monitor=40 ") \
	X("heartbeat:rabbitmq-server-ha", " start=20 stop=20 promote=30 demote=30 monitor=30 ") \
	X("heartbeat:redis", " start=120 stop=120 promote=120 demote=120 monitor=60 ") \
	X("heartbeat:rkt", " start=90 stop=90 monitor=30 ") \
	X("heartbeat:rsyncd", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:rsyslog", " start=20 stop=60 monitor=20 ") \
	X("heartbeat:scsi2reservation", " start=300 stop=100 monitor=20 ") \
	X("heartbeat:sfex", " start=120 stop=20 monitor=10 ") \
	X("heartbeat:sg_persist", " start=30 stop=30 promote=30 demote=30 monitor=20 ") \
	X("heartbeat:slapd", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:smb-share", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:storage-mon", " start=10 stop=120 monitor=120 ") \
	X("heartbeat:sybaseASE", " start=300 stop=300 monitor=100 ") \
	X("heartbeat:symlink", " start=15 stop=15 monitor=15 ") \
	X("heartbeat:syslog-ng", " start=60 stop=120 monitor=60 ") \
	X("heartbeat:tomcat", " start=60 stop=120 monitor=30 ") \
	X("heartbeat:varnish", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:vdo-vol", " start=60 stop=20 monitor=20 ") \
	X("heartbeat:vmware", " start=600 stop=600 monitor=30 ") \
	X("heartbeat:vsftpd", " start=20 stop=20 monitor=20 ") \
	X("heartbeat:zabbixserver", " start=20 stop=20 monitor=20 ") \
	X("pacemaker:ClusterMon", " start=20 stop=20 monitor=20 ") \
	X("pacemaker:Dummy", " start=20 stop=20 monitor=20 ") \
	X("pacemaker:HealthCPU", " start=10 stop=10 monitor=10 ") \
	X("pacemaker:HealthIOWait", " start=10 stop=10 monitor=10 ") \
	X("pacemaker:HealthSMART", " start=10 stop=10 monitor=10 ") \
	X("pacemaker:Stateful", " start=20 stop=20 promote=10 demote=10 monitor=20 ") \
	X("pacemaker:SysInfo", " start=20 stop=20 monitor=20 ") \
	X("pacemaker:attribute", " start=20 stop=20 monitor=20 ") \
	X("pacemaker:controld", " start=90 stop=100 monitor=20 ") \
	X("pacemaker:ifspeed", " start=30 stop=30 monitor=30 ") \
	X("pacemaker:o2cb", " start=90 stop=100 monitor=20 ") \
	X("pacemaker:ping", " start=60 stop=20 monitor=60 ") \
	X("pacemaker:remote", " start=60 stop=60 monitor=30 ")
