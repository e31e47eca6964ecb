/// Evaluates the custom state visualizations that a model defines as
/// [dev.ironwright.protocols.Picture] records. See [StatePictures].
@NullMarked
package dev.ironwright.diagrams.picture;

import org.jspecify.annotations.NullMarked;
