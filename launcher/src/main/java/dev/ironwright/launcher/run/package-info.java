/// Interactive monitoring and control of generated servers that run as local processes.
///
/// `LocalClusterMonitor` polls the servers and executes typed commands. It can start a
/// `LoadGenerator`, and shows its lines through a `StatusDisplay`.
@NullMarked
package dev.ironwright.launcher.run;

import org.jspecify.annotations.NullMarked;
