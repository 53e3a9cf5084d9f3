type SpecOfSize = (size: number) => string;

interface Shape {
  readonly command: "check" | "test";
  readonly size: number;
  readonly status: number;
  readonly spec: SpecOfSize;
}

export const shapes: Readonly<Record<string, Shape>>;
export const lists: Readonly<Record<string, SpecOfSize>>;
export const elseIfs: SpecOfSize;
export const LONG_LIST: number;
