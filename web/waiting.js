// While the program loads, the prerendered page is that of an example. For any other link, web/style.css hides it and shows
// the block that cmd/site puts into the loader. This script moves that block's progress bar.
"use strict";
(() => {
  const label = document.getElementById("app-wasm-loader-label");
  const progress = document.querySelector("#app-wasm-loader progress");
  if (!label || !(progress instanceof HTMLProgressElement)) return;

  new MutationObserver(() => {
    progress.value = Number(/\d+/.exec(label.textContent ?? "")?.[0] ?? 0);
  }).observe(label, { childList: true });
})();
