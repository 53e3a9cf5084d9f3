export * from "../../base/editor/positions.js";
