/// Generates a project's files: hosts, messages, codec, server, tests, README and POM.
///
/// Start at `Projects`. `ClassCollector` gathers the hosts and the declarations that they
/// need, and `ProjectLayout` assigns their files. A class whose name ends in `File` writes one
/// file, and one that ends in `Text` writes a part of one. `ImportResolver` and
/// `JavaLineWrapper` finish each file.
///
/// Two rules protect stored data:
///
/// - `CodecFile` and `SchemaBuilder` derive from the same `Encoding` values, so the schema
///   describes exactly the bytes that the codec writes.
/// - Whatever the server class refers to is part of the code digest. Additions such as
///   `SchemaFile` and `NodeFile` are therefore classes that it does not name.
@NullMarked
package dev.ironwright.protocols.generator.parts;

import org.jspecify.annotations.NullMarked;
