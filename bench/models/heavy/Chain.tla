---- MODULE Chain ----
\* A chain of N states. `Mix` gives each state new data, so that no result of an earlier state can be reused.
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANT N
VARIABLES n, data, out
Mix(k, i) == (((((k * 131 + i * 977) % 30011) * ((k * 17 + i * 59 + 7) % 29989)) % 32003) \div 3)
====
