---- MODULE UniformVoting ----
EXTENDS main, TLC
====
