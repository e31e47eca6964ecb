/// Parses and validates `cluster.conf`.
/// This package is not public API.
///
/// `ConfigurationFile` splits the lines, and `ClusterConfigReader` validates them against the
/// protocol. An error names the file and the line.
@NullMarked
package dev.ironwright.runtime.internal.config;

import org.jspecify.annotations.NullMarked;
