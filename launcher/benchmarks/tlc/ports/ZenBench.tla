---- MODULE ZenBench ----
EXTENDS ZenWithTerms
OnlyZero == {0}
OnlyOne == {1}
FewMessages == Cardinality(messages) <= 7
NodeSymmetry == Permutations(Nodes)
====
