// What the browser keeps from one visit to the next. It may refuse to, and then everything works as at the first.

export function kept(name) {
  try {
    return localStorage.getItem(`starling_${name}`) ?? undefined;
  } catch {
    return undefined;
  }
}

export function keep(name, value) {
  try {
    localStorage.setItem(`starling_${name}`, value);
  } catch {
    // It holds for this visit.
  }
}
