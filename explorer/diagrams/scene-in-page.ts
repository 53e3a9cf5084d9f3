import type { Scene } from "../../src/tools/pictures/scene/scene.js";
import { coloursOfColumns } from "../page/trace/actors.js";
import type { DiagramRequest } from "../worker/causal-order.js";
import type { View } from "../worker/describe-state.js";

/** Gives the cards the colours of the page's diagram. Omits the words of the claim if the verdict above quotes them. */
export function inPage(scene: Scene, { walk, failure }: DiagramRequest, view: View | undefined): Scene {
  const columns = scene.cards.toSorted((one, other) => one.colour - other.colour).map(({ name }) => name);
  const events = scene.frames.map(({ actor = "" }, state) => ({
    state,
    column: columns.indexOf(actor),
    isLoss: false,
  }));
  const colours = view && coloursOfColumns({ columns, events }, walk, view);
  // Code needs the room of the refused steps, and each of these has its own frame.
  const ending =
    scene.memory && scene.frames.some(({ refused }) => refused) && !scene.ending.verdict && !walk.back
      ? { ...scene.ending, steps: "", briefs: [] }
      : scene.ending;
  return {
    ...scene,
    cards: scene.cards.map((card) => ({ ...card, colour: colours?.[columns.indexOf(card.name)] ?? card.colour })),
    ending: failure === undefined ? ending : { ...ending, claim: "" },
  };
}
