/// The Cluster page, which runs a model's generated servers and checks their steps against it.
@NullMarked
package dev.ironwright.workbench.cluster;

import org.jspecify.annotations.NullMarked;
