package dev.ironwright.workbench.code;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportInsertionTest {

    /// A `~` stands for a line break.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /// Doc.~class A {}             | import m.M;~~/// Doc.~class A {}
                    package p;~~class A {}          | package p;~~import m.M;~~class A {}
                    import a.A; // why~import z.Z;  | import a.A; // why~import m.M;~import z.Z;
                    package p;~import z.*;          | package p;~import m.M;~import z.*;
                    import static z.Z.y;~class A {} | import static z.Z.y;~~import m.M;~class A {}
                    /*~import a.A;~*/~import z.Z;   | /*~import a.A;~*/~import m.M;~import z.Z;
                    import a.A; class A {}          | import a.A;~import m.M; class A {}
                    """)
    void importIsInsertedInOrderAndOutsideComments(String source, String expectedSource) {
        var text = new StringBuilder(source.replace('~', '\n'));
        var insertion = ImportInsertion.of(text.toString(), "m.M");
        text.insert(insertion.offset(), insertion.text());
        assertEquals(expectedSource, text.toString().replace('\n', '~'));
    }
}
