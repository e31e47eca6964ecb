/// Creates starter Maven projects with a protocol and its tests. See [NewProject].
@NullMarked
package dev.ironwright.protocols.generator.project;

import org.jspecify.annotations.NullMarked;
