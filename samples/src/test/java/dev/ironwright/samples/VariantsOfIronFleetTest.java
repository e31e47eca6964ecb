package dev.ironwright.samples;

import java.util.stream.Stream;

/// Tests that every seeded bug of IronRSL and IronKV yields its expected verdict.
class VariantsOfIronFleetTest extends SeededBugsTest {

    @Override
    Stream<String> variants() {
        return all().filter(SeededBugsTest::isIronFleetVariant);
    }
}
