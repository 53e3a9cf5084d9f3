import type { Scene } from "../../src/pictures/scene/scene.js";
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
  return {
    ...scene,
    cards: scene.cards.map((card) => ({ ...card, colour: colours?.[columns.indexOf(card.name)] ?? card.colour })),
    ending: failure === undefined ? scene.ending : { ...scene.ending, claim: "" },
  };
}
