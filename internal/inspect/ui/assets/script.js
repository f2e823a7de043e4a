// The pages work without this script. It adds the copy buttons, and reloads a page when its data has arrived.
"use strict";

for (const button of document.querySelectorAll("[data-copy]")) {
  button.hidden = !navigator.clipboard;
  button.addEventListener("click", async () => {
    await navigator.clipboard.writeText(button.previousElementSibling.textContent);
    button.textContent = "Copied";
    setTimeout(() => (button.textContent = "Copy"), 2000);
  });
}

async function followProgress(notice) {
  for (;;) {
    const progress = await (await fetch("progress?reports=" + notice.dataset.reports)).json();
    const isTyping = document.activeElement.closest("form");
    if (progress.version !== notice.dataset.version && !isTyping) {
      return location.reload();
    }
    const text = progress.text || "New data has arrived. The page reloads when you leave the form.";
    if (notice.textContent !== text) {
      notice.textContent = text;
    }
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}

const notice = document.getElementById("progress");
if (notice) {
  followProgress(notice).catch(() => {
    notice.className = "notice failure";
    notice.textContent = "kubectl candor ui has stopped. Start it again, and open the new address.";
  });
}
