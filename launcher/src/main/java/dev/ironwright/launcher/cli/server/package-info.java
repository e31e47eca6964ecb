/// Commands that generate, run and operate servers, and check their step logs.
///
/// `GenerateCommand` checks a model before it writes the project. `RunCommand` checks no
/// claim, so its status reports only on the servers. `ClusterCommand` runs the same code as an
/// exported jar.
@NullMarked
package dev.ironwright.launcher.cli.server;

import org.jspecify.annotations.NullMarked;
