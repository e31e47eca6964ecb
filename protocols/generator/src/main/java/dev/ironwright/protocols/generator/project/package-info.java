/// Creates starter Maven projects with a protocol and its tests. See [NewProject].
///
/// A project must build on a machine without Ironwright, so `BundledLibraries` puts a Maven
/// repository into it. `ServiceProject` adds an unedited export of IronRSL, for an application
/// that replicates its own state machine.
@NullMarked
package dev.ironwright.protocols.generator.project;

import org.jspecify.annotations.NullMarked;
