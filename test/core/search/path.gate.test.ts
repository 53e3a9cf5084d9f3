import { describe, expect, test, vi } from "vitest";
import { PathReplay } from "../../../src/core/search/path.js";
import { graph } from "../../support/graph.js";

describe("a path is replayed by its branches", () => {
  const initial = [{ fault: "none" }, 7, 1] as const;
  const branches = { 1: [2, { fault: "no" }, 3], 2: [4], 3: [5, 6] };

  test("branches that end in errors count", () => {
    const replay = new PathReplay(graph({ initial, branches }));
    expect(replay.path([2, 2, 1])).toEqual([
      { state: 1, branch: 2 },
      { state: 3, branch: 2 },
      { state: 6, branch: 1 },
    ]);
    expect(replay.path([1])).toEqual([{ state: 7, branch: 1 }]);
  });

  test("a common prefix is replayed once", () => {
    const system = graph({ initial, branches });
    const replay = new PathReplay(system);
    for (const path of [
      [2, 2, 1],
      [2, 2, 0],
      [2, 0, 0],
      [2, 0],
    ]) {
      replay.path(path);
    }
    expect(system.expanded).toEqual([1, 3, 2]);
  });

  test("a state is replayed from its nearest remembered predecessor", () => {
    const system = graph({ initial, branches });
    const replay = new PathReplay(system);
    const arrivals = [
      { from: undefined, branch: 2 },
      { from: 0, branch: 2 },
      { from: 1, branch: 1 },
    ];
    const asked: number[] = [];
    const arrival = (number: number) => {
      asked.push(number);
      return arrivals[number] ?? { from: undefined, branch: 99 };
    };
    expect([1, 2, 0, 2].map((number) => replay.state(number, arrival))).toEqual([3, 6, 1, 6]);
    expect(asked).toEqual([1, 0, 2]);
    expect(system.expanded).toEqual([1, 3]);
  });

  test("a branch that leads nowhere is reported as a bug", () => {
    const replay = new PathReplay(graph({ initial, branches }));
    expect(() => replay.path([2, 1])).toThrow("internal error: branch 1 leads nowhere");
    expect(() => replay.path([2, 5])).toThrow("internal error: branch 5 leads nowhere");
  });

  test("a system may have more initial states than are remembered", () => {
    const many = Array.from({ length: 150_000 }, (_, at) => at + 10);
    const replay = new PathReplay(graph({ initial: many, branches: { 149999: [3] } }));
    for (const branch of [149_989, 65_535, 65_536, 0, 149_989]) {
      expect(replay.path([branch])).toEqual([{ state: branch + 10, branch }]);
    }
    expect(replay.path([149_989, 0]).at(-1)?.state).toBe(3);
  });

  test.each<[string, number, (at: number) => number]>([
    ["ascending", 69_000, (at) => 67_000 + at],
    ["descending", 69_000, (at) => 68_999 - at],
    ["scattered", 200_000, (at) => (at * 123_607) % 200_000],
  ])("%s requests among %i initial states list them only a few times", (_, length, branchAt) => {
    const system = graph({ initial: Array.from({ length }, (_, at) => at), branches: {} });
    const listed = vi.spyOn(system, "initial");
    const replay = new PathReplay(system);
    for (let at = 0; at < 2000; at++) {
      expect(replay.state(branchAt(at), (branch) => ({ from: undefined, branch }))).toBe(branchAt(at));
      expect(listed.mock.calls.length).toBeLessThan(16);
    }
  });

  test("the states of a path that is too long to remember are each replayed once", () => {
    const length = 300_000;
    const system = graph({ initial: [0], branches: Array.from({ length }, (_, state) => [state + 1]) });
    const replay = new PathReplay(system);
    const arrival = (number: number) => ({ from: number === 0 ? undefined : number - 1, branch: 0 });
    for (let number = 0; number <= length; number++) replay.state(number, arrival);
    expect(system.expanded.length).toBe(length);
    expect(replay.state(1000, arrival)).toBe(1000);
    expect(system.expanded.length).toBeLessThan(length + 10);
  });
});
