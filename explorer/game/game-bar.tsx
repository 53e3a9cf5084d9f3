import { useLayoutEffect, useRef } from "preact/hooks";
import { isAtGame, isLow } from "../page/layout.js";
import { PassTime } from "../page/next-steps/pass-time.jsx";
import type { Session, Shown } from "../page/session/session.js";
import { Prose } from "../page/widgets/prose.jsx";
import { useReply } from "../page/widgets/use-reply.js";
import type { Walk } from "../types.js";
import type { Standing } from "../worker/game/standing.js";
import type { Turn } from "../worker/game.js";
import { play, startGame, stop, takeBack } from "./game.js";
import { hintOf } from "./hint.js";
import { Offer } from "./offer.jsx";
import { Review, RightModel } from "./win.jsx";

interface GameProps {
  readonly session: Session;
  readonly shown: Shown;
  /** The moves so far. */
  readonly walk: Walk;
  /** Undefined until the worker answers. */
  readonly turn: Turn | undefined;
}

/** A standing without its goals, if they are not known yet. */
type Known = Omit<Standing, "goals"> & Partial<Standing>;

/** More sentences would leave no room for the picture. */
const MAX_GOALS = 2;
/** About the characters of names and sentences that fit into one line of a projector. */
const MAX_GOAL_LINE = 85;
const BLANK: Known = { text: "", tone: "", mayStop: false };

/** Stands in place of the verdict during a game: the goal, the claims, what to do next, and the way back. */
export function GameBar({ session, shown, walk, turn }: GameProps) {
  const { steps, end: last } = walk;
  const { goals, text, tone, mayStop } = useStanding(session, shown, walk);
  const isWon = tone === "bad";
  const isOver = isWon || typeof last === "object";
  const isReviewing = steps.length < shown.walk.steps.length;
  // Before the first move, it is no news that nothing is broken.
  const isFresh = steps.length === 0 && last === undefined && (tone === "good" || mayStop);
  const news = isWon ? text.replace(/^✗/, "★ You win!") : isFresh ? "" : text;
  useLayoutEffect(() => {
    isAtGame.value = true;
    return () => (isAtGame.value = false);
  }, []);
  const skip = async (): Promise<void> =>
    play(session, walk, await session.workers.stepper.call("forcedSteps", { spec: shown.spec, walk }));
  return (
    <div class={`game-bar ${tone} ${isWon ? "won" : ""} ${isOver ? "over" : ""}`}>
      <h2 class="hidden">Game</h2>
      {goals && !isWon && <Goals goals={goals} />}
      <p role="status">
        <strong>
          <Prose text={news} />
        </strong>{" "}
        {turn && !isWon && hintOf(walk, turn, shown.view.ending)}
        {isFresh && mayStop && " You may loop back to an earlier state, or stop."}
      </p>
      {isWon && <RightModel session={session} spec={shown.spec} />}
      {(isWon || isReviewing) && shown.walk.steps.length > 0 && <Review session={session} shown={shown} />}
      {turn?.starts.map(({ name, value, options }) => (
        <Offer
          key={name}
          class="start"
          name={`Choose ${name}`}
          choices={options.map(({ text, start }) => ({
            text,
            isCurrent: text === value,
            choose: () => play(session, { start, steps: [] }),
          }))}
          note={turn.hasAllStarts ? undefined : "Further initial states are not listed."}
          badge={`${name}: ${value}`}
        />
      ))}
      {!isOver && <PassTime session={session} shown={shown} take={(ticks) => play(session, walk, ticks)} />}
      {mayStop && (
        <button type="button" onClick={() => stop(session, walk)} title="Take no further step, for ever">
          Stop here
        </button>
      )}
      {steps.length > 0 && !isOver && !isReviewing && turn?.moves.length === 1 && (
        <button
          type="button"
          onClick={() => skip().catch(session.reportError)}
          title="Take steps until you have a choice"
        >
          Skip ahead
        </button>
      )}
      {(steps.length > 0 || last) && (
        <>
          <button type="button" onClick={() => takeBack(session, walk)}>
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

function Goals({ goals }: Pick<Standing, "goals">) {
  if (goals.length === 0) return <div class="goal">Your goal: reach a deadlock, a false assertion or an error.</div>;
  const [named, further] = [goals.slice(0, MAX_GOALS), goals.slice(MAX_GOALS)];
  const isBrief = isLow.value && named.map(({ name, words }) => name + words).join("").length > MAX_GOAL_LINE;
  return (
    <div class="goal">
      Your goal: break{" "}
      {named.map(({ name, words }, at) => (
        <span key={name} title={words}>
          {at > 0 && " or "}
          <b>{name}</b>
          {words && (at === 0 || !isBrief) && `: “${words}”`}
        </span>
      ))}
      {further.length > 0 && (
        <span title={further.map(({ name, words }) => `${name}: ${words}`).join("\n")}> or {further.length} more</span>
      )}
    </div>
  );
}

/** Until the worker answers, the standing stays as it is, like the picture. */
function useStanding(session: Session, { spec }: Shown, walk: Walk): Known {
  const reply = useReply(() => session.workers.stepper.call("standingOf", { spec, walk }), [spec, walk]);
  const latest = useRef(BLANK);
  if (reply !== undefined) latest.current = reply.value ?? { ...BLANK, text: `No claim was checked: ${reply.error}` };
  return latest.current;
}
