// Connects queue.ts to the spec. queue.test.ts runs it.
import assert from "node:assert/strict";
import type { Driver } from "./job_queue_types.ts";
import { type Bug, Database, Queue, type Receipt } from "./queue.ts";

type System = { queue: Queue; database: Database; held: Map<number, Receipt> };

const receiptOf = (held: System["held"], worker: number): Receipt =>
  held.get(worker) ?? assert.fail(`worker ${worker} has no job`);

export const driver = (bug: Bug): Driver<System> => ({
  start: () => ({ queue: new Queue(2, 2, bug), database: new Database(), held: new Map() }),
  actions: {
    Submit: ({ queue }, { j }, { accepted }) => assert.equal(queue.submit(j), accepted),
    Tick: ({ queue }) => queue.tick(),
    Lease({ queue, held }, { w }, { j, attempt }) {
      const receipt = queue.lease();
      assert.deepEqual(receipt, { job: j, attempt });
      held.set(w, receipt);
    },
    Extend: ({ queue, held }, { w }, { accepted }) => assert.equal(queue.extend(receiptOf(held, w)), accepted),
    Apply: ({ database, held }, { w }) => database.applyOnce(receiptOf(held, w).job),
    Ack: ({ queue, held }, { w }, { accepted }) => assert.equal(queue.ack(receiptOf(held, w)), accepted),
    Nack: ({ queue, held }, { w }, { accepted }) => assert.equal(queue.nack(receiptOf(held, w)), accepted),
    Crash: ({ held }, { w }) => held.delete(w),
  },
  observe: ({ queue, database }) => ({
    visible: queue.peek(),
    finishedJobs: queue.list("finished"),
    deadJobs: queue.list("dead"),
    effects: [1, 2].map((job) => database.effects.get(job) ?? 0),
  }),
});
