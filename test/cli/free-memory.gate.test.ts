import { describe, expect, it } from "vitest";
import { countCores, type MemorySource, measureFreeMemory } from "../../src/node/free-memory.js";

const MIB = 2 ** 20;
const machine = { total: 16_000 * MIB, available: 3000 * MIB, platform: "linux" } as const;
const meminfo = `MemTotal: ${16_000 * 1024} kB\nMemFree: 100 kB\nMemAvailable: ${12_000 * 1024} kB\n`;

function mebibytes(files: Readonly<Record<string, string>>, other: Partial<MemorySource> = {}): number {
  return measureFreeMemory({ ...machine, read: (path) => files[path], ...other }).bytes / MIB;
}

describe("the memory that is free", () => {
  const v2 = {
    "/proc/meminfo": meminfo,
    "/proc/self/cgroup": "0::/jobs/one\n",
    "/sys/fs/cgroup/jobs/one/memory.max": "max\n",
    "/sys/fs/cgroup/jobs/one/memory.current": `${1000 * MIB}\n`,
    "/sys/fs/cgroup/jobs/memory.max": `${1024 * MIB}\n`,
    "/sys/fs/cgroup/jobs/memory.current": `${1023 * MIB}\n`,
    "/sys/fs/cgroup/jobs/memory.stat": `anon ${100 * MIB}\ninactive_file ${500 * MIB}\nactive_file ${400 * MIB}\n`,
  };

  it("includes the page cache of a container, of cgroup v2", () => {
    expect(mebibytes(v2)).toBe(1024 - 123);
    expect(measureFreeMemory({ ...machine, read: (path) => new Map(Object.entries(v2)).get(path) }).origin).toContain(
      "cgroup",
    );
  });

  it("includes the page cache of a container, of cgroup v1, which sees its group as the root", () => {
    const files = {
      "/proc/meminfo": meminfo,
      "/proc/self/cgroup": "9:name=systemd:/\n4:memory:/docker/abc\n0::/\n",
      "/sys/fs/cgroup/memory/memory.limit_in_bytes": `${1024 * MIB}\n`,
      "/sys/fs/cgroup/memory/memory.usage_in_bytes": `${1024 * MIB}\n`,
      "/sys/fs/cgroup/memory/memory.stat": `total_inactive_file ${300 * MIB}\ntotal_active_file ${600 * MIB}\n`,
    };
    expect(mebibytes(files)).toBe(900);
  });

  it("is that of the machine if no group has a limit, or a higher one", () => {
    expect(mebibytes({ "/proc/meminfo": meminfo })).toBe(12_000);
    const none = { "/sys/fs/cgroup/jobs/memory.max": "9223372036854771712\n" };
    expect(mebibytes({ ...v2, ...none })).toBe(12_000);
  });

  it("is half of the total on a Mac where only empty pages count as free", () => {
    expect(mebibytes({}, { platform: "darwin", available: 60 * MIB })).toBe(8000);
    expect(mebibytes({}, { platform: "darwin", available: 5000 * MIB })).toBe(5000);
  });

  it("is what Node says elsewhere, if that can be", () => {
    expect(mebibytes({}, { platform: "win32", available: 900 * MIB })).toBe(900);
    expect(mebibytes({}, { platform: "win32", available: 0 })).toBe(8000);
    expect(mebibytes({}, { platform: "win32", available: 2 ** 64 })).toBe(8000);
  });
});

describe("the limits of cgroup v2", () => {
  const GIB = 2 ** 30;
  const reader = (files: Readonly<Record<string, string>>) => (path: string) =>
    path === "/proc/self/cgroup" ? "0::/a\n" : files[path.replace("/sys/fs/cgroup/", "")];

  it.each([
    ["max", `${GIB}`, GIB],
    [`${GIB}`, `${2 * GIB}`, GIB],
    ["max", "max", 16 * GIB],
  ])("of memory are the smaller of %s and %s", (max, high, bytes) => {
    const read = reader({ "a/memory.max": max, "a/memory.high": high, "a/memory.current": "0" });
    expect(measureFreeMemory({ read, total: 32 * GIB, available: 16 * GIB, platform: "linux" }).bytes).toBe(bytes);
  });

  it.each([
    [{ "a/cpu.max": "50000 100000\n" }, 1],
    [{ "a/cpu.max": "max 100000\n", "cpu.max": "250000 100000\n" }, 3],
    [{ "a/cpu.max": "max 100000\n" }, 64],
  ])("of processor time limit the workers: %j", (files, cores) => expect(countCores(reader(files), 64)).toBe(cores));
});
