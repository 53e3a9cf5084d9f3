import type { Session } from "../page/session/session.js";
import { startGame } from "./game.js";

export function StartButton({ session }: { readonly session: Session }) {
  return (
    <button
      type="button"
      class="main start-game"
      onClick={() => startGame(session)}
      title="Play in the scene: you deliver the messages, and choose the faults"
    >
      Try to break it
    </button>
  );
}
