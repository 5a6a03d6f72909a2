// Keeps the keyboard's place when the page changes under it.

/** Runs `change`. If that moves the focused element, it gets the focus back; if it removes or hides it, `fallback` does. */
export function keepingFocus(fallback, change) {
  const focused = document.activeElement;
  change();
  if (focused && focused !== document.body && (document.activeElement !== focused || focused.closest('[hidden]'))) {
    (focused.isConnected && !focused.closest('[hidden]') ? focused : fallback).focus({ preventScroll: true });
  }
}
