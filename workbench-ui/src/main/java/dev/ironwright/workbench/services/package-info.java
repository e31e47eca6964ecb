/// The workbench's access to models, checks, files, threads and settings. View models receive
/// these services through their constructors, so tests can substitute them.
///
/// `BackendServices` may block, so view models call it through a `BackgroundJob`. A job
/// delivers its results on the JavaFX thread, and only those of its latest run, so a slow
/// answer cannot overwrite a newer one.
@NullMarked
package dev.ironwright.workbench.services;

import org.jspecify.annotations.NullMarked;
