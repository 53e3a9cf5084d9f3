# A driver for ring.steps. Its positions have 8 bits, and 256 is no multiple of its 3 slots.
import json, sys
for line in sys.stdin:
    r = json.loads(line)
    action = r.get("action")
    if action is None: slots, head, tail = [0, 0, 0], 0, 0
    elif action == "Push": slots[tail % 3], tail = r["args"]["v"], (tail + 1) % 256
    elif action == "Pop": head = (head + 1) % 256
    items = [slots[(head + at) % 3] for at in range((tail - head) % 256)]
    print(json.dumps({"id": r["id"], "state": {"items": items}}), flush=True)
