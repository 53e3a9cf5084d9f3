import type { SpecInput } from "../types.js";
import type { Session } from "./session.js";

/** Shows the file of `everystep explore`, again after each save. Returns a function that stops this. */
export function followFile(session: Session): () => void {
  const events = new EventSource("live");
  let latest = "";
  events.addEventListener("message", ({ data }: MessageEvent<string>) => {
    // After a lost connection, the browser reconnects and receives the same text.
    if (data === latest) return;
    const isFirst = latest === "";
    latest = data;
    const sent: SpecInput = JSON.parse(data);
    const { model, constants, allClaims } = session.spec.peek();
    // A model that was chosen in the page stays.
    session.open(isFirst ? sent : { ...sent, model, constants, allClaims }).catch(session.reportError);
  });
  events.addEventListener("open", () => {
    session.notice.value = undefined;
  });
  events.addEventListener("error", () => {
    session.notice.value = "`everystep explore` has ended, so this page no longer follows the file.";
  });
  return () => events.close();
}
