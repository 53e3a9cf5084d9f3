import { effect } from "@preact/signals";
import { render } from "preact";
import { endGameWithoutScene } from "../game/game.js";
import { createWorkers } from "../worker/workers.js";
import { App } from "./app.jsx";
import { stemOf } from "./files/local-files.js";
import { followResults } from "./first-view.js";
import { listenToKeys } from "./keys.js";
import { offerScene } from "./scene-offer.js";
import { followHost, isEmbedded } from "./session/embedded.js";
import { keepGames } from "./session/left-game.js";
import { addEntryOfGame, startNavigation } from "./session/navigation.js";
import { Session } from "./session/session.js";
import { restoreTheme } from "./theme.js";
import { Loading } from "./widgets/loading.jsx";

/** Renders the page and opens its spec. `worker` is already starting. */
export async function startPage(worker: Worker): Promise<void> {
  const session = new Session(createWorkers(worker));
  restoreTheme();
  followResults(session);
  offerScene(session);
  endGameWithoutScene(session);
  keepGames(session, (game) => addEntryOfGame(session, game));
  // A link to a run or a lab needs the worker. Until that answers, the session has only an empty spec.
  render(<Loading />, document.body);
  if (isEmbedded) followHost(session);
  else await startNavigation(session);
  listenToKeys(session);
  effect(() => {
    document.title = `${stemOf(session.spec.value.file)} – Everystep`;
  });
  render(<App session={session} />, document.body);
}
