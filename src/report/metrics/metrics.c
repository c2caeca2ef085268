/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The two report formats for metrics: that of Prometheus, and OpenMetrics. */

#include "report/metrics/metric_family.h"

#include "report/list.h"
#include "report/metrics/metric_family.h"
#include "report/report.h"

static bool metrics_write(const struct world *world, FILE *out, bool open, struct error *err)
{
	struct metrics m = { .out = out, .world = world, .open = open };
	metrics_own(&m);
	metrics_datastores(&m);
	metrics_pacemaker(&m);
	metrics_corosync(&m);
	metrics_tools(&m);
	metrics_haproxy_process(&m);
	metrics_haproxy(&m);
	metrics_haproxy_tables(&m);
	if (open)
		fputs("# EOF\n", out);
	bytes_done(&m.text);
	return report_flush(out, err);
}

static bool metrics_write_prometheus(const struct world *world, FILE *out, struct error *err)
{
	return metrics_write(world, out, false, err);
}

static bool metrics_write_openmetrics(const struct world *world, FILE *out, struct error *err)
{
	return metrics_write(world, out, true, err);
}

const struct report_format prometheus_report = {
	.name = "prometheus",
	.is_metrics = true,
	.write = metrics_write_prometheus,
};

const struct report_format openmetrics_report = {
	.name = "openmetrics",
	.is_metrics = true,
	.write = metrics_write_openmetrics,
};
