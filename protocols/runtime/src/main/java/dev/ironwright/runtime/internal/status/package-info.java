/// Server logs, Prometheus metrics and resource usage.
/// This package is not public API.
///
/// `Health` decides whether the cluster serves, from probes between the servers. Probes bypass
/// the host and its journal, so they change no replay. `ExchangeExecutor` keeps a stalled HTTP
/// request from blocking others.
@NullMarked
package dev.ironwright.runtime.internal.status;

import org.jspecify.annotations.NullMarked;
