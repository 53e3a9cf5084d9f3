import { bytesOf } from "./byte-size.js";

const INTERVAL_MS = 10;

/** A share of the limit. Work that can observe the limit itself ends below it. */
const MAX_USED = 1.06;

/** By default, V8 lets its heap grow fourfold between two collections. */
const GROWTH_PERCENT = 15;

/** The last limit among the arguments. It is needed before the command that parses them is loaded. */
function givenLimit(): number {
  const args = process.argv.join(" ");
  const [, amount, unit = ""] = /^.* (?:--memory[ =]|-X?mx)([\d.]+)([kmgt]?)/is.exec(args) ?? [];
  return amount === undefined ? Number.POSITIVE_INFINITY : bytesOf(amount, unit);
}

/** True if the arguments of the command limit its memory to less than 400m. */
export function hasTightMemory(): boolean {
  return givenLimit() < 400 * 2 ** 20;
}

/** True if they limit it to less than 150m, of which the process takes most before its search. */
export function hasTinyMemory(): boolean {
  return givenLimit() < 150 * 2 ** 20;
}

/** Watches the resident memory from the main thread, while the command does work that cannot be stopped. */
export class MemoryGuard {
  #timer: NodeJS.Timeout | undefined;
  #isTight = false;

  watch(limit: number, onExcess: () => void): void {
    clearInterval(this.#timer);
    const measure = (): void => {
      if (process.memoryUsage.rss() <= MAX_USED * limit) return;
      this.release();
      onExcess();
    };
    this.#timer = setInterval(measure, INTERVAL_MS).unref();
  }

  release(): void {
    clearInterval(this.#timer);
    void this.setTight(false);
  }

  /** While it is true, V8 keeps little garbage. */
  async setTight(isTight: boolean): Promise<void> {
    if (isTight === this.#isTight) return;
    this.#isTight = isTight;
    const { setFlagsFromString } = await import("node:v8");
    setFlagsFromString(`--heap-growing-percent=${this.#isTight ? GROWTH_PERCENT : 0}`);
  }
}
