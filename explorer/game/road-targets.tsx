import type { ComponentProps } from "preact";
import { distance, type Line, lengthOf, pointAt } from "../../src/tools/pictures/geometry.js";
import { bandOf, linksAt } from "../../src/tools/pictures/scene/roads.js";
import type { Stage } from "../../src/tools/pictures/scene/scene.js";
import type { Session } from "../page/session/session.js";
import { useReply } from "../page/widgets/use-reply.js";
import type { SpecInput, Walk } from "../types.js";
import { choiceOf, Offer } from "./offer.jsx";
import "./road-targets.css";
import { Targets } from "./targets.jsx";

interface RoadProps extends ComponentProps<typeof Targets> {
  readonly session: Session;
  readonly spec: SpecInput;
  /** The moves so far, and the frame that shows their end. */
  readonly walk: Walk;
  readonly index: number;
}

/** The targets of a scene, and one on each road that a move cuts or mends. */
export function TargetsWithRoads(props: RoadProps) {
  return props.stage.scene.links?.length ? <RoadTargets {...props} /> : <Targets {...props} />;
}

function RoadTargets({ session, spec, walk, index, ...props }: RoadProps) {
  const { stage, moves, take } = props;
  const { cards, letters } = stage.scene;
  const reply = useReply(
    () => session.workers.stepper.call("roadsOfSteps", { spec, walk, steps: moves.map(({ step }) => step), letters }),
    [spec, walk, moves, letters],
  );
  if (reply === undefined) return null;
  const links = linksAt(stage, index).map(({ ends, road }) => {
    const doing = (kind: "cuts" | "mends") =>
      moves.filter((_, at) => reply.value?.[at]?.[kind].some((cut) => cut.every((end) => ends.includes(end))));
    const [cuts, mends] = [doing("cuts"), doing("mends")];
    const verb = cuts.length === 0 ? "Mend" : mends.length === 0 ? "Cut" : "Cut or mend";
    return { ends, road, verb, own: [...new Set([...cuts, ...mends])] };
  });
  // The step of a participant stays on its card too.
  const rest = moves.filter(
    (move) => cards.some(({ name }) => name === move.actor) || !links.some(({ own }) => own.includes(move)),
  );
  return (
    <>
      {links.map(
        ({ ends, road, verb, own }) =>
          own.length > 0 && (
            <Offer
              key={ends.join()}
              class="target link"
              style={{ ...placeOn(road, stage), "--words": `"${verb} the road"` }}
              name={`${verb} the road between ${ends.join(" and ")}`}
              choices={own.map((move) => choiceOf(move, () => take(move)))}
              isDirect
            />
          ),
      )}
      <Targets {...props} moves={rest} />
    </>
  );
}

/** Covers a straight road, or the middle of a bent one. */
function placeOn(road: Line, stage: Stage) {
  const [start, middle, end] = [pointAt(road, 0), pointAt(road, lengthOf(road) / 2), pointAt(road, Infinity)];
  const isStraight = lengthOf(road) < distance(start, end) + 1;
  return {
    left: `${(100 * middle.x) / stage.width}%`,
    top: `${(100 * middle.y) / stage.height}%`,
    width: `${(100 * lengthOf(road) * (isStraight ? 0.95 : 0.3)) / stage.width}%`,
    height: `${(100 * bandOf(stage)) / stage.height}%`,
    rotate: `${Math.atan((end.y - start.y) / (end.x - start.x))}rad`,
  };
}
