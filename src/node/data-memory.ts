import { DATA_EXCEEDS_MEMORY } from "../base/call-error.js";
import { callError } from "./errors.js";
import { defaultMemory } from "./free-memory.js";
import { collectGarbage } from "./heap-watch.js";

/** Returns `DataHost.reserve` for a limit on the resident bytes of the process, by default that of `--memory`. */
export function reserveWithin(memory: number | undefined): (path: string, bytes: number) => void {
  let limit = memory;
  return (path, bytes) => {
    limit ??= defaultMemory().bytes;
    const most = limit - bytes;
    if (process.memoryUsage.rss() <= most) return;
    collectGarbage();
    if (process.memoryUsage.rss() <= most) return;
    const message = `the data of \`${path}\` does not fit into ${Math.round(limit / 2 ** 20)} MiB of memory`;
    throw callError(DATA_EXCEEDS_MEMORY, message, "allow more memory, or check a part of the file");
  };
}
