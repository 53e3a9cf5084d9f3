import { pluralize } from "../../src/core/report/phrases.js";
import { openTab } from "../page/layout.js";
import { leftGame } from "../page/session/left-game.js";
import type { Session } from "../page/session/session.js";

/** Leads back to the game that was left. After an edit, its moves are replayed on the new text. */
export function ResumeOffer({ session }: { readonly session: Session }) {
  const game = leftGame.value;
  if (game?.spec.file !== session.spec.value.file) return null;
  const resume = (): void => {
    const { model, constants, allClaims } = game.spec;
    const spec = { ...session.spec.peek(), model, constants, allClaims };
    openTab("Scene");
    session.open(spec, { walk: game.walk, isPlaying: true }).catch(session.reportError);
  };
  return (
    <section class="resume-offer" aria-label="Your game">
      <p role="status">You have left a game of {pluralize(game.moves, "move")}.</p>
      <button type="button" onClick={resume}>
        Back to your game
      </button>
      <button type="button" onClick={() => (leftGame.value = undefined)}>
        Close
      </button>
    </section>
  );
}
