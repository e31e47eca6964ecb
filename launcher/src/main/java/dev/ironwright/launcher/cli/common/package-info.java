/// Option parsing, exit codes and error handling that all commands share.
@NullMarked
package dev.ironwright.launcher.cli.common;

import org.jspecify.annotations.NullMarked;
