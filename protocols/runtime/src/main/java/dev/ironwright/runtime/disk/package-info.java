/// Write-ahead logging, snapshots and crash recovery. Records and states are opaque bytes here.
@NullMarked
package dev.ironwright.runtime.disk;

import org.jspecify.annotations.NullMarked;
