import { expect, it, vi } from "vitest";
import { reportFailure } from "../../src/cli/report-failure.js";
import { DiskError } from "../../src/index.js";

it("what a disk does not give back is no bug: it is reported in two lines, with the status of what is incomplete", () => {
  const written: string[] = [];
  const stderr = vi.spyOn(process.stderr, "write").mockImplementation((text) => written.push(String(text)) > 0);
  const status = reportFailure(new DiskError("EIO"));
  stderr.mockRestore();
  expect(status).toBe(3);
  expect(written.join("")).toBe(
    "error: the data that the search wrote to disk cannot be read (EIO), so the result is lost\n" +
      "  To write to another folder, use --spill. To write less, use more --memory.\n",
  );
});
