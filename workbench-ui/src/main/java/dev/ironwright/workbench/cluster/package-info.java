/// The Implementation page, and its cluster, whose steps are checked against the model.
@NullMarked
package dev.ironwright.workbench.cluster;

import org.jspecify.annotations.NullMarked;
