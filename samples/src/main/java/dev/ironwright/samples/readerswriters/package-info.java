/// Readers and writers who queue for one resource.
///
/// Requests are served in order: readers share the resource, and a writer has it alone. Start
/// with `Queue` and `Serve` in [ReadersWriters].
@NullMarked
package dev.ironwright.samples.readerswriters;

import org.jspecify.annotations.NullMarked;
