# everystep conform examples/lock.steps --program -- python3 examples/drivers/lock.py
# With the argument `bug`, the lock serves its last client first.
import json, sys

class Lock:
    def __init__(self):
        self.holder, self.queue = None, []

    def acquire(self, client):
        if self.holder is None:
            self.holder = client
        else:
            self.queue.append(client)

    def release(self):
        first = -1 if "bug" in sys.argv else 0
        self.holder = self.queue.pop(first) if self.queue else None

for line in sys.stdin:
    request = json.loads(line)
    answer = {"id": request["id"]}
    if "start" in request:
        lock = Lock()
    elif request["action"] == "Acquire":
        lock.acquire(request["args"]["c"])
    elif request["action"] == "Release":
        lock.release()
    else:
        answer["error"] = "unknown step"
    answer["state"] = {"holder": lock.holder, "queue": lock.queue}
    print(json.dumps(answer), flush=True)
