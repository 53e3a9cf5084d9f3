declare module "virtual:menu" {
  const groups: readonly import("./page/files/menu.js").MenuGroup[];
  export default groups;
}
