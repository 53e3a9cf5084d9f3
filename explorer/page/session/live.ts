import { signal } from "@preact/signals";
import type { GivenFile } from "./saved-run.js";

/** True while the page follows a file, but cannot reach `everystep explore`. */
export const isDisconnected = signal(false);

/** Passes on the file of `everystep explore`, again after each save. Returns a function that stops this. */
export function followFile(receive: (file: GivenFile) => void): () => void {
  const events = new EventSource("live");
  let latest = "";
  events.addEventListener("message", ({ data }: MessageEvent<string>) => {
    // After a lost connection, the browser reconnects and receives the same text.
    if (data === latest) return;
    latest = data;
    receive(JSON.parse(data));
  });
  events.addEventListener("open", () => (isDisconnected.value = false));
  events.addEventListener("error", () => (isDisconnected.value = true));
  return () => {
    events.close();
    isDisconnected.value = false;
  };
}
