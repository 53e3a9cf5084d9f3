import { onTestFinished, vi } from "vitest";

/** Until the test ends, time passes only when it is read. So a time limit allows the same work on every machine. */
export function useCountingClock(millisecondsPerReading: number): void {
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += millisecondsPerReading));
  onTestFinished(() => clock.mockRestore());
}
