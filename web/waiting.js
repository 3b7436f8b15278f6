// While the program loads, the prerendered page is that of an example. For any other link, web/style.css hides it and shows
// the block that cmd/site puts into the loader. This script moves that block's progress bar, and marks the example's answer
// as outdated once its input is edited.
"use strict";
(() => {
  const label = document.getElementById("app-wasm-loader-label");
  const progress = document.querySelector("#app-wasm-loader progress");
  if (!label || !(progress instanceof HTMLProgressElement)) return;

  const notice = Object.assign(document.createElement("p"), { id: "still-loading", className: "notice you" });
  const showProgress = () => { notice.textContent = label.textContent; };
  const prerendered = document.body.firstElementChild; // the program replaces it
  prerendered?.querySelector("#settings")?.addEventListener("input", () => {
    for (const part of prerendered.querySelectorAll(".answer, .plan-picture, .plan-fixes, .adds, .embedded-log")) part.classList.add("old");
    prerendered.querySelector("#log")?.classList.add("stale");
    prerendered.querySelector("#results")?.classList.add("outdated-part");
    prerendered.querySelector("#notices")?.append(notice);
    showProgress();
  }, { once: true });

  new MutationObserver(() => {
    showProgress();
    progress.value = Number(/\d+/.exec(label.textContent ?? "")?.[0] ?? 0);
  }).observe(label, { childList: true });
})();
