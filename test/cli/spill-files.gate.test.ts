import fs, { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { DiskError } from "../../src/index.js";
import { isInMemory, SpillFiles, spillFolder } from "../../src/node/spill-files.js";
import { temporaryFolder } from "../support/files.js";

describe("files for what memory does not hold", () => {
  it("give back what was written, past 4 GiB too", () => {
    const disk = new SpillFiles(temporaryFolder());
    const file = disk.create("far");
    file.write(0, Uint8Array.of(1, 2, 3));
    file.write(5 * 2 ** 30, Uint8Array.of(4, 5, 6, 7));
    const into = new Uint8Array(2);
    file.read(5 * 2 ** 30 + 1, into);
    expect([...into]).toEqual([5, 6]);
    file.read(1, into);
    expect([...into]).toEqual([2, 3]);
    file.read(2 ** 30, into);
    expect([...into]).toEqual([0, 0]);
    expect(disk.written).toBe(7);
    disk.close();
  });

  it("are in no folder's list, so that nothing is left whatever happens", () => {
    const folder = temporaryFolder();
    const disk = new SpillFiles(folder);
    const [one, two] = [disk.create("same"), disk.create("same")];
    one.write(0, Uint8Array.of(1));
    two.write(0, Uint8Array.of(2));
    expect(readdirSync(folder)).toEqual([]);
    const into = new Uint8Array(1);
    one.read(0, into);
    expect([...into]).toEqual([1]);
    one.remove();
    two.read(0, into);
    expect([...into]).toEqual([2]);
    disk.close();
  });

  it("work if an open file keeps its name, as on Windows and NFS", () => {
    const folder = temporaryFolder();
    const unlink = vi.spyOn(fs, "unlinkSync").mockImplementation(() => {});
    const restore = (): void => {
      unlink.mockRestore();
      syncBuiltinESMExports();
    };
    onTestFinished(restore);
    syncBuiltinESMExports();
    const disk = new SpillFiles(folder);
    for (const file of [disk.create("same"), disk.create("same")]) file.write(0, Uint8Array.of(1));
    disk.close();
    const pending = unlink.mock.calls.map(([path]) => path);
    restore();
    for (const path of pending) rmSync(path);
    expect([pending.length, readdirSync(folder)]).toEqual([2, []]);
  });

  it("that are shorter than what is asked for say so", () => {
    const disk = new SpillFiles(temporaryFolder());
    const file = disk.create("short");
    file.write(0, Uint8Array.of(1));
    expect(() => file.read(0, new Uint8Array(2))).toThrow(DiskError);
    disk.close();
  });

  it("count as memory only on a file system in memory", { skip: !isInMemory("/dev/shm") }, () => {
    const folders = [mkdtempSync("/dev/shm/everystep-test-"), temporaryFolder()];
    const taken = folders.map((folder) => {
      const disk = new SpillFiles(folder);
      const file = disk.create("some");
      file.write(0, new Uint8Array(100));
      file.write(50, new Uint8Array(100));
      const before = disk.resident;
      file.remove();
      return [before, disk.resident];
    });
    for (const folder of folders) rmSync(folder, { recursive: true });
    expect(taken).toEqual([
      [150, 0],
      [0, 0],
    ]);
  });

  it("are in /var/tmp if the system's folder is in memory and that one is not", () => {
    const [one, other] = [temporaryFolder(), temporaryFolder()];
    const inMemory =
      (...folders: string[]) =>
      (folder: string) =>
        folders.includes(folder);
    expect(spillFolder(one, other, inMemory())).toBe(one);
    expect(spillFolder(one, other, inMemory(one))).toBe(other);
    expect(spillFolder(one, other, inMemory(one, other))).toBe(one);
    expect(spillFolder(one, `${other}/missing`, inMemory(one))).toBe(one);
  });

  it("that cannot be made say why", () => {
    const folder = temporaryFolder();
    const disk = new SpillFiles(folder);
    rmSync(folder, { recursive: true });
    expect(() => disk.create("late")).toThrow("the disk: ENOENT");
  });
});
