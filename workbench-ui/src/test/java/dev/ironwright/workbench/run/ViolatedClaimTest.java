package dev.ironwright.workbench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ViolatedClaimTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    One value is chosen.                      | One value is chosen
                    One value\\n is chosen. It never changes. | One value is chosen
                    `log.size()` is below 1.5 times n         | log.size() is below 1.5 times n
                    A colour, e.g. RED, wins.                 | A colour, e.g. RED, wins
                    Logs agree\\n\\nMore text.                | Logs agree
                    Logs agree\\n@param a a host              | Logs agree
                    @param a a host                           | ''
                    """)
    void firstSentenceIsExtractedFromTheClaimsDocComment(
            String docComment, String expectedSentence) {
        assertEquals(
                expectedSentence, ViolatedClaim.firstSentence(docComment.replace("\\n", "\n")));
    }
}
