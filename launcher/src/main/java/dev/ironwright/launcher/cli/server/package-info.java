/// Commands that generate, run and operate servers, and check their step logs.
@NullMarked
package dev.ironwright.launcher.cli.server;

import org.jspecify.annotations.NullMarked;
