/// The workbench's access to models, checks, files, threads and settings. View models receive
/// these services through their constructors, so tests can substitute them.
@NullMarked
package dev.ironwright.workbench.services;

import org.jspecify.annotations.NullMarked;
