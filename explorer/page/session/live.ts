import { signal } from "@preact/signals";
import type { GivenFile } from "./saved-run.js";

/** True while the page follows a file, but cannot reach `everystep explore`. */
export const isDisconnected = signal(false);
/** Why `everystep explore` cannot read a file that the page follows. */
export const readError = signal<string | undefined>(undefined);

/** Passes on the file of `everystep explore`, again after each save. Returns a function that stops this. */
export function followFile(receive: (file: GivenFile) => void): () => void {
  const events = new EventSource("live");
  let latest = "";
  events.addEventListener("message", ({ data }: MessageEvent<string>) => {
    const { error, ...file }: GivenFile & { readonly error?: string } = JSON.parse(data);
    readError.value = error;
    // After a lost connection, the browser reconnects and receives the same text.
    const text = JSON.stringify(file);
    if (text === latest) return;
    latest = text;
    receive(file);
  });
  events.addEventListener("open", () => (isDisconnected.value = false));
  events.addEventListener("error", () => (isDisconnected.value = true));
  return () => {
    events.close();
    isDisconnected.value = false;
    readError.value = undefined;
  };
}
