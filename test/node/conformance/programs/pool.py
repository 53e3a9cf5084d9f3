# A driver for pool.steps. Abort does not return its connection, and the pool has 40.
import json, sys
for line in sys.stdin:
    r = json.loads(line)
    action = r.get("action")
    if action is None: free, busy = list(range(40)), {}
    elif action == "Begin": busy[r["args"]["c"]] = free.pop()
    elif action == "Commit": free.append(busy.pop(r["args"]["c"]))
    elif action == "Abort": busy.pop(r["args"]["c"])
    print(json.dumps({"id": r["id"], "state": {"busy": list(busy)}}), flush=True)
