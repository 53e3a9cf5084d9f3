import { useLayoutEffect } from "preact/hooks";
import { joinWords, pluralize } from "../../src/report/phrases.js";
import { isAtGame } from "../page/layout.js";
import type { Session, Shown } from "../page/session/session.js";
import type { Walk } from "../types.js";
import type { Turn } from "../worker/game.js";
import { isNewGame, play, startGame } from "./game.js";
import { Offer } from "./offer.jsx";

interface GameProps {
  readonly session: Session;
  readonly shown: Shown;
  /** The moves so far. */
  readonly walk: Walk;
  /** Undefined until the worker answers. */
  readonly turn: Turn | undefined;
}

/** The names of more claims would leave no room for the hint. */
const MAX_NAMED = 3;

/** Stands in place of the verdict during a game: the claims, what to do next, and the way back. */
export function GameBar({ session, shown, walk, turn }: GameProps) {
  const { start, steps } = walk;
  const { text, tone } = standingOf(shown, walk, session.verdict.value === "hidden");
  useLayoutEffect(() => {
    isAtGame.value = true;
    return () => (isAtGame.value = false);
  }, []);
  const skip = async (): Promise<void> =>
    play(session, walk, await session.workers.stepper.call("forcedSteps", { spec: shown.spec, walk }));
  return (
    <div class={`game-bar ${tone}`}>
      <h2 class="hidden">Game</h2>
      <p role="status">
        <strong>{text}</strong> {turn && tone !== "bad" && hintOf(shown, turn)}
      </p>
      {turn?.starts.map(({ name, value, options }, at) => (
        <Offer
          key={name}
          class="start"
          name={`Choose ${name}`}
          choices={options.map((each) => ({ text: each.text, choose: () => play(session, { ...each, steps: [] }) }))}
          startsOpen={at === 0 && isNewGame.value}
          note={turn.hasAllStarts ? undefined : "Further initial states are not listed."}
          badge={`${name}: ${value}`}
        />
      ))}
      {steps.length > 0 && turn?.moves.length === 1 && (
        <button
          type="button"
          onClick={() => skip().catch(session.reportError)}
          title="Take steps until you have a choice"
        >
          Skip ahead
        </button>
      )}
      {steps.length > 0 && (
        <>
          <button type="button" onClick={() => play(session, { start, steps: steps.slice(0, -1) })}>
            Take back
          </button>
          <button type="button" onClick={() => startGame(session)}>
            New game
          </button>
        </>
      )}
    </div>
  );
}

/** A claim stays broken for the rest of the game, even if it is true again. */
function standingOf({ view: { claims, ending } }: Shown, { steps }: Walk, isHidden: boolean) {
  const bad = (text: string) => ({ text: `✗ ${text}.`, tone: "bad" });
  if (isHidden) return { text: "The claims are hidden.", tone: "" };
  const invariants = claims.filter(({ kind }) => kind !== "reachable");
  const namesWith = (value: boolean | undefined) =>
    invariants.flatMap((each) => (each.value === value ? each.name : []));
  const first = steps.findIndex(({ breaks }) => breaks.length > 0);
  if (first >= 0) return bad(`You broke ${joinWords(steps[first]?.breaks ?? [])} with move ${first + 1}`);
  if (namesWith(false).length > 0) return bad(`This state breaks ${joinWords(namesWith(false))}`);
  if (namesWith(undefined).length > 0) return bad(`An error leaves ${joinWords(namesWith(undefined))} without a value`);
  if (ending === "deadlock") return bad("Deadlock: the run is stuck, and may not stop here");
  const names = namesWith(true);
  if (names.length === 0) return { text: "", tone: "" };
  const subject = names.length > MAX_NAMED ? pluralize(names.length, "invariant") : joinWords(names);
  const verb = names.length === 1 ? "holds" : "hold";
  return { text: `✓ ${subject} ${ending === "done" ? "held" : `${verb} so far`}.`, tone: "good" };
}

function hintOf({ view: { ending } }: Shown, { moves, starts }: Turn): string {
  if (typeof ending === "object" && "outside" in ending) return `The check ends here, at ${ending.outside}.`;
  if (moves.length === 0) return "The run is over.";
  if (starts.length > 0) return "Choose the start, then click a card.";
  if (moves.some(({ loses }) => loses.length > 0)) return "Click a message, its ✕, or a card.";
  return moves.some(({ receives }) => receives.length > 0) ? "Click a message or a card." : "Click a card.";
}
