/// Programs that the start scripts run to rebuild and package Ironwright.
///
/// `Build` and `Packages` run as source files before anything is compiled, so they may use
/// only the JDK and this package.
@NullMarked
package dev.ironwright.launcher.build;

import org.jspecify.annotations.NullMarked;
