/// Programs that the start scripts run to rebuild and package Ironwright.
@NullMarked
package dev.ironwright.launcher.build;

import org.jspecify.annotations.NullMarked;
