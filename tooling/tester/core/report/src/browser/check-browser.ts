/** Returns whether the browser can run our pages. If it cannot, says so in `root`. */
export function checkBrowser(root: HTMLElement): boolean {
  // Browsers added this method later than any other feature that we use.
  if ("getOrInsertComputed" in Map.prototype) return true;
  const notice = document.createElement("p");
  notice.textContent = "This page needs a newer browser: Chrome 145, Firefox 144, Safari 26.2 or later.";
  root.append(notice);
  return false;
}
