import type { Session } from "../page/session/session.js";
import { focusNextGame } from "./focus.js";
import { startGame } from "./game.js";

export function StartButton({ session }: { readonly session: Session }) {
  return (
    <button
      type="button"
      class="main start-game"
      onClick={() => {
        focusNextGame();
        startGame(session);
      }}
      title="Play in the scene: you choose who acts next, and what goes wrong"
    >
      Try to break it
    </button>
  );
}
