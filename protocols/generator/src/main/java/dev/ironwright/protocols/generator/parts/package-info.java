/// Generates a project's files: hosts, messages, codec, server, tests, README and POM.
@NullMarked
package dev.ironwright.protocols.generator.parts;

import org.jspecify.annotations.NullMarked;
