import { present } from "../../../../core/base/present.js";

/** Words of a piece: its bytes, then the index of a buffer and an offset, for its source and for its target. */
export const PIECE_WORDS = 5;

/** Copies between shared buffers. Each piece is a part. */
export interface CopyErrand {
  readonly kind: "copy";
  readonly buffers: readonly ArrayBufferLike[];
  readonly pieces: Uint32Array;
}

export function copyPiece({ buffers, pieces }: CopyErrand, piece: number): void {
  const at = PIECE_WORDS * piece;
  const viewAt = (word: number): Uint8Array =>
    new Uint8Array(present(buffers[pieces[word] ?? 0]), pieces[word + 1], pieces[at]);
  viewAt(at + 3).set(viewAt(at + 1));
}
