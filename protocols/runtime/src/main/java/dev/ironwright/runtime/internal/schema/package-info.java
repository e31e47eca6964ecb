/// The schema of stored data and of clients' messages, and the conversion between its versions.
/// This package is not public API.
///
/// The generated encoding is positional, and a `Schema` gives its parts names. At an upgrade,
/// `StoredSchema` decides how the stored data is read, `SchemaChanges` compares the two
/// versions, and `Converter` rewrites the bytes of the snapshot by name. Stored values are
/// discarded only if the model declares their removal. Data without a schema has
/// `TypeLayouts`, and its types may only have grown at their ends.
///
/// Clients' messages are not converted. `MessageSignatures` identifies those that mean the
/// same in both versions.
@NullMarked
package dev.ironwright.runtime.internal.schema;

import org.jspecify.annotations.NullMarked;
