import { effect } from "@preact/signals";
import { render } from "preact";
import { createWorkers } from "../worker/workers.js";
import { App } from "./app.jsx";
import { stemOf } from "./files/local-files.js";
import { followResults } from "./first-view.js";
import { listenToKeys } from "./keys.js";
import { offerScene } from "./scene-offer.js";
import { followHost, isEmbedded } from "./session/embedded.js";
import { startNavigation } from "./session/navigation.js";
import { Session } from "./session/session.js";
import { restoreTheme } from "./theme.js";

/** Renders the page and opens its spec. `worker` is already starting. */
export function startPage(worker: Worker): void {
  const session = new Session(createWorkers(worker));
  restoreTheme();
  followResults(session);
  offerScene(session);
  if (isEmbedded) followHost(session);
  else startNavigation(session);
  listenToKeys(session);
  effect(() => {
    document.title = `${stemOf(session.spec.value.file)} – Everystep`;
  });
  render(<App session={session} />, document.body);
}
