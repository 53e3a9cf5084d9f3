import { expect, it, onTestFinished } from "vitest";
import { SpillFiles } from "../../src/node/index.js";
import { temporaryFolder } from "../support/files.js";

/* The totals were fields in 0.5.0, and accessors in 0.6.0. `npm run types` checks that code for either compiles. */

function afterWriting<Files extends SpillFiles>(disk: Files, bytes: number): Files {
  onTestFinished(() => disk.close());
  disk.create("some").write(0, new Uint8Array(bytes));
  return disk;
}

it("the totals of SpillFiles count on from an assigned value", () => {
  const disk = afterWriting(new SpillFiles(temporaryFolder()), 5);
  disk.written = 0;
  disk.resident = 40;
  disk.resident += 2;
  expect([disk.written, disk.resident]).toEqual([0, 42]);
  expect(afterWriting(disk, 3).written).toBe(3);
});

it("a subclass may declare them as fields", () => {
  class Used extends SpillFiles {
    override written = 100;
    override resident = 7;
  }
  const disk = afterWriting(new Used(temporaryFolder()), 5);
  disk.close();
  expect([disk.written, disk.resident, disk.isShared]).toEqual([105, 7, true]);
});

it("a subclass may declare them as accessors", () => {
  class InBits extends SpillFiles {
    override get written(): number {
      return 8 * super.written;
    }
  }
  expect(afterWriting(new InBits(temporaryFolder()), 5).written).toBe(40);
});
