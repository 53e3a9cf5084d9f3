---- MODULE saga ----
\* test/core/language/procedures/pairs/saga.steps. `site` is the caller's label, and `pc` the label within the call.
EXTENDS Integers
CONSTANTS Orders, MaxTries, Tombstones
VARIABLES requests, replies, status, applied, undone, locked, timeouts, crashes, site, pc, res, tries
vars == <<requests, replies, status, applied, undone, locked, timeouts, crashes, site, pc, res, tries>>
Order == 1..Orders
Service == {"stock", "payment", "shipping"}
Op == {"do", "undo"}
Request == [order: Order, op: Op]
Reply == [from: Service, op: Op, result: {"ok", "refused"}]

Statuses == [begin |-> "running", finish |-> "completed", cancel |-> "cancelled"]
Rpc(service, op, ifOk, otherwise) == [service |-> service, op |-> op, ifOk |-> ifOk, otherwise |-> otherwise]
Rpcs == [reserve |-> Rpc("stock", "do", "charge", "release"),
         charge |-> Rpc("payment", "do", "ship", "refund"),
         ship |-> Rpc("shipping", "do", "finish", "recall"),
         recall |-> Rpc("shipping", "undo", "refund", "recall"),
         refund |-> Rpc("payment", "undo", "release", "refund"),
         release |-> Rpc("stock", "undo", "cancel", "release")]

Init == /\ requests = [s \in Service |-> [m \in Request |-> 0]]
        /\ replies = [o \in Order |-> [m \in Reply |-> 0]]
        /\ status = [o \in Order |-> "new"]
        /\ applied = [s \in Service |-> {}]
        /\ undone = [s \in Service |-> {}]
        /\ locked = [o \in Order |-> FALSE]
        /\ timeouts = 0
        /\ crashes = 0
        /\ site = [o \in Order |-> "begin"]
        /\ pc = [o \in Order |-> "call"]
        /\ res = [o \in Order |-> "ok"]
        /\ tries = [o \in Order |-> 0]

Within(o, label) == pc' = [pc EXCEPT ![o] = label] /\ UNCHANGED <<site, res>>
Leave(o, label) == /\ site' = [site EXCEPT ![o] = label]
                   /\ pc' = [pc EXCEPT ![o] = "call"]
                   /\ tries' = [tries EXCEPT ![o] = 0]
Return(o, result) == /\ res' = [res EXCEPT ![o] = result]
                     /\ Leave(o, IF result = "ok" THEN Rpcs[site[o]].ifOk ELSE Rpcs[site[o]].otherwise)

Call(o) == /\ pc[o] = "call" /\ site[o] # "done"
           /\ Within(o, IF site[o] \in {"begin", "finish", "cancel"} THEN "acquire" ELSE "attempt")
           /\ UNCHANGED <<requests, replies, status, locked, timeouts, crashes, tries>>
Acquire(o) == /\ pc[o] = "acquire" /\ ~locked[o]
              /\ locked' = [locked EXCEPT ![o] = TRUE]
              /\ Within(o, "write")
              /\ UNCHANGED <<requests, replies, status, timeouts, crashes, tries>>
Write(o) == /\ pc[o] = "write"
            /\ status' = [status EXCEPT ![o] = Statuses[site[o]]]
            /\ locked' = [locked EXCEPT ![o] = FALSE]
            /\ Leave(o, IF site[o] = "begin" THEN "reserve" ELSE "done")
            /\ UNCHANGED <<requests, replies, timeouts, crashes, res>>
Attempt(o) == /\ pc[o] = "attempt"
              /\ IF tries[o] < MaxTries
                 THEN LET rpc == Rpcs[site[o]]
                      IN /\ tries' = [tries EXCEPT ![o] = @ + 1]
                         /\ requests' = [requests EXCEPT ![rpc.service][[order |-> o, op |-> rpc.op]] = @ + 1]
                         /\ Within(o, "await")
                 ELSE Return(o, "timeout") /\ UNCHANGED requests
              /\ UNCHANGED <<replies, status, locked, timeouts, crashes>>
Receive(o) == /\ pc[o] = "await"
              /\ \E m \in Reply:
                   /\ replies[o][m] > 0
                   /\ replies' = [replies EXCEPT ![o][m] = @ - 1]
                   /\ IF m.from = Rpcs[site[o]].service /\ m.op = Rpcs[site[o]].op
                      THEN Return(o, m.result)
                      ELSE UNCHANGED <<site, pc, res, tries>>
              /\ UNCHANGED <<requests, status, locked, timeouts, crashes>>
Timeout(o) == /\ pc[o] = "await" /\ timeouts < 2
              /\ timeouts' = timeouts + 1
              /\ Within(o, "attempt")
              /\ UNCHANGED <<requests, replies, status, locked, crashes, tries>>
Crash(o) == /\ site[o] # "done" /\ crashes < 1
            /\ crashes' = crashes + 1
            /\ locked' = [locked EXCEPT ![o] = FALSE]
            /\ Leave(o, CASE status[o] = "new" -> "begin" [] status[o] = "running" -> "recall" [] OTHER -> "done")
            /\ UNCHANGED <<requests, replies, status, timeouts, res>>
Checkout(o) == /\ Call(o) \/ Acquire(o) \/ Write(o) \/ Attempt(o) \/ Receive(o) \/ Timeout(o) \/ Crash(o)
               /\ UNCHANGED <<applied, undone>>

Answer(s, m, result) == replies' = [replies EXCEPT ![m.order][[from |-> s, op |-> m.op, result |-> result]] = @ + 1]
Serve(s, m) == /\ requests[s][m] > 0
               /\ requests' = [requests EXCEPT ![s][m] = @ - 1]
               /\ \/ /\ m.op = "undo"
                     /\ applied' = [applied EXCEPT ![s] = @ \ {m.order}]
                     /\ undone' = [undone EXCEPT ![s] = @ \cup {m.order}]
                     /\ Answer(s, m, "ok")
                  \/ /\ m.op = "do" /\ ~(Tombstones /\ m.order \in undone[s])
                     /\ applied' = [applied EXCEPT ![s] = @ \cup {m.order}]
                     /\ Answer(s, m, "ok")
                     /\ UNCHANGED undone
                  \/ /\ m.op = "do"
                     /\ Answer(s, m, "refused")
                     /\ UNCHANGED <<applied, undone>>
               /\ UNCHANGED <<status, locked, timeouts, crashes, site, pc, res, tries>>

Next == (\E o \in Order: Checkout(o)) \/ (\E s \in Service, m \in Request: Serve(s, m))
Spec == Init /\ [][Next]_vars
NoChargeIfCancelled == \A o \in Order: status[o] = "cancelled" => o \notin applied["payment"]
====
