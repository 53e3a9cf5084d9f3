---- MODULE Snapshots ----
EXTENDS textbookSnapshotIsolation
IsWellFormed == WellFormedTransactionsInHistory(history)
DefinitionsAgree == CahillSerializable(history) = BernsteinSerializable(history)
====
